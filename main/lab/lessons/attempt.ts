import type { LessonState } from '../../../preload/contract/lessons.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { storeLesson } from './continuation.ts'
import { runnerOf } from './lesson-lab.ts'
import type { Lesson } from './lesson.ts'
import { noOutages, restoreOutages, watchOutages, type Outages } from './outages.ts'
import type { AttemptRecord, ProgressFile } from './progress-file.ts'
import { fingerprintOf, type SavedAttempt, type SavedAttempts } from './saved-attempts.ts'
import { LessonSession, type SessionSnapshot } from './session.ts'

/** Virtual seconds for containers to restart, or for a node without a kubelet to become NotReady. */
const settleSeconds = 60

export interface AttemptOptions {
  readonly lesson: Lesson
  /** Loads the lesson again, for a restart. */
  readonly load: () => Lesson
  readonly resumable: boolean
  readonly lab: Lab
  readonly progress: ProgressFile
  readonly store: SavedAttempts
  readonly saved?: SavedAttempt
  /** The study path from which it was opened. */
  readonly path?: string
  readonly note?: string
  readonly bestScore?: LessonState['bestScore']
  readonly onChange: () => void
}

/** A session in its lab. It records the learner's progress and, if the lab is stored, what Continue needs. */
export class Attempt {
  readonly options: AttemptOptions
  readonly session: LessonSession
  readonly #fingerprint: string
  #outages: Outages
  #note: string | undefined
  #discarded = false
  #isLessonStored = false

  constructor(options: AttemptOptions) {
    const { lesson, lab, saved, onChange } = options
    this.options = options
    this.#fingerprint = saved?.fingerprint ?? fingerprintOf(lesson)
    this.#outages = saved?.outages ?? noOutages
    this.#note = options.note
    const onProgress = this.#save.bind(this)
    this.session = new LessonSession(lesson, runnerOf(lab), { onChange, onProgress }, saved?.session)
    lab.onChange(({ phase }) => phase === 'stopping' && this.session.save())
  }

  get state(): LessonState {
    const { state } = this.session
    const { lab, bestScore } = this.options
    const notes = this.#note && state.phase === 'ready' ? [this.#note, ...(state.notes ?? [])] : state.notes
    const saved = lab.options.keptIn !== undefined && !state.completed
    return { ...state, saved, bestScore, notes }
  }

  /** Call once the lab has been launched. Failures are reported through `state`. */
  async begin(labReady: Promise<unknown>): Promise<void> {
    const { lab, saved } = this.options
    await (saved ? this.session.resume(this.#restore(labReady)) : this.session.start(labReady))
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

  /** Call before the lab stops. A completed or restarted lesson's cluster is then removed. */
  leave(isRestart: boolean): void {
    const { lab, store } = this.options
    this.#discarded = isRestart || this.session.state.completed
    if (this.#discarded && lab.options.keptIn) store.forget(lab.options.keptIn)
  }

  async #restore(labReady: Promise<unknown>): Promise<void> {
    const { lab } = this.options
    const { runner } = this.session
    // A broken cluster never becomes ready, and takes a minute to be called degraded.
    const settled = listening(lab).then(() => runner.skip(settleSeconds))
    await Promise.all([labReady, settled]).catch((cause: Error) => {
      // The advice after the semicolon is for the user's own labs.
      throw new Error(`The saved cluster did not start (${cause.message.split(';')[0]}). Restart the lesson.`, {
        cause,
      })
    })
    // On a full disk, the stored helpers have to do.
    await runner.installHelpers().catch(() => {})
    // A learner may have switched off the control plane's node, which runs the command.
    if (await restoreOutages(lab, this.#outages)) await runner.skip(settleSeconds).catch(() => {})
    // A node that the learner has broken must not keep the lesson from opening.
    await runner.addMissingAssets(this.options.lesson).catch(() => {})
  }

  #save(record: AttemptRecord, session: SessionSnapshot): void {
    const { lesson, lab, path, progress, store } = this.options
    const { page, pageIndex, pageCount } = this.session.state
    try {
      if (!lab.options.keptIn || this.#discarded) return
      if (!this.#isLessonStored) storeLesson(lab.options.keptIn, this.#fingerprint, lesson)
      this.#isLessonStored = true
      store.write(lab.options.keptIn, {
        id: lesson.id,
        title: lesson.title,
        label: page.label,
        path,
        fingerprint: this.#fingerprint,
        savedAt: record.updatedAt,
        finished: record.completed && pageIndex === pageCount - 1,
        outages: this.#outages,
        session,
      })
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
