import { joinBytes } from './bytes.ts'
import type { Kernel } from './kernel.ts'
import type { Random } from './random.ts'

/**
 * One machine's durable storage: files of bytes, named by slash-separated paths. A crash may lose some or all unsynced
 * writes, but never what a resolved `sync` covered.
 */
export interface Disk {
  /** Returns a file's current contents, synced or not, or undefined if it does not exist. */
  read(path: string): Uint8Array | undefined
  /** Replaces a file atomically (temporary file, sync, rename). It is durable once the promise resolves. */
  replace(path: string, bytes: Uint8Array): Promise<void>
  /**
   * Replaces a file synchronously, or throws and leaves it unchanged. It is durable on the host after the next `sync`.
   */
  write(path: string, bytes: Uint8Array): void
  /**
   * Registers changes that are still in memory. A stored lab calls `write` before the output that `deadline` names, and
   * holds command output back until it succeeds.
   */
  defer(write: DeferredWrite, deadline: WriteDeadline): void
  /** Reports damage or a failed write to the user. */
  report(message: string): void
  /** Moves a damaged file off the disk, to where the user can find it, and reports that. */
  quarantine(path: string, reason: string): void
  /** Appends to a file, creating it if needed. Not durable before `sync`. */
  append(path: string, bytes: Uint8Array): void
  /** Makes everything appended to `path` so far durable. Concurrent calls share one device flush. */
  sync(path: string): Promise<void>
  /**
   * Flushes what `write` stored to the host's disk. It takes no virtual time and no event, so it works between events.
   */
  persist(path: string): Promise<void>
  /** Truncates a file to `length` bytes. Durable after the next `sync`. */
  truncate(path: string, length: number): void
  remove(path: string): void
  /** Paths that start with `prefix`, sorted. */
  list(prefix: string): string[]
}

export interface DeferredWrite {
  /** Writes the changes to the disk, or throws. It runs between events, so it must not schedule any. */
  write(): void
}

/** Command output is what a terminal shows. Any output also includes API responses and the window's views. */
export type WriteDeadline = 'command-output' | 'any-output'

/** The real storage behind a `SimulatedDisk`: host files, or nothing in a test or an ephemeral lab. */
export interface DiskBacking {
  write?(path: string, bytes: Uint8Array): void
  defer?(write: DeferredWrite, deadline: WriteDeadline): void
  report?(message: string): void
  quarantine?(path: string, reason: string): void
  load(): Iterable<readonly [path: string, bytes: Uint8Array]>
  append(path: string, bytes: Uint8Array): void
  replace(path: string, bytes: Uint8Array): Promise<void>
  sync(path: string): Promise<void>
  truncate(path: string, length: number): void
  remove(path: string): void
}

/** How long a flush takes, in virtual time. */
export interface DiskProfile {
  readonly syncMs: number
  readonly syncJitter: number
}

const solidState: DiskProfile = { syncMs: 0.4, syncJitter: 0.5 }

interface FileState {
  chunks: Uint8Array[]
  length: number
  /** The length of the prefix that survives a power failure. */
  durable: number
  /** The contents before a truncation that is not durable yet. */
  beforeTruncate: Uint8Array | undefined
  flush: Flush | undefined
  /** The next flush, for bytes appended since the one in flight began. It starts when that one ends. */
  next: Promise<void> | undefined
}

interface Flush {
  readonly promise: Promise<void>
  /** The file's length when the flush began. A truncation in the meantime lowers it. */
  covered: number
  /** Whether this flush also makes the last truncation durable. */
  coversTruncate: boolean
}

/**
 * A disk whose latencies come from the seed. With a backing, the real flush starts at once, and the kernel waits for it
 * when the virtual flush ends. The run is therefore the same however long the real flush takes.
 *
 * A crash may keep any prefix of the unsynced bytes, may undo an unsynced truncation, and leaves an unfinished
 * `replace` either complete or not done. A flush in flight at a crash never settles.
 */
