import { existsSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { DiskBacking } from '../kernel/disk.ts'
import { ChangeSet, type FileChange } from './file-change.ts'
import { LoggedDisk, type ChangeQueue } from './logged-disk.node.ts'
import { clockDisk, clockPath, RedoLog, redoLogFolder } from './redo-log.node.ts'

export interface StoredDisksOptions {
  readonly warn: (message: string) => void
  readonly segmentBytes?: number
  /** How long changes that no client has seen may stay in memory, in wall ms. */
  readonly unseenMs?: number
}

/** A commit starts at `commitBytes` of queued changes, and the simulation blocks at `queuedBytesMax`. */
const commitBytes = 4 * 1024 * 1024
const queuedBytesMax = 32 * 1024 * 1024
const retryMs = 1_000
const noWait = Promise.resolve()

/**
 * The disks of a stored lab. The simulation does not wait for the host's disk, but its external output does. A crash
 * therefore returns the lab to an instant no earlier than anything a client has seen.
 */
export class StoredDisks {
  /** Work that the next output has to wait for, such as saving a file that the user edited. Each runs once. */
  unsaved = new Set<{ save(): unknown }>()
  readonly #log: RedoLog
  readonly #warn: (message: string) => void
  readonly #unseenMs: number
  readonly #disks = new Map<string, LoggedDisk>()
  #queued = new ChangeSet()
  #flushFirst: (readonly [disk: string, path: string])[] = []
  /** Outputs that wait for the next commit. */
  #waiting: (() => void)[] = []
  #inFlight: { readonly changes: ChangeSet; readonly waiting: (() => void)[]; done?: Promise<void> } | undefined
  #timer: NodeJS.Timeout | undefined
  #due = false
  #failure: Error | undefined
  #onFailure: ((error: Error) => void)[] = []
  #closed = false

  /** Recovers from a crash, if there was one. */
  constructor(folder: string, { warn, segmentBytes, unseenMs = 5_000 }: StoredDisksOptions) {
    const damaged = join(dirname(folder), 'damaged', new Date().toISOString().replaceAll(':', '-'))
    this.#log = new RedoLog(folder, { warn, damaged }, segmentBytes)
    this.#warn = warn
    this.#unseenMs = unseenMs
    for (const repair of this.#log.repairs.splice(0)) this.#add(repair)
  }

  readonly backingOf = (name: string): DiskBacking => this.#disk(name)

  /** Calls `send` when everything written so far is durable. Calls keep their order. */
  readonly gate = (send: () => void): void => {
    if (this.#needsCommit) {
      this.#waiting.push(send)
      this.#commitSoon()
    } else if (this.#inFlight) this.#inFlight.waiting.push(send)
    else send()
  }

  /** Whether `gate` would call its callback at once. */
  get isDurable(): boolean {
    return !this.#needsCommit && !this.#inFlight
  }

  /** Stores an upper bound of lab time, ahead of the writes that follow. */
  saveClock(time: number): void {
    this.#log.clock = Math.max(this.#log.clock, time)
    this.#disk(clockDisk).write(clockPath, Buffer.from(`${time}\n`))
  }

  /** Resolves when everything written so far is durable and in the disks' files. Rejects if the host's disk fails. */
  async settle(): Promise<void> {
    const { files } = this.#log
    await new Promise<void>((resolve, reject) => {
      this.#onFailure.push(reject)
      this.gate(() => {
        this.#onFailure = this.#onFailure.filter((each) => each !== reject)
        resolve()
      })
    })
    files.apply([])
    for (const { disk, path } of files.unapplied) throw new Error(`cannot write ${disk}/${path}`)
  }

  /** Commits what is queued, flushes the files and deletes the log. Failures are reported. */
  async close(): Promise<void> {
    await this.settle().catch(() => {})
    this.#closed = true
    clearTimeout(this.#timer)
    await this.#inFlight?.done
    if (!this.#failure) await this.#log.close()
  }

  get #needsCommit(): boolean {
    return this.#queued.size + this.#flushFirst.length + this.#waiting.length + this.unsaved.size > 0
  }

  #disk(name: string): LoggedDisk {
    let disk = this.#disks.get(name)
    if (!disk) this.#disks.set(name, (disk = new LoggedDisk(name, this.#log.files.of(name), this.#queue)))
    return disk
  }

  readonly #queue: ChangeQueue = {
    add: (change) => this.#add(change),
    flushFirst: (disk, path) => void this.#flushFirst.push([disk, path]),
    pending: () => [...this.#log.files.unapplied, ...(this.#inFlight?.changes ?? []), ...this.#queued],
    backpressure: () => (this.#queued.bytes < queuedBytesMax ? noWait : new Promise<void>(this.gate)),
  }

  #add(change: FileChange): void {
    const { disk, path } = change
    const source = this.#queued.get(disk, path)?.source
    this.#queued.add(change)
    if (source !== undefined && this.#queued.get(disk, path)?.source !== source)
      this.#queued.add({ disk, path: source, removed: true, offset: 0, chunks: [] })
    if (this.#queued.bytes >= commitBytes) this.#commitSoon()
    else this.#timer ??= setTimeout(() => this.#commitSoon(), this.#unseenMs).unref()
  }

  /** Commits after the pending callbacks have run, so that their outputs share one flush. */
  #commitSoon(): void {
    if (this.#due) return
    this.#due = true
    if (!this.#inFlight && !this.#failure) setImmediate(this.#startCommit)
  }

  readonly #startCommit = (): void => {
    if (this.#closed) return
    for (const each of this.unsaved) each.save()
    this.unsaved.clear()
    clearTimeout(this.#timer)
    this.#timer = undefined
    this.#due = false
    const commit = (this.#inFlight = { changes: this.#queued, waiting: this.#waiting })
    const flushFirst = this.#flushFirst
    this.#queued = new ChangeSet()
    this.#waiting = []
    this.#flushFirst = []
    this.#inFlight.done = this.#write(commit.changes, flushFirst).then(
      () => {
        this.#failure = undefined
        // Outputs that these callbacks produce are appended to the list.
        for (const send of commit.waiting) sendGuarded(send)
        this.#inFlight = undefined
        if (this.#due) setImmediate(this.#startCommit)
      },
      (error: Error) => {
        if (!this.#failure)
          this.#warn(`cannot write to the lab's folder (${error.message}); requests wait until that works again`)
        this.#failure = error
        this.#inFlight = undefined
        this.#queued = commit.changes.addAll(this.#queued)
        this.#waiting = [...commit.waiting, ...this.#waiting]
        this.#flushFirst = [...flushFirst, ...this.#flushFirst]
        setTimeout(this.#startCommit, retryMs).unref()
        for (const reject of this.#onFailure.splice(0)) reject(error)
      },
    )
  }

  async #write(changes: ChangeSet, flushFirst: readonly (readonly [string, string])[]): Promise<void> {
    if (flushFirst.length > 0)
      await Promise.all(flushFirst.map(([disk, path]) => this.#log.files.of(disk).flush([path])))
    if (changes.size > 0) await this.#log.commit([...changes])
  }
}

/** One broken connection must not block the other outputs. */
function sendGuarded(send: () => void): void {
  try {
    send()
  } catch (error) {
    queueMicrotask(() => {
      throw error
    })
  }
}

/** Brings the files of a lab that is not running up to date, if it crashed. */
export async function recoverDisks(folder: string): Promise<void> {
  const log = join(folder, redoLogFolder)
  if (!existsSync(log) || readdirSync(log).length === 0) return
  const problems: string[] = []
  await new StoredDisks(folder, { warn: (message) => problems.push(message) }).close()
  if (readdirSync(log).length > 0) throw new Error(`cannot recover the lab after its crash: ${problems.join('; ')}`)
}
