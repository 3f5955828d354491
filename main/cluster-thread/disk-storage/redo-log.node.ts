import { randomBytes } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { FileBacking } from '../../kernel/disk.node.ts'
import { AppliedPosition } from './applied-position.node.ts'
import { DiskFiles, type StorageProblems } from './disk-files.node.ts'
import { ChangeSet, type FileChange } from './file-change.ts'
import { requireAllRecords } from './missing-records.node.ts'
import { decodeRecords, encodeRecord, type LogPosition, type RedoRecord } from './redo-records.node.ts'

/** Reserved names in the disks folder. No machine can have them. */
export const redoLogFolder = 'lab_redo'
export const clockDisk = 'lab_clock'
export const clockPath = 'time'

export const isLabTime = (time: number): boolean => time > 0 && time < Date.UTC(9000, 0)

const defaultSegmentBytes = 16 * 1024 * 1024

/** Makes changes to many files durable at once, with one flush. A record reaches the log before its changes reach the
 *  files, and a segment is deleted only when they are flushed. After a crash, the log therefore brings every disk to
 *  the same instant. */
export class RedoLog {
  readonly files: DiskFiles
  /** Changes that recovery found necessary. They belong in the next record. */
  readonly repairs: FileChange[] = []
  /** The latest lab time that has been stored. */
  clock: number
  readonly #log: FileBacking
  readonly #applied: AppliedPosition
  readonly #problems: StorageProblems
  readonly #segmentBytes: number
  /** Full segments, oldest first. */
  readonly #full: string[] = []
  /** The last durable record. */
  #position: LogPosition = { log: randomBytes(8).toString('hex'), serial: 0 }
  #sequence = 1
  #length = 0
  #retiring: Promise<void> | undefined
  /** The host may have dropped pages whose flush failed, so the log has to stay until it is replayed. */
  #flushFailed = false

  /** Replays any log that a crash left behind. */
  constructor(disks: string, problems: StorageProblems, segmentBytes = defaultSegmentBytes) {
    this.#problems = problems
    this.#segmentBytes = segmentBytes
    this.files = new DiskFiles(disks, problems)
    this.#log = new FileBacking(join(disks, redoLogFolder), {
      report: () => {},
      quarantine: join(problems.damaged, redoLogFolder),
    })
    this.#applied = new AppliedPosition(disks)
    const clockFile = join(disks, clockDisk, clockPath)
    const stored = existsSync(clockFile) ? Number(readFileSync(clockFile, 'utf8')) : 0
    this.clock = isLabTime(stored) ? stored : 0
    this.#replay()
  }

  /** Calls must not overlap. If one rejects, its changes must be committed again. */
  async commit(changes: readonly FileChange[]): Promise<void> {
    const folders = this.files.flushFolders()
    if (folders) await folders
    const segment = segmentName(this.#sequence)
    const position = { ...this.#position, serial: this.#position.serial + 1 }
    const record = encodeRecord({ clock: this.clock, position, changes }, this.#length)
    if ((this.#log.lengthOf(segment) ?? 0) > this.#length) this.#log.truncate(segment, this.#length)
    this.#log.append(segment, record)
    await this.#log.sync(segment)
    this.#applied.write(position)
    this.#position = position
    this.#length += record.length
    this.files.apply(changes)
    if (this.#length >= this.#segmentBytes) this.#endSegment()
    if (this.#full.length > 0) void this.#retire()
  }

  /** Flushes the files and deletes the log. Call it while no commit is in flight. */
  async close(): Promise<void> {
    await this.#retiring
    this.files.apply([])
    this.#endSegment()
    await this.#retire()
    await Promise.all([this.files.close(), this.#log.close()])
    this.#applied.close()
    if (this.#full.length === 0 && !this.#flushFailed) this.#applied.remove()
  }

  #endSegment(): void {
    if (this.#length > 0) this.#full.push(segmentName(this.#sequence++))
    this.#length = 0
  }

  #retire(): Promise<void> {
    return (this.#retiring ??= this.#deleteFullSegments().finally(() => (this.#retiring = undefined)))
  }

  async #deleteFullSegments(): Promise<void> {
    if (this.#flushFailed || this.files.unapplied.size > 0) return
    const count = this.#full.length
    try {
      await this.files.flush()
      // Delete oldest first: replaying an old segment without the later ones would roll files back.
      for (const segment of this.#full.splice(0, count)) {
        this.#log.remove(segment)
        await this.#log.flush([])
      }
    } catch (error) {
      this.#flushFailed = true
      this.#problems.warn(`cannot flush the lab's files (${(error as Error).message}); the next start repairs them`)
    }
  }

  #replay(): void {
    const segments = new Map([...this.#log.load()].filter(([name]) => /^\d{10}$/.test(name)))
    const names = [...segments.keys()].sort()
    if (names.length === 0) return
    this.#sequence = Number(names.at(-1)) + 1
    let records: RedoRecord[]
    try {
      records = names.flatMap((name) => decodeRecords(segments.get(name)!))
      requireAllRecords(records, this.#applied.read(), this.files)
      if (this.clock > (records.at(-1)?.clock ?? Infinity))
        throw new Error('it has lost its end, or an older release has run the lab since')
    } catch (error) {
      for (const name of names) this.#log.quarantine(name, 'not replayed')
      const reason = (error as Error).message
      return this.#problems.warn(
        `the lab's redo log was not replayed (${reason}), and was moved to ${this.#problems.damaged}; ` +
          "the lab's files are used as they are",
      )
    }
    // After a kill, the last record may not be durable yet. The files must not get ahead of it.
    this.#log.flushSync(names.at(-1)!)
    this.clock = records.at(-1)?.clock ?? this.clock
    this.#position = records.at(-1)?.position ?? this.#position
    this.#full.push(...names)
    const changes = [...new ChangeSet().addAll(records.flatMap((record) => record.changes))]
    // A disk's folder is durable before the log names it, so a missing one was deleted on purpose.
    for (const { disk, path } of changes)
      if (!this.files.exists(disk)) this.repairs.push({ disk, path, removed: true, offset: 0, chunks: [] })
    this.files.apply(changes.filter(({ disk }) => this.files.exists(disk)))
  }
}

const segmentName = (sequence: number): string => String(sequence).padStart(10, '0')
