import type { Handover } from '../../../../preload/contract/topics/decisions.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { isNewer, isProgress } from '../history/causes.ts'
import type { Command } from '../history/command.ts'
import type { History, Placement } from '../history/history.ts'
import type { StoredRecord } from '../history/record-store.ts'
import { gone, type Standing } from '../history/standing.ts'
import type { Waiter } from '../history/waits.ts'
import type { WriteFacts } from '../history/write-facts.ts'

const notRetried: Standing = { mark: 'pending', sentence: 'it has not been tried again yet', isSettled: false }
const anyOf = (key: ObjectKey): ObjectKey => `${key.slice(0, key.lastIndexOf('/'))}/*`

/** Moves a waiting object to the story that supplied what it waited for, and tells that story so. */
export function handOver(history: History, waiter: Waiter, to: Command, supply?: ObjectKey, placed?: Placement): void {
  const { object, wait, story } = waiter
  const { causes, store } = history
  causes.waits.end(object)
  if (!isNewer(to, story)) return
  // An old failure is no news in this story, so the object waits until its component has tried again.
  const isSettled = store.standingOf(object)?.isSettled ?? (wait.type === 'decision' && !wait.decision.isFault)
  const standing = isSettled ? undefined : notRetried
  causes.expect(object, to, standing ?? { isSettled: true })
  const facts: Handover = {
    wait,
    supply,
    from: story && { id: story.id, title: story.title, invocation: story.invocation },
  }
  const record = { kind: 'handover', key: object, process: '@', objects: [object], facts, bytes: 200 } as const
  history.add(record, 0, { command: to, ...(standing && { standing }), ...placed })
}

/** Follows waits through the history's records. Returns the function that stops it. */
export function followWaits(history: History): () => void {
  const { waits } = history.causes

  function written(write: WriteFacts, { command, request, order, time }: StoredRecord): void {
    const { object, owner, effect, standing, endpoints } = write
    const isUsers = request?.userRoot !== undefined
    const waiter = waits.of(effect.type === 'created' ? owner : object)
    // A paused Deployment has settled, and still waits for an edit of itself.
    const awaitsEdit = waiter?.awaits.includes(object) === true && effect.type !== 'created'
    const isEdited = isUsers && write.isTrigger && waits.of(object)?.story !== command
    if (waiter && command && !isUsers && isProgress(write))
      handOver(history, waiter, command, undefined, { order: order - 0.1, time })
    else if (standing === gone || (!awaitsEdit && (isEdited || (standing?.isSettled && !isUsers)))) waits.end(object)
    if (endpoints?.added.length && endpoints.service) waits.end(endpoints.service)
    if (!command || effect.type === 'warning' || effect.type === 'none') return
    const supply = endpoints?.added.length ? endpoints.service : object
    if (!supply) return
    // A status, or one of many objects that might help, is the cause only if progress follows.
    const isCertain =
      effect.type === 'created' || supply !== object || (isUsers && (write.isContent || !write.change?.after))
    for (const each of waits.awaiting(supply))
      if (!isNewer(command, each.story)) continue
      else if (isCertain) handOver(history, each, command, supply)
      else each.supplier = command
    for (const each of waits.awaiting(anyOf(supply))) if (isNewer(command, each.story)) each.supplier = command
  }

  const listener = (record: StoredRecord): void => {
    if (record.request && !waits.isEmpty) for (const write of record.request.writes) written(write, record)
  }
  history.listeners.add(listener)
  return () => void history.listeners.delete(listener)
}
