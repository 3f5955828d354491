import type { Prose } from '../../main/text/marked-text.ts'
import type { ShownFinding } from './finding.ts'
import type { IncidentScore, LessonPresentation, LessonPurpose, LessonSummary } from './lesson-summary.ts'
import type { ExamResult, ExamState, ReviewPlace } from './exam.ts'
import type { Remark } from './remark.ts'
import type { Goal, NextLesson, SavedLesson, StudyPlan } from './study.ts'

/** The lesson that a first launch opens. */
export const guideId = 'tour/how-kubernetes-works'

export interface IncidentState {
  /** Requests a second. */
  readonly rate: number
  /** Seconds without a lost request after which a repair counts as stable. */
  readonly hold: number
  /** The requests that the reference solution loses. */
  readonly reference?: number
  /** Set once the repair is stable. Until then, see the run's score in `traffic.state`. */
  readonly score?: IncidentScore
  /** The learner left, went back or branched, so the attempt gets no score from then on. */
  readonly unscored?: boolean
}

export interface CheckFinding extends ShownFinding {
  /** Its id in Problems. */
  readonly id: string
}

export interface CheckLine {
  readonly passed: boolean
  readonly text: string
  /** A condition that was true from the start. It is listed only when broken. */
  readonly guard?: true
  /** What a failed line found instead. Untrusted plain text. */
  readonly found?: string
  /** Why the object that it read does not work. `found` ends with its sentence. Absent while diagnoses are hidden. */
  readonly finding?: CheckFinding
  /** With `finding`: what the check itself found, which is `found` without that sentence. */
  readonly observed?: string
  /** What the check itself found, as the window shows it. It quotes no tool's error. */
  readonly marked?: Prose
  /** Set if the check wanted a value: `found` without that value, and the value. */
  readonly mismatch?: { readonly feedback: string; readonly expected: string }
  /** All that it found is a tool's error that has no plain words. */
  readonly isToolError?: true
  /** It is about a file whose latest text the API server has not seen. */
  readonly isUnapplied?: true
}

export interface CheckResult {
  readonly passed: boolean
  /** The experiment of the page's prediction has run, though the step may not have passed. */
  readonly isAnswered?: boolean
  /** The script's `ok - …` and `not ok - …` lines. */
  readonly checks: readonly CheckLine[]
  /** They do not affect `passed`. */
  readonly remarks?: readonly Remark[]
  /** Everything else that it printed. */
  readonly output: string
  /** Set when an incident has passed. It is final. */
  readonly score?: IncidentScore
}

/** A step's question. The window gets each part only when the learner may see it. Texts are untrusted Markdown. */
export interface PredictionState {
  readonly question: string
  /** Plain text. */
  readonly choices: readonly string[]
  /** The learner's first choice. */
  readonly choice?: string
  /** The rest of the page, once the learner has chosen. */
  readonly experiment?: string
  /** Once the step has passed. */
  readonly outcome?: { readonly answer: string; readonly explanation: string }
}

export interface PredictionCount {
  readonly made: number
  readonly right: number
}

/** What a page shows beside its text. */
export interface PagePicture {
  /** A view and its path, such as `nodes/node01`. */
  readonly view?: string
  /** The names of the parts to light, with spaces between them. */
  readonly highlight?: string
  /** Likewise, the parts that the page has explained. The picture's other parts are left out. */
  readonly parts?: string
  /** The object whose picture fills the view, as `Kind[.group]/[namespace/]name`. A final `*` matches any text. */
  readonly inspect?: string
  /** The id of the inspector's question about it, whose answer replaces the picture. Or `files`, for a pod. */
  readonly ask?: string
  /** Hides diagnoses on a page of a tour, or of a lesson that teaches. */
  readonly hideDiagnosis?: boolean
  /** Plain text that says what to see in it. */
  readonly caption?: string
}

export interface SummaryPicture extends PagePicture {
  /** The lab time at which its step's setup ended. Absent if the step had passed before the lesson was continued. */
  readonly setUpAt?: number
}

