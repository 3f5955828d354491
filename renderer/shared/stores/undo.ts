import { shallowRef } from 'vue'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import type { TrashEntry } from '../../../preload/contract/trash.ts'
import { isOffered } from '../bridge/availability.ts'
import { call } from '../bridge/bridge.ts'
import { progressRevision } from './progress-revision.ts'
import { useToasts } from './toasts.ts'

interface UndoNotice {
  readonly title: string
  readonly detail: string
  readonly undo?: (() => unknown) | undefined
}

const shownMs = 20_000
let timer: ReturnType<typeof setTimeout> | undefined

/** The toast about the last action that destroyed work or brought it back. Not a store, because a reset replaces those. */
export const undoNotice = shallowRef<UndoNotice>()

export function showUndoNotice(notice: UndoNotice): void {
  undoNotice.value = notice
  clearTimeout(timer)
  timer = setTimeout(() => (undoNotice.value = undefined), shownMs)
}

/** Brings back an entry of Recently deleted, and says where it is now. */
export async function bringBack(id: string): Promise<void> {
  const { message, undo } = await call('trash.bringBack', { id })
  progressRevision.value++
  showUndoNotice({ title: capitalized(message), detail: '', undo: undo === undefined ? undefined : undoing(undo) })
}

const undoing = (id: string) => (): Promise<void> =>
  bringBack(id).catch((error: unknown) => useToasts().failure('It was not brought back', error))

/** Undefined if the list cannot be read. That costs only the toast, and Labs shows the reason. */
async function listTrash(): Promise<readonly TrashEntry[] | undefined> {
  if (!isOffered('trash.list')) return undefined
  return (await call('trash.list', null).catch(() => undefined))?.entries
}

/** Does `work`, and offers Undo if it added an entry to Recently deleted. */
export async function withUndo<Result>(work: () => Promise<Result>): Promise<Result> {
  const before = await listTrash()
  const result = await work()
  const added = before && (await listTrash())?.find(({ id }) => !before.some((each) => each.id === id))
  if (added) showUndoNotice({ title: 'Moved to Recently deleted', detail: added.title, undo: undoing(added.id) })
  return result
}
