import { randomUUID } from 'node:crypto'
import { joinBytes } from '../../kernel/bytes.ts'
import { temporarySuffix, type FileBacking } from '../../kernel/disk.node.ts'
import type { DeferredWrite, DiskBacking, WriteDeadline } from '../../kernel/disk.ts'
import type { FileChange } from './file-change.ts'

export interface ChangeQueue {
  add(change: FileChange): void
  defer(write: DeferredWrite, deadline: WriteDeadline): void
  /** Requests a flush of a file whose current contents the next record depends on. */
  flushFirst(disk: string, path: string): void
  /** Changes that have not reached the files, oldest first. */
  pending(): Iterable<FileChange>
  /** Resolves at once, unless the simulation is too far ahead of the host's disk. */
  backpressure(): Promise<void>
}

/** Larger files are written beside their target, and the log holds only the rename. */
const loggedBytesMax = 1024 * 1024

/** A machine's disk in a stored lab: operations are queued for the redo log, and return at once. */
export class LoggedDisk implements DiskBacking {
  readonly #disk: string
  readonly #files: FileBacking
  readonly #queue: ChangeQueue
  readonly #lengths = new Map<string, number>()
  /** Files from before this run, which a copy or a kill may have left unflushed. */
  #inherited: Set<string> | undefined

  constructor(disk: string, files: FileBacking, queue: ChangeQueue) {
    this.#disk = disk
    this.#files = files
    this.#queue = queue
  }

  /** A cloud instance may reuse the name of one whose last changes are still queued. */
  load(): Iterable<readonly [path: string, bytes: Uint8Array]> {
    const pending = [...this.#queue.pending()].filter(({ disk }) => disk === this.#disk)
    const files = new Map(this.#files.load(new Set(pending.flatMap(({ source }) => source ?? []))))
    this.#inherited ??= new Set(files.keys())
    for (const { path, removed, source = path, offset, chunks } of pending) {
      const before = files.get(source) ?? files.get(path) ?? new Uint8Array()
      if (removed) files.delete(path)
      else files.set(path, joinBytes([before.subarray(0, offset), ...chunks]))
    }
    for (const [path, bytes] of files) {
      if (path.endsWith(temporarySuffix)) files.delete(path)
      else this.#lengths.set(path, bytes.length)
    }
    return files
  }

  append(path: string, bytes: Uint8Array): void {
    this.#change(path, this.#lengths.get(path) ?? 0, [bytes])
  }

  truncate(path: string, length: number): void {
    this.#change(path, length, [])
  }

  write(path: string, bytes: Uint8Array): void {
    if (bytes.length < loggedBytesMax) return this.#change(path, 0, [bytes])
    const source = `${path}.${randomUUID().slice(0, 8)}${temporarySuffix}`
    this.#files.write(source, bytes)
    this.#lengths.set(path, bytes.length)
    this.#queue.flushFirst(this.#disk, source)
    this.#queue.add({ disk: this.#disk, path, source, offset: bytes.length, chunks: [] })
  }

  async replace(path: string, bytes: Uint8Array): Promise<void> {
    this.write(path, bytes)
    await this.#queue.backpressure()
  }

  remove(path: string): void {
    this.#files.locate(path)
    this.#lengths.delete(path)
    this.#queue.add({ disk: this.#disk, path, removed: true, offset: 0, chunks: [] })
  }

  sync(path: string): Promise<void> {
    this.#relyOn(path)
    return this.#queue.backpressure()
  }

  defer(write: DeferredWrite, deadline: WriteDeadline): void {
    this.#queue.defer(write, deadline)
  }

  report(message: string): void {
    this.#files.report(message)
  }

  quarantine(path: string, reason: string): void {
    this.#files.quarantine(path, reason)
  }

  #change(path: string, offset: number, chunks: [] | [Uint8Array]): void {
    // A path that leaves the disk is refused now, not when the log is applied.
    if (offset === 0) this.#files.locate(path)
    else this.#relyOn(path)
    this.#lengths.set(path, offset + (chunks[0]?.length ?? 0))
    this.#inherited?.delete(path)
    this.#queue.add({ disk: this.#disk, path, offset, chunks })
  }

  #relyOn(path: string): void {
    if (this.#inherited?.delete(path)) this.#queue.flushFirst(this.#disk, path)
  }
}
