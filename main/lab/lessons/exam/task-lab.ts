import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { LabState } from '../../../../preload/contract/lab.ts'
import { removePath } from '../../../kernel/busy-files.node.ts'
import { desktopBudget, expectedHeapMiB } from '../../lifecycle/heap-budget.ts'
import { preloadThread } from '../../lifecycle/cluster-thread.ts'
import type { Lab, LabOptions } from '../../lifecycle/lab.ts'
import { startLab } from '../../lifecycle/start-lab.ts'
import { copyTree } from '../../store/folders.ts'
import { clusterOf, commandsOf, lessonLab, runnerOf } from '../attempts/lesson-lab.ts'
import { watchOutages } from '../attempts/outages.ts'
import { restoreCluster, type Outages } from '../runner/restore.ts'
import type { LessonRunner } from '../runner/runner.ts'
import { readCommands } from './commands.ts'
import type { TaskState } from './files.ts'
import { checkTask, gradeTask, lostSince, withoutRestartLosses, type Grade } from './grade.ts'
import { lessonOf, type PlannedTask } from './plan.ts'
import { brokenGuardFor, isFullScore, pointLostWithPods, solutionOutlastsPods } from './pod-trial.ts'
import { newTaskState } from './store.ts'

export interface TaskLabHost {
  /** Of the user's lab. */
  readonly options: LabOptions
  /** Stops a lab and closes its terminals. */
  dispose(lab: Lab): Promise<void>
  /** Stores the tasks' states. */
  save(): void
  /** Aborted when the exam is left. */
  readonly closed: AbortSignal
}

/** The cluster of one exam task. Its operations run one at a time, in the order of the calls. */
export class TaskLab {
  readonly task: PlannedTask
  readonly state: TaskState
  readonly lab: Lab
  readonly runner: LessonRunner
  readonly #host: TaskLabHost
  #queue: Promise<unknown> = Promise.resolve()
  #loading: Promise<void> | undefined
  #grading = new AbortController()
  #copy: Lab | undefined

  constructor(task: PlannedTask, state: TaskState, folder: string, host: TaskLabHost) {
    this.task = task
    this.state = state
    this.#host = host
    this.lab = this.#labIn(folder)
    this.runner = runnerOf(this.lab).follow(lessonOf(task))
    this.lab.onChange(({ phase }) => phase === 'failed' && (this.#loading = undefined))
  }

  /** It holds a thread, running or paused. */
  get isLoaded(): boolean {
    return this.#loading !== undefined
  }

  /** The desktop app would refuse to load it now. */
  get lacksMemory(): boolean {
    return expectedHeapMiB(this.lab.options.spec) > desktopBudget.freeMiB
  }

  /** Sets the task up, or starts its stored cluster, unless it is loaded. */
  load(): Promise<void> {
    if (this.#loading) return this.#loading
    const loading = this.#run(async () => {
      try {
        await this.lab.stop()
        await (this.state.worked && existsSync(join(this.lab.folder, 'disks')) ? this.#restart() : this.#setUp())
        // They are stored with the exam's next save.
        watchOutages(this.lab, (outages) => (this.state.outages = outages))
      } catch (error) {
        if (this.#loading === loading) this.#loading = undefined
        await this.lab.stop()
        throw error
      }
    })
    return (this.#loading = loading)
  }

  /** Speeds up the next start, whichever task's it is. */
  preloadThread(): void {
    preloadThread(this.lab.options.product, this.lab.options.host)
  }

  /** Abandons the gradings that have been asked for, because the candidate is back. */
  interrupt(): void {
    this.#grading.abort()
    this.#grading = new AbortController()
  }

  resume(): Promise<void> {
    return this.#run(async () => {
      if (!this.lab.bridge) throw new Error(this.lab.state.failure ?? 'its cluster did not start')
      await this.lab.bridge.call('time.resume', null)
    })
  }

  pause(): Promise<void> {
    return this.#run(async () => void (await this.lab.bridge?.call('time.pause', null))).catch(() => {})
  }

  skip(seconds: number): Promise<void> {
    return this.#run(() => this.runner.skip(seconds))
  }

  /** Grades the loaded cluster, so that a stop or a crash cannot cost what has been earned, and pauses it. */
  grade(): Promise<void> {
    const { signal } = this.#grading
    return this.#run(async () => {
      const { state, task, runner } = this
      if (state.graded || signal.aborted) return
      try {
        if (state.worked) state.commands = await readCommands(commandsOf(this.lab), task.spec)
        const grade = await (state.worked ? gradeTask(runner, task.verify, signal) : checkTask(runner, task.verify))
        Object.assign(state, { grade, graded: !signal.aborted })
        this.#host.save()
      } catch (error) {
        if (!signal.aborted) throw error
      } finally {
        if (!signal.aborted) await this.lab.bridge?.call('time.pause', null)
      }
    })
  }

