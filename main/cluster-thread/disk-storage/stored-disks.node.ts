import { existsSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { DiskBacking } from '../../kernel/disk.ts'
import type { OutputGate } from '../../kernel/output-gate.ts'
import { DeferredWrites } from './deferred-writes.node.ts'
import { ChangeSet, type FileChange } from './file-change.ts'
import { blockedMessage, callGuarded, reportBlocked, type HeldOutput } from './held-output.ts'
import { LoggedDisk, type ChangeQueue } from './logged-disk.node.ts'
import { clockDisk, clockPath, RedoLog, redoLogFolder } from './redo-log.node.ts'

export interface StoredDisksOptions {
  readonly warn: (message: string) => void
  /** Called with a message when output starts to wait for a disk that refuses writes, and without one afterwards. */
  readonly onBlocked?: (message: string | undefined, output: 'all' | 'commands') => void
  readonly retryMs?: number
  readonly segmentBytes?: number
  /** How long changes that no client has seen may stay in memory, in wall ms. */
  readonly unseenMs?: number
}

/** A commit starts at `commitBytes` of queued changes, and the simulation blocks at `queuedBytesMax`. */
const commitBytes = 4 * 1024 * 1024
const queuedBytesMax = 32 * 1024 * 1024
const noWait = Promise.resolve()

/**
 * The disks of a stored lab. The simulation does not wait for the host's disk, but its external output does. A crash
 * therefore returns the lab to an instant no earlier than anything a client has seen.
 */
export class StoredDisks {
  readonly #log: RedoLog
  readonly #deferred: DeferredWrites
  readonly #onBlocked: StoredDisksOptions['onBlocked']
  readonly #retryMs: number
  readonly #warn: (message: string) => void
  readonly #unseenMs: number
  readonly #disks = new Map<string, LoggedDisk>()
  #queued = new ChangeSet()
  #flushFirst: (readonly [disk: string, path: string])[] = []
  /** Outputs that wait for the next commit. */
  #waiting: HeldOutput[] = []
  #inFlight: { readonly changes: ChangeSet; readonly waiting: HeldOutput[]; done?: Promise<void> } | undefined
  #timer: NodeJS.Timeout | undefined
  #due = false
  /** Why the last commit failed, as a message for the user. */
  #blocked: string | undefined
  #reportedBlock: string | undefined
  #onFailure: ((error: Error) => void)[] = []
  #closed = false

  /** Recovers from a crash, if there was one. */
  constructor(
    folder: string,
    { warn, onBlocked, retryMs = 1_000, segmentBytes, unseenMs = 5_000 }: StoredDisksOptions,
  ) {
    const damaged = join(dirname(folder), 'damaged', new Date().toISOString().replaceAll(':', '-'))
    this.#log = new RedoLog(folder, { warn, damaged }, segmentBytes)
    this.#deferred = new DeferredWrites(this.gate, retryMs, () => this.#reportBlock())
    this.#warn = warn
    this.#onBlocked = onBlocked
    this.#retryMs = retryMs
    this.#unseenMs = unseenMs
    for (const repair of this.#log.repairs.splice(0)) this.#add(repair)
  }

  readonly backingOf = (name: string): DiskBacking => this.#disk(name)

  /** Calls `send` when everything written so far is durable. Calls keep their order. */
  readonly gate: OutputGate = Object.assign(
    (send: () => void, onBlocked?: HeldOutput['onBlocked']) => this.#hold({ send, onBlocked }),
    { blocked: () => this.#blocked },
  )

  /** The gate for a command's output. It also waits for every deferred write, such as a node's changed files. */
  readonly commandGate: OutputGate = (send, onBlocked) => this.#deferred.hold({ send, onBlocked })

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
    const unwritten = this.#deferred.writeAll()
    await this.#committed()
    if (unwritten) throw unwritten
    files.apply([])
    for (const { disk, path } of files.unapplied) throw new Error(`cannot write ${disk}/${path}`)
  }

  /** Commits what is queued, flushes the files and deletes the log. Failures are reported. */
  async close(): Promise<void> {
    this.#deferred.close()
    const unwritten = this.#deferred.writeAll()
    await this.#committed().catch(() => {})
    this.#closed = true
    clearTimeout(this.#timer)
    await this.#inFlight?.done
    if (!this.#blocked) await this.#log.close()
    if (unwritten || this.#blocked)
      this.#warn("the lab's folder could not be written, so changes that no command or request had confirmed are lost")
  }

  #committed(): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#onFailure.push(reject)
      this.gate(() => {
        this.#onFailure = this.#onFailure.filter((each) => each !== reject)
        resolve()
      })
    })
  }

  #hold(output: HeldOutput): void {
    if (this.#needsCommit) {
      this.#waiting.push(output)
      this.#commitSoon()
    } else if (this.#inFlight) this.#inFlight.waiting.push(output)
    else return output.send()
    if (this.#blocked) reportBlocked([output], this.#blocked)
  }

  #reportBlock(): void {
    const message = this.#blocked ?? this.#deferred.blocked
    const output = this.#blocked ? 'all' : 'commands'
    const block = message && `${output} ${message}`
    if (block !== this.#reportedBlock) this.#onBlocked?.(message, output)
    this.#reportedBlock = block
  }

  get #needsCommit(): boolean {
    return this.#queued.size + this.#flushFirst.length + this.#waiting.length > 0 || this.#deferred.hasUrgent
  }

  #disk(name: string): LoggedDisk {
    let disk = this.#disks.get(name)
    if (!disk) this.#disks.set(name, (disk = new LoggedDisk(name, this.#log.files.of(name), this.#queue)))
    return disk
  }

  readonly #queue: ChangeQueue = {
    add: (change) => this.#add(change),
    defer: (write, deadline) => this.#deferred.add(write, deadline),
    flushFirst: (disk, path) => void this.#flushFirst.push([disk, path]),
    pending: () => [...this.#log.files.unapplied, ...(this.#inFlight?.changes ?? []), ...this.#queued],
    backpressure: () =>
      this.#queued.bytes < queuedBytesMax ? noWait : new Promise<void>((resolve) => this.gate(resolve)),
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
    if (!this.#inFlight && !this.#blocked) setImmediate(this.#startCommit)
  }

  readonly #startCommit = (): void => {
    if (this.#closed) return
    this.#deferred.writeUrgent()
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
        this.#blocked = undefined
        this.#reportBlock()
        // Outputs that these callbacks produce are appended to the list.
        for (const { send } of commit.waiting) callGuarded(send)
        this.#inFlight = undefined
        if (this.#due) setImmediate(this.#startCommit)
      },
      (error: Error) => {
        this.#blocked ??= blockedMessage(error)
        this.#inFlight = undefined
        this.#queued = commit.changes.addAll(this.#queued)
        this.#waiting = [...commit.waiting, ...this.#waiting]
        this.#flushFirst = [...flushFirst, ...this.#flushFirst]
        setTimeout(this.#startCommit, this.#retryMs).unref()
        this.#reportBlock()
        reportBlocked(this.#waiting, this.#blocked)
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

/** Brings the files of a lab that is not running up to date, if it crashed. */
export async function recoverDisks(
  folder: string,
  warn = (message: string): void => void process.stderr.write(`orrery: ${message}\n`),
): Promise<void> {
  const log = join(folder, redoLogFolder)
  if (!existsSync(log) || readdirSync(log).length === 0) return
  const problems: string[] = []
  await new StoredDisks(folder, { warn: (message) => problems.push(message) }).close()
  if (readdirSync(log).length > 0) throw new Error(`cannot recover the lab after its crash: ${problems.join('; ')}`)
  for (const problem of problems) warn(problem)
}
