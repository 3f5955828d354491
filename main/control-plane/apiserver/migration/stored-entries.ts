/** Reads and rewrites the objects of a reopened lab, before its API server serves. */
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { KeyValue } from '../../etcd/client.ts'
import type { Resources } from '../registry/resources.ts'
import type { Storage } from '../storage/storage.ts'
import type { ObjectCodec } from '../storage/stored-objects.ts'

export interface StoredEntry {
  readonly kind: string
  readonly object: KubeObject
  readonly createRevision: number
}

interface Entry extends StoredEntry {
  readonly kv: KeyValue
  readonly codec: ObjectCodec
}

export interface ObjectMigration {
  readonly isPending: boolean
  /** Returns a function that gives an object's new version, or undefined if it needs none. It is called again at a retry. */
  plan(all: readonly StoredEntry[]): (entry: StoredEntry) => KubeObject | undefined
  finish(): void
}

const writesAtOnce = 200
const cacheTimeoutMs = 10_000

/** Run it again if it throws. */
export async function migrateObjects(
  resources: Resources,
  storage: Storage,
  migration: ObjectMigration,
): Promise<void> {
  const entries = storedEntries(resources)
  await rewrite(storage, entries, migration.plan(entries))
  migration.finish()
}

export function storedEntries(resources: Resources): Entry[] {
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

/** Writes the objects that `change` returns to etcd, without validation or admission. */
export async function rewrite<T extends Entry>(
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
    if (revision === undefined) throw new Error(`${key} changed during a migration`)
    latest = Math.max(latest, revision)
  }
  for (let at = 0; at < entries.length; at += writesAtOnce)
    await Promise.all(entries.slice(at, at + writesAtOnce).map(write))
  if (!(await storage.feed.reached(latest, cacheTimeoutMs))) throw new Error('the watch cache is behind etcd')
}
