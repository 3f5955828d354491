import { expectSettled } from '../observe/subject.ts'
import { onEach, type Scenario } from './scenario.ts'

/** As `kubectl rollout restart`. */
export const rollingRestart: Scenario = {
  skips({ id, live }) {
    if (id.kind === 'Pod' || id.kind === 'ReplicaSet') return `A ${id.kind} has no rollouts.`
    if (live?.spec?.paused) return 'Its rollouts are paused.'
    return live?.spec?.updateStrategy?.type === 'OnDelete' ? 'Its update strategy is OnDelete.' : undefined
  },
  perform: (scene) =>
    onEach(scene, (subject) =>
      scene.traffic.during([subject], async () => {
        const { stage } = scene
        const { kind, namespace, name } = subject.id
        const annotations = { 'kubectl.kubernetes.io/restartedAt': new Date(stage.cluster.kernel.now()).toISOString() }
        subject.begin()
        stage.mark(`Restart ${kind} ${name}`)
        await stage.client.patch(subject.kind, name, namespace, 'merge', {
          spec: { template: { metadata: { annotations } } },
        })
        await stage.sleep()
        await expectSettled(stage, subject, 'rollout')
      }),
    ),
}
