import type { LabServices } from '../../preload/contract/services.ts'
import type { TrashCalls } from '../../preload/contract/trash.ts'
import { rethrow } from './errors/rethrow.ts'
import type { CurrentLab } from './lifecycle/current-lab.ts'
import type { Lab } from './lifecycle/lab.ts'
import { onTrashDrop, Trash } from './store/trash.ts'
import { bringBack } from './trash-kinds.ts'

const ask = <T>(question: () => T | Promise<T>): Promise<T> => Promise.resolve().then(question).catch(rethrow)

/** The window's calls for Recently deleted. */
export function trashCalls(current: CurrentLab<Lab>): Pick<LabServices['calls'], keyof TrashCalls> {
  const { home } = current.own.options
  const trash = new Trash(home)
  onTrashDrop(home, (message) => current.lab.warn(message))
  return {
    'trash.list': () => ask(() => trash.list()),
    'trash.bringBack': ({ id }) => ask(() => bringBack(home, id, current)),
    'trash.erase': ({ id }) => ask(() => (trash.erase(id), null)),
  }
}
