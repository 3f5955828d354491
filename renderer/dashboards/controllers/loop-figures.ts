/** The figures of the controller manager's last minute. */
import type { LabelOf, TallyRow } from '../../../preload/contract/tally.ts'
import type { controllerReconciles, controllerWrites } from '../../../preload/contract/topics/controllers.ts'
import { groupOf, groupsOf, type Group } from '../now/counts.ts'
import { shortName } from './goals.ts'
import { keyText } from './queue-key.ts'

type ReconcileLabel = LabelOf<typeof controllerReconciles>
type WriteLabel = LabelOf<typeof controllerWrites>
type WriteRow = TallyRow<WriteLabel>

export interface WriteFigures {
  readonly accepted: Group<WriteLabel>
  /** The object had changed or gone since the controller's cache saw it, which is normal. */
  readonly outdated: Group<WriteLabel>
  readonly refused: Group<WriteLabel>
}

/** A controller that worked, or has keys in its queue. */
export interface LoopFigures extends WriteFigures {
  /** The controller's name. */
  readonly key: string
  /** Ranks it. One that wrote, failed or has a queue comes before those that only checked. */
  readonly count: number
  readonly queued: number
  readonly reconciles: Group<ReconcileLabel>
  readonly failures: Group<ReconcileLabel>
  /** What its accepted writes did, such as `created pods`. Statuses and Events come last. */
  readonly actions: readonly string[]
}

const pastTense: Readonly<Record<string, string>> = { create: 'created', update: 'updated', delete: 'deleted' }
const resourceText = ({ labels: { resource, subresource } }: WriteRow): string =>
  subresource ? `${resource}/${subresource}` : resource
const isEvent = ({ labels }: WriteRow): boolean => labels.resource === 'events'
const bookkeepingOf = (row: WriteRow): number => (isEvent(row) ? 2 : Number(row.labels.subresource === 'status'))
const actionText = (row: WriteRow): string =>
  isEvent(row) ? 'recorded events' : `${pastTense[row.labels.verb]} ${resourceText(row)}`

export function writeFigures(rows: readonly WriteRow[]): WriteFigures {
  const outcomeOf = ({ labels: { code } }: WriteRow): keyof WriteFigures =>
    Number(code) < 400 ? 'accepted' : code === '404' || code === '409' ? 'outdated' : 'refused'
  const having = (outcome: keyof WriteFigures) => groupOf(rows.filter((row) => outcomeOf(row) === outcome))
  return { accepted: having('accepted'), outdated: having('outdated'), refused: having('refused') }
}

export function loopFigures(
  reconcileRows: readonly TallyRow<ReconcileLabel>[],
  writeRows: readonly WriteRow[],
  depths: Readonly<Partial<Record<string, number>>> = {},
): LoopFigures[] {
  const names = new Set([...reconcileRows, ...writeRows].map(({ labels }) => labels.controller))
  return [...new Set([...names, ...Object.keys(depths)])].sort().map((key) => {
    const reconciles = groupOf(reconcileRows.filter(({ labels }) => labels.controller === key))
    const failures = groupOf(reconciles.rows.filter(({ labels }) => labels.result === 'failed'))
    const writes = writeFigures(writeRows.filter(({ labels }) => labels.controller === key))
    const queued = depths[key] ?? 0
    const actions = groupsOf(writes.accepted.rows, actionText)
      .sort((a, b) => bookkeepingOf(a.rows[0]!) - bookkeepingOf(b.rows[0]!))
      .map((action) => action.key)
    const count = 1_000 * (writes.accepted.count + 10 * failures.count + Math.sign(queued)) + reconciles.count
    return { key, count, queued, reconciles, failures, actions, ...writes }
  })
}

export const idleLoops = (running: readonly string[], worked: readonly LoopFigures[]): string[] =>
  running.filter((name) => !worked.some(({ key }) => key === name)).sort()

/** The controller with the most accepted writes, if no other has as many. */
export function mainWriter(loops: readonly LoopFigures[]): string | undefined {
  const [first, second] = loops.toSorted((a, b) => b.accepted.count - a.accepted.count)
  return first && first.accepted.count > (second?.accepted.count ?? 0) ? first.key : undefined
}

export function describeReconcile({ labels: { key, result, cause } }: TallyRow<ReconcileLabel>): string {
  if (result === 'done') return keyText(key)
  return `${keyText(key)}: ${result === 'conflict' ? 'a conflict, so it was queued again' : cause || 'failed'}`
}

export function describeWrite(row: WriteRow): string {
  const { verb, object, code } = row.labels
  if (Number(code) >= 400) return `${verb} ${resourceText(row)} ${object}: ${code}`
  return isEvent(row) ? actionText(row) : `${actionText(row)} ${object}`
}

export const describeWriteBy = (row: WriteRow): string => `${shortName(row.labels.controller)}: ${describeWrite(row)}`
