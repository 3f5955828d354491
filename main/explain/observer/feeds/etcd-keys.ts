/** The keys that a subject changed, from the history. The keys that etcd holds and their values are from its store. */
import { decodeValue } from '../../../control-plane/apiserver/storage/stored-value.ts'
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
import type { WriteFacts } from '../history/write-facts.ts'
import { heldFolders } from './held-keys.ts'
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

function effectOf({ store }: History, { stored, facts }: Write): WriteFacts | undefined {
  const { writes = [] } = store.latest('request', String(stored.spanId))?.request ?? {}
  return writes.find(({ revision }) => revision === facts.revision)
}

/** `group` has the writes to the same key for which `write` stands. */
function described(history: History, write: Write, group: readonly Write[] = [write]): KeyWrite {
  const effects = group.map((each) => effectOf(history, each))
  const change = changeText(write.facts, effects[group.indexOf(write)], effects)
  return { record: viewOf(write.stored) as HistoryRecord<'etcd-write'>, change }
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
  const { subject, at = Infinity } = query
  if (!subject && at === Infinity) return heldKeys(history, store, query.opened)
  const all = (): Write[] => writesIn(history.store.ofKind('etcd-write'), at)
  const writes = subject ? writesIn(select(history, subject, at).records, at) : all()
  function rankOf(write: Write): number {
    if (!subject) return 0
    if (subject.type === 'object' && write.stored.objects[0] === subject.key && !housekeeping.test(write.facts.key))
      return -1
    return isSystem(write) ? 2 : Number(!write.facts.isUsers)
  }
  // Without a subject, the newest come first, whoever wrote them.
  const groups = subject ? byKey(writes) : byKey(writes.toReversed()).map((group) => group.reverse())
  const keys = groups.map((group) => {
    const write = subject?.type === 'command' ? mainOf(group) : group.at(-1)!
    return { key: write.facts.key, write, group, rank: rankOf(write) }
  })
  const ranked = keys.toSorted((a, b) => a.rank - b.rank)
  const key = query.opened?.key ?? ranked[0]?.key
  const listed = new Set(ranked.slice(0, keysMax))
  const changed = keys
    .filter((each) => listed.has(each) || each.key === key)
    .map(({ write, group, rank }): ChangedKey => ({
      ...described(history, write, subject?.type === 'command' ? group : [write]),
      writeCount: group.length,
      last: viewOf(group.at(-1)!.stored) as HistoryRecord<'etcd-write'>,
      isSystem: rank === 2,
    }))
  if (key === undefined) return { changed, changedCount: keys.length }

  const own = keys.find((each) => each.key === key)?.group ?? []
  const object = own[0]?.stored.objects[0]
  const ofKey = (object ? writesIn(history.store.naming(object), at) : all()).filter(({ facts }) => facts.key === key)
  const revision = query.opened?.revision ?? own.at(-1)?.facts.revision ?? 0
  const isWhole = subject?.type === 'command' && query.opened?.revision === undefined
  const since = isWhole ? own[0]?.facts.revision : undefined
  return { changed, changedCount: keys.length, opened: openedKey(history, store, ofKey, { key, revision, since }, at) }
}

/** By default it opens the user's first key, with no change marked. */
function heldKeys(history: History, store: KeyReader | undefined, wanted: KeyQuery['opened']): KeyList {
  const writes = writesIn(history.store.ofKind('etcd-write'), Infinity)
  const usersKeys = new Set(
    writes.filter(({ facts }) => facts.isUsers && !housekeeping.test(facts.key)).map(({ facts }) => facts.key),
  )
  const stored = store?.range({ key: '\0', rangeEnd: '\0' }).kvs ?? []
  const held = heldFolders(
    stored.map(({ key }) => key),
    usersKeys,
  )
  const key = wanted?.key ?? (held[0] && held[0].prefix + held[0].names[0]!.name)
  if (key === undefined) return { held, changed: [], changedCount: 0 }
  const ofKey = writes.filter(({ facts }) => facts.key === key)
  const opened = openedKey(history, store, ofKey, { key, revision: wanted?.revision ?? Infinity }, Infinity)
  const isPresent = opened && wanted?.revision === undefined && opened.form !== 'deleted'
  const shown = isPresent ? { ...opened, value: { after: opened.value.after } } : opened
  return { held, changed: [], changedCount: 0, opened: shown }
}

/** The version at `revision`, compared with the one before `since`, or else with the one before itself. */
interface Opening {
  readonly key: string
  readonly revision: number
  readonly since?: number | undefined
}

function openedKey(
  history: History,
  store: KeyReader | undefined,
  writes: readonly Write[],
  { key, revision, since }: Opening,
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
  const first = since === undefined || shown.version === 0 ? index : all.findIndex(([each]) => each >= since)
  const earlier = all[first - 1]?.[1]
  const follows = shown.version === 0 || earlier?.version === all[first]![1].version - 1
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
  const object = parsed(stored.value)
  if (object?.['kind'] === 'Secret' && object['apiVersion'] === 'v1') return { value: object, form: 'masked' }
  if (stored.key.startsWith('/registry/secrets/')) return { value: mask, form: 'masked' }
  return { value: (text.length <= textLengthMax && object) || shortText(text, textLengthMax), form: 'plain' }
}

function parsed(bytes: Uint8Array): Record<string, unknown> | undefined {
  try {
    const value: unknown = decodeValue(bytes)
    return isObject(value) && 'metadata' in value ? value : undefined
  } catch {
    return undefined
  }
}
