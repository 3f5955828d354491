import type { EtcdOperation, EtcdView } from '../../../preload/contract/topics/etcd.ts'

/** One index of the Raft log. */
export interface LogEntry {
  readonly index: number
  readonly key: string
  /** Absent until it is applied. */
  readonly operation: EtcdOperation | undefined
  readonly isCommitted: boolean
  /** How many entries before it are left out. */
  readonly skipped: number
}

/** The operation that stands for the user's request. Creating a Service first allocates its address and ports. */
export function mainOperation(operations: readonly EtcdOperation[]): EtcdOperation | undefined {
  return (
    operations.find(
      ({ key, command }) => command && key && !/^\/registry\/(ipaddresses|ranges|resourcequotas)\//.test(key),
    ) ?? operations[0]
  )
}

/** `count` entries: the kept ones, then the end of the log, with the commit line always among them. */
export function logEntries(view: EtcdView, kept: readonly EtcdOperation[], count: number): LogEntry[] {
  const { committedIndex, raft } = view
  const indexes = new Set(kept.slice(0, Math.max(1, count - 3)).map(({ index }) => index))
  for (let index = Math.min(raft.lastIndex, committedIndex + 2); index > 0 && indexes.size < count; index--)
    indexes.add(index)
  return [...indexes]
    .sort((a, b) => a - b)
    .map((index, at, all) => {
      const operation = [...kept, ...view.operations].find((each) => each.index === index)
      const key = operation?.key ?? raft.entries.find((each) => each.index === index)?.text.replace(/^\S+ ?/, '') ?? ''
      return {
        index,
        key,
        operation,
        isCommitted: index <= committedIndex,
        skipped: at > 0 ? index - all[at - 1]! - 1 : 0,
      }
    })
}

export function effectOf({ key, outcome, version, type }: EtcdOperation): string {
  if (outcome !== 'ok') return 'refused'
  if (!key) return type
  return version === 0 ? 'deleted' : version === 1 ? 'created' : 'updated'
}

/** What an applied entry did, as the rest of a sentence. */
export function effectText(operation: EtcdOperation): string {
  const { key, outcome, type, revision } = operation
  if (outcome !== 'ok') return `changed nothing (${outcome})`
  return key ? `${effectOf(operation)} the key ${key}, as revision ${revision}` : `was a ${type} operation`
}
