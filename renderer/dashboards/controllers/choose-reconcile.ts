import type { ObservedReconcile } from '../../../preload/contract/dashboards.ts'
import type { StepFocus } from '../../../preload/contract/story.ts'
import type { HistoryRecord } from '../../../preload/contract/history.ts'
import type { WorkItem } from '../../../preload/contract/work.ts'
import { mainWrites, type Series } from './reconcile-text.ts'

type Reconciled = HistoryRecord<'reconcile'>

const isSameKey = (a: ObservedReconcile, b: ObservedReconcile): boolean =>
  a.controller === b.controller && a.key === b.key

/** How much a reconcile tells: a gap in pods most, then other gaps and pods that go, other writes, and a status. */
function weightOf({ facts }: Reconciled): number {
  const group = mainWrites(facts)
  if (!group) return 0
  if (group.action === 'status') return 1
  // A Job's last write to a pod only removes a finalizer.
  const changesPods = group.kind === 'Pod' && group.action !== 'update'
  return 2 + Number(changesPods) + Number(facts.comparison !== undefined)
}

/**
 * The reconcile that tells most: a failure that still stands, else the weightiest, and of those the newest. `focus`
 * has the reconciles for the pod that stands for the subject. Both lists are oldest first.
 */
export function mainReconcile(records: readonly Reconciled[], focus: readonly Reconciled[]): Reconciled | undefined {
  const failure = records.findLast(
    ({ facts }, at) => facts.error && !records.slice(at + 1).some((later) => isSameKey(later.facts, facts)),
  )
  const candidates = focus.length > 0 ? focus : records
  const most = Math.max(...candidates.map(weightOf))
  return failure ?? candidates.findLast((record) => weightOf(record) === most)
}

/** A step's reconcile, with only the writes that the step tells. */
export function stepReconcile(records: readonly Reconciled[], { spanIds }: StepFocus): Reconciled | undefined {
  const record = records.findLast(({ spanId }) => spanIds.includes(spanId)) ?? records.at(-1)
  const writes = record?.facts.writes.filter((group) => group.spanIds.some((spanId) => spanIds.includes(spanId)))
  return record && writes?.length ? { ...record, facts: { ...record.facts, writes } } : record
}

/** Narrows a reconcile to the writes of one item of work, and finds the object that the item names. */
export function pickedReconcile(record: Reconciled, { write }: WorkItem): { record: Reconciled; object?: string } {
  if (!write) return { record }
  const { action, object } = write
  const group = record.facts.writes.find((each) => each.action === action && each.objects.some((key) => key === object))
  return group ? { record: { ...record, facts: { ...record.facts, writes: [group] } }, object } : { record }
}

/**
 * The series to which `shown` belongs. `records` are the last of its subject's `total`. A controller that counts no
 * pods, such as the garbage collector, has a key for each of them.
 */
export function seriesOf(
  shown: Reconciled,
  records: readonly Reconciled[],
  total: number,
  pod?: string,
): Series | undefined {
  const main = mainWrites(shown.facts, pod)
  if (shown.commandId === undefined || main?.kind !== 'Pod' || !['create', 'delete'].includes(main.action))
    return undefined
  const all = records.some(({ key }) => key === shown.key) ? records : [shown, ...records]
  const groups = all.flatMap(({ facts, process }) => {
    if (process !== shown.process) return []
    const isMember = shown.facts.comparison
      ? isSameKey(facts, shown.facts)
      : facts.controller === shown.facts.controller
    return isMember ? facts.writes.filter(({ action, kind }) => action === main.action && kind === main.kind) : []
  })
  const objects = groups.flatMap((group) => group.objects)
  const podUids = Object.fromEntries(groups.flatMap((group) => Object.entries(group.podUids ?? {})))
  // A pod that is already terminating can be deleted again.
  const repeats = main.action === 'delete' ? objects.length - new Set(objects).size : 0
  const count = groups.reduce((sum, group) => sum + group.count, 0) - repeats
  return {
    reconciles: groups.length,
    writes: { ...main, objects: [...new Set(objects)], podUids, count },
    isPartial: total > records.length,
  }
}
