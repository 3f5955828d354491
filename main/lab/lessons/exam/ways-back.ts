import { existsSync, mkdirSync } from 'node:fs'
import { dirname } from 'node:path'
import { LabUsageError } from '../../errors/usage-error.ts'
import type { WayBack } from '../../lifecycle/way-back.ts'
import { movePathSync, privateFolders } from '../../store/folders.ts'
import { ExamStore, newTaskState } from './store.ts'
import { keepTaskWork, readTaskWork, restoreTaskLabs } from './task-work.ts'

export const bringBackExam: WayBack = ({ home, content, details }) => {
  const folder = new ExamStore(home).folderOf(details['id'] as string)
  if (existsSync(folder) || existsSync(`${folder}.json`)) throw new LabUsageError('this exam already exists')
  mkdirSync(dirname(folder), privateFolders)
  movePathSync(content, folder)
  return { message: 'the exam is back, and you can continue it from Exam' }
}

/** Gives a task the work from before its reset. The exam's clock does not go back. */
export const bringBackExamTask: WayBack = async ({ home, content, details, current }) => {
  const task = { home, id: details['id'] as string, number: details['number'] as number }
  const { id, number } = task
  const store = new ExamStore(home)
  const folder = store.folderOf(id)
  const kept = readTaskWork(content)
  const checkUnfinished = (): void => {
    if (existsSync(`${folder}.json`) || (existsSync(folder) && store.read(id).state.ended))
      throw new LabUsageError('this exam has ended, so its tasks cannot change')
    if (!existsSync(folder)) throw new LabUsageError('this task belongs to a deleted exam; bring that exam back first')
  }
  checkUnfinished()
  const isShown = (): boolean => current !== undefined && dirname(current.lab.folder) === folder
  const wasShown = isShown()
  if (wasShown) await current?.exclusive(async () => void (isShown() && (await current.closeTemporary())))
  const release = store.lock(id)
  try {
    checkUnfinished()
    const { plan, state } = store.read(id)
    const present = Number.isInteger(number) ? state.tasks[number - 1] : undefined
    if (!present) throw new LabUsageError(`this exam has no task ${JSON.stringify(number)}`)
    const replaced = await keepTaskWork(task, plan, present)
    const { opened, flagged, spentMs } = present
    const save = (work: typeof kept): void => {
      const tasks = state.tasks.with(number - 1, { ...work, opened, flagged, spentMs })
      store.saveState(id, { ...state, taskNumber: number, tasks })
    }
    // After a crash in between, the task is set up anew, and both entries are still there.
    save(newTaskState())
    await restoreTaskLabs(task, kept, content)
    save(kept)
    return {
      message: `your work on task ${number} is back`,
      undo: replaced?.id,
      ...(wasShown && { reopens: { exam: id } }),
    }
  } finally {
    release()
  }
}