export class SimulatedDisk implements Disk {
  readonly #kernel: Kernel
  readonly #random: Random
  readonly #backing: DiskBacking | undefined
  readonly #files = new Map<string, FileState>()
  /** Replacements in flight by path, in call order. */
  readonly #replacing = new Map<string, { readonly bytes: Uint8Array; readonly done: Promise<void> }[]>()
  #used = 0
  /** Incremented at each crash, so that flushes from before it are ignored. */
  #generation = 0
  readonly profile: DiskProfile
  /** Writes beyond this capacity throw, as on a full disk. */
  capacityBytes = Infinity

  constructor(kernel: Kernel, name: string, backing?: DiskBacking, profile: DiskProfile = solidState) {
    this.#kernel = kernel
    this.#random = kernel.random.stream(`disk/${name}`)
    this.#backing = backing
    this.profile = profile
    if (backing) for (const [path, bytes] of backing.load()) this.#keep(path, fileOf(bytes))
  }

  read(path: string): Uint8Array | undefined {
    const file = this.#files.get(path)
    if (!file) return undefined
    if (file.chunks.length > 1) file.chunks = [joinBytes(file.chunks)]
    return file.chunks[0] ?? new Uint8Array(0)
  }

  append(path: string, bytes: Uint8Array): void {
    this.#requireSpace(path, bytes.length)
    this.#backing?.append(path, bytes)
    const file = this.#file(path)
    file.chunks.push(bytes)
    file.length += bytes.length
    this.#used += bytes.length
  }

