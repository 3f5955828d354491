import { BridgeError } from '../../../../preload/contract/bridge.ts'
import type { ExamCalls, ExamStreams } from '../../../../preload/contract/exam.ts'
import type { LabState } from '../../../../preload/contract/lab.ts'
import type { LessonState } from '../../../../preload/contract/lessons.ts'
import type { CurrentLab } from '../../lifecycle/current-lab.ts'
import type { Lab } from '../../lifecycle/lab.ts'
import type { SimulationServices } from '../../remote/services.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import { loadExamTasks } from '../../host/loading.ts'
import type { LessonController } from '../controller.ts'
import { examsFolder, holdsNothing } from '../attempts/saved-folders.ts'
import type { ExamAttempt } from './attempt.ts'
import type { ExamController } from './controller.ts'

export interface OtherServices {
  readonly calls: Omit<SimulationServices['calls'], keyof ExamCalls>
  readonly streams: Omit<SimulationServices['streams'], keyof ExamStreams>
}

type Handlers = Record<string, (argument: never) => unknown>

const allowedInExam = ['lesson.list', 'lesson.saved']

/** Old results take their subjects from today's tasks. They still open if the site cannot fetch those. */
export async function loadTasksOfResults(home: string): Promise<void> {
  if (!holdsNothing(examsFolder(home))) await loadExamTasks().catch(() => {})
}

/** Adds the exam calls, and changes those of lessons, labs and terminals while an exam is open. */
export function withExams(
  { calls, streams }: OtherServices,
  current: CurrentLab<Lab>,
  lessons: () => Promise<LessonController>,
): SimulationServices {
  const listeners = new Set<() => void>()
  let controller: ExamController | undefined
  const closeLesson = async (): Promise<void> => (await lessons()).close()
  const ask = async <T>(question: (exams: ExamController) => T | Promise<T>): Promise<T> => {
    try {
      if (!controller) {
        const { ExamController } = await import('./controller.ts')
        controller ??= new ExamController(current, () => listeners.forEach((listener) => listener()), closeLesson)
      }
      return await question(controller)
    } catch (error) {
      const code = error instanceof LabUsageError ? 'invalid' : 'unavailable'
      throw new BridgeError({ code, message: (error as Error).message })
    }
  }
  const askOfResults: typeof ask = (question) => loadTasksOfResults(current.own.options.home).then(() => ask(question))
  const act = (action: (exams: ExamController) => Promise<void> | void): Promise<null> => ask(action).then(() => null)
  const inExam = (action: (exam: ExamAttempt) => Promise<void> | void): Promise<null> =>
    act((exams) => action(exams.running()))
  const resetTask = (): Promise<null> => inExam((exam) => exam.resetTask())
  const resetLab = (): Promise<LabState> => resetTask().then(() => current.state)
  const recoverLab = (): Promise<LabState> => inExam((exam) => exam.recoverTask()).then(() => current.state)
  const skipTime = ({ seconds }: { seconds: number }): Promise<null> => inExam((exam) => exam.skipTime(seconds))
  const close = (): Promise<null> => act((exams) => exams.close())
  const listen = (send: () => void): (() => void) => {
    send()
    listeners.add(send)
    return () => listeners.delete(send)
  }
  // A finished exam gives way to a lesson.
  current.onChange(() => {
    if (current.isTemporaryShown && !current.lab.options.exam) controller?.dismiss()
  })

  const refuse = (): Promise<null> => act((exams) => exams.refuseDuringExam())
  const lessonCalls = Object.keys(calls).filter(
    (name) => /^(lesson|quiz)\./.test(name) && !allowedInExam.includes(name),
  )
  const duringExam: Partial<OtherServices['calls']> = {
    ...Object.fromEntries([...lessonCalls, 'cards.start', 'cards.list', 'lab.safeStart'].map((name) => [name, refuse])),
    'lesson.restart': resetTask,
    'lesson.skipTime': skipTime,
    'lesson.check': () => null,
    'lab.restart': () => (current.lab.needsRecovery ? recoverLab() : resetLab()),
    'lab.reset': resetLab,
    // The user's lab stays locked, but this window may return to it.
    'lab.list': async (argument) =>
      (await calls['lab.list'](argument)).map((lab) =>
        lab.usedBy === process.pid ? { ...lab, usedBy: undefined } : lab,
      ),
    'lab.switch': async (argument) => {
      if (argument.name === current.own.state.name) await close()
      return calls['lab.switch'](argument)
    },
    'terminal.write': (input) => inExam((exam) => exam.noteInput()).then(() => calls['terminal.write'](input)),
    'terminal.enter': (input) => inExam((exam) => exam.noteInput()).then(() => calls['terminal.enter'](input)),
  }
  const routed = Object.fromEntries(
    Object.entries(duringExam as Handlers).map(([name, handler]) => [
      name,
      (argument: never) => (controller?.isRunning ? handler : (calls as Handlers)[name]!)(argument),
    ]),
  )

  return {
    calls: {
      ...calls,
      ...routed,
      'lesson.list': async (argument) => ({
        ...(await calls['lesson.list'](argument)),
        lastExam: await ask((exams) => exams.list().results[0]),
      }),
      'lesson.close': (argument) => (controller?.shown ? close() : calls['lesson.close'](argument)),
      'exam.list': () =>
        !controller && holdsNothing(examsFolder(current.own.options.home))
          ? { results: [], unfinished: [], warnings: [] }
          : askOfResults((exams) => exams.list()),
      'exam.review': ({ id }) => askOfResults((exams) => exams.review(id)),
      'exam.start': (options) => loadExamTasks().then(() => act((exams) => exams.start(options))),
      'exam.resume': ({ id }) => act((exams) => exams.resume(id)),
      'exam.discard': ({ id }) => act((exams) => exams.discard(id)),
      'exam.open': ({ number }) => inExam((exam) => exam.open(number)),
      'exam.flag': ({ number, flagged }) => inExam((exam) => exam.flag(number, flagged)),
      'exam.setNotes': ({ text }) => inExam((exam) => exam.setNotes(text)),
      'exam.resetTask': resetTask,
      'exam.skipTime': skipTime,
      'exam.submit': () => inExam((exam) => exam.submit()),
      'exam.postpone': () => inExam((exam) => exam.postpone()),
      'exam.finish': () => inExam((exam) => exam.finish()),
      'exam.close': close,
      'exam.retry': ({ id, number }) =>
        act(async (exams) => {
          await loadExamTasks()
          const lesson = exams.taskLesson(id, number)
          await (await lessons()).open(() => lesson, { review: { id, number } })
        }),
    },
    streams: {
      ...streams,
      'exam.state': (_, emit) => listen(() => emit(controller?.shown?.session ?? null)),
      'lesson.state': (argument, emit, end) => {
        let lesson: LessonState | null = null
        const send = (): void => emit(controller?.lessonState ?? lesson)
        const stop = streams['lesson.state'](argument, (state) => ((lesson = state), send()), end)
        listeners.add(send)
        return () => (listeners.delete(send), stop())
      },
      // Why a cluster is not ready may be the task's answer.
      'lab.state': (argument, emit, end) =>
        streams['lab.state'](
          argument,
          (state) => emit(current.lab.options.exam ? { ...state, progress: undefined, cause: undefined } : state),
          end,
        ),
    },
  }
}
