import { autoscalerKind, expectSettled, whileProgressing } from '../observe/subject.ts'
import { onEach, type Scenario } from './scenario.ts'

/** Removes one replica. A workload at its autoscaler's minimum first gets one more, as after a peak. */
export const scaleDown: Scenario = {
  skips({ id, desired, autoscaler }) {
    if (id.kind === 'Pod' || id.kind === 'DaemonSet') return `A ${id.kind} cannot be scaled.`
    if (!autoscaler?.spec) return desired > 1 ? undefined : 'It has one replica.'
    const { minReplicas = 1, maxReplicas } = autoscaler.spec
    return maxReplicas > minReplicas ? undefined : 'Its autoscaler allows only one number of replicas.'
  },
  perform: (scene) =>
    onEach(scene, async (subject) => {
      const { stage, traffic } = scene
      const { kind, namespace, name } = subject.id
      const { autoscaler, desired } = subject
      const scale = (replicas: number): Promise<unknown> =>
        stage.client.patch(subject.kind, name, namespace, 'merge', { spec: { replicas } })
      const setMinimum = (minReplicas: number): Promise<unknown> =>
        stage.client.patch(autoscalerKind(), autoscaler!.metadata.name, namespace, 'merge', { spec: { minReplicas } })
      const isAtMinimum = autoscaler !== undefined && desired <= (autoscaler.spec?.minReplicas ?? 1)
      if (isAtMinimum) {
        await setMinimum(desired + 1)
        await scale(desired + 1)
        await stage.sleep()
        if (!(await whileProgressing(stage, [subject], () => subject.isSettled()))) {
          subject.result.notTested ??= `It could not be scaled up first: ${subject.obstacle().text}`
          return
        }
        await stage.sleep(Math.max(stage.propagationMs, subject.app.startupSeconds * 1000))
      }
      await traffic.during([subject], async () => {
        const replicas = isAtMinimum ? desired : desired - 1
        subject.begin()
        stage.mark(`Scale ${kind} ${name} to ${replicas}`)
        if (isAtMinimum) await setMinimum(desired)
        await scale(replicas)
        await stage.sleep()
        await expectSettled(stage, subject, 'rollout')
      })
    }),
}
