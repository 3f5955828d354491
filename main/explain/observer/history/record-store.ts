import type { HistoryRecord } from '../../../../preload/contract/history.ts'
import type { ObjectKey, RecordEvent, RecordFacts, RecordKind } from '../../../../preload/contract/topics/records.ts'
import { Queue } from '../../../kernel/queue.ts'
import type { Command } from './command.ts'
import type { RequestFacts } from './request-facts.ts'
import type { Standing } from './standing.ts'

const mebibyte = 1_048_576
/** The memory of a record's own fields and its places in the indexes. */
const overheadBytes = 500

/**
 * Each pool drops its own oldest records, so that reads and the cluster's own work cannot push out a command's story,
 * and a large rollout cannot push out the request that began it. The sum is stated in docs/limits.md.
 */
export const poolBytes = { requests: 2 * mebibyte, effects: 13 * mebibyte, background: 4 * mebibyte, reads: mebibyte }

const pendingMax = 200

/** A `pending` record stands in until its action ends, and is then removed. */
export type PoolName = keyof typeof poolBytes | 'pending'

export interface StoredRecord<K extends RecordKind = RecordKind> extends Omit<
  RecordEvent<K>,
  'name' | 'continues' | 'bytes'
> {
  readonly time: number
  /** Sorts records, and spans by their ids, in the order in which they happened. */
  readonly order: number
  readonly spanId: number
  readonly command: Command | undefined
  readonly bytes: number
  /** Set for the kind `request`. */
  readonly request: RequestFacts | undefined
  /** Set by the store: its place in the order of arrival, or 0 once it has been removed. */
  serial: number
  /** How its object stands, where no write says so. */
  readonly standing: Standing | undefined
}

interface Pool {
  readonly indexed: Queue<StoredRecord>
  /** They are newer than the indexed ones. */
  readonly unindexed: Queue<StoredRecord>
  bytes: number
}

const emptyPool = (): Pool => ({ indexed: new Queue(), unindexed: new Queue(), bytes: 0 })

interface ObjectEntry {
  readonly records: Set<StoredRecord>
  owner?: ObjectKey
}

export function factsOf<K extends RecordKind>({ facts }: StoredRecord<K>): RecordFacts[K] {
  return typeof facts === 'function' ? facts() : facts
}

export function viewOf(record: StoredRecord): HistoryRecord {
  const { kind, key, time, process, spanId, command, objects } = record
  return { kind, key, time, process, spanId, commandId: command?.id, objects, facts: factsOf(record) }
}

/** Every request adds these, and only readers ask for their latest versions. */
const isLookedUpLate = (kind: RecordKind): boolean => kind === 'request' || kind === 'etcd-write'

/**
 * A bounded set of records, indexed by kind, command and object. A record is indexed at the next read, so one that is
 * dropped before that costs little.
 */
export class RecordStore {
  /** The time of the newest record that was dropped. */
  droppedUntil = 0
  /** Grows with every change, so that a reader can keep what it has computed. */
  version = 0
  /** The records up to this serial number are indexed. */
  #indexedUntil = 0
  readonly #pools = new Map<PoolName, Pool>()
  readonly #pending = new Set<StoredRecord>()
  readonly #byKind = new Map<RecordKind, Set<StoredRecord>>()
  readonly #byCommand = new WeakMap<Command, Set<StoredRecord>>()
  readonly #byObject = new Map<ObjectKey, ObjectEntry>()
  readonly #byOwner = new Map<ObjectKey, Set<ObjectKey>>()
  readonly #latest = new Map<RecordKind, Map<string, StoredRecord>>()

