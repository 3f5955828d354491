import { podKind } from '../../../../api/kinds/core/pod/pod.ts'
import { expectSettled, whileProgressing } from '../observe/subject.ts'
import { onEach, type Scenario } from './scenario.ts'

/** As `kubectl delete pod`, on one pod of each workload. */
export const deletePod: Scenario = {
  perform: (scene) =>
    onEach(scene, (subject) =>
      scene.traffic.during([subject], async () => {
        const { stage } = scene
        const { name, namespace } = stage.random.pick(subject.pods()).metadata
        subject.begin()
        stage.mark(`Delete pod ${name}`)
        await stage.client.delete(podKind, name, namespace)
        await stage.sleep()
        if (subject.id.kind === 'Pod') await whileProgressing(stage, [subject], () => !subject.live)
        else await expectSettled(stage, subject, 'recovery')
      }),
    ),
}
