import type { KubeObject } from '../../../api/machinery/object.ts'
import type { KeyValue } from '../../etcd/client.ts'
import type { Resources } from '../registry/resources.ts'
import type { Storage } from '../storage/storage.ts'
import type { ObjectCodec } from '../storage/stored-objects.ts'
import { planUidChanges, referenceUpdater, withNewUid, type StoredEntry, type UidChange } from './plan.ts'

export interface UidRepairListener {
  /** Called before anything is written, and again at each retry. If it throws, the repair is tried again. */
  planned(changes: readonly UidChange[], all: readonly StoredEntry[]): void
  finished(): void
}

interface Entry extends StoredEntry {
  readonly kv: KeyValue
  readonly codec: ObjectCodec
}

const writesAtOnce = 200
const cacheTimeoutMs = 10_000

/**
 * A migration for labs that releases up to 0.4.0 reopened: gives each object a UID of its own. Run it before serving,
 * and again if it throws. References change first, so that an interrupted repair still finds its duplicates.
 */
export async function repairUids(resources: Resources, storage: Storage, listener: UidRepairListener): Promise<void> {
  const entries = storedEntries(resources)
  const changes = planUidChanges(entries)
  if (changes.length > 0) {
    listener.planned(changes, entries)
    const updated = referenceUpdater(changes)
    await rewrite(storage, entries, ({ object }) => updated(object))
    await rewrite(storage, planUidChanges(storedEntries(resources)), withNewUid)
  }
  listener.finished()
}

function storedEntries(resources: Resources): Entry[] {
  // The versions of a kind share a cache.
  const byCache = new Map([...resources.all()].map((resource) => [resource.stored?.cache, resource]))
  const entries: Entry[] = []
  for (const { kind, stored } of byCache.values()) {
    if (!stored) continue
    const { cache, codec } = stored
    for (const key of cache.keys()) {
      const kv = cache.entry(key)!
      try {
        entries.push({ kind: kind.kind, object: cache.get(key)!, createRevision: kv.createRevision, kv, codec })
      } catch {
        // A value that the user damaged with etcdctl must not keep the server from starting.
      }
    }
  }
  return entries
}

async function rewrite<T extends Entry>(
  storage: Storage,
  entries: readonly T[],
  change: (entry: T) => KubeObject | undefined,
): Promise<void> {
  let latest = 0
  const write = async (entry: T): Promise<void> => {
    const object = change(entry)
    if (!object) return
    const { key, modRevision, lease } = entry.kv
    const { revision } = await storage.write(key, modRevision, entry.codec.encode(object, key), lease)
    if (revision === undefined) throw new Error(`${key} changed while duplicate UIDs were being repaired`)
    latest = Math.max(latest, revision)
  }
  for (let at = 0; at < entries.length; at += writesAtOnce)
    await Promise.all(entries.slice(at, at + writesAtOnce).map(write))
  if (!(await storage.feed.reached(latest, cacheTimeoutMs))) throw new Error('the watch cache is behind etcd')
}
