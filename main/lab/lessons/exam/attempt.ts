import { join } from 'node:path'
import { notesMax, type ExamSession, type ExamState } from '../../../../preload/contract/exam.ts'
import type { CurrentLab } from '../../lifecycle/current-lab.ts'
import type { Lab } from '../../lifecycle/lab.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import type { AttemptState, StoredResult } from './files.ts'
import { LabPool } from './lab-pool.ts'
import type { ExamPlan } from './plan.ts'
import { scoreExam } from './score.ts'
import type { ExamStore } from './store.ts'
import { TaskLab } from './task-lab.ts'
import { keepTaskWork } from './task-work.ts'

/** A crash gives back at most this much time. */
const saveEveryMs = 5_000
/** How long leaving waits for the open task's grade. */
const leaveGradeMs = 10_000

export interface AttemptHost {
  readonly current: CurrentLab<Lab>
  readonly store: ExamStore
  readonly loadedMax?: number
  onChange(): void
}

/** An open exam: its clock, flags and notes, and which task is shown. */
export class ExamAttempt {
  readonly id: string
  readonly #host: AttemptHost
  readonly #plan: ExamPlan
  readonly #state: AttemptState
  readonly #tasks: readonly TaskLab[]
  readonly #pool: LabPool
  readonly #unlock: () => void
  readonly #closed = new AbortController()
  // Polls, because a timeout does not count while the computer sleeps.
  readonly #timer: NodeJS.Timeout
  #phase: ExamSession['phase'] = 'preparing'
  #error: string | undefined
  #saveError: string | undefined
  #countedAt = 0
  #savedAt = 0
  #visits = 0
  #graded = 0
  #finishing: Promise<void> | undefined
  #result: StoredResult | undefined

