import type { LessonState } from '../../../../preload/contract/lessons.ts'
import { inheritProvenance } from '../../../cluster-thread/key-provenance.node.ts'
import { currentMoment } from '../../branches/branch.ts'
import type { Lab } from '../../lifecycle/lab.ts'
import { startLab } from '../../lifecycle/start-lab.ts'
import { storeLesson } from './continuation.ts'
import { clusterOf, runnerOf } from './lesson-lab.ts'
import type { Lesson } from '../format/lesson.ts'
import { noOutages, watchOutages } from './outages.ts'
import { restoreCluster, type Outages } from '../runner/restore.ts'
import { PlaceHistory, type PlaceMark, type ReturnPoint } from './place-history.ts'
import type { Place, SessionSnapshot } from './place.ts'
import type { AttemptRecord, ProgressFile } from '../progress/progress-file.ts'
import { fingerprintOf, type Retirement, type SavedAttempt, type SavedAttempts } from './saved-attempts.ts'
import { LessonSession } from './session.ts'
import { summaryPictures } from './summary-pictures.ts'

export interface AttemptOptions {
  readonly lesson: Lesson
  /** Loads the lesson again, for a restart. */
  readonly load: () => Lesson
  readonly resumable: boolean
  readonly lab: Lab
  readonly progress: ProgressFile
  readonly store: SavedAttempts
  readonly saved?: SavedAttempt
  /** For a lab that was replayed from another of the attempt. It is hidden until `takeOver`. */
  readonly replayed?: {
    readonly fingerprint: string
    readonly session: SessionSnapshot
    readonly marks: readonly PlaceMark[]
  }
  /** It is set up by `prepare`, and hidden until `open`. */
  readonly isAhead?: boolean
  /** The study path from which it was opened. */
  readonly path?: string
  readonly note?: string
  readonly bestScore?: LessonState['bestScore']
  readonly onChange: () => void
}

/** A session in its lab. It records the learner's progress and, if the lab is stored, what Continue needs. */
export class Attempt {
  options: AttemptOptions
  readonly session: LessonSession
  readonly history: PlaceHistory
  readonly #fingerprint: string
  #outages: Outages
  #note: string | undefined
  #isLeft = false
  #isLessonStored = false
  #isHidden: boolean
  #isPaused = false
  /** The attempt's other labs, one of which Continue would open until this one has been saved. */
  readonly #superseded = new Map<Attempt, Retirement>()

  constructor(options: AttemptOptions) {
    const { lesson, lab, saved, replayed, onChange } = options
    this.options = options
    this.#fingerprint = (replayed ?? saved)?.fingerprint ?? fingerprintOf(lesson)
    this.#outages = saved?.outages ?? noOutages
    this.#note = options.note
    this.#isHidden = replayed !== undefined || options.isAhead === true
    this.history = new PlaceHistory(() => currentMoment(lab), replayed?.marks)
    const onProgress = this.#save.bind(this)
    const onPlace = (place: Place | undefined): void => this.history.note(place)
    this.session = new LessonSession(
      lesson,
      runnerOf(lab),
      { onChange, onProgress, onPlace },
      (replayed ?? saved)?.session,
    )
    lab.onChange(({ phase }) => phase === 'stopping' && this.session.save())
    if (!options.isAhead) this.#markOpened()
  }

