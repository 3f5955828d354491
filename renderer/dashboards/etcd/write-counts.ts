import { counted, countText } from '../../../main/text/number.ts'
import { plural } from '../../../main/text/plural.ts'
import { foldedValue, type LabelOf, type TallyRow, type TallyView } from '../../../preload/contract/tally.ts'
import type { keyWriteTally, KindUsage } from '../../../preload/contract/topics/etcd.ts'
import { declaredKinds } from '../../shared/api/kinds.ts'
import { groupOf, groupsOf, isGap, type Group } from '../now/counts.ts'

export type WriteLabel = LabelOf<typeof keyWriteTally>
export type WriteGroup = Group<WriteLabel>

/** The figures of a member's last minute. */
export interface WriteCounts {
  /** Its sum is the bytes that the new versions take. */
  readonly all: WriteGroup
  readonly revisions: WriteGroup
  readonly kinds: readonly WriteGroup[]
  /** Without the writes whose keys were too many to count apart. */
  readonly keys: readonly WriteGroup[]
  readonly heartbeats: WriteGroup
}

export const revisionTrend = { revision: ['new'] }

export const isHeartbeatKind = (kind: string): boolean => kind === 'leases' || kind === 'masterleases'

/** Gives nothing for a gap. */
export function writeCounts(view: TallyView<WriteLabel>): WriteCounts | undefined {
  if (isGap(view)) return undefined
  const { rows } = view
  return {
    all: groupOf(rows),
    revisions: groupOf(rows.filter(({ labels }) => labels.revision === 'new')),
    kinds: groupsOf(rows, ({ labels }) => labels.kind),
    keys: groupsOf(rows, ({ labels: { key } }) => (key === foldedValue ? undefined : key)),
    heartbeats: groupOf(rows.filter(({ labels }) => isHeartbeatKind(labels.kind))),
  }
}

export interface KindLine extends KindUsage {
  readonly writes: WriteGroup
}

/** Lists the kinds that are held or were written, largest first. Those that were written get the room first. */
export function kindLines(
  held: readonly KindUsage[],
  written: readonly WriteGroup[],
  limit: number,
): { readonly shown: KindLine[]; readonly others: KindLine[] } {
  const emptied = written.filter(({ key }) => !held.some(({ kind }) => kind === key))
  const lines = [...held, ...emptied.map(({ key }) => ({ kind: key, keys: 0, bytes: 0 }))].map((usage) => ({
    ...usage,
    writes: written.find(({ key }) => key === usage.kind) ?? groupOf([], usage.kind),
  }))
  const room = lines.length > limit ? Math.max(1, limit - 1) : limit
  // The largest kind always stays, since it sets the scale.
  const byWrites = lines.slice(1).sort((a, b) => b.writes.count - a.writes.count)
  const kept = new Set([lines[0], ...byWrites].slice(0, room))
  return { shown: lines.filter((line) => kept.has(line)), others: lines.filter((line) => !kept.has(line)) }
}

const ownNames: ReadonlyMap<string, string> = new Map([
  ['', 'Not objects'],
  ['masterleases', 'API server addresses'],
  [foldedValue, 'Unnamed kinds'],
])

/** `Nodes` for `minions`. A custom resource keeps its prefix. */
export function storedKindName(prefix: string): string {
  const kind = declaredKinds().find(({ storagePrefix }) => storagePrefix === prefix)?.kind
  return kind ? plural(kind) : (ownNames.get(prefix) ?? prefix)
}

export const describeWrite = ({ labels: { key, kind, change } }: TallyRow<WriteLabel>): string =>
  `${change} ${key === foldedValue ? `other keys of ${storedKindName(kind)}` : key}`

/** `period` is such as "in the last minute". */
export function writesSentence({ all, kinds, heartbeats }: WriteCounts, period: string): string {
  if (all.count === 0) return `etcd saved no change ${period}.`
  const saved = `etcd saved ${counted(all.count, 'change')} ${period}.`
  if (all.count === 1) return saved
  if (heartbeats.count * 2 > all.count)
    return `${saved} ${heartbeats.count === all.count ? 'All' : 'Most'} were heartbeats.`
  const most = kinds.find(({ key }) => !isHeartbeatKind(key))!
  if (most.key === '') return saved
  const beats = heartbeats.count > 1 ? `${countText(heartbeats.count)} were heartbeats and ` : ''
  return `${saved} Of those, ${beats}${countText(most.count)} went to ${storedKindName(most.key)}.`
}
