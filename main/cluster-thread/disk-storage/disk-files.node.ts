import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { joinBytes } from '../../kernel/bytes.ts'
import { FileBacking, syncDirectory } from '../../kernel/disk.node.ts'
import { ChangeSet, type FileChange } from './file-change.ts'
import { isDiskName } from './redo-records.node.ts'

export interface StorageProblems {
  readonly warn: (message: string) => void
  /** The folder that damaged files are moved to. */
  readonly damaged: string
}

/** Leaves threads of Node's pool free for the log's own flush. */
const parallelFlushes = 2

/** The host files of a lab's disks. Changes are applied to them once the redo log has made them durable. */
export class DiskFiles {
  /** Changes that a full or failing disk has refused so far. */
  readonly unapplied = new ChangeSet()
  readonly #folder: string
  readonly #problems: StorageProblems
  readonly #disks = new Map<string, FileBacking>()
  /** Changed since `takeChanged`, by disk. */
  #changed = new Map<string, Set<string>>()
  #hasNewFolders = false

  constructor(folder: string, problems: StorageProblems) {
    this.#folder = folder
    this.#problems = problems
  }

  exists(disk: string): boolean {
    return existsSync(join(this.#folder, disk))
  }

  of(disk: string): FileBacking {
    let files = this.#disks.get(disk)
    if (files) return files
    // Names of cloud instances come from stored data, which may be imported.
    if (!isDiskName(disk)) throw new Error(`invalid machine name ${JSON.stringify(disk)}`)
    const { warn, damaged } = this.#problems
    const report = (message: string): void => warn(`disk of ${disk}: ${message}`)
    files = new FileBacking(join(this.#folder, disk), { report, quarantine: join(damaged, disk) })
    this.#disks.set(disk, files)
    this.#hasNewFolders = true
    return files
  }

  /** Makes the disks' folders durable. Returns undefined if they already are. */
  flushFolders(): Promise<unknown> | undefined {
    if (!this.#hasNewFolders) return undefined
    this.#hasNewFolders = false
    const lab = dirname(this.#folder)
    return Promise.all([this.#folder, lab, dirname(lab)].map(syncDirectory)).catch((error: unknown) => {
      this.#hasNewFolders = true
      throw error
    })
  }

  /** Applies changes without flushing. A change that fails is reported, and retried at the next call. */
  apply(changes: Iterable<FileChange>): void {
    for (const change of [...this.unapplied.addAll(changes)]) {
      const { disk, path } = change
      try {
        applyChange(this.of(disk), change)
        this.unapplied.delete(change)
        this.#changed.set(disk, (this.#changed.get(disk) ?? new Set<string>()).add(path))
      } catch (error) {
        this.of(disk).report(`cannot write ${path}: ${(error as Error).message}`)
      }
    }
  }

  /** Makes all changes applied so far durable. */
  async flush(): Promise<void> {
    const changed = this.#changed
    this.#changed = new Map()
    const left = [...changed]
    const work = async (): Promise<void> => {
      for (let next = left.pop(); next; next = left.pop()) await this.of(next[0]).flush(next[1])
    }
    const results = await Promise.allSettled(Array.from({ length: parallelFlushes }, work))
    const failure = results.find((result) => result.status === 'rejected')
    if (failure) throw failure.reason
  }

  async close(): Promise<void> {
    await Promise.all([...this.#disks.values()].map((files) => files.close()))
  }
}

function applyChange(files: FileBacking, { path, removed, source, offset, chunks }: FileChange): void {
  if (removed) return files.remove(path)
  // A missing source has been renamed already.
  if (source !== undefined && files.lengthOf(source) !== undefined) files.rename(source, path)
  const bytes = chunks.length === 1 ? chunks[0]! : joinBytes(chunks)
  if (offset === 0) return files.write(path, bytes)
  const length = files.lengthOf(path) ?? 0
  // These bytes were durable, so the file is damaged. Its reader handles that.
  if (length < offset) return files.report(`${path} has ${length} bytes, but should have at least ${offset}`)
  if (length > offset) files.truncate(path, offset)
  files.append(path, bytes)
}
