import { joinBytes } from './bytes.ts'
import type { DiskBacking } from './disk.ts'

export type DiskRecord = readonly [disk: string, path: string, bytes: Uint8Array]

const done = (): Promise<void> => Promise.resolve()

/** Disks in memory, such as a branch's. They share their bytes with the simulated ones. */
export class MemoryDisks {
  readonly #disks = new Map<string, Map<string, Uint8Array[]>>()

  constructor(records: Iterable<DiskRecord>) {
    for (const [name, path, bytes] of records) this.#filesOf(name).set(path, [bytes])
  }

  names(): Iterable<string> {
    return this.#disks.keys()
  }

  /** The disks as they are at this instant. */
  copy(): MemoryDisks {
    return new MemoryDisks(
      [...this.names()].flatMap((name) => [...this.backingOf(name).load()].map((file): DiskRecord => [name, ...file])),
    )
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
