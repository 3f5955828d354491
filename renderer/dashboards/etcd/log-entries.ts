import type { HistoryRecord } from '../../../preload/contract/history.ts'
import type { EtcdOperation, EtcdView } from '../../../preload/contract/topics/etcd.ts'
import { logCell, type LogCell } from './members.ts'

export type WriteRecord = HistoryRecord<'etcd-write'>

/** One index of the Raft log. */
export interface LogEntry {
  readonly index: number
  readonly key: string
  /** Absent until it is applied. */
  readonly operation: EtcdOperation | undefined
  /** Absent for a heartbeat, and for an entry that is not committed. */
  readonly record?: WriteRecord
  /** It belongs to the window's subject. */
  readonly isOwn?: boolean
}

/** Chooses the entry that stands for a subject that changed no key. `records` are oldest first. */
export const mainWrite = (records: readonly WriteRecord[]): WriteRecord | undefined =>
  records.find(({ facts }) => facts.isUsers) ?? records[0]

/** At most `count` entries, oldest first: the subject's in the order given, then the newest of the others. */
export function logEntries(own: readonly WriteRecord[], others: readonly WriteRecord[], count: number): LogEntry[] {
  const clusterId = (own[0] ?? others.at(-1))?.facts.clusterId
  const entries = new Map<number, LogEntry>()
  for (const [at, record] of [...own, ...others.toReversed()].entries()) {
    const { facts } = record
    if (entries.size < count && facts.clusterId === clusterId && !entries.has(facts.index))
      entries.set(facts.index, { index: facts.index, key: facts.key, operation: facts, record, isOwn: at < own.length })
  }
  return [...entries.values()].sort((a, b) => a.index - b.index)
}

/** The end of a member's log, for a lab whose history has no entry yet. */
export const newestEntries = ({ operations }: EtcdView, count: number): LogEntry[] =>
  operations
    .slice(0, count)
    .map((operation) => ({ index: operation.index, key: operation.key, operation }))
    .reverse()

/** The first entries that wait for a majority. */
export const proposedEntries = ({ raft, committedIndex }: EtcdView): LogEntry[] =>
  raft.entries
    .filter(({ index }) => index > committedIndex)
    .slice(0, 2)
    .map(({ index, text }) => ({ index, key: text.replace(/^\S+ ?/, ''), operation: undefined }))

/** Whether a member had an entry: by the record if that knows, else by the member's present log. */
export function cellOf(entry: LogEntry, member: string, view: EtcdView | undefined, at = Infinity): LogCell['state'] {
  const appliedAt = entry.record?.facts.members.find(({ name }) => name === member)?.appliedAt
  if (appliedAt === undefined) return logCell(view, entry.index).state
  return appliedAt <= at ? 'committed' : 'missing'
}
