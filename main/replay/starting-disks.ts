import { joinBytes } from '../kernel/bytes.ts'
import type { DiskBacking } from '../kernel/disk.ts'

export type DiskRecord = readonly [disk: string, path: string, bytes: Uint8Array]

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

/** A branch's disks. They share their bytes with the simulated ones. */
export class MemoryDisks implements DiskStore {
  readonly #disks = new Map<string, Map<string, Uint8Array[]>>()

  constructor(records: Iterable<DiskRecord>) {
    for (const [name, path, bytes] of records) this.#filesOf(name).set(path, [bytes])
  }

  names(): Iterable<string> {
    return this.#disks.keys()
  }

  backingOf(name: string): DiskBacking {
    const files = this.#filesOf(name)
    const write = (path: string, bytes: Uint8Array): void => void files.set(path, [bytes])
    return {
      load: () => [...files].map(([path, chunks]) => [path, chunks.length === 1 ? chunks[0]! : joinBytes(chunks)]),
      write,
      append: (path, bytes) => void (files.get(path)?.push(bytes) ?? write(path, bytes)),
      replace: (path, bytes) => (write(path, bytes), done()),
      sync: done,
      truncate: (path, length) => write(path, joinBytes(files.get(path) ?? []).slice(0, length)),
      remove: (path) => void files.delete(path),
    }
  }

  #filesOf(name: string): Map<string, Uint8Array[]> {
    let files = this.#disks.get(name)
    if (!files) this.#disks.set(name, (files = new Map<string, Uint8Array[]>()))
    return files
  }
}
