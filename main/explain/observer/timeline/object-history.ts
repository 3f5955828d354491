import type { Bounds, BoundsByKey } from '../../../../preload/contract/story-moment.ts'
import type { KindInventory } from '../../../../preload/contract/time.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { CacheChange } from '../../../control-plane/apiserver/storage/cache-change.ts'
import { cacheKey, rangeStart } from '../../../control-plane/apiserver/storage/keys.ts'
import { withVersion } from '../../../control-plane/apiserver/storage/stored-objects.ts'
import type { KeyValue } from '../../../control-plane/etcd/client.ts'
import { VersionStore, type Retention, type StoredVersion } from '../../objects/version-store.ts'

type Stored = Pick<KeyValue, 'value' | 'modRevision'>

export interface ObjectVersion<T> {
  readonly time: number
  /** Undefined if it was deleted. */
  readonly object: T | undefined
}

const openingBrace = 0x7b
const encoder = new TextEncoder()
const decoder = new TextDecoder()

/** Tells an object's JSON from an encrypted value, which starts with its provider's prefix. */
const isPlainJson = (value: Uint8Array): boolean => value[0] === openingBrace

/** Finds the version that a write made, or -1. A deletion has no revision, so it is what follows the last earlier one. */
export function indexOfWrite(versions: readonly StoredVersion<Stored>[], revision: number): number {
  const written = versions.findIndex(({ value }) => value?.modRevision === revision)
  if (written >= 0) return written
  const next = versions.findLastIndex(({ value }) => value && value.modRevision < revision) + 1
  return next > 0 && versions[next] && !versions[next].value ? next : -1
}

/**
 * Chooses the version that a story shows at a time. It starts from the clock, steps back before a write that the story
 * has yet to tell, and steps forward to one that it has told. A write that the history lacks sets no bound.
 */
function versionWithin(versions: readonly StoredVersion<Stored>[], at: number, bounds: Bounds): Stored | undefined {
  const find = (revision: number | undefined): number | undefined => {
    const index = revision && indexOfWrite(versions, revision)
    return index === -1 ? undefined : index
  }
  const firstUntold = find(bounds.untold)
  const lastTold = find(bounds.told)
  let shown = versions.findLastIndex(({ time }) => time <= at)
  if (firstUntold !== undefined && shown >= firstUntold) shown = firstUntold - 1
  if (lastTold !== undefined && shown < lastTold) shown = lastTold
  return versions[shown]?.value
}

export const decoded = ({ value, modRevision }: Stored): KubeObject =>
  withVersion(JSON.parse(decoder.decode(value)) as KubeObject, modRevision)

/**
 * Past versions of objects, as the window's API server saw them. It shares etcd's bytes, so recording copies nothing.
 */
export class ObjectHistory {
  readonly versions: VersionStore<Stored>
  /** Keyed by machine and storage prefix. */
  readonly #caches = new Map<string, Map<string, CacheChange>>()
  /** The machine whose caches the newest versions came from. */
  #recordedMachine = ''

  constructor(retention: Retention) {
    this.versions = new VersionStore(retention)
  }

  /** Ignores a change on a machine other than `followed`. */
  record(change: CacheChange, followed: string | undefined, now: number): void {
    const { machine, kind, event } = change
    const caches = this.#caches.get(machine) ?? new Map<string, CacheChange>()
    this.#caches.set(machine, caches)
    const isRelist = !event
    if (isRelist) caches.set(kind.storagePrefix!, change)
    if (machine !== followed) return
    const hasSwitchedServer = machine !== this.#recordedMachine
    if (hasSwitchedServer) {
      // Its earlier changes were ignored, so any kind may differ.
      for (const each of caches.values()) this.#resync(each, now)
    } else if (isRelist) {
      this.#resync(change, now)
    } else {
      const { namespace, name } = event.object.metadata
      this.#copy(change, cacheKey(namespace, name!), now)
    }
    this.#recordedMachine = machine
  }

  storedKind(group: string, plural: string): Kind | undefined {
    const caches = [...(this.#caches.get(this.#recordedMachine)?.values() ?? [])]
    return caches.find(({ kind }) => kind.group === group && kind.plural === plural)?.kind
  }

  /** Lists in key order. An empty namespace means all namespaces. */
  list(storagePrefix: string, namespace: string, time: number): KubeObject[] {
    return [...this.stored(storagePrefix, namespace, time).values()].map(decoded)
  }

  stored(storagePrefix: string, namespace: string, time: number, bounds: BoundsByKey = {}): Map<string, Stored> {
    const found: Map<string, Stored | undefined> = this.versions.at(storagePrefix, time)
    const start = rangeStart(storagePrefix)
    for (const etcdKey of Object.keys(bounds).filter((each) => each.startsWith(start))) {
      const key = etcdKey.slice(start.length)
      found.set(key, versionWithin(this.versions.of(storagePrefix, key), time, bounds[etcdKey]!))
    }
    const keys = [...found.keys()].filter((key) => found.get(key) && (!namespace || key.startsWith(`${namespace}/`)))
    return new Map(keys.sort().map((key) => [key, found.get(key)!]))
  }

  /** The versions up to `time` of each key that starts with `keyPrefix`. Undefined for more than `keysMax` keys. */
  versionsOf<T>(
    storagePrefix: string,
    keyPrefix: string,
    time: number,
    keysMax: number,
  ): ObjectVersion<T>[][] | undefined {
    const keys = this.versions.under(storagePrefix, keyPrefix)
    if (keys.length > keysMax) return undefined
    return keys.map((versions) =>
      versions
        .filter((version) => version.time <= time)
        .map(({ time, value }) => ({ time, object: value && (JSON.parse(decoder.decode(value.value)) as T) })),
    )
  }

  inventory(since: number, time: number): KindInventory[] {
    return [...(this.#caches.get(this.#recordedMachine) ?? [])].map(([storagePrefix, { kind }]) => {
      const unchanged: string[] = []
      const changed: string[] = []
      for (const [key, stored] of this.versions.at(storagePrefix, time)) {
        if (stored === this.versions.get(storagePrefix, key, since)) unchanged.push(key)
        else changed.push(key)
      }
      return { storagePrefix, group: kind.group, kind: kind.kind, unchanged, changed }
    })
  }

  /** The stored objects as a JSON array, with null for a key that had none. */
  json(storagePrefix: string, keys: readonly string[], time: number): string {
    const values = keys.map((key) => this.versions.get(storagePrefix, key, time)?.value)
    return `[${values.map((value) => (value ? decoder.decode(value) : 'null')).join()}]`
  }

  #resync(change: CacheChange, now: number): void {
    const known = this.versions.at(change.kind.storagePrefix!, now)
    for (const key of new Set([...known.keys(), ...change.cache.keys()]))
      if (known.get(key)?.value !== change.cache.entry(key)?.value) this.#copy(change, key, now)
  }

  #copy({ kind, cache }: CacheChange, key: string, now: number): void {
    let stored: Stored | undefined = cache.entry(key)
    // The history may outlive the encryption key, so encrypted values are stored decrypted.
    if (stored && !isPlainJson(stored.value)) {
      try {
        stored = { modRevision: stored.modRevision, value: encoder.encode(JSON.stringify(cache.get(key))) }
      } catch {
        // Skip a corrupt value: recording must not fail the API server.
        stored = undefined
      }
    }
    this.versions.set(kind.storagePrefix!, key, now, stored, stored?.value.length)
  }
}
