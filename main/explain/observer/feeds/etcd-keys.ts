/** The keys that a subject changed, from the history, and one key's values, from etcd's own store. */
import type {
  ChangedKey,
  HistoryRecord,
  KeyList,
  KeyQuery,
  KeyWrite,
  OpenedKey,
} from '../../../../preload/contract/history.ts'
import { mask } from '../../../../preload/contract/secret-values.ts'
import type { EtcdWrite } from '../../../../preload/contract/topics/etcd.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import type { KeyValue } from '../../../control-plane/etcd/client.ts'
import type { KeyReader } from '../../../control-plane/etcd/operation-log.ts'
import { shortText } from '../../../kernel/short-text.ts'
import type { History } from '../history/history.ts'
import { factsOf, viewOf, type StoredRecord } from '../history/record-store.ts'
import { select } from '../history/selection.ts'
import { changeText } from './key-change.ts'

const keysMax = 40
/** On each side of the opened version. */
const neighboursMax = 8
const textLengthMax = 64 * 1024
const housekeeping = /^\/registry\/(events|leases|masterleases|ipaddresses|ranges)\//

interface Write {
  readonly stored: StoredRecord
  readonly facts: EtcdWrite
}

/** Every update goes through all of a subject's writes, and building their facts is most of the work. */
const known = new WeakMap<StoredRecord, Write>()

function writesIn(records: Iterable<StoredRecord>, at: number): Write[] {
  const writes: Write[] = []
  for (const stored of records) {
    if (stored.kind !== 'etcd-write' || stored.time > at) continue
    if (!known.has(stored)) known.set(stored, { stored, facts: factsOf(stored as StoredRecord<'etcd-write'>) })
    const write = known.get(stored)!
    if (write.facts.changedKeys > 0) writes.push(write)
  }
  return writes.sort((a, b) => a.stored.order - b.stored.order)
}

function described({ store }: History, { stored, facts }: Write): KeyWrite {
  const { writes = [] } = store.latest('request', String(stored.spanId))?.request ?? {}
  const effect = writes.find(({ revision }) => revision === facts.revision)
  return { record: viewOf(stored) as HistoryRecord<'etcd-write'>, change: changeText(facts, effect) }
}

const isSystem = ({ facts, stored: { objects } }: Write): boolean =>
  housekeeping.test(facts.key) || (!facts.isUsers && isSystemNamespace(objects[0]?.split('/')[1] ?? ''))

/** The user's own write, else a deletion, else the first one that is more than a report. */
const mainOf = (writes: readonly Write[]): Write =>
  writes.find(({ facts }) => facts.isUsers) ??
  writes.find(({ facts }) => facts.version === 0) ??
  writes.find(({ facts }) => !facts.resource.endsWith('/status')) ??
  writes.at(-1)!

function byKey(writes: readonly Write[]): Write[][] {
  const groups = new Map<string, Write[]>()
  for (const write of writes) {
    const group = groups.get(write.facts.key)
    if (group) group.push(write)
    else groups.set(write.facts.key, [write])
  }
  return [...groups.values()]
}

export function queryKeys(history: History, store: KeyReader | undefined, query: KeyQuery): KeyList {
  const { subject, opened, at = Infinity } = query
  const all = (): Write[] => writesIn(history.store.ofKind('etcd-write'), at)
  const writes = subject ? writesIn(select(history, subject, at).records, at) : all()
  // Without a subject, the newest come first, whoever wrote them.
  const rankOf = (write: Write): number => (!subject ? 0 : isSystem(write) ? 2 : Number(!write.facts.isUsers))
  const keys = byKey(subject ? writes : writes.toReversed())
    .map((group) => ({ write: subject?.type === 'command' ? mainOf(group) : group.at(subject ? -1 : 0)!, group }))
    .map((each) => ({ ...each, rank: rankOf(each.write) }))
    .sort((a, b) => a.rank - b.rank)
  const changed = keys
    .filter(({ write }, place) => place < keysMax || write.facts.key === opened?.key)
    .map(({ write, group, rank }): ChangedKey => ({
      ...described(history, write),
      writeCount: group.length,
      isSystem: rank === 2,
    }))
  if (!opened) return { changed, changedCount: keys.length }
  const object = writes.find(({ facts }) => facts.key === opened.key)?.stored.objects[0]
  const ofKey = (object ? writesIn(history.store.naming(object), at) : all()).filter(
    ({ facts }) => facts.key === opened.key,
  )
  return { changed, changedCount: keys.length, opened: openedKey(history, store, ofKey, opened, at) }
}

function openedKey(
  history: History,
  store: KeyReader | undefined,
  writes: readonly Write[],
  { key, revision }: NonNullable<KeyQuery['opened']>,
  at: number,
): OpenedKey | undefined {
  const newest = at === Infinity ? Infinity : Math.max(revision, writes.at(-1)?.facts.revision ?? 0)
  const kept = store?.versionsOf(key).filter(({ modRevision }) => modRevision <= newest) ?? []
  const found = new Map<number, { version: number; stored?: KeyValue; write?: Write }>()
  for (const write of writes) found.set(write.facts.revision, { version: write.facts.version, write })
  for (const stored of kept) {
    const { write } = found.get(stored.modRevision) ?? {}
    found.set(stored.modRevision, { version: stored.version, stored, ...(write && { write }) })
  }
  const all = [...found].sort(([a], [b]) => a - b)
  const index = all.findLastIndex(([each]) => each <= revision)
  if (index < 0) return undefined
  const [shownRevision, shown] = all[index]!
  const earlier = all[index - 1]?.[1]
  const follows = shown.version === 0 || earlier?.version === shown.version - 1
  const [before, after] = [follows ? earlier : undefined, shown].map((each) => valueOf(each?.stored))
  const versions = all.flatMap(([each, { version, write }], place) =>
    place === 0 || place === all.length - 1 || Math.abs(place - index) <= neighboursMax
      ? { revision: each, version, place, write: write && described(history, write) }
      : [],
  )
  return {
    key,
    versions,
    versionCount: all.length,
    revision: shownRevision,
    value: { before: before?.value, after: after?.value },
    form: shown.version === 0 ? 'deleted' : (after?.form ?? 'compacted'),
  }
}

/** The values in an object of the kind Secret are masked when it is sent. */
function valueOf(stored: KeyValue | undefined): { value: unknown; form: OpenedKey['form'] } | undefined {
  if (!stored || stored.version === 0) return undefined
  const text = new TextDecoder().decode(stored.value)
  const [header] = /^k8s:enc:\w+:v\d+:[^:]{1,100}:/.exec(text) ?? []
  if (header) return { value: `${header}…`, form: 'encrypted' }
  const object = parsed(text)
  if (object?.['kind'] === 'Secret' && object['apiVersion'] === 'v1') return { value: object, form: 'masked' }
  if (stored.key.startsWith('/registry/secrets/')) return { value: mask, form: 'masked' }
  return { value: (text.length <= textLengthMax && object) || shortText(text, textLengthMax), form: 'plain' }
}

function parsed(text: string): Record<string, unknown> | undefined {
  try {
    const value: unknown = JSON.parse(text)
    return isObject(value) && 'metadata' in value ? value : undefined
  } catch {
    return undefined
  }
}
