import { LabUsageError } from '../../errors/usage-error.ts'
import type { WayBack } from '../../lifecycle/way-back.ts'
import { readAttempt, SavedAttempts } from './saved-attempts.ts'

/** Makes an attempt the one that Continue opens. The lesson's present attempt takes its place in Recently deleted. */
export const bringBackLesson: WayBack = async ({ home, content, current }) => {
  const attempt = readAttempt(content)
  if (!attempt) throw new LabUsageError('this entry holds no lesson')
  const { id, title, label } = attempt
  const store = new SavedAttempts(home)
  const isShown = (): boolean => store.openFolders(id).some((folder) => folder === current?.lab.folder)
  const wasShown = isShown()
  if (wasShown) await current?.exclusive(async () => void (isShown() && (await current.closeTemporary())))
  if (store.openFolders(id).length > 0)
    throw new LabUsageError(`lesson "${title}" is open in Orrery; leave it first, or bring the attempt back there`)
  const replaced = store.adopt(attempt)
  return {
    message: `lesson "${title}" is back at ${label}${wasShown ? '' : ', under Practise › Unfinished lessons'}`,
    undo: replaced?.id,
    ...(wasShown && { reopens: { lesson: id } }),
  }
}
