import { BridgeError } from '../../../preload/contract/bridge.ts'
import type { LabCalls, LabState } from '../../../preload/contract/lab.ts'
import type { LessonCalls, LessonState, LessonStreams } from '../../../preload/contract/lessons.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import type { LessonLabs } from '../branches/lesson-labs.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { LessonController } from './controller.ts'
import type { CardStanding, ExamEvidence } from './progress/evidence.ts'
import { attemptsFolder, holdsNothing } from './attempts/saved-folders.ts'

type Overridden = Extract<keyof LabCalls, 'lab.list' | 'lab.restart' | 'lab.reset' | 'lab.switch'>

/** What progress rests on, apart from lessons. */
interface OtherResults {
  readonly exams: () => Promise<readonly ExamEvidence[]>
  readonly cards: () => Promise<readonly CardStanding[]>
  readonly dueQuestions: () => Promise<number>
}

export interface LessonServices {
  readonly controller: () => Promise<LessonController>
  readonly shownLabs: () => LessonLabs | undefined
  readonly calls: Pick<LabServices['calls'], keyof LessonCalls | Overridden>
  readonly streams: Pick<LabServices['streams'], keyof LessonStreams>
}

/** The window's lesson calls, and the lab calls that act differently during a lesson. */
export function lessonServices(
  current: CurrentLab<Lab>,
  labs: Pick<LabServices['calls'], Overridden>,
  results: OtherResults,
  chooseFolder?: (title: string) => Promise<string | null>,
): LessonServices {
  const listeners = new Set<() => void>()
  let controller: LessonController | undefined
  const load = async (): Promise<LessonController> => {
    const module = await import('./controller.ts')
    return (controller ??= new module.LessonController(current, () => listeners.forEach((listener) => listener())))
  }
  const ask = async <T>(question: (lessons: LessonController) => T | Promise<T>): Promise<T> => {
    try {
      return await question(await load())
    } catch (error) {
      const code = error instanceof LabUsageError ? 'invalid' : 'unavailable'
      throw new BridgeError({ code, message: (error as Error).message })
    }
  }
  const act = (action: (lessons: LessonController) => Promise<void> | void): Promise<null> =>
    ask(action).then(() => null)
  // A lesson's lab starts over with the lesson, which sets it up again.
  const restart = (): Promise<LabState> => act((lessons) => lessons.restart()).then(() => current.ready())
  const recover = (): Promise<LabState> => act((lessons) => lessons.reopen()).then(() => current.ready())
  return {
    controller: load,
    shownLabs: () => controller?.labs,
    calls: {
      'lesson.list': async () => (await load()).list(),
      'lesson.plan': () =>
        ask(async (lessons) =>
          lessons.plan(await results.exams(), await results.cards(), await results.dueQuestions()),
        ),
      'lesson.setGoal': (goal) => act((lessons) => lessons.setGoal(goal)),
      'lesson.saved': () =>
        !controller && holdsNothing(attemptsFolder(current.lab.options.home)) ? [] : ask((lessons) => lessons.saved()),
      'lesson.next': () => ask((lessons) => lessons.next() ?? null),
      'lesson.open': (from) =>
        act((lessons) =>
          'id' in from ? lessons.openById(from.id, from.path, from.review) : lessons.openFolder(from.folder, from.path),
        ),
      'lesson.openSubject': ({ subject, review }) => act((lessons) => lessons.openSubject(subject, review)),
      'lesson.continue': ({ id }) => act((lessons) => lessons.continue(id)),
      'lesson.discard': ({ id }) => act((lessons) => lessons.discard(id)),
      'lesson.addCourse': ({ folder, movedFrom }) => ask((lessons) => lessons.addCourse(folder, movedFrom) ?? null),
      'lesson.removeCourse': ({ id }) => act((lessons) => lessons.removeCourse(id)),
      'lesson.reveal': ({ help }) => act((lessons) => lessons.reveal(help)),
      'lesson.predict': ({ choice }) => act((lessons) => lessons.predict(choice)),
      'lesson.startOver': () => act((lessons) => lessons.startOver()),
      'lesson.picture': ({ source }) => ask((lessons) => lessons.picture(source)),
      'lesson.trafficUrl': ({ host, port }) => ask((lessons) => lessons.trafficUrl(host, port)),
      'lesson.openDrill': ({ seed }) => act((lessons) => lessons.openDrill(seed)),
      'lesson.chooseFolder': () => {
        if (!chooseFolder) throw new BridgeError({ code: 'unsupported', message: 'only the desktop app has dialogs' })
        return chooseFolder('Locate course')
      },
      'lesson.restart': () => act((lessons) => lessons.restart()),
      'lesson.close': () => act((lessons) => lessons.close()),
      'lesson.goTo': ({ pageIndex }) => act((lessons) => lessons.goTo(pageIndex)),
      'lesson.check': ({ live }) => act((lessons) => lessons.check(live)),
      'lesson.skipTime': ({ seconds }) => act((lessons) => lessons.skipTime(seconds)),
      // The user's lab stays locked during a lesson, but this window may return to it.
      'lab.list': async (argument) =>
        (await labs['lab.list'](argument)).map((lab) =>
          controller?.session && lab.usedBy === process.pid ? { ...lab, usedBy: undefined } : lab,
        ),
      'lab.restart': (argument) => {
        if (!controller?.session) return labs['lab.restart'](argument)
        return current.lab.needsRecovery ? recover() : restart()
      },
      'lab.reset': (argument) => (controller?.session ? restart() : labs['lab.reset'](argument)),
      'lab.switch': async (argument) => {
        if (controller?.session && argument.name === current.own.state.name) await controller.close()
        return labs['lab.switch'](argument)
      },
    },
    streams: {
      'lesson.state': (_, emit) => {
        const send = (): void => emit(controller?.state ?? null)
        send()
        listeners.add(send)
        return () => listeners.delete(send)
      },
    },
  }
}

/** The open lesson. Its stream emits the state at once. */
export function lessonOf({
  streams,
}: {
  readonly streams: Pick<LabServices['streams'], 'lesson.state'>
}): LessonState | null {
  let lesson: LessonState | null = null
  const stop = streams['lesson.state'](
    null,
    (state) => (lesson = state),
    () => {},
  )
  stop()
  return lesson
}
