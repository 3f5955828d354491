import { isAbsolute } from 'node:path'
import type { ConsoleBridge } from '../../../cluster/console/console-services.ts'
import type { RunCommand } from '../../../cluster/console/run-command.ts'
import { Lab, type LabOptions } from '../../lifecycle/lab.ts'
import { lessonImagePolicy } from '../format/image-policy.ts'
import type { Lesson } from '../format/lesson.ts'
import type { LessonCluster } from '../runner/restore.ts'
import { LessonRunner } from '../runner/runner.ts'

/** A lab for a lesson, with the settings of the user's. With `keptIn`, it is stored there and continues from there. */
export function lessonLab(
  lesson: Pick<Lesson, 'id' | 'spec'>,
  own: LabOptions,
  more: Pick<LabOptions, 'keptIn' | 'exam' | 'recordingBytesMax'> = {},
): Lab {
  const { home, product, host, downloads, unknownImages } = own
  return new Lab({
    name: 'lesson',
    spec: lesson.spec,
    home,
    product,
    host,
    downloads,
    ephemeral: true,
    port: 0,
    speed: 1,
    launchedAt: Date.now(),
    unknownImages: lessonImagePolicy(lesson, unknownImages),
    lesson: true,
    untrustedLesson: isAbsolute(lesson.id),
    ...more,
  })
}

export function consoleOf({ bridge, state }: Lab): ConsoleBridge {
  if (!bridge) throw new Error(`the lesson's lab is ${state.phase}`)
  return bridge as unknown as ConsoleBridge
}

export function commandsOf(lab: Lab): RunCommand {
  return async (command) => {
    if (command.fast) await lab.bridge?.call('time.resume', null)
    return consoleOf(lab).call('console.run', command)
  }
}

export function clusterOf(lab: Lab): LessonCluster {
  return {
    spec: lab.spec,
    run: commandsOf(lab),
    fault: (fault) =>
      fault.type === 'powerOff'
        ? lab.bridge?.call('faults.powerOff', { machine: fault.machine })
        : lab.bridge?.call('faults.partition', { a: fault.a, b: fault.b }),
  }
}

export function runnerOf(lab: Lab): LessonRunner {
  return new LessonRunner(commandsOf(lab), (command) => consoleOf(lab).call('console.score', command))
}
