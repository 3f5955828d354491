import {
  awaitsPrediction,
  hidesDiagnosis,
  type CheckResult,
  type Explanation,
  type LessonPage,
  type LessonState,
} from '../../../../preload/contract/lessons.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import { incidentState } from '../runner/incident.ts'
import { pagePicture, type Lesson, type Step } from '../format/lesson.ts'
import { readPicture } from '../format/pictures.ts'
import { explanationsOf } from '../format/subjects.ts'
import { withNewProblem, withoutRawOutput } from './coaching.ts'
import { hintState, withNextHint } from './hints.ts'
import { atPlace, followedPlace, type PageState, type Place, type SessionSnapshot } from './place.ts'
import { countPredictions, isExplained, predictionState } from './prediction.ts'
import type { AttemptRecord } from '../progress/progress-file.ts'
import type { LessonRunner } from '../runner/runner.ts'

/** A longer time without a check or a click counts as a break. */
const activityGapMaxMs = 5 * 60_000
/** How often the time spent is saved while nothing else changes. */
const saveIntervalMs = 60_000

interface SessionPage extends Step, PageState {
  readonly label: string
  readonly explanations?: readonly Explanation[]
  checking?: Promise<void>
  /** The ids of the problems that the cluster had at the page's first check. */
  earlierProblems?: ReadonlySet<string>
  /** It had passed when the lesson was left. */
  passedEarlier?: boolean
}

export interface SessionListener {
  onChange(): void
  /** What it throws is shown to the user. */
  onProgress(attempt: AttemptRecord, snapshot: SessionSnapshot): void
  /** The place may have changed. It is undefined when a page's setup begins. */
  onPlace?(place: Place | undefined): void
}

const failingLinesMax = 20

function failingLines(result: CheckResult | undefined): string[] {
  return (result?.checks ?? []).flatMap(({ passed, text }) => (passed ? [] : text)).slice(0, failingLinesMax)
}

/** One attempt at a lesson: the current page, and what has been set up and passed. */
export class LessonSession {
  readonly lesson: Lesson
  readonly runner: LessonRunner
  readonly #listener: SessionListener
  readonly #pages: readonly SessionPage[]
  #startedAt: number
  #index: number
  #seconds: number
  #failedChecks: number
  #recorded: SessionSnapshot['recorded']
  #unscored: boolean
  #activeAt = Date.now()
  #savedAt = 0
  #phase: LessonState['phase'] = 'starting'
  #error: string | undefined
  #resumeNote: string | undefined
  /** The page that started over, if no other has been set up since. Otherwise the cluster is ready for the last one. */
  #startedOver: SessionPage | undefined

