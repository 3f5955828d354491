import { homedir } from 'node:os'
import { isAbsolute, join, resolve } from 'node:path'
import type { LessonCalls, LessonState } from '../../../preload/contract/lessons.ts'
import {
  planPath,
  type Goal,
  type NextLesson,
  type SavedLesson,
  type StudyPlan,
} from '../../../preload/contract/study.ts'
import type { ReviewPlace } from '../../../preload/contract/exam.ts'
import type { HostName } from '../../../preload/contract/hosts.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab, LabOptions } from '../lifecycle/lab.ts'
import { checkpointsOf } from '../checkpoints/requests.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { loadLessonFiles } from '../host/loading.ts'
import { AttemptLabs } from './attempts/attempt-labs.ts'
import { Attempt, type AttemptOptions } from './attempts/attempt.ts'
import { builtInIds, builtInLesson } from './format/catalogue.ts'
import { continuationOf, type Continuation } from './attempts/continuation.ts'
import { readCourse } from './progress/course.ts'
import { drill } from './format/drill.ts'
import type { CardStanding, ExamEvidence } from './progress/evidence.ts'
import { consoleOf, lessonLab } from './attempts/lesson-lab.ts'
import type { Lesson } from './format/lesson.ts'
import { loadLesson } from './format/load.ts'
import { findSubject, lessonFrom } from './format/subjects.ts'
import { fitsAhead } from './attempts/next-attempt.ts'
import { emptyProgress, ProgressFile, type Progress } from './progress/progress-file.ts'
import { SavedAttempts, type SavedAttempt } from './attempts/saved-attempts.ts'
import type { LessonSession } from './attempts/session.ts'
import { nextLesson } from './progress/study-paths.ts'
import { allPaths, studyPlan } from './progress/study-plan.ts'
import { listLessons, markedFor } from './progress/summaries.ts'
import { needsOf, whyUnavailable } from './format/needs.ts'

interface OpenOptions {
  /** Resolves once the lesson's files can be read. */
  readonly fetched?: Promise<void>
  /** Whether the lesson can be loaded again by its id, and so be continued. */
  readonly resumable?: boolean
  readonly path?: string
  readonly review?: ReviewPlace
  /** The open attempt has stopped, and is continued instead of restarted. */
  readonly keepsAttempt?: boolean
}

/** Runs each lesson in a lab of its own, shown in front of the user's. */
export class LessonController {
  readonly #current: CurrentLab<Lab>
  readonly #host: HostName
  readonly #onChange: () => void
  readonly #progress: ProgressFile
  readonly #store: SavedAttempts
  #labs: AttemptLabs | undefined
  #review: ReviewPlace | undefined

  constructor(current: CurrentLab<Lab>, onChange: () => void) {
    const { home, host } = current.lab.options
    this.#host = host
    this.#current = current
    this.#onChange = () => {
      onChange()
      if (this.#isAtLastPage)
        void loadLessonFiles().then(
          () => this.#prepareNext(),
          () => {},
        )
    }
    this.#progress = new ProgressFile(join(home, 'lesson-progress.json'))
    this.#store = new SavedAttempts(home)
    current.onChange(onChange)
  }

  get session(): LessonSession | undefined {
    return this.#shown?.session
  }

  /** Those of the open lesson. */
  get labs(): AttemptLabs | undefined {
    return this.#shown && this.#labs
  }

  get state(): LessonState | undefined {
    const state = this.#shown?.state
    return state && this.#review ? { ...state, review: this.#review } : state
  }

  list(): LessonCalls['lesson.list']['result'] {
    const { lessons, warnings } = this.#read()
    return { lessons, warnings }
  }