/** The part of a step that teaches one subject of the exams. */
export interface Explanation {
  readonly subject: string
  readonly title: string
  /** Markdown. */
  readonly text: string
}

export interface LessonPage extends PagePicture {
  /** `Introduction`, `Step 2 of 3` or `Summary`. */
  readonly label: string
  readonly title?: string
  /** Untrusted Markdown, like the hints. */
  readonly text: string
  /** The opened hints come first. Hints about work that is done are left out. */
  readonly hints: readonly string[]
  readonly explanations?: readonly Explanation[]
  readonly solution?: string
  readonly prediction?: PredictionState
  /** The step can be set up again. That is `needed` if it cannot be finished otherwise. */
  readonly startOver?: 'possible' | 'needed'
  /** A summary's pictures: its own, or in a drill one for each step. */
  readonly pictures?: readonly SummaryPicture[]
  /** A file on the first node, which the Editor opens. */
  readonly open?: string
  /** `live` checks may be repeated automatically. */
  readonly check: 'none' | 'manual' | 'live'
  readonly hintsShown?: number
  /** The step has passed and is not checked again, because a later page may have undone its work. */
  readonly settled?: boolean
  readonly result?: CheckResult
  readonly setup?: { readonly output: string; readonly error?: string }
}

export interface LessonState {
  readonly id: string
  readonly title: string
  readonly kind?: LessonSummary['kind']
  readonly purpose?: LessonPurpose
  /** The subject that it was opened for. */
  readonly subject?: string
  /** Default: `steps`. */
  readonly presentation?: LessonPresentation
  /** Its stories are asked for with `everyStep`. */
  readonly everyStep?: boolean
  /** `starting` lasts until the first page is set up; `preparing` sets up a later one. */
  readonly phase: 'starting' | 'preparing' | 'ready' | 'failed'
  /** Why it failed, or why progress was not saved. */
  readonly error?: string
  /** How the cluster differs from the one that the lesson was written for. */
  readonly notes?: readonly string[]
  /** The `open` files of the pages that have been set up. */
  readonly files?: readonly string[]
  readonly pageIndex: number
  /** 1 if the introduction only sets up, and has nothing to show. */
  readonly firstPageIndex?: number
  readonly pageCount: number
  readonly page: LessonPage
  readonly exam?: ExamState
  /** The exam's review from which it was opened. */
  readonly review?: ReviewPlace
  /** Leaving keeps the cluster, so that the lesson can be continued. */
  readonly saved?: boolean
  /** A cluster that the lesson replaces goes to Recently deleted. Unlike `saved`, it stays true after completion. */
  readonly stored?: boolean
  readonly incident?: IncidentState
  /** An incident's best score before this attempt. */
  readonly bestScore?: IncidentScore
  /** Those whose outcome has been shown. */
  readonly predictions?: PredictionCount
  readonly completed: boolean
}

/** Whether the diagnosis would give away the answer to the open page. */
export function hidesDiagnosis(lesson: LessonState | null | undefined): boolean {
  if (!lesson || lesson.completed) return false
  const { kind, purpose, page } = lesson
  if (purpose === 'teach' && (kind === undefined || kind === 'tour' || kind === 'task'))
    return page.hideDiagnosis === true
  // An object's picture, a summary's picture and Problems are opened to be read.
  const opensDiagnosis = Boolean(page.inspect ?? page.pictures ?? page.view === 'problems')
  if (purpose) return !(opensDiagnosis && lesson.pageIndex === lesson.pageCount - 1)
  return (kind !== 'tour' || page.hideDiagnosis === true) && !opensDiagnosis
}

/**
 * Whether leaving the lesson deletes unfinished work. An exam stores its own clusters, and a demonstration only shows the
 * answer to a question.
 */
export function hasUnsavedWork(lesson: LessonState | null | undefined): boolean {
  if (!lesson || lesson.exam || lesson.presentation === 'demonstration') return false
  return (lesson.phase === 'ready' || lesson.phase === 'preparing') && !lesson.completed && !lesson.saved
}