  /** With `saved`, call `resume` instead of `start`. */
  constructor(lesson: Lesson, runner: LessonRunner, listener: SessionListener, saved?: SessionSnapshot) {
    this.lesson = lesson
    this.runner = runner.follow(lesson)
    this.#listener = listener
    const { intro, steps, finish = { text: '' } } = lesson
    const solved = lesson.solvedSteps?.length ?? 0
    this.#pages = [
      ...(intro ? [{ ...intro, label: 'Introduction' }] : []),
      ...steps.map((step, index) => ({
        ...step,
        label: `Step ${solved + index + 1} of ${solved + steps.length}`,
        explanations: explanationsOf(lesson.id, step.file),
      })),
      { ...finish, label: 'Summary' },
    ].map((page, index) => ({ ...page, ...saved?.pages[index] }))
    this.#startedAt = saved?.startedAt ?? Date.now()
    this.#index = saved?.pageIndex ?? 0
    this.#seconds = saved?.seconds ?? 0
    this.#failedChecks = saved?.failedChecks ?? 0
    this.#recorded = saved?.recorded
    this.#unscored = saved?.unscored ?? false
  }

  get state(): LessonState {
    const { id, kind, purpose } = this.lesson
    const { label, title, text, solution, open, result, setup, verify, live } = this.#page
    const check = !verify ? 'none' : (live ?? kind !== undefined) ? 'live' : 'manual'
    return {
      id,
      kind,
      purpose,
      title: this.lesson.title,
      subject: this.lesson.subject,
      presentation: this.lesson.presentation,
      everyStep: this.lesson.everyStep,
      phase: this.#phase,
      error: this.#error,
      notes: this.#resumeNote ? [this.#resumeNote, ...(this.lesson.notes ?? [])] : this.lesson.notes,
      files: [...new Set(this.#pages.flatMap(({ open, setup }) => (setup && open) ?? []))],
      pageIndex: this.#index,
      firstPageIndex: this.lesson.intro?.text.trim() === '' ? 1 : 0,
      pageCount: this.#pages.length,
      page: {
        label,
        title,
        text,
        ...hintState(this.#page),
        explanations: this.#page.explanations,
        solution,
        prediction: predictionState(this.#page),
        startOver: this.#startOverState,
        ...pagePicture(this.#page),
        open,
        result,
        setup,
        check,
        settled: this.#isSettled,
      },
      predictions: countPredictions(this.#pages.filter(isExplained)),
      completed: this.#record().completed,
      incident: incidentState(this.lesson, {
        score: this.#progress().score,
        ...(this.#unscored && { unscored: true }),
      }),
    }
  }

  /** A picture of the open page, as a `data:` URL. */
  picture(source: string): string {
    const { folder } = this.lesson
    if (!folder) throw new LabUsageError('this lesson has no folder')
    return readPicture(folder, this.#page.file ?? '', source)
  }

  /** Reports a failure through `state`. */
  start(clusterReady: Promise<unknown>): Promise<void> {
    return this.#prepare(async () => {
      await clusterReady
      await this.runner.install(this.lesson)
      const { intro, subject, solvedSteps = [] } = this.lesson
      // An intro that only sets up has nothing to show.
      if (intro && (subject || !intro.text.trim()) && !(await this.#setUp()).error) this.#index++
      await this.runner.solve(solvedSteps)
    })
  }

  /** For a lesson that was set up before it was opened: its time counts from now. */
  resetTime(): void {
    this.#startedAt = this.#activeAt = Date.now()
    this.#seconds = 0
  }

  /** Continues in a cluster that is already set up. Reports a failure through `state`. */
  resume(clusterRestored: Promise<unknown>): Promise<void> {
    for (const page of this.#pages) page.passedEarlier = page.result?.passed
    if (this.lesson.subject) this.#index = this.lesson.intro ? 1 : 0
    // A score needs unbroken traffic.
    this.#unscored ||= this.#pages.some(({ traffic, setup, passedEarlier }) => traffic && setup && !passedEarlier)
    return this.#prepare(async () => {
      await clusterRestored
      // A cluster that the learner has broken must not keep the lesson from opening.
      const [error] = await this.runner.resume(this.#pages.filter(({ setup }) => setup))
      if (error)
        this.#resumeNote = `Not everything was restored: ${error.split('\n')[0]}. If you are stuck, choose Restart.`
    })
  }

  /** This attempt as it goes on in a cluster that was replayed up to `place`. */
  rewoundTo(place: Place): SessionSnapshot {
    return { ...atPlace(this.#handOver(), place), unscored: this.lesson.kind === 'incident' }
  }

  /** Continues in a replayed cluster, which is running. */
  resumeReplayed(): Promise<void> {
    for (const page of this.#pages) if (page.setup) this.runner.adopt(page)
    return this.#prepare(() => {})
  }

  /** Takes the help, time and progress of the session in another cluster and, with `keepsPage`, its page if possible. */
  takeOver(other: LessonSession, keepsPage: boolean): void {
    const from = other.#handOver()
    const follows = keepsPage && this.#phase === 'ready'
    const taken = atPlace(from, follows ? followedPlace(this.#place(), from, this.#pages) : this.#place())
    this.#pages.forEach((page, index) => Object.assign(page, taken.pages[index]))
    this.#index = taken.pageIndex
    this.#seconds = taken.seconds
    this.#failedChecks = taken.failedChecks
    this.#recorded = taken.recorded
    this.#unscored ||= other.#unscored
    this.#activeAt = Date.now()
    this.#notePlace()
  }

  async goTo(index: number): Promise<void> {
    this.#checkReady()
    if (!Number.isInteger(index) || !this.#pages[index] || (index > 0 && !this.#pages[index - 1]!.setup)) {
      throw new LabUsageError('pages open in order')
    }
    this.#countTime()
    this.#index = index
    this.#phase = 'preparing'
    if (!this.#page.setup) this.#listener.onPlace?.(undefined)
    await this.#prepare(() => this.#listener.onChange())
  }

  /** `asked` is false for the checks that the window repeats by itself. */
  async check(asked: boolean): Promise<void> {
    this.#checkReady()
    const page = this.#page
    if (!page.verify || this.#isSettled) return
    const { setup } = page
    page.checking ??= this.#verify(page, page.verify, asked)
      .then((result) => {
        // The next page's setup, or starting over, may have changed what the script saw.
        if (page !== this.#page || page.setup !== setup || this.#isSettled) return
        const changed =
          result.passed !== (page.result?.passed ?? false) ||
          (result.isAnswered && !page.result?.isAnswered) ||
          failingLines(result).join() !== failingLines(page.result).join()
        const failed = asked && !result.passed
        // The rest of the step may undo what the experiment showed.
        page.result = page.result?.isAnswered ? { ...result, isAnswered: true } : result
        this.#notePlace()
        if (failed) this.#failedChecks++
        this.#countTime()
        if (changed || failed || Date.now() - this.#savedAt > saveIntervalMs) this.save()
        this.#listener.onChange()
      })
      .finally(() => (page.checking = undefined))
    await page.checking
  }

  /** Counts the open page's next hint or its solution. Reading a solution after passing is no help. */
  reveal(help: 'hint' | 'solution'): void {
    this.#checkReady()
    const page = this.#page
    if (help === 'hint') Object.assign(page, withNextHint(page))
    else if (page.solution && !page.result?.passed) page.solutionShown = true
    this.save()
    this.#listener.onChange()
  }

  /** A choice after the first, or after the explanation, is no prediction and changes nothing. */
  predict(choice: string): void {
    this.#checkReady()
    const page = this.#page
    if (!page.prediction?.choices.includes(choice)) throw new LabUsageError('this page has no such choice')
    if (!isExplained(page)) page.choice ??= choice
    this.save()
    this.#listener.onChange()
  }

  /** Sets the open step up again. As with going back, its prediction, help and progress stay. */
  async startOver(): Promise<void> {
    this.#checkReady()
    const page = this.#page
    if (!page.reset || !this.#startOverState) throw new LabUsageError('this page cannot start over')
    const { reset } = page
    this.#recorded = this.#handOver().recorded
    this.#phase = 'preparing'
    this.#startedOver = page
    Object.assign(page, { setup: { output: '' }, result: undefined, passedEarlier: false })
    this.#listener.onPlace?.(undefined)
    this.#listener.onChange()
    await this.#prepare(async () => (page.setup = await this.runner.startOver(reset)))
  }

  /** Reports the attempt to the listener, unless a page is half set up. */
  save(): void {
    if (this.#phase !== 'ready') return
    this.#countTime()
    this.#savedAt = Date.now()
    try {
      this.#listener.onProgress(this.#progress(), this.#snapshot())
      this.#error = undefined
    } catch (error) {
      this.#error = `Progress was not saved: ${(error as Error).message}`
    }
  }

  get #page(): SessionPage {
    return this.#pages[this.#index]!
  }

  /** Later steps undo earlier ones on purpose, a reboot may undo any, and an incident's score is final. */
  get #isSettled(): boolean {
    const { result, passedEarlier } = this.#page
    if (!result?.passed) return false
    if (passedEarlier) return true
    return result.score !== undefined || this.#pages[this.#index + 1]?.setup !== undefined
  }

  get #startOverState(): LessonPage['startOver'] {
    const { reset, result } = this.#page
    if (!reset) return undefined
    const prepared = this.#startedOver ?? this.#pages.findLast(({ setup }) => setup)
    // Repeating a step that has passed is not worth spoiling a later one.
    if (result?.passed) return prepared === this.#page ? 'possible' : undefined
    const isSpent = prepared !== this.#page || result?.checks.some(({ guard }) => guard)
    return isSpent ? 'needed' : 'possible'
  }

  async #verify(page: SessionPage, script: string, fast: boolean): Promise<CheckResult> {
    const { state } = this
    const isHidden = hidesDiagnosis(state) || awaitsPrediction(state)
    const { problems, ...checked } = await this.runner.verify(script, fast, isHidden || 'diagnosis')
    let result = withoutRawOutput(checked, this.lesson)
    if (problems && state.purpose === 'teach') {
      page.earlierProblems ??= new Set(problems.map(({ id }) => id))
      result = withNewProblem(result, problems, page.earlierProblems)
    }
    if (result.passed || !page.earlierVerify) return result
    const asBegun = await this.runner.verify(page.earlierVerify, fast, false)
    return asBegun.passed ? asBegun : result
  }

  #checkReady(): void {
    if (this.#phase !== 'ready') throw new LabUsageError('the lesson is not ready')
  }

  async #setUp(): Promise<NonNullable<LessonPage['setup']>> {
    const page = this.#page
    if (!page.setup) this.#startedOver = undefined
    return (page.setup ??= await this.runner.setUp(page))
  }

  async #prepare(first: () => unknown): Promise<void> {
    try {
      await first()
      await this.#setUp()
      this.#phase = 'ready'
      this.#notePlace()
      this.#activeAt = Date.now()
      this.save()
    } catch (error) {
      this.#phase = 'failed'
      this.#error = (error as Error).message
    }
    this.#listener.onChange()
  }

  #countTime(): void {
    const now = Date.now()
    this.#seconds += Math.min(Math.max(now - this.#activeAt, 0), activityGapMaxMs) / 1000
    this.#activeAt = now
  }

  #place(): Place {
    return { pageIndex: this.#index, pages: this.#pages.map(({ setup, result }) => ({ setup, result })) }
  }

  #notePlace(): void {
    if (this.#phase === 'ready') this.#listener.onPlace?.(this.#place())
  }

  #snapshot(): SessionSnapshot {
    return {
      startedAt: this.#startedAt,
      seconds: Math.round(this.#seconds),
      failedChecks: this.#failedChecks,
      pageIndex: this.#index,
      pages: this.#pages.map(({ setup, result, hintsShown, openedHints, solutionShown, choice }) => ({
        setup,
        result,
        hintsShown,
        openedHints,
        solutionShown,
        choice,
      })),
      recorded: this.#recorded,
      ...(this.#unscored && { unscored: true }),
    }
  }

  #handOver(): SessionSnapshot {
    this.#countTime()
    const { passedSteps, completed, score } = this.#progress()
    return { ...this.#snapshot(), recorded: { passedSteps, completed, score } }
  }

  /** What is recorded: going back takes no progress away, and earns no score. */
  #progress(): AttemptRecord {
    const record = this.#record()
    const { passedSteps = 0, completed = false, score } = this.#recorded ?? {}
    return {
      ...record,
      passedSteps: Math.max(passedSteps, record.passedSteps),
      completed: completed || record.completed,
      score: this.#unscored ? score : record.score,
    }
  }

  #record(): AttemptRecord {
    const pages = this.#pages
    const checked = this.lesson.optionalSteps ? [] : pages.filter(({ verify }) => verify)
    const passedSteps = checked.filter(({ result }) => result?.passed).length
    const unmet = checked.filter(({ setup, result }) => setup && !result?.passed)
    const stuck = unmet.includes(this.#page) ? this.#page : unmet[0]
    const lines = failingLines(stuck?.result)
    return {
      ...(stuck && { stuckOn: lines.length > 0 ? lines : [stuck.title ?? stuck.label] }),
      startedAt: this.#startedAt,
      updatedAt: this.#activeAt,
      seconds: Math.round(this.#seconds),
      passedSteps,
      completed: checked.length > 0 ? passedSteps === checked.length : pages.at(-1)!.setup !== undefined,
      skippedSteps: checked.filter((page) => !page.result?.passed && pages[pages.indexOf(page) + 1]?.setup).length,
      failedChecks: this.#failedChecks,
      hints: pages.reduce((sum, { hintsShown = 0 }) => sum + hintsShown, 0),
      solutions: pages.filter(({ solutionShown }) => solutionShown).length,
      predictions: countPredictions(pages),
      score: checked.findLast(({ result }) => result?.passed)?.result?.score,
    }
  }
}
