import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { TrashEntry } from '../../../../preload/contract/trash.ts'
import { removePath } from '../../../kernel/busy-files.node.ts'
import { copyTree } from '../../store/folders.ts'
import { Trash } from '../../store/trash.ts'
import { readExamFile, taskStateSchema, writeExamFile, type TaskState } from './files.ts'
import type { ExamPlan } from './plan.ts'
import { ExamStore } from './store.ts'

export interface ExamTask {
  readonly home: string
  readonly id: string
  /** From 1. */
  readonly number: number
}

const stateFile = 'task.json'

/** The names of a task's lab, and of its copy from each stop. */
const foldersOf = ({ number }: ExamTask, { stops }: TaskState): string[] =>
  ['', ...stops.map((_, index) => `-stop-${index + 1}`)].map((suffix) => `task-${number}${suffix}`)

async function copyFolders(names: readonly string[], from: string, to: string): Promise<void> {
  for (const name of names) {
    await removePath(join(to, name))
    if (existsSync(join(from, name))) await copyTree(join(from, name), join(to, name))
  }
}

/** Copies a stopped task's work to Recently deleted, if it has any. */
export async function keepTaskWork(task: ExamTask, plan: ExamPlan, state: TaskState): Promise<TrashEntry | undefined> {
  if (!state.worked) return undefined
  const { home, id, number } = task
  // A task's title could give its answer away.
  const label = { kind: 'exam-task', title: `Your work on task ${number} of "${plan.title}"`, details: { id, number } }
  return new Trash(home).build(label, async (folder) => {
    await copyFolders(foldersOf(task, state), new ExamStore(home).folderOf(id), folder)
    writeExamFile(join(folder, stateFile), state)
  })
}

export const readTaskWork = (content: string): TaskState => readExamFile(join(content, stateFile), taskStateSchema)

/** Replaces a task's labs with those that `keepTaskWork` stored in `content`. The caller holds the exam's lock. */
export const restoreTaskLabs = (task: ExamTask, state: TaskState, content: string): Promise<void> =>
  copyFolders(foldersOf(task, state), content, new ExamStore(task.home).folderOf(task.id))
