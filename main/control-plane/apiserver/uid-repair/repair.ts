import { rewrite, storedEntries, type StoredEntry } from '../migration/stored-entries.ts'
import type { Resources } from '../registry/resources.ts'
import type { Storage } from '../storage/storage.ts'
import { planUidChanges, referenceUpdater, withNewUid, type UidChange } from './plan.ts'

export interface UidRepairListener {
  /** Called before anything is written, and again at each retry. If it throws, the repair is tried again. */
  planned(changes: readonly UidChange[], all: readonly StoredEntry[]): void
  finished(): void
}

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
