import { randomBytes } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { ExamCalls, ExamSummary, UnfinishedExam } from '../../../../preload/contract/exam.ts'
import { removePath, renamePathSync } from '../../../kernel/busy-files.node.ts'
import { privateFolders } from '../../store/folders.ts'
import { lockHolder, lockLab } from '../../store/lock.ts'
import { Trash } from '../../store/trash.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import { examsFolder } from '../attempts/saved-folders.ts'
import { examIdPattern, planSchema, readExamFile, resultSchema, stateSchema, writeExamFile } from './files.ts'
import type { AttemptState, StoredResult, TaskState } from './files.ts'
import type { ExamPlan } from './plan.ts'
import { lessonsOfLostPoints } from './point-subjects.ts'
import type { SeenExam } from './unseen.ts'

export const newTaskState = (): TaskState => ({
  opened: false,
  flagged: false,
  submitted: false,
  worked: false,
  spentMs: 0,
  graded: false,
  stops: [],
  commands: [],
})

/** `exams/ID/` holds an unfinished exam and its labs, and `exams/ID.json` a result, which is written once. */
export class ExamStore {
  readonly #folder: string
  readonly #trash: Trash

  constructor(home: string) {
    this.#folder = examsFolder(home)
    this.#trash = new Trash(home)
  }

