import type { Prose } from '../../main/text/marked-text.ts'
import type { LessonLink } from './lesson-summary.ts'
import type { PointPicture } from './point-picture.ts'
import type { Remark } from './remark.ts'

export const examLengths = { short: { tasks: 5, minutes: 30 }, full: { tasks: 16, minutes: 120 } } as const
/** A standard task has about four points, and a hard one about six. */
export const examLevels = ['standard', 'hard'] as const
export type ExamLevel = (typeof examLevels)[number]
/** In percent. */
export const passMark = 66
/** In characters. Longer notes are not saved. */
export const notesMax = 100_000
/** The machine on which an exam's terminals start. It has no kubectl. */
export const jumpHost = 'base'

export interface ExamOptions {
  readonly curriculum: 'cka' | 'ckad'
  readonly length: keyof typeof examLengths
  readonly seed: number
  /** Default: `hard`. */
  readonly level?: ExamLevel
  /** Draws the tasks that this learner has seen least, so the seed alone does not give the same exam again. */
  readonly preferUnseen?: boolean
}

interface Score {
  readonly title: string
  readonly percent: number
}

interface TaskScore extends Score {
  /** The task in the pool, such as `exam/etcd-restore`. */
  readonly id: string
  readonly unmet: readonly string[]
}

interface DomainScore extends Score {
  /** The total weight of the domain's tasks, in percent. */
  readonly weight: number
  readonly tasks: readonly TaskScore[]
}

export interface ExamResult extends Score {
  readonly passed: boolean
  readonly domains: readonly DomainScore[]
}

export interface ExamPoint {
  readonly text: string
  readonly passed: boolean
  /** A condition that had to stay true. It is listed only when broken, and costs a point. */
  readonly guard?: boolean
  /** What a missed point's check found instead. */
  readonly found?: string
  /** The same, with its names and values marked. Absent in older results. */
  readonly marked?: Prose
  /** The call or the container because of which it was missed, if that is known. */
  readonly picture?: PointPicture
  /** The ids of what it asks for. Absent in an exam that began before 0.10.0. */
  readonly subjects?: readonly string[]
}

/** The step that teaches a subject. `lesson.openSubject` opens it. */
export interface SubjectLink {
  readonly subject: string
  readonly title: string
  readonly lesson: LessonLink
  /** From 1. Absent if the lesson has only one. */
  readonly step?: number
  /** What the lesson says about the subject, in Markdown. Absent if only the step's own text teaches it. */
  readonly note?: string
}

/** A task in the review of a finished exam. */
export interface ReviewPlace {
  readonly id: string
  /** Absent for the list of all tasks. */
  readonly number?: number
}

export interface ExamCommand {
  readonly host: string
  readonly command: string
}

export interface GradedTask extends Score {
  /** 1-based, as in the task list. */
  readonly number: number
  readonly id: string
  readonly domain: string
  /** Competencies, such as `cka/rbac`. */
  readonly topics: readonly string[]
  /** Its share of the exam, in percent. */
  readonly weight: number
  readonly opened: boolean
  readonly flagged: boolean
  /** How long it was the open task. */
  readonly seconds: number
  readonly points: number
  readonly pointsMax: number
  /** Those that teach its lost points. */
  readonly lessons: readonly LessonLink[]
}

export interface TaskReview extends GradedTask {
  readonly host: string
  /** Markdown, like the debrief. */
  readonly question: string
  readonly commands: readonly ExamCommand[]
  /** A lost point has the steps that teach it, and the lesson of the first. */
  readonly checks: readonly (ExamPoint & { readonly steps?: readonly SubjectLink[]; readonly lesson?: LessonLink })[]
  readonly remarks?: readonly Remark[]
  /** Why some or all checks did not run. */
  readonly error?: string
  /** A shell script. */
  readonly solution: string
  readonly debrief: string
}

/** A finished exam. */
export interface ExamSummary extends ExamResult, ExamOptions {
  readonly id: string
  /** Milliseconds since 1970. */
  readonly startedAt: number
  readonly finishedAt: number
  /** Exam time used. */
  readonly seconds: number
  readonly tasks: readonly GradedTask[]
}

