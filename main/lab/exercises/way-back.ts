import { join } from 'node:path'
import { LabUsageError } from '../errors/usage-error.ts'
import type { WayBack } from '../lifecycle/way-back.ts'
import { labOf } from '../store/lab-trash.ts'
import { lockLab } from '../store/lock.ts'
import { loadStart, saveCommands, saveStart, trashStart } from './marked-start.ts'
import { reloadExercise } from './services.ts'

/** The lab's present exercise takes its place in Recently deleted. */
export const bringBackExercise: WayBack = async ({ home, content, details, current }) => {
  const marked = loadStart(content)
  if (!marked) throw new LabUsageError('this entry holds no exercise')
  const lab = labOf(home, details)
  if (!lab) throw new LabUsageError('this exercise belongs to a deleted lab; bring that lab back first')
  const folder = join(home, 'labs', lab)
  let undo: string | undefined
  const replace = async (): Promise<void> => {
    undo = await trashStart(folder)
    saveStart(folder, marked)
    saveCommands(folder, marked)
  }
  if (current?.own.folder === folder)
    await current.exclusive(async () => {
      if (current.own.folder !== folder) throw new LabUsageError(`lab "${lab}" was closed; try again`)
      current.own.acquire()
      await replace().finally(() => reloadExercise(current))
    })
  else {
    const release = lockLab(home, lab)
    await replace().finally(release)
  }
  return { lab, undo, message: `the exercise of lab "${lab}" is back` }
}
