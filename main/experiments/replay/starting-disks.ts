import type { DiskBacking } from '../../kernel/disk.ts'
import type { DiskRecord } from '../../kernel/memory-disks.ts'

/** The storage behind a lab's disks. */
export interface DiskStore {
  backingOf(name: string): DiskBacking
  /** The names of all stored disks, including those that the cluster has not opened. */
  names(): Iterable<string>
}

/** Passes each disk's initial files to `record`, before the cluster changes them. */
export class StartingDisks {
  readonly #store: DiskStore
  readonly #record: (records: Iterable<DiskRecord>) => void
  readonly #recorded = new Set<string>()

  constructor(store: DiskStore, record: (records: Iterable<DiskRecord>) => void) {
    this.#store = store
    this.#record = record
  }

  readonly backingOf = (name: string): DiskBacking => {
    const backing = this.#store.backingOf(name)
    const load = backing.load.bind(backing)
    backing.load = () => {
      const files = [...load()]
      this.#keep(name, files)
      return files
    }
    return backing
  }

  /** A branch may open a disk that the original run has not, such as the image store. */
  recordUnopened(): void {
    for (const name of this.#store.names()) if (!this.#recorded.has(name)) this.backingOf(name).load()
  }

  #keep(name: string, files: readonly (readonly [string, Uint8Array])[]): void {
    if (this.#recorded.has(name)) return
    this.#recorded.add(name)
    this.#record(files.map(([path, bytes]) => [name, path, bytes]))
  }
}

const done = (): Promise<void> => Promise.resolve()

/**
 * An ephemeral lab's store, which discards writes. Its disks still have backings, so that it behaves exactly like its
 * branches, which can be saved.
 */
export const discardedDisks: DiskStore = {
  backingOf: () => ({ load: () => [], write() {}, append() {}, replace: done, sync: done, truncate() {}, remove() {} }),
  names: () => [],
}