export interface ExamReview extends ExamSummary {
  readonly tasks: readonly TaskReview[]
  readonly notes: string
}

/** An entry of the task list. */
export interface ExamTaskState {
  readonly number: number
  /** In percent; an exam's weights add up to 100. */
  readonly weight: number
  /** The machine to `ssh` to. */
  readonly host: string
  readonly opened: boolean
  readonly flagged: boolean
}

/** The exam that the window shows. */
export interface ExamSession {
  readonly id: string
  readonly title: string
  /** `preparing` and `failed` refer to the open task. When `finished`, `exam.review` has the result under `id`. */
  readonly phase: 'preparing' | 'ready' | 'failed' | 'grading' | 'finished'
  /** Why the task or the grading failed, or why the exam is not being saved. */
  readonly error?: string
  readonly tasks: readonly ExamTaskState[]
  /** The number of the open task. */
  readonly taskNumber: number
  /** Markdown. */
  readonly question: string
  readonly notes: string
  /** The time left when this state was sent. */
  readonly remainingMs: number
  /** Wall-clock milliseconds since 1970. Absent while the clock is stopped: it runs only in the phase `ready`. */
  readonly endsAt?: number
  /** How many tasks have been graded. */
  readonly graded: number
}

/** An exam that was left or interrupted. Its clock is stopped. */
export interface UnfinishedExam {
  readonly id: string
  readonly title: string
  readonly remainingMs: number
  readonly taskCount: number
  readonly openedCount: number
}

/** The short form of `ExamSession` in `lesson.state`. */
export interface ExamState {
  readonly taskNumber: number
  readonly taskCount: number
  /** The number of tasks not yet submitted. */
  readonly tasksLeft: number
  /** Wall-clock milliseconds since 1970. */
  readonly endsAt: number
  /** A task is being opened, or the exam graded. */
  readonly busy: boolean
  /** Set when the exam has ended. */
  readonly result?: ExamResult
}

interface Action<Argument = null> {
  readonly argument: Argument
  readonly result: null
}

export interface ExamCalls {
  /** Newest first. A file that cannot be read becomes a warning. */
  'exam.list': {
    readonly argument: null
    readonly result: {
      readonly results: readonly ExamSummary[]
      readonly unfinished: readonly UnfinishedExam[]
      readonly warnings: readonly string[]
    }
  }
  'exam.review': { readonly argument: { readonly id: string }; readonly result: ExamReview }
  /** `exam.state` reports when the first task is ready. */
  'exam.start': Action<ExamOptions>
  'exam.resume': Action<{ readonly id: string }>
  /** Deletes an unfinished exam that is not open. */
  'exam.discard': Action<{ readonly id: string }>
  /** Shows a task's cluster and terminals; the work on other tasks is kept. Also retries a failed task. */
  'exam.open': Action<{ readonly number: number }>
  'exam.flag': Action<{ readonly number: number; readonly flagged: boolean }>
  'exam.setNotes': Action<{ readonly text: string }>
  /** Discards the work on the open task, and sets it up again. */
  'exam.resetTask': Action
  /** Advances the clock of the open task's cluster by 1 to 600 seconds. */
  'exam.skipTime': Action<{ readonly seconds: number }>
  /** Marks the open task as submitted and opens the next unsubmitted one; after the last, finishes the exam. */
  'exam.submit': Action
  /** Flags the open task, and opens the next that is not submitted. */
  'exam.postpone': Action
  /** Grades every task, and stores the result. */
  'exam.finish': Action
  /** Returns to the user's lab. An unfinished exam is kept, with its clock stopped. */
  'exam.close': Action
  /** Opens a task of a finished exam as a lesson, with the same parameters. */
  'exam.retry': Action<{ readonly id: string; readonly number: number }>
}

export interface ExamStreams {
  /** Emits immediately, then on each change; null outside an exam. */
  'exam.state': { readonly argument: null; readonly event: ExamSession | null }
}
