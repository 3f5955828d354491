import { shallowRef } from 'vue'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import type { BroughtBack, TrashEntry } from '../../../preload/contract/trash.ts'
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

/** Brings back entries of Recently deleted, in this order, and says where they are now. */
export async function bringBack(ids: readonly string[]): Promise<void> {
  const results: BroughtBack[] = []
  for (const id of ids) results.push(await call('trash.bringBack', { id }))
  progressRevision.value++
  const [title = '', ...others] = results.map(({ message }) => capitalized(message))
  const replaced = results.flatMap(({ undo }) => undo ?? []).reverse()
  showUndoNotice({ title, detail: others.join(' · '), undo: replaced.length > 0 ? undoing(replaced) : undefined })
}

const undoing = (ids: readonly string[]) => (): Promise<void> =>
  bringBack(ids).catch((error: unknown) => useToasts().failure('It was not brought back', error))

/** Undefined if the list cannot be read. That costs only the toast, and Labs shows the reason. */
async function listTrash(): Promise<readonly TrashEntry[] | undefined> {
  if (!isOffered('trash.list')) return undefined
  return (await call('trash.list', null).catch(() => undefined))?.entries
}

/** Returns a wrapper for the steps of one action. After each, it offers to undo all that they added to Recently deleted. */
export function undoableAction(): <Result>(step: () => Promise<Result>) => Promise<Result> {
  let before: readonly TrashEntry[] | undefined
  return async (step) => {
    const known = (before ??= await listTrash())
    const result = await step()
    const added = (known && (await listTrash())?.filter(({ id }) => !known.some((each) => each.id === id))) ?? []
    if (added.length === 0) return result
    const detail = added.map(({ title }) => title).join(' · ')
    showUndoNotice({ title: 'Moved to Recently deleted', detail, undo: undoing(added.map(({ id }) => id)) })
    return result
  }
}
