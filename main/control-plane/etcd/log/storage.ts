import type { Clock } from '../../../kernel/clock.ts'
import type { HardState, Ready } from '../raft/messages.ts'
import { readNewestSnapshot, snapshotChunks, snapshotName, type SnapshotState } from './snapshot.ts'
import { WriteAheadLog, type LogDisk, type LogOwner, type RecoveredLog } from './write-ahead-log.ts'

export interface DataDirectory extends RecoveredLog {
  readonly disk: LogDisk
  readonly path: string
  readonly wal: WriteAheadLog
  readonly snapshot: SnapshotState | undefined
}

/** Reads a data directory without changing it. Throws, naming the file, when it is damaged. */
export function readDataDirectory(disk: LogDisk, path: string): DataDirectory {
  const snapshot = readNewestSnapshot(disk, `${path}/member/snap`)
  const wal = new WriteAheadLog(disk, `${path}/member/wal`)
  const log = wal.recover(snapshot?.index ?? 0)
  // Version 0.1, whose snapshots name no members, could stop with a snapshot and no log.
  if (!log.owner && snapshot && snapshot.members.length > 0)
    throw new Error(`wal: file not found in ${path}/member/wal`)
  // A membership change is proposed only after the one before is committed, even if a torn write lost that fact.
  const implied = log.entries.filter(({ proposal }) => proposal.type === 'members').at(-2)?.index ?? 0
  const state: HardState = {
    term: Math.max(log.state.term, snapshot?.term ?? 0),
    vote: log.state.vote,
    commit: Math.max(log.state.commit, snapshot?.index ?? 0, implied),
  }
  return { ...log, state, disk, path, wal, snapshot }
}

/** A member's durable state: the write-ahead log, and the snapshots that keep it short. */
export class MemberStorage {
  readonly wal: WriteAheadLog
  readonly snapshots = { taken: 0, lastIndex: 0, lastBytes: 0 }
  readonly #disk: LogDisk
  readonly #clock: Clock
  readonly #snapshotDirectory: string
  readonly #logBytesMin: number
  #logBytesAtSnapshot: number
  #compacting = false

  constructor({ disk, path, wal }: DataDirectory, clock: Clock, logBytesMin = 8 * 1024 * 1024) {
    this.wal = wal
    this.#disk = disk
    this.#clock = clock
    this.#snapshotDirectory = `${path}/member/snap`
    this.#logBytesMin = logBytesMin
    // The recovered log counts too, or many short runs would grow it without bound.
    this.#logBytesAtSnapshot = -disk.list(`${path}/member/wal/`).reduce((sum, file) => sum + disk.read(file)!.length, 0)
  }

  /** Recovered data may never have been synced, so it is made durable before anything relies on it. */
  async open(owner: LogOwner, { state, snapshot }: DataDirectory): Promise<void> {
    if (snapshot) await this.#whileAlive(this.#disk.sync(this.#pathOf(snapshot)))
    this.wal.begin(owner, state)
    await this.#whileAlive(this.wal.sync())
    if (snapshot) this.#removeBefore(snapshot)
  }

  save(ready: Ready<SnapshotState>): Promise<void> {
    return ready.snapshot ? this.#install(ready.snapshot, ready) : this.#append(ready)
  }

  /** Waiting for the log to outgrow the last snapshot keeps the cost of snapshots proportional to the writes. */
  get wantsSnapshot(): boolean {
    const grown = this.wal.bytesWritten - this.#logBytesAtSnapshot
    return !this.#compacting && grown >= Math.max(this.#logBytesMin, this.snapshots.lastBytes)
  }

  /** Saves a snapshot in the background and removes the log before it. Call it while no `save` is in flight. */
  async compact(snapshot: SnapshotState): Promise<void> {
    if (snapshot.index <= this.snapshots.lastIndex) return
    this.#compacting = true
    this.#logBytesAtSnapshot = this.wal.bytesWritten
    try {
      this.wal.cut()
      await this.#write(snapshot)
      await this.#whileAlive(this.wal.sync())
      this.#removeBefore(snapshot)
    } finally {
      this.#compacting = false
    }
  }

  #append({ entries, state }: Ready<SnapshotState>): Promise<void> {
    for (const entry of entries) this.wal.append(entry)
    this.wal.setState(state)
    return this.wal.sync()
  }

  /** Truncates conflicting entries first, so that a crash cannot leave them after the leader's snapshot. */
  async #install(snapshot: SnapshotState, ready: Ready<SnapshotState>): Promise<void> {
    this.wal.truncateAfter(snapshot.index, ready.state)
    await this.#whileAlive(this.wal.sync())
    await this.#write(snapshot)
    await this.#whileAlive(this.#append(ready))
    this.#removeBefore(snapshot)
  }

  async #write(snapshot: SnapshotState): Promise<void> {
    const path = this.#pathOf(snapshot)
    let bytes = 0
    this.#disk.remove(path)
    try {
      for (const chunk of snapshotChunks(snapshot)) {
        this.#disk.append(path, chunk)
        bytes += chunk.length
        await this.#clock.sleep(0)
      }
      await this.#whileAlive(this.#disk.sync(path))
    } catch (error) {
      this.#disk.remove(path)
      throw error
    }
    this.snapshots.taken++
    this.snapshots.lastBytes = bytes
  }

  #removeBefore(snapshot: SnapshotState): void {
    const newest = this.#pathOf(snapshot)
    for (const path of this.#disk.list(`${this.#snapshotDirectory}/`)) if (path < newest) this.#disk.remove(path)
    this.wal.removeThrough(snapshot.index)
    this.snapshots.lastIndex = Math.max(this.snapshots.lastIndex, snapshot.index)
  }

  #pathOf(snapshot: SnapshotState): string {
    return `${this.#snapshotDirectory}/${snapshotName(snapshot)}`
  }

  /** A flush outlives a killed process, but its timers do not. */
  #whileAlive(flush: Promise<void>): Promise<void> {
    return flush.finally(() => this.#clock.sleep(0))
  }
}