  /** Frees the thread. A task without work is set up anew at its next visit. */
  unload(): Promise<void> {
    this.#loading = undefined
    return this.#run(() => (this.state.worked ? this.lab.stop() : this.#host.dispose(this.lab)))
  }

  /** Discards the work, once `keep` has stored it from the stopped lab. */
  reset(keep: () => Promise<unknown>): Promise<void> {
    this.#loading = undefined
    this.interrupt()
    return this.#run(async () => {
      await this.#host.dispose(this.lab)
      await keep()
      const { opened, flagged, spentMs } = this.state
      Object.assign(this.state, newTaskState(), { opened, flagged, spentMs, grade: undefined, outages: undefined })
      this.#host.save()
    })
  }

  /** Checks a full score again with new pods. It spoils the cluster, so call it only once the exam has ended. */
  withNewPods(grade: Grade): Promise<Grade> {
    const { task, state, lab, runner, isLoaded } = this
    if (!task.replacePods || !isFullScore(grade)) return Promise.resolve(grade)
    return this.#run(async () => {
      const untried = `${lab.folder}-untried`
      if (!isLoaded) {
        await removePath(untried)
        await copyTree(lab.folder, untried)
        await this.#boot(lab, state.outages)
      }
      const lost = await pointLostWithPods(runner, task.verify, task.mayChange)
      await lab.stop()
      // What a restart takes is not the answer's fault.
      if (!lost || (!isLoaded && !isFullScore(await this.#gradeCopy(untried, state.outages)))) return grade
      if (!(await this.#solutionOutlastsPods())) return grade
      // Saved, because the cluster could not give this grade again.
      state.grade = { ...grade, checks: [...grade.checks, brokenGuardFor(lost)] }
      this.#host.save()
      return state.grade
    })
  }

  /** Gives back the points that a stop and start took, as the copy from that start shows. Call when unloaded. */
  withoutRestartLosses(final: Grade): Promise<Grade> {
    return this.#run(async () => {
      let grade = final
      for (const [index, stopped] of this.state.stops.entries()) {
        if (lostSince(stopped, grade).length === 0 || !existsSync(this.#copyFolder(index))) continue
        grade = withoutRestartLosses(grade, stopped, await this.#gradeCopy(this.#copyFolder(index), stopped.outages))
      }
      return grade
    })
  }

  /** Ends whatever runs, and keeps the files. Call once `closed` is aborted. */
  async close(): Promise<void> {
    this.#loading = undefined
    await Promise.all([this.#copy?.stop(), this.lab.stop(), this.#queue])
    await this.#host.dispose(this.lab)
  }

  async #setUp(): Promise<void> {
    await this.#host.dispose(this.lab)
    await removePath(this.lab.folder)
    await this.#start(this.lab)
    await this.runner.install(lessonOf(this.task))
    const { error } = await this.runner.setUp({ text: '', ...this.task })
    // The script's output would give the task away.
    if (error) throw new Error(error.split('\n')[0])
  }

  async #gradeCopy(folder: string, outages: Outages | undefined): Promise<Grade> {
    const copy = (this.#copy = this.#labIn(folder))
    try {
      await this.#boot(copy, outages)
      return await gradeTask(runnerOf(copy).follow(lessonOf(this.task)), this.task.verify)
    } finally {
      await copy.dispose()
    }
  }

  async #solutionOutlastsPods(): Promise<boolean> {
    const folder = `${this.lab.folder}-solution`
    await removePath(folder)
    const control = (this.#copy = this.#labIn(folder))
    try {
      await this.#start(control)
      return await solutionOutlastsPods(runnerOf(control), lessonOf(this.task))
    } finally {
      await control.dispose()
    }
  }

  async #restart(): Promise<void> {
    const { state } = this
    const copy = this.#copyFolder(state.stops.length)
    await removePath(copy)
    await copyTree(this.lab.folder, copy)
    // After a crash there may be no grade. No guard counts as broken then.
    state.stops.push({ checks: [], ...state.grade, outages: state.outages })
    this.#host.save()
    await this.#boot(this.lab, state.outages)
  }

  async #boot(lab: Lab, outages?: Outages): Promise<void> {
    await this.#start(lab, ({ server }) => server !== '')
    await restoreCluster(clusterOf(lab), outages)
    await runnerOf(lab).resume([this.task])
  }

  #start(lab: Lab, isStarted?: (state: LabState) => boolean): Promise<unknown> {
    this.#host.closed.throwIfAborted()
    return startLab(lab, isStarted)
  }

  #copyFolder(index: number): string {
    return `${this.lab.folder}-stop-${index + 1}`
  }

  #labIn(keptIn: string): Lab {
    return lessonLab(lessonOf(this.task), this.#host.options, { keptIn, exam: true, recordingBytesMax: 0 })
  }

  #run<T>(operation: () => Promise<T> | T): Promise<T> {
    const done = this.#queue.then(() => (this.#host.closed.throwIfAborted(), operation()))
    this.#queue = done.catch(() => {})
    return done
  }
}
