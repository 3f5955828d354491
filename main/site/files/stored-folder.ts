import { randomUUID } from 'node:crypto'
import { openDB, type IDBPDatabase } from 'idb'
import { supersededProblem } from '../../../preload/contract/site.ts'
import { recordingFolder } from '../../cluster-thread/storage-layout.ts'
import { ChangeLog } from './change-log.ts'
import type { FileChange, MemoryFiles } from './memory-files.ts'

const databaseName = 'orrery-files'
const version = 1
const store = 'blocks'
/** Names the tab that loaded the files last. No other may write, such as one that was frozen and wakes. */
const writer = 'writer'
/** An append rewrites only a file's last block. */
const blockBytes = 64 * 1024
const saveDelayMs = 200
const retryDelayMs = 5_000

class SupersededError extends Error {}

type Block = Exclude<FileChange, { type: 'removed' }>

/** A run's recording ends with its run. */
const recording = new RegExp(`^(?:(?!/(?:workspace|disks|unzipped-lessons)/).)*/${recordingFolder}(?:/|$)`)
/** A running cluster changes its disks all the time. */
const clusterDisks = /\/disks(?:\/|$)/

/**
 * Keeps a folder in IndexedDB. Each save is one transaction, so a closed tab leaves the files as a killed process
 * would, and the lab's own recovery applies.
 */
export class StoredFolder {
  readonly #log: ChangeLog
  readonly #report: (problem: string | undefined) => void
  /** How many blocks of each path are stored. */
  readonly #counts = new Map<string, number>()
  #database: IDBPDatabase | undefined
  #saving: Promise<void> = Promise.resolve()
  #timer: NodeJS.Timeout | undefined
  #problem: string | undefined
  #writerId: unknown
  #hasUnsavedWork = false
  /** The latest save that `saveWork` must wait for. */
  #savingWork: Promise<void> = Promise.resolve()

  constructor(files: MemoryFiles, folder: string, report: (problem: string | undefined) => void) {
    this.#report = report
    const onChange = (path: string): void => {
      this.#hasUnsavedWork ||= !clusterDisks.test(path)
      this.#timer ??= setTimeout(() => void this.save(), this.#problem ? retryDelayMs : saveDelayMs)
    }
    this.#log = new ChangeLog(files, { blockBytes, onChange, ignores: (path) => recording.test(path) }).include(folder)
  }

  /** If the stored files cannot be read, none are written, so that they stay as they are. */
  async load(): Promise<void> {
    try {
      const database = await connect()
      // Full storage can still be read.
      await database.put(writer, randomUUID(), writer).catch(() => {})
      this.#writerId = await database.get(writer, writer)
      const blocks = (await database.getAll(store)) as Block[]
      this.#log.applyUnlogged(blocks)
      for (const { path } of blocks) this.#counts.set(path, (this.#counts.get(path) ?? 0) + 1)
      this.#database = database
    } catch (error) {
      this.#log.close()
      this.#setProblem(problemOf(error))
    }
  }

  save(): Promise<void> {
    return (this.#saving = this.#saving.then(async () => {
      clearTimeout(this.#timer)
      this.#timer = undefined
      const changes = this.#log.take()
      if (!this.#database || changes.length === 0) return
      try {
        // The browser may have closed the connection.
        if (this.#problem) {
          this.#database.close()
          this.#database = await connect()
        }
        await this.#write(this.#database, changes)
        this.#setProblem(undefined)
      } catch (error) {
        this.#setProblem(problemOf(error))
        this.#log.putBack(changes)
      }
    }))
  }

  /**
   * Resolves once every change so far is stored, or a problem is reported. It does not wait if only clusters' disks
   * have changed.
   */
  saveWork(): Promise<void> {
    if (this.#hasUnsavedWork && !this.#problem) {
      this.#hasUnsavedWork = false
      this.#savingWork = this.save()
    }
    return this.#savingWork
  }

  async close(): Promise<void> {
    await this.save()
    this.#log.close()
    this.#database = undefined
  }

  async #write(database: IDBPDatabase, changes: readonly FileChange[]): Promise<void> {
    const transaction = database.transaction([store, writer], 'readwrite')
    if ((await transaction.objectStore(writer).get(writer)) !== this.#writerId) throw new SupersededError()
    const blocks = transaction.objectStore(store)
    const requests: Promise<unknown>[] = [transaction.done]
    const counts = new Map<string, number>()
    try {
      for (const change of changes) {
        const { path } = change
        let count = change.type === 'file' ? change.offset / blockBytes : 0
        for (const block of blocksOf(change)) requests.push(blocks.put(block, [path, count++]))
        counts.set(path, count)
        while (count < (this.#counts.get(path) ?? 0)) requests.push(blocks.delete([path, count++]))
      }
    } catch (error) {
      // Half a save must not commit.
      void Promise.allSettled(requests)
      transaction.abort()
      throw error
    }
    await Promise.all(requests)
    for (const [path, count] of counts) {
      if (count > 0) this.#counts.set(path, count)
      else this.#counts.delete(path)
    }
  }

  #setProblem(problem: string | undefined): void {
    if (problem !== this.#problem) this.#report(problem)
    this.#problem = problem
  }
}

function connect(): Promise<IDBPDatabase> {
  return openDB(databaseName, version, {
    upgrade: (empty) => [store, writer].forEach((name) => empty.createObjectStore(name)),
  })
}

/** Each block is itself a change, so applying them in key order restores the file. */
function blocksOf(change: FileChange): Block[] {
  if (change.type !== 'file') return change.type === 'folder' ? [change] : []
  return Array.from({ length: Math.max(1, Math.ceil(change.bytes.length / blockBytes)) }, (_, index) => ({
    ...change,
    offset: change.offset + index * blockBytes,
    bytes: change.bytes.slice(index * blockBytes, (index + 1) * blockBytes),
  }))
}

function problemOf(error: unknown): string {
  if (error instanceof SupersededError) return supersededProblem
  const name = (error as Error | null)?.name
  if (name === 'QuotaExceededError') return 'Its storage is full.'
  if (name === 'VersionError') return 'A newer Orrery at this address has stored its own.'
  return 'It refuses storage for this page.'
}