  get bytes(): number {
    return [...this.#pools.values()].reduce((sum, { bytes }) => sum + bytes, 0)
  }

  add(record: StoredRecord, poolName: PoolName): void {
    record.serial = ++this.version
    if (!isLookedUpLate(record.kind)) this.#latestOf(record.kind).set(record.key, record)
    if (poolName === 'pending') {
      if (this.#pending.add(record).size > pendingMax) this.remove(this.#pending.values().next().value!)
      return
    }
    const pool = entryOf(this.#pools, poolName, emptyPool)
    pool.unindexed.push(record)
    pool.bytes += record.bytes + overheadBytes
    while (pool.bytes > poolBytes[poolName]) {
      const oldest = pool.indexed.shift() ?? pool.unindexed.shift()
      if (!oldest) break
      pool.bytes -= oldest.bytes + overheadBytes
      if (!this.#drop(oldest)) continue
      if (oldest.command) oldest.command.partial = true
      if (poolName !== 'reads') this.droppedUntil = Math.max(this.droppedUntil, oldest.time)
    }
  }

  remove(record: StoredRecord): void {
    this.#pending.delete(record)
    this.#drop(record)
  }

  /** Nearest first. */
  ownersOf(object: ObjectKey): ObjectKey[] {
    this.#index()
    const owners: ObjectKey[] = []
    let owner = this.#byObject.get(object)?.owner
    for (; owner && !owners.includes(owner); owner = this.#byObject.get(owner)?.owner) owners.push(owner)
    return owners
  }

  latest<K extends RecordKind>(kind: K, key: string): StoredRecord<K> | undefined {
    if (isLookedUpLate(kind)) this.#index()
    return this.#latestOf(kind).get(key) as StoredRecord<K> | undefined
  }

  ofKind(kind: RecordKind): Iterable<StoredRecord> {
    this.#index()
    return this.#byKind.get(kind) ?? []
  }

  ofCommand(command: Command): Iterable<StoredRecord> {
    this.#index()
    return this.#byCommand.get(command) ?? []
  }

  naming(object: ObjectKey): Iterable<StoredRecord> {
    this.#index()
    return this.#byObject.get(object)?.records ?? []
  }

  /** How the object stood after its last write that says so. */
  standingOf(object: ObjectKey): Standing | undefined {
    return [...this.naming(object)]
      .flatMap(({ request }) => request?.writes ?? [])
      .findLast((write) => write.object === object && write.standing)?.standing
  }

  /** The records of an object and of everything that it owns. */
  ofObject(object: ObjectKey): Set<StoredRecord> {
    const found = new Set<StoredRecord>()
    const keys = new Set([object])
    for (const key of keys) {
      for (const record of this.naming(key)) found.add(record)
      for (const owned of this.#byOwner.get(key) ?? []) keys.add(owned)
    }
    return found
  }

  #latestOf(kind: RecordKind): Map<string, StoredRecord> {
    return entryOf(this.#latest, kind, () => new Map())
  }

  #index(): void {
    if (this.#indexedUntil === this.version) return
    const records = [...this.#pending].filter(({ serial }) => serial > this.#indexedUntil)
    for (const { indexed, unindexed } of this.#pools.values())
      for (let record = unindexed.shift(); record; record = unindexed.shift()) {
        indexed.push(record)
        if (record.serial > 0) records.push(record)
      }
    this.#indexedUntil = this.version
    for (const record of records.sort((a, b) => a.serial - b.serial)) {
      const { kind, key, command, objects, request } = record
      entryOf(this.#byKind, kind, () => new Set()).add(record)
      if (command) entryOf(this.#byCommand, command, () => new Set()).add(record)
      for (const object of objects)
        entryOf(this.#byObject, object, () => ({ records: new Set<StoredRecord>() })).records.add(record)
      if (isLookedUpLate(kind)) this.#latestOf(kind).set(key, record)
      for (const { object, owner } of request?.writes ?? []) if (owner) this.#own(object, owner)
    }
  }

  /** Returns false if it was dropped before. */
  #drop(record: StoredRecord): boolean {
    const { serial, kind, key, command, objects } = record
    if (serial === 0) return false
    record.serial = 0
    this.version++
    const isIndexed = serial <= this.#indexedUntil
    const latest = isIndexed || !isLookedUpLate(kind) ? this.#latestOf(kind) : undefined
    if (latest?.get(key) === record) latest.delete(key)
    if (!isIndexed) return true
    this.#byKind.get(kind)?.delete(record)
    if (command) this.#byCommand.get(command)?.delete(record)
    for (const object of objects) {
      const entry = this.#byObject.get(object)
      if (!entry?.records.delete(record) || entry.records.size > 0) continue
      this.#disown(object, entry)
      this.#byObject.delete(object)
    }
    return true
  }

  /** The link lasts as long as the object has records. */
  #own(object: ObjectKey, owner: ObjectKey): void {
    const entry = this.#byObject.get(object)
    if (!entry || entry.owner === owner) return
    this.#disown(object, entry)
    entry.owner = owner
    entryOf(this.#byOwner, owner, () => new Set()).add(object)
  }

  #disown(object: ObjectKey, { owner }: ObjectEntry): void {
    if (!owner) return
    const owned = this.#byOwner.get(owner)
    if (owned?.delete(object) && owned.size === 0) this.#byOwner.delete(owner)
  }
}

function entryOf<K, V>(
  map: { get(key: K): V | undefined; set(key: K, value: V): unknown },
  key: K,
  create: () => NoInfer<V>,
): V {
  let value = map.get(key)
  if (value === undefined) map.set(key, (value = create()))
  return value
}