  /** Throws if the exam is open elsewhere or cannot be read. */
  constructor(id: string, host: AttemptHost) {
    const { current, store } = host
    this.id = id
    this.#host = host
    this.#unlock = store.lock(id)
    try {
      ;({ plan: this.#plan, state: this.#state } = store.read(id))
    } catch (error) {
      this.#unlock()
      throw error
    }
    const labHost = {
      options: current.own.options,
      dispose: (lab: Lab) => current.dispose(lab),
      save: () => this.#save(),
      closed: this.#closed.signal,
    }
    this.#tasks = this.#plan.tasks.map((task, index) => {
      const each = new TaskLab(task, this.#state.tasks[index]!, join(store.folderOf(id), `task-${index + 1}`), labHost)
      each.lab.onChange(({ phase, failure }) => {
        if (phase === 'failed' && each === this.#task && this.#phase === 'ready') this.#setPhase('failed', failure)
      })
      return each
    })
    this.#pool = new LabPool(this.#tasks, host.loadedMax)
    this.#timer = setInterval(() => this.#tick(), 1_000).unref()
  }

  /** False once it has been left or finished. */
  get isRunning(): boolean {
    return !this.#closed.signal.aborted
  }

  get session(): ExamSession | undefined {
    if (!this.isRunning && !this.#result) return undefined
    this.#countTime()
    const { taskNumber, notes, remainingMs } = this.#state
    return {
      id: this.id,
      title: this.#plan.title,
      phase: this.#phase,
      error: this.#error ?? this.#saveError,
      tasks: this.#tasks.map(({ task: { weight, host }, state: { opened, flagged } }, index) => {
        return { number: index + 1, weight, host, opened, flagged }
      }),
      taskNumber,
      question: this.#task.task.question,
      notes,
      remainingMs,
      endsAt: this.#phase === 'ready' ? this.#countedAt + remainingMs : undefined,
      graded: this.#graded,
    }
  }

  get shortState(): ExamState {
    const { taskNumber, tasks, remainingMs } = this.#state
    return {
      taskNumber,
      taskCount: tasks.length,
      tasksLeft: tasks.filter(({ submitted }) => !submitted).length,
      endsAt: this.session?.endsAt ?? Date.now() + remainingMs,
      busy: this.#phase === 'preparing' || this.#phase === 'grading',
      result: this.#result,
    }
  }

  /** Shows the exam where it was left. */
  async start(): Promise<void> {
    if (!this.#state.ended) return this.open(this.#state.taskNumber)
    await this.#showLab()
    this.finish().catch(() => {})
  }

  /** Resolves when the task is shown; its cluster may still be starting. */
  async open(number: number): Promise<void> {
    this.#checkNotEnded()
    const task = this.#taskAt(number)
    if (task === this.#task && this.#phase === 'ready') return
    await this.#visit(task)
  }

  async resetTask(): Promise<void> {
    this.#checkNotEnded()
    const task = this.#task
    const place = { home: this.#host.current.own.options.home, id: this.id, number: this.#state.taskNumber }
    await Promise.all([task.reset(() => keepTaskWork(place, this.#plan, task.state)), this.#visit(task)])
  }

  /** Starts the task's cluster again from what it has stored. */
  async recoverTask(): Promise<void> {
    this.#checkNotEnded()
    const task = this.#task
    task.interrupt()
    // First, since the task's queue may be waiting for its thread.
    await task.lab.stop()
    await task.unload()
    await this.#visit(task)
  }

  flag(number: number, flagged: boolean): void {
    this.#checkNotEnded()
    if (typeof flagged !== 'boolean') throw new LabUsageError('flagged must be true or false')
    this.#taskAt(number).state.flagged = flagged
    this.#changed()
  }

  setNotes(text: string): void {
    if (typeof text !== 'string' || text.length > notesMax) {
      throw new LabUsageError(`the notes must be text of at most ${notesMax} characters`)
    }
    this.#state.notes = text
    this.#changed()
  }

  /** Call before input reaches a terminal. */
  noteInput(): void {
    this.#checkReady()
    if (this.#task.state.worked) return
    this.#task.state.worked = true
    this.#save()
  }

  skipTime(seconds: number): Promise<void> {
    this.#checkReady()
    if (!(seconds >= 1 && seconds <= 600)) throw new LabUsageError('seconds must be between 1 and 600')
    return this.#task.skip(seconds)
  }

  submit(): Promise<void> {
    this.#checkReady()
    this.#task.state.submitted = true
    const next = this.#nextNotSubmitted()
    return next ? this.open(next) : this.finish()
  }

  postpone(): Promise<void> {
    this.flag(this.#state.taskNumber, true)
    return this.open(this.#nextNotSubmitted() ?? this.#state.taskNumber)
  }

  /** May be called again after a failure. */
  finish(): Promise<void> {
    return (this.#finishing ??= this.#finish().finally(() => (this.#finishing = undefined)))
  }

  /** Called when the window stops showing the exam's labs. Keeps the exam for later, unless it has a result. */
  readonly release = async (): Promise<void> => {
    if (!this.isRunning) return
    const wasReady = this.#phase === 'ready'
    this.#visits++
    this.#pool.hide()
    if (wasReady) this.#setPhase('preparing')
    const ungraded = this.#tasks.filter(({ isLoaded, state }) => isLoaded && state.worked && !state.graded)
    const timeout = new Promise((resolve) => setTimeout(resolve, leaveGradeMs).unref())
    await Promise.race([Promise.allSettled(ungraded.map((task) => task.grade())), timeout])
    await this.#close()
    this.#host.onChange()
  }

  get #task(): TaskLab {
    return this.#tasks[this.#state.taskNumber - 1]!
  }

  async #visit(task: TaskLab): Promise<void> {
    const visit = ++this.#visits
    const isLatest = (): boolean => visit === this.#visits
    this.#countTime()
    this.#state.taskNumber = this.#tasks.indexOf(task) + 1
    task.state.opened = true
    this.#setPhase('preparing')
    const shown = this.#showLab()
    Promise.all([this.#pool.show(task), shown]).then(
      () => isLatest() && this.#setPhase('ready'),
      (error: Error) => isLatest() && this.#setPhase('failed', error.message),
    )
    await shown
  }

  async #showLab(): Promise<void> {
    const { current } = this.#host
    try {
      await current.exclusive(async () => {
        if (this.isRunning) await current.showHeld(this.#task.lab, this.release)
      })
    } catch (error) {
      await this.release()
      throw error
    }
  }

  async #finish(): Promise<void> {
    const { current, store } = this.#host
    this.#visits++
    this.#state.ended = true
    this.#graded = 0
    this.#setPhase('grading')
    try {
      const grades = await this.#pool.gradeAll(() => {
        this.#graded++
        this.#host.onChange()
      })
      this.#closed.signal.throwIfAborted()
      const result = scoreExam(this.#plan, this.#state, grades)
      store.saveResult(this.id, result)
      this.#result = result
    } catch (cause) {
      const message = this.isRunning ? `The result was not saved: ${(cause as Error).message}` : 'the exam was left'
      if (this.isRunning) this.#setPhase('grading', message)
      throw new Error(message, { cause })
    }
    await this.#close()
    await current.exclusive(() => current.closeHeld(this.release)).catch(() => {})
    await store.removeLeftovers()
    this.#setPhase('finished')
  }

  async #close(): Promise<void> {
    this.#save()
    this.#closed.abort()
    clearInterval(this.#timer)
    await Promise.allSettled(this.#tasks.map((task) => task.close()))
    this.#unlock()
  }

  #tick(): void {
    if (this.#phase !== 'ready') return
    this.#countTime()
    if (this.#state.remainingMs === 0) this.finish().catch(() => {})
    else if (Math.abs(Date.now() - this.#savedAt) >= saveEveryMs) this.#save()
  }

  #countTime(): void {
    const now = Date.now()
    // The computer's clock may have been set back.
    const elapsed = this.#phase === 'ready' ? Math.min(Math.max(0, now - this.#countedAt), this.#state.remainingMs) : 0
    this.#state.remainingMs -= elapsed
    this.#task.state.spentMs += elapsed
    this.#countedAt = now
  }

  #setPhase(phase: ExamSession['phase'], error?: string): void {
    this.#countTime()
    this.#phase = phase
    this.#error = error
    this.#changed()
  }

  #changed(): void {
    this.#save()
    this.#host.onChange()
  }

  #save(): void {
    if (!this.isRunning) return
    const before = this.#saveError
    this.#countTime()
    this.#savedAt = Date.now()
    try {
      this.#host.store.saveState(this.id, this.#state)
      this.#saveError = undefined
    } catch (error) {
      this.#saveError = `The exam is not being saved: ${(error as Error).message}`
    }
    if (this.#saveError !== before) this.#host.onChange()
  }

  #nextNotSubmitted(): number | undefined {
    const { tasks, taskNumber } = this.#state
    const numbers = tasks.map((_, offset) => ((taskNumber + offset) % tasks.length) + 1)
    return numbers.find((number) => !tasks[number - 1]!.submitted)
  }

  #taskAt(number: number): TaskLab {
    const task = Number.isInteger(number) && this.#tasks[number - 1]
    if (!task) throw new LabUsageError(`the task number must be from 1 to ${this.#tasks.length}`)
    return task
  }

  #checkNotEnded(): void {
    if (this.#state.ended) throw new LabUsageError('the exam has ended')
  }

  #checkReady(): void {
    this.#checkNotEnded()
    if (this.#phase !== 'ready') throw new LabUsageError('the task is not ready')
  }
}