  async plan(exams: readonly ExamEvidence[], cards: readonly CardStanding[], dueQuestions: number): Promise<StudyPlan> {
    const saved = await this.#listSaved()
    const { progress, lessons, warnings } = this.#read()
    const unfinished = saved.attempts.map(savedLesson)
    const history = {
      progress,
      exams,
      cards,
      dueQuestions,
      saved: unfinished,
      openId: this.state?.id,
      host: this.#host,
    }
    return { ...studyPlan(lessons, history, Date.now()), saved: unfinished, warnings: [...warnings, ...saved.warnings] }
  }

  setGoal(goal: Goal): void {
    this.#progress.setGoal(goal, Date.now())
  }

  async saved(): Promise<SavedLesson[]> {
    return (await this.#listSaved()).attempts.map(savedLesson)
  }

  next(): NextLesson | undefined {
    const { lesson, path } = this.#attempt().options
    if (path === planPath) return { path: { id: planPath, title: 'your plan', isCourse: false } }
    const { progress, lessons } = this.#read()
    const next = nextLesson(allPaths(lessons, progress, this.#host), lesson.id, path ?? progress.path)
    const related = (lesson.related ?? []).flatMap(
      (id) => lessons.find((other) => other.id === id && !other.unavailable) ?? [],
    )
    return next && related.length > 0 ? { ...next, related } : next
  }

  /** The course's id as a path; undefined if the folder is not a course. */
  addCourse(typed: string, movedFrom?: string): string | undefined {
    const course = readCourse(folderPath(typed), emptyProgress())
    if (course) this.#progress.addCourse(course.id, course.title, movedFrom)
    return course?.id
  }

  removeCourse(id: string): void {
    this.#progress.removeCourse(id)
  }

  /** A built-in lesson, a drill, or a folder by its absolute path. */
  openById(id: string, path?: string, review?: ReviewPlace): Promise<void> {
    const seed = /^drills\/(\d+)$/.exec(id)?.[1]
    if (seed) return this.openDrill(Number(seed))
    if (typeof id === 'string' && isAbsolute(id)) return this.openFolder(id, path)
    if (!builtInIds().includes(id)) throw new LabUsageError(`there is no lesson ${JSON.stringify(id)}`)
    return this.open(() => builtInLesson(id), { fetched: loadLessonFiles(id), resumable: true, path, review })
  }

  async openSubject(id: string, review?: ReviewPlace): Promise<void> {
    const subject = findSubject(id)
    if (!subject) throw new LabUsageError(`there is no subject ${JSON.stringify(id)}`)
    await loadLessonFiles(subject.lessonId)
    const lesson = lessonFrom(subject)
    // Opening the lesson that is open would restart it.
    if (this.state?.id === lesson.id) await this.close()
    await this.open(() => lesson, { resumable: !lesson.solvedSteps, path: planPath, review })
  }

  openFolder(typed: string, path?: string): Promise<void> {
    const folder = folderPath(typed)
    return this.open(() => loadLesson(folder), { resumable: true, path })
  }

  openDrill(seed: number): Promise<void> {
    return this.open(() => drill(seed), { fetched: loadLessonFiles(), resumable: true })
  }

  continue(id: string): Promise<void> {
    if (!this.#savedAttempt(id)) throw new LabUsageError('this lesson is no longer saved, or is open in another Orrery')
    return this.openById(id)
  }

  discard(id: string): Promise<void> {
    return this.#current.exclusive(() => {
      const saved = this.#savedAttempt(id)
      if (saved) this.#store.discard(saved)
      return Promise.resolve()
    })
  }

  /** Continues the lesson if it was saved, and restarts it if it is open. If `load` throws, nothing changes. */
  open(
    load: () => Lesson,
    { fetched, resumable = false, path, review, keepsAttempt }: OpenOptions = {},
  ): Promise<void> {
    return this.#current.exclusive(async ({ options }) => {
      if (path !== undefined && typeof path !== 'string') throw new LabUsageError('the path must be a string')
      if (review !== undefined && typeof review?.id !== 'string') throw new LabUsageError('the review must have an id')
      await fetched
      const lesson = load()
      const unavailable = whyUnavailable(this.#host, () => needsOf(lesson))
      if (unavailable) throw new LabUsageError(unavailable)
      const prepared =
        resumable && !lesson.subject && !this.#savedAttempt(lesson.id) ? this.labs?.next.take(lesson.id) : undefined
      const create = (): Attempt => {
        const kept = resumable ? this.#keptLab(lesson, options) : { lab: lessonLab(lesson, options) }
        return this.#newAttempt({
          ...kept,
          lesson: kept.lesson ?? lesson,
          load,
          resumable,
          path: path ?? kept.saved?.path,
        })
      }
      const attempt = prepared ?? create()
      const { lab } = attempt.options
      if (!keepsAttempt) this.labs?.leave(this.state?.id === lesson.id)
      const { release } = (this.#labs = new AttemptLabs(this.#current, attempt))
      this.#review = review
      prepared?.open(path)
      const replaced = prepared ? this.#current.showHeld(lab, release) : this.#current.showTemporary(lab, release)
      if (!prepared) void attempt.begin(this.#current.ready())
      await replaced
      this.#listAndNotify()
    })
  }

  restart(): Promise<void> {
    const { load, resumable, path } = this.#attempt().options
    return this.open(load, { resumable, path, review: this.#review })
  }

  /** Stops the lesson's lab, and continues from what it has stored. A branch gives way to its original. */
  async reopen(): Promise<void> {
    const { labs } = this
    if (labs?.branch === this.#current.lab) return this.#current.exclusive(() => labs.setBranch(undefined))
    const { load, resumable, path } = this.#attempt().options
    await this.#current.exclusive(async () => labs?.release())
    await this.open(load, { resumable, path, review: this.#review, keepsAttempt: true })
  }

  close(): Promise<void> {
    return this.#current.exclusive(async () => {
      this.labs?.leave(false)
      await this.#current.closeTemporary()
      this.#listAndNotify()
    })
  }

  goTo(pageIndex: number): Promise<void> {
    return this.#attempt().goTo(pageIndex)
  }

  check(live: boolean): Promise<void> {
    return this.#attempt().session.check(!live)
  }

  reveal(help: 'hint' | 'solution'): void {
    this.#attempt().session.reveal(help)
  }

  predict(choice: string): void {
    this.#attempt().session.predict(choice)
  }

  /** The attempt is first copied to Recently deleted. If that fails, nothing changes. */
  async startOver(): Promise<void> {
    const attempt = this.#attempt()
    const { phase, page, pageIndex } = attempt.session.state
    await this.#current.exclusive(async (lab) => {
      if (lab !== attempt.options.lab) throw new LabUsageError('another cluster was opened meanwhile')
      if (phase === 'ready' && page.startOver)
        await attempt.keepCopy('started-over', (folder) => checkpointsOf(this.#current).capture(folder))
    })
    if (attempt.session.state.pageIndex !== pageIndex) throw new LabUsageError('another page was opened meanwhile')
    await attempt.session.startOver()
  }

  skipTime(seconds: number): Promise<void> {
    if (!(seconds >= 1 && seconds <= 600)) throw new LabUsageError('seconds must be between 1 and 600')
    return this.#attempt().session.runner.skip(seconds)
  }

  picture(source: string): string {
    return this.#attempt().session.picture(String(source))
  }

  /** The URL on this computer of a port of the lesson's first, second, … node. */
  async trafficUrl(host: number, port: number): Promise<string> {
    const machine = this.#attempt().session.lesson.spec.machines[host - 1]?.name
    if (!machine) throw new LabUsageError(`this lesson has no node number ${host}`)
    if (!Number.isInteger(port) || port < 1 || port > 65_535)
      throw new LabUsageError('the port must be from 1 to 65535')
    return `http://127.0.0.1:${await consoleOf(this.#current.lab).call('console.publish', { machine, port })}`
  }

  #newAttempt(options: Omit<AttemptOptions, 'progress' | 'store' | 'bestScore' | 'onChange'>): Attempt {
    const { bestScore } = this.#readProgress().lessons[options.lesson.id] ?? {}
    return new Attempt({
      ...options,
      progress: this.#progress,
      store: this.#store,
      bestScore,
      onChange: this.#onChange,
    })
  }

  /** A folder's lesson is not run before the user opens it, and a saved cluster is not changed before then. */
  #prepareNext(): void {
    if (!this.#isAtLastPage) return
    this.labs?.next.prepare(() => {
      const id = this.next()?.lesson?.id
      if (id === undefined || !builtInIds().includes(id) || this.#savedAttempt(id)) return undefined
      const load = (): Lesson => builtInLesson(id)
      const lesson = load()
      if (!fitsAhead(lesson)) return undefined
      const lab = lessonLab(lesson, this.#current.lab.options, { keptIn: this.#store.newFolder() })
      return this.#newAttempt({ lesson, load, resumable: true, lab, isAhead: true })
    })
  }

  /** The lesson's saved lab, or else a new one that will be saved. */
  #keptLab(lesson: Lesson, options: LabOptions): { lab: Lab } & Partial<Continuation> {
    try {
      const found = this.#savedAttempt(lesson.id)
      const continuation = found && continuationOf(found, lesson)
      const lab = lessonLab(lesson, options, { keptIn: found?.folder ?? this.#store.newFolder() })
      lab.acquire()
      return { lab, ...continuation }
    } catch (error) {
      return { lab: lessonLab(lesson, options), note: `This attempt cannot be saved: ${(error as Error).message}` }
    }
  }

  /** Waits for a lesson that is being left, which is listed only once its lab has stopped. */
  async #listSaved(): Promise<ReturnType<SavedAttempts['list']>> {
    await this.#current.exclusive(() => Promise.resolve())
    return this.#listAndNotify()
  }

  /** Call while no other lab is about to be shown, since the notices appear on the shown one. */
  #listAndNotify(): ReturnType<SavedAttempts['list']> {
    const listed = this.#store.list()
    for (const notice of this.#store.takeNotices()) this.#current.lab.warn(notice)
    return listed
  }

  #savedAttempt(id: string): SavedAttempt | undefined {
    return this.#store.list().attempts.find((attempt) => attempt.id === id)
  }

  #read() {
    const warnings: string[] = []
    const warn = (message: string): void => void warnings.push(message)
    const progress = this.#readProgress(warn)
    return { progress, lessons: listLessons(progress, warn).map((each) => markedFor(this.#host, each)), warnings }
  }

  /** Lessons work without the file. The list warns of it, and so does a lesson that cannot save. */
  #readProgress(warn?: (message: string) => void): Progress {
    try {
      return this.#progress.read()
    } catch (error) {
      warn?.((error as Error).message)
      return emptyProgress()
    }
  }

  get #isAtLastPage(): boolean {
    const { state } = this.session ?? {}
    return state?.phase === 'ready' && state.pageIndex >= state.pageCount - 1
  }

  get #shown(): Attempt | undefined {
    return this.#labs?.shown
  }

  #attempt(): Attempt {
    if (!this.#shown) throw new LabUsageError('no lesson is open')
    return this.#shown
  }
}

function savedLesson({ id, title, label, savedAt }: SavedAttempt): SavedLesson {
  return { id, title, label, savedAt }
}

function folderPath(typed: string): string {
  if (typeof typed !== 'string' || !typed.trim()) throw new LabUsageError('enter the path of a lesson folder')
  // Windows' "Copy as path" adds quotes.
  const path = typed
    .trim()
    .replace(/^"(.*)"$/, '$1')
    .replace(/^~(?=[\\/])/, homedir)
    .replace(/[\\/](index|structure)\.json$/, '')
  return resolve(path)
}
