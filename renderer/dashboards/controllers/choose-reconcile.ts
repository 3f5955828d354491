import type { ObservedReconcile } from '../../../preload/contract/dashboards.ts'
import type { StepFocus } from '../../../preload/contract/story.ts'
import type { HistoryRecord } from '../../../preload/contract/history.ts'
import { mainWrites, type Series } from './reconcile-text.ts'

type Reconciled = HistoryRecord<'reconcile'>

const isSameKey = (a: ObservedReconcile, b: ObservedReconcile): boolean =>
  a.controller === b.controller && a.key === b.key

/** How much a reconcile tells: a gap in pods most, then any other gap in counts, other corrections, and a status. */
function weightOf({ facts }: Reconciled): number {
  const group = mainWrites(facts)
  if (!group) return 0
  if (group.action === 'status') return 1
  if (!facts.comparison) return 2
  // A Job's last write to a pod only removes a finalizer.
  return group.kind === 'Pod' && group.action !== 'update' ? 4 : 3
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

/** The series to which `shown` belongs. `records` are the last of its command's `total`. */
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
  const members = all.flatMap(({ key, commandId, facts }) => {
    const group = facts.writes.find(({ action, kind }) => action === main.action && kind === main.kind)
    return group && commandId === shown.commandId && isSameKey(facts, shown.facts) ? { key, count: group.count } : []
  })
  const isPartial = total > records.length
  return {
    reconciles: members.length,
    objects: members.reduce((sum, { count }) => sum + count, 0),
    position: isPartial ? undefined : members.findIndex(({ key }) => key === shown.key) + 1,
    isPartial,
  }
}