  write(path: string, bytes: Uint8Array): void {
    this.#requireSpace(path, bytes.length - (this.#files.get(path)?.length ?? 0))
    if (this.#backing?.write) this.#backing.write(path, bytes)
    else {
      this.remove(path)
      this.#backing?.append(path, bytes)
    }
    this.#keep(path, fileOf(bytes))
  }

  defer(write: DeferredWrite, deadline: WriteDeadline): void {
    this.#backing?.defer?.(write, deadline)
  }

  report(message: string): void {
    this.#backing?.report?.(message)
  }

  quarantine(path: string, reason: string): void {
    if (this.#files.has(path)) this.#backing?.quarantine?.(path, reason)
    this.remove(path)
  }

  sync(path: string): Promise<void> {
    const file = this.#file(path)
    if (!file.flush) return this.#startFlush(path, file)
    const again = (): Promise<void> => this.#startFlush(path, file)
    // Runs after a failed flush too: the next one may succeed, and each caller gets the result of its own.
    file.next ??= file.flush.promise.then(again, again)
    return file.next
  }

  persist(path: string): Promise<void> {
    const real = this.#backing?.sync(path)
    if (real) this.#kernel.hold(real)
    return real ?? Promise.resolve()
  }

  replace(path: string, bytes: Uint8Array): Promise<void> {
    this.#requireSpace(path, bytes.length - (this.#files.get(path)?.length ?? 0))
    const waiting = this.#replacing.get(path) ?? []
    this.#replacing.set(path, waiting)
    const write = async (): Promise<void> => {
      await this.#virtualFlush(this.#backing?.replace(path, bytes))
      this.#keep(path, fileOf(bytes))
    }
    const previous = waiting[waiting.length - 1]?.done
    const done = (previous ? previous.then(write, write) : write()).finally(() => {
      waiting.splice(waiting.indexOf(entry), 1)
      if (waiting.length === 0 && this.#replacing.get(path) === waiting) this.#replacing.delete(path)
    })
    const entry = { bytes, done }
    waiting.push(entry)
    return done
  }

  truncate(path: string, length: number): void {
    const file = this.#file(path)
    if (length >= file.length) return
    const whole = this.read(path)!
    file.beforeTruncate ??= whole.subarray(0, file.durable)
    this.#truncate(path, file, length)
  }

  remove(path: string): void {
    const file = this.#files.get(path)
    if (!file) return
    this.#files.delete(path)
    this.#used -= file.length
    this.#backing?.remove(path)
  }

  list(prefix: string): string[] {
    return [...this.#files.keys()].filter((path) => path.startsWith(prefix)).sort()
  }

  usedBytes(): number {
    return this.#used
  }

  /** Simulates a power failure. */
  crash(): void {
    this.#generation++
    for (const [path, file] of [...this.#files]) {
      file.flush = file.next = undefined
      if (file.beforeTruncate && file.beforeTruncate.length > file.durable && this.#random.chance(0.5)) {
        this.#put(path, file.beforeTruncate)
        continue
      }
      file.beforeTruncate = undefined
      if (file.length === file.durable) continue
      const kept = file.durable + this.#random.below(file.length - file.durable + 1)
      if (kept === 0) this.remove(path)
      else this.#truncate(path, file, kept)
      file.durable = kept
    }
    for (const [path, waiting] of [...this.#replacing]) {
      const before = this.#files.get(path)
      if (this.#random.chance(0.5)) this.#put(path, waiting[0]!.bytes)
      else if (before) this.#put(path, this.read(path)!)
      else if (this.#backing) {
        const backing = this.#backing
        // The host may still be writing this file. A second replace waits for that write, so the removal comes last.
        this.#kernel.hold(
          backing.replace(path, new Uint8Array(0)).then(
            () => backing.remove(path),
            () => {},
          ),
        )
      }
    }
    this.#replacing.clear()
  }

  #startFlush(path: string, file: FileState): Promise<void> {
    file.next = undefined
    const promise = this.#virtualFlush(this.#backing?.sync(path)).then(
      () => {
        file.durable = Math.max(file.durable, flush.covered)
        if (flush.coversTruncate) file.beforeTruncate = undefined
        if (file.flush === flush) file.flush = undefined
      },
      (error: unknown) => {
        if (file.flush === flush) file.flush = undefined
        throw error
      },
    )
    const flush: Flush = { promise, covered: file.length, coversTruncate: true }
    file.flush = flush
    return promise
  }

  /** Resolves after a seeded duration, and never before `real`. Never settles if the disk crashes first. */
  #virtualFlush(real: Promise<void> | undefined): Promise<void> {
    const life = this.#generation
    const durationMs = this.profile.syncMs * (1 + this.#random.float() * this.profile.syncJitter)
    let failure: { readonly error: unknown } | undefined
    let pending = real !== undefined
    const settled = real?.then(
      () => {
        pending = false
      },
      (error: unknown) => {
        pending = false
        failure = { error }
      },
    )
    return new Promise((resolve, reject) => {
      const finish = (): void => {
        if (life !== this.#generation) return
        if (failure) reject(failure.error)
        else resolve()
      }
      // On the clock, so that etcd commits no write while it is paused.
      this.#kernel.scheduleOnClock(this.#kernel.now() + durationMs, () => {
        // Always schedules one more event, so that a run has the same events with and without real files.
        if (pending) this.#kernel.hold(settled!)
        this.#kernel.schedule(0, finish)
      })
    })
  }

  /** Stores the contents that survived a crash as durable, here and in the backing. */
  #put(path: string, bytes: Uint8Array): void {
    this.#keep(path, fileOf(bytes))
    if (!this.#backing) return
    this.#kernel.hold(this.#backing.replace(path, bytes).catch(() => {}))
  }

  #keep(path: string, file: FileState): void {
    this.#used += file.length - (this.#files.get(path)?.length ?? 0)
    this.#files.set(path, file)
  }

  #truncate(path: string, file: FileState, length: number): void {
    const whole = this.read(path) ?? new Uint8Array(0)
    file.chunks = [whole.slice(0, length)]
    this.#used += length - file.length
    file.length = length
    file.durable = Math.min(file.durable, length)
    if (file.flush) {
      file.flush.covered = Math.min(file.flush.covered, length)
      file.flush.coversTruncate = false
    }
    this.#backing?.truncate(path, length)
  }

  #requireSpace(path: string, bytes: number): void {
    if (this.#used + bytes > this.capacityBytes) throw new Error(`write ${path}: no space left on device`)
  }

  #file(path: string): FileState {
    let file = this.#files.get(path)
    if (!file) this.#files.set(path, (file = { ...fileOf(new Uint8Array(0)), chunks: [] }))
    return file
  }
}

function fileOf(bytes: Uint8Array): FileState {
  return {
    chunks: [bytes],
    length: bytes.length,
    durable: bytes.length,
    beforeTruncate: undefined,
    flush: undefined,
    next: undefined,
  }
}