  #markOpened(): void {
    const { lesson, lab, store } = this.options
    if (lab.options.keptIn) store.markOpened(lab.options.keptIn, lesson.id)
  }

  get state(): LessonState {
    const { state } = this.session
    const { lab, bestScore } = this.options
    const notes = this.#note && state.phase === 'ready' ? [this.#note, ...(state.notes ?? [])] : state.notes
    const stored = lab.options.keptIn !== undefined
    const saved = stored && !state.completed
    const isSummary = state.pageIndex === state.pageCount - 1
    const pictures = isSummary ? summaryPictures(this.session.lesson, this.history) : undefined
    return { ...state, page: { ...state.page, pictures }, saved, stored, bestScore, notes }
  }

  /** Call once the lab has been launched. Failures are reported through `state`. */
  async begin(labReady: Promise<unknown>): Promise<void> {
    const { saved, replayed } = this.options
    if (replayed) await this.session.resumeReplayed()
    else await (saved ? this.session.resume(this.#restore(labReady)) : this.session.start(labReady))
    this.#watchOutages()
  }

  /** Starts the lab as a spare, and sets the lesson up. Unless it was opened meanwhile, its clock then waits. */
  async prepare(): Promise<void> {
    const { lab } = this.options
    lab.setSpare(true)
    await this.session.start(startLab(lab))
    if (!this.options.isAhead) return this.#watchOutages()
    this.#isPaused = true
    // It fails only when the lab has stopped.
    await lab.bridge?.call('time.pause', null).catch(() => {})
  }

  /** Begins an attempt that `prepare` has set up, or still is setting up. */
  open(path: string | undefined): void {
    const { lab } = (this.options = { ...this.options, isAhead: false, path })
    this.#isHidden = false
    this.#markOpened()
    lab.setSpare(false)
    this.session.resetTime()
    if (this.#isPaused) {
      lab.bridge?.call('time.resume', null).catch(() => {})
      this.#watchOutages()
    }
    this.session.save()
  }

  #watchOutages(): void {
    const { lab } = this.options
    if (!lab.options.keptIn || this.session.state.phase === 'failed') return
    watchOutages(lab, (outages) => {
      if (JSON.stringify(outages) === JSON.stringify(this.#outages)) return
      this.#outages = outages
      this.session.save()
    })
  }

  goTo(pageIndex: number): Promise<void> {
    this.#note = undefined
    return this.session.goTo(pageIndex)
  }

  /** Copies a stored attempt to Recently deleted. `capture` writes its running lab into an empty folder. */
  async keepCopy(retirement: Retirement, capture: (folder: string) => Promise<void>): Promise<void> {
    const { lesson, lab, store } = this.options
    if (!lab.options.keptIn) return
    this.session.save()
    await store.keepCopy(lab.options.keptIn, retirement, async (folder) => {
      await capture(folder)
      inheritProvenance(lab.folder, folder)
      storeLesson(folder, this.#fingerprint, lesson)
    })
  }

  /** This attempt in `lab`, which was replayed from its own up to `point`. */
  replayedIn(lab: Lab, { place, marks }: ReturnPoint, note?: string): Attempt {
    const replayed = { fingerprint: this.#fingerprint, session: this.session.rewoundTo(place), marks }
    return new Attempt({ ...this.options, lab, saved: undefined, replayed, note })
  }

  /** Makes this lab the one whose progress is recorded, and that Continue opens. */
  takeOver(previous: Attempt, keepsPage: boolean): void {
    this.session.takeOver(previous.session, keepsPage)
    previous.#isHidden = true
    this.#isHidden = false
    for (const [other, retirement] of previous.#superseded) if (other !== this) this.#superseded.set(other, retirement)
    previous.#superseded.clear()
    this.#superseded.set(previous, keepsPage ? 'other-side' : 'went-back')
    this.session.save()
  }

  /** Continue no longer opens this lab, and it moves to Recently deleted once it has stopped. */
  retire(retirement: Retirement): void {
    const { lab, store } = this.options
    if (lab.options.keptIn) store.retire(lab.options.keptIn, retirement)
  }

  /** Call before the lab stops. Returns whether it was retired, as a completed or restarted lesson is. */
  leave(isRestart: boolean): boolean {
    this.#isLeft = true
    const retirement = isRestart ? 'restarted' : this.session.state.completed ? 'completed' : undefined
    if (retirement) this.retire(retirement)
    return retirement !== undefined
  }

  async #restore(labReady: Promise<unknown>): Promise<void> {
    const { lab } = this.options
    const { runner } = this.session
    // A broken cluster never becomes ready, and takes a minute to be called degraded.
    const settled = listening(lab).then(() => restoreCluster(clusterOf(lab), this.#outages))
    await Promise.all([labReady, settled]).catch((cause: Error) => {
      // The advice after the semicolon is for the user's own labs.
      throw new Error(`The saved cluster did not start (${cause.message.split(';')[0]}). Restart the lesson.`, {
        cause,
      })
    })
    // A node that the learner has broken must not keep the lesson from opening.
    await runner.addMissingAssets(this.options.lesson).catch(() => {})
  }

  #save(record: AttemptRecord, session: SessionSnapshot): void {
    const { lesson, lab, path, progress, store } = this.options
    const { page, pageIndex, pageCount, completed } = this.session.state
    if (this.#isHidden) return
    try {
      if (!lab.options.keptIn) return
      if (!this.#isLessonStored) storeLesson(lab.options.keptIn, this.#fingerprint, lesson)
      this.#isLessonStored = true
      store.write(lab.options.keptIn, {
        id: lesson.id,
        title: lesson.title,
        label: page.label,
        path,
        fingerprint: this.#fingerprint,
        savedAt: record.updatedAt,
        finished: completed && pageIndex === pageCount - 1,
        outages: this.#outages,
        session,
      })
      if (this.#isLeft || this.#superseded.size === 0) return
      // It was retired while the other side of its branch was shown.
      store.reinstate(lab.options.keptIn)
      for (const [other, retirement] of this.#superseded) other.retire(retirement)
      this.#superseded.clear()
    } finally {
      progress.record(lesson, record, path)
    }
  }
}

function listening(lab: Lab): Promise<void> {
  return new Promise((resolve) => {
    const stop = lab.onChange(({ server }) => {
      if (!server) return
      stop()
      resolve()
    })
  })
}