/** Whether the open page waits for the learner's prediction. */
export function awaitsPrediction(lesson: LessonState | null | undefined): boolean {
  const prediction = lesson?.page.prediction
  return prediction !== undefined && prediction.experiment === undefined
}

interface Action<Argument = null> {
  readonly argument: Argument
  readonly result: null
}

export interface LessonCalls {
  'lesson.list': {
    readonly argument: null
    readonly result: {
      readonly lessons: readonly LessonSummary[]
      readonly warnings: readonly string[]
      readonly lastExam?: ExamResult
    }
  }
  'lesson.plan': { readonly argument: null; readonly result: StudyPlan }
  /** Chooses the exam that the plan prepares for. */
  'lesson.setGoal': Action<Goal>
  /** The unfinished lessons whose clusters are kept, latest first. */
  'lesson.saved': { readonly argument: null; readonly result: readonly SavedLesson[] }
  /**
   * Shows the lesson's lab, resuming it if it was saved; the user's lab keeps running. `lesson.state` reports when it
   * is ready. `path` becomes the learner's study path.
   */
  'lesson.open': Action<
    ({ readonly id: string } | { readonly folder: string }) & { readonly path?: string; readonly review?: ReviewPlace }
  >
  /** Opens the step that teaches a subject. If steps come before it, they are solved, and no progress is recorded. */
  'lesson.openSubject': Action<{ readonly subject: string; readonly review?: ReviewPlace }>
  /** Continues a saved lesson, drill or folder. */
  'lesson.continue': Action<{ readonly id: string }>
  /** Deletes a saved lesson's cluster. Its progress stays. */
  'lesson.discard': Action<{ readonly id: string }>
  /** The lesson after the open one. Null if the open lesson is on no path. */
  'lesson.next': { readonly argument: null; readonly result: NextLesson | null }
  /**
   * Adds a study path and returns its id, or null if the folder is not a course. Progress is transferred from
   * `movedFrom`.
   */
  'lesson.addCourse': {
    readonly argument: { readonly folder: string; readonly movedFrom?: string }
    readonly result: string | null
  }
  /** Takes a course off the list. Its files and progress stay. */
  'lesson.removeCourse': Action<{ readonly id: string }>
  /** Records that the learner opened the page's next hint or its solution. */
  'lesson.reveal': Action<{ readonly help: 'hint' | 'solution' }>
  /** Records one of the open page's choices. Only the first call counts. */
  'lesson.predict': Action<{ readonly choice: string }>
  /** Runs the open step's `reset` script. Its prediction stays. */
  'lesson.startOver': Action
  /** A picture that the open page names, as a `data:` URL. */
  'lesson.picture': { readonly argument: { readonly source: string }; readonly result: string }
  /** Publishes a port of the lesson's node number `host` (from 1) on this computer. */
  'lesson.trafficUrl': { readonly argument: { readonly host: number; readonly port: number }; readonly result: string }
  'lesson.openDrill': Action<{ readonly seed: number }>
  /** The desktop app's folder dialog; null if cancelled. */
  'lesson.chooseFolder': { readonly argument: null; readonly result: string | null }
  'lesson.restart': Action
  /** Returns to the user's lab. */
  'lesson.close': Action
  /** Opens a page that was already visited, or the first unvisited one. */
  'lesson.goTo': Action<{ readonly pageIndex: number }>
  /** A `live` check does not change the clock; any other resumes it and runs at full speed. */
  'lesson.check': Action<{ readonly live: boolean }>
  /** Advances the clock by 1 to 600 seconds. */
  'lesson.skipTime': Action<{ readonly seconds: number }>
}

export interface ReopenCalls {
  /**
   * A new window asks to return to the unfinished lesson that was open when Orrery last ended. Only a launch's first
   * call counts, and it does nothing if the launch or the window's link names something else to show.
   */
  'lesson.reopen': Action<{ readonly namesView: boolean }>
}

export interface LessonStreams {
  /** Emits immediately, then on each change; null outside a lesson. */
  'lesson.state': { readonly argument: null; readonly event: LessonState | null }
}
