import { asSentence } from '../../../../../preload/contract/letter-case.ts'
import type { RehearsalObject } from '../../../../../preload/contract/rehearsal.ts'
import { expectSettled, whileProgressing } from '../observe/subject.ts'
import { Installer } from '../setup/installer.ts'
import type { Scenario } from './scenario.ts'

/** As `helm upgrade` from the release that is installed. */
export function upgrade(objects: readonly RehearsalObject[], from: readonly RehearsalObject[]): Scenario {
  return {
    perform: ({ stage, traffic, subjects }) =>
      traffic.during(
        subjects.filter(({ isActive }) => isActive),
        async (tested) => {
          for (const subject of tested) subject.begin()
          const added = tested.filter(({ live }) => !live)
          stage.mark('Upgrade the release')
          const installer = new Installer(stage)
          await installer.release(objects, from)
          await stage.sleep()
          for (const [key, message] of installer.refused)
            if (!tested.some((subject) => subject.key === key))
              stage.errors.add(`The upgrade of ${key} was refused: ${message}`)
          await Promise.all(
            tested.map(async (subject) => {
              const refusal = installer.refused.get(subject.key)
              if (refusal)
                subject.report('rollout-stuck', 'The API server refuses the upgrade', asSentence(refusal), refusal)
              else if (!added.includes(subject)) await expectSettled(stage, subject, 'rollout')
              else if (!(await whileProgressing(stage, [subject], () => subject.isSettled())))
                subject.result.notTested ??= `It never became ready: ${subject.obstacle().text}`
            }),
          )
        },
      ),
  }
}
