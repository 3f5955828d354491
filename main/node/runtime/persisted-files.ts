import type { DeferredWrite, Disk, WriteDeadline } from '../../kernel/disk.ts'
import { ArchiveStore } from './files/archive-store.ts'
import { fingerprintOf, inodeAt, type PathFilter } from './files/archive.ts'
import type { ChangeTracker, DirectoryInode } from './files/inode.ts'
import { SystemFiles } from './system-files.ts'
import type { FileQuota } from './processes/budget/file-budget.ts'

export interface PersistencePolicy {
  /** Matches the paths of installed system files. */
  readonly isSystem: (path: string) => boolean
  readonly keeps: (system: SystemFiles) => PathFilter
  /** Matches the paths whose changes are saved before command output. The others wait for a periodic save. */
  readonly tracks: (path: string) => boolean
  /** The directories that hold every stored path which it does not track. */
  readonly untracked: readonly string[]
}

const everything: PersistencePolicy = {
  isSystem: () => false,
  keeps: () => () => true,
  tracks: () => true,
  untracked: [],
}

/**
 * A file tree that survives a restart of the lab. Its inodes report their own changes, so a stored lab saves every write
 * before the next command output, whichever code made it.
 */
export class PersistedFiles {
  readonly #disk: Disk
  readonly #root: DirectoryInode
  readonly #store: ArchiveStore
  readonly #keeps: PathFilter
  readonly system: SystemFiles
  /** False for a file that the next start would install again. */
  readonly stores: PathFilter
  /** Paths of the files and links that came from the disk. */
  readonly restored: ReadonlySet<string>
  readonly restoredVersion: number | undefined
  /** The fingerprint of the last save, which finds changes to untracked paths. Undefined after a tracked change. */
  #saved: string | undefined
  /** The fingerprint of the untracked directories at the last periodic save, unless a later save has written them. */
  #savedUntracked: string | undefined
  readonly #untracked: readonly string[]
  #isDiscarded = false

  readonly #tracker: ChangeTracker = { changed: () => this.#changed('command-output') }
  readonly #deferred: DeferredWrite = { write: () => void (this.#saved === undefined && this.#write()) }

  /** Restores the saved files into `root`. */
  constructor(disk: Disk, root: DirectoryInode, policy = everything, quota?: FileQuota) {
    this.#disk = disk
    this.#root = root
    this.#untracked = policy.untracked
    this.#store = new ArchiveStore(disk, quota)
    this.system = new SystemFiles(root, policy.isSystem)
    const keeps = (this.stores = policy.keeps(this.system))
    // Each walk tracks the inodes that it meets. Until then, the change to a new inode's directory covers it.
    this.#keeps = (path, inode) => {
      if (!inode.shared && inode.tracker !== this.#tracker && policy.tracks(path)) inode.tracker = this.#tracker
      return keeps(path, inode)
    }
    const loaded = this.#store.load(root)
    this.restored = loaded?.paths ?? new Set()
    this.restoredVersion = loaded?.version
    this.system.restore(this.restored, loaded?.deleted ?? [])
    root.tracker = this.#tracker
    if (loaded?.complete === false) this.#changed('command-output')
    else this.#saved = this.#fingerprint(this.system.deleted())
  }

  /** Saves the tree before any output, so that an API client cannot see the effect of an edit that a crash undoes. */
  markEdited(): void {
    this.#changed('any-output')
  }

  /** Like `markEdited`, for the changes that were already reported. It costs nothing if there are none. */
  expedite(): void {
    if (this.#saved === undefined) this.markEdited()
  }

  /** Writes the tree if it changed. A failure is reported and returns false; the next save tries again. */
  save(): boolean {
    try {
      this.#write()
      return true
    } catch {
      return false
    }
  }

  /** Like `save`, but it looks for changes only where they are not reported. Every node does this while it is idle. */
  savePeriodically(): void {
    const fingerprint = this.#untracked
      .map((path) => {
        const inode = inodeAt(this.#root, path)
        return (
          inode?.kind === 'directory' && [
            inode.mode,
            inode.uid,
            inode.gid,
            fingerprintOf(inode, this.#keeps, `${path}/`),
          ]
        )
      })
      .join()
    if (this.#saved !== undefined && fingerprint === this.#savedUntracked) return
    if (this.save()) this.#savedUntracked = fingerprint
  }

  /** Stops saving, because the machine and its disk are deleted. */
  discard(): void {
    this.#isDiscarded = true
  }

  #changed(deadline: WriteDeadline): void {
    this.#saved = undefined
    this.#disk.defer(this.#deferred, deadline)
  }

  #write(): void {
    if (this.#isDiscarded) return
    const deleted = this.system.deleted()
    const fingerprint = this.#fingerprint(deleted)
    if (fingerprint === this.#saved) return
    const failed = (error: unknown): void => {
      this.#changed('command-output')
      const reason = (error as Error).message
      this.#disk.report(`cannot save files and volumes (${reason}); changes are lost if this lasts until the lab stops`)
    }
    try {
      this.#store.save(this.#root, this.#keeps, deleted).catch(failed)
    } catch (error) {
      failed(error)
      throw error
    }
    this.#saved = fingerprint
    this.#savedUntracked = undefined
  }

  #fingerprint(deleted: readonly string[]): string {
    return [fingerprintOf(this.#root, this.#keeps), ...deleted].join('\0')
  }
}