  /** Never throws. Leaves out unfinished exams that are open, here or in another process. */
  list(): ExamCalls['exam.list']['result'] {
    const warnings: string[] = []
    const orWarn = <T>(read: () => T[]): T[] => {
      try {
        return read()
      } catch (error) {
        warnings.push((error as Error).message)
        return []
      }
    }
    const names = orWarn(() => this.#names())
    const ids = names.filter((name) => name.endsWith('.json')).map((name) => name.slice(0, -'.json'.length))
    const results = ids
      .filter((id) => examIdPattern.test(id))
      .flatMap((id) => orWarn(() => [summaryOf(this.result(id))]))
      .sort((a, b) => b.finishedAt - a.finishedAt)
    const unfinished = names
      .filter((id) => examIdPattern.test(id) && !ids.includes(id))
      .flatMap((id) => orWarn(() => (lockHolder(this.#folder, id) ? [] : [this.#unfinished(id)])))
    return { results, unfinished, warnings }
  }

  /** A review shows every task of its exam; an unfinished exam has shown only those that were opened. */
  seen(): SeenExam[] {
    const { results, unfinished } = this.list()
    return [
      ...results.map(({ curriculum, tasks }) => ({ curriculum, taskIds: tasks.map(({ id }) => id) })),
      ...unfinished.map(({ id }) => {
        const { plan, state } = this.read(id)
        const opened = plan.tasks.filter((_, index) => state.tasks[index]!.opened)
        return { curriculum: plan.curriculum, taskIds: opened.map(({ id }) => id) }
      }),
    ]
  }

  result(id: string): StoredResult & { readonly id: string } {
    const path = `${this.folderOf(id)}.json`
    if (!existsSync(path)) throw new LabUsageError(`there is no result of exam ${id}`)
    return { ...readExamFile(path, resultSchema), id }
  }

  /** Stores a new exam, and returns its ID. */
  create(plan: ExamPlan): string {
    const startedAt = Date.now()
    const stamp = new Date(startedAt).toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-')
    const id = `${stamp}-${randomBytes(3).toString('hex')}`
    const draft = `${this.folderOf(id)}.new`
    const tasks = plan.tasks.map(newTaskState)
    const state = { startedAt, remainingMs: plan.minutes * 60_000, taskNumber: 1, notes: '', ended: false, tasks }
    mkdirSync(draft, privateFolders)
    writeExamFile(join(draft, 'plan.json'), plan)
    writeExamFile(join(draft, 'state.json'), state satisfies AttemptState)
    renamePathSync(draft, this.folderOf(id))
    return id
  }

  /** Takes an unfinished exam for this process, and returns the function that releases it. */
  lock(id: string): () => void {
    const folder = this.folderOf(id)
    if (!existsSync(folder) || existsSync(`${folder}.json`))
      throw new LabUsageError(`there is no unfinished exam ${id}`)
    const pid = lockHolder(this.#folder, id)
    if (pid) throw new LabUsageError(pid === process.pid ? 'this exam is open' : `this exam is open in process ${pid}`)
    return lockLab(this.#folder, id)
  }

  read(id: string): { plan: ExamPlan; state: AttemptState } {
    const statePath = join(this.folderOf(id), 'state.json')
    const plan = readExamFile(join(this.folderOf(id), 'plan.json'), planSchema)
    const state = readExamFile(statePath, stateSchema)
    if (state.tasks.length !== plan.tasks.length || state.taskNumber > plan.tasks.length) {
      throw new Error(`${statePath} cannot be read (its tasks are not those of plan.json); repair or delete it`)
    }
    return { plan, state }
  }

  saveState(id: string, state: AttemptState): void {
    writeExamFile(join(this.folderOf(id), 'state.json'), state)
  }

  saveResult(id: string, result: StoredResult): void {
    writeExamFile(`${this.folderOf(id)}.json`, result)
  }

  /** Stores a result from elsewhere. False if this exam has one. */
  addResult(id: string, result: StoredResult): boolean {
    if (existsSync(`${this.folderOf(id)}.json`)) return false
    mkdirSync(this.#folder, privateFolders)
    this.saveResult(id, result)
    return true
  }

  /** Those that cannot be read stay. */
  async removeResults(): Promise<void> {
    for (const { id } of this.list().results) {
      // Without its result, a leftover folder would be an unfinished exam.
      await removePath(this.folderOf(id))
      await removePath(`${this.folderOf(id)}.json`)
    }
  }

  /** Moves an unfinished exam to Recently deleted, even one that cannot be read. */
  discard(id: string): void {
    const release = this.lock(id)
    try {
      const title = this.#titleOf(id)
      this.#trash.put(this.folderOf(id), { kind: 'exam', title: `Unfinished exam "${title}"`, details: { id } })
    } finally {
      release()
    }
  }

  /** Removes the labs of finished exams, and what earlier releases discarded. What is busy is tried again next time. */
  async removeLeftovers(): Promise<void> {
    for (const name of this.#names()) {
      const isFinished = examIdPattern.test(name) && existsSync(join(this.#folder, `${name}.json`))
      if (isFinished || name.endsWith('.removed')) await removePath(join(this.#folder, name)).catch(() => {})
    }
  }

  folderOf(id: string): string {
    if (typeof id !== 'string' || !examIdPattern.test(id)) throw new LabUsageError('this is not the ID of an exam')
    return join(this.#folder, id)
  }

  /** Newest first. */
  #names(): string[] {
    return existsSync(this.#folder) ? readdirSync(this.#folder).sort().reverse() : []
  }

  #titleOf(id: string): string {
    try {
      return this.read(id).plan.title
    } catch {
      return id
    }
  }

  #unfinished(id: string): UnfinishedExam {
    const { plan, state } = this.read(id)
    const openedCount = state.tasks.filter(({ opened }) => opened).length
    return { id, title: plan.title, remainingMs: state.remainingMs, taskCount: plan.tasks.length, openedCount }
  }
}

function summaryOf(result: StoredResult & { readonly id: string }): ExamSummary {
  const { curriculum, length, seed, level, preferUnseen } = result
  const { id, title, percent, passed, domains, startedAt, finishedAt, seconds } = result
  const tasks = result.tasks.map((task) => {
    const { number, id, title, domain, topics, weight, percent, opened, flagged, seconds, points, pointsMax } = task
    const graded = { number, id, title, domain, topics, weight, percent, opened, flagged, seconds, points, pointsMax }
    return { ...graded, lessons: lessonsOfLostPoints(task, level) }
  })
  const options = { curriculum, length, seed, level, preferUnseen }
  return { id, title, ...options, percent, passed, domains, startedAt, finishedAt, seconds, tasks }
}
