import { FileError } from '../../file-error.ts'
import { heldBytes } from './held-bytes.ts'
import { DirectoryInode, type FileInode, type Inode } from './inode.ts'
import { Medium } from './medium.ts'

/** A file system in memory. */
export class Tmpfs extends Medium {
  readonly root: DirectoryInode

  constructor(sizeBytes: number, now: number) {
    // A new tmpfs has mode 1777, whatever the mount point's mode.
    const root = new DirectoryInode(new Map(), { mode: 0o1777, mtime: now })
    super(
      () => sizeBytes,
      () => heldBytes(root),
    )
    this.root = root
  }

  mountPoint(readOnly = false): { type: string; readOnly: boolean; root: () => Inode; medium: Medium } {
    return { type: 'tmpfs', readOnly, root: () => this.root, medium: this }
  }
}

function filesIn(inode: Inode | undefined): FileInode[] {
  if (inode?.kind === 'file') return [inode]
  return inode?.kind === 'directory' ? inode.names().flatMap((name) => filesIn(inode.get(name))) : []
}

/** The tmpfs pages that one container wrote. As in Linux, they count as its memory until their file is removed. */
export class TmpfsCharge {
  /** An upper bound: removals are noticed only by `recount`. */
  boundBytes = 0
  readonly #files = new Map<Tmpfs, Map<FileInode, number>>()
  /** Kills the container and returns false if these bytes would exceed its limit. */
  readonly #admit: (bytes: number) => boolean

  constructor(admit: (bytes: number) => boolean) {
    this.#admit = admit
  }

  /** The medium for the container's writes to a file. */
  mediumOf(file: FileInode, tmpfs: Tmpfs): Pick<Medium, 'take'> {
    return {
      take: (bytes, path) => {
        this.#take(tmpfs, bytes, path)
        this.#record(tmpfs, file, bytes)
      },
    }
  }

  /** Charges a tree that is moved or copied onto a tmpfs. Throws ENOSPC or ENOMEM. */
  takeTree(inode: Inode, tmpfs: Tmpfs, path: string): void {
    this.#take(tmpfs, heldBytes(inode), path)
    for (const file of filesIn(inode)) this.#record(tmpfs, file, heldBytes(file))
  }

  /** Returns the exact charge. */
  recount(): number {
    this.boundBytes = 0
    for (const [tmpfs, charged] of this.#files) {
      const present = new Set(filesIn(tmpfs.root))
      for (const [file, bytes] of charged) {
        const held = present.has(file) ? Math.min(bytes, heldBytes(file)) : 0
        if (held > 0) charged.set(file, held)
        else charged.delete(file)
        this.boundBytes += held
      }
      if (charged.size === 0) this.#files.delete(tmpfs)
    }
    return this.boundBytes
  }

  #take(tmpfs: Tmpfs, bytes: number, path: string): void {
    tmpfs.take(bytes, path)
    if (bytes > 0 && !this.#admit(bytes)) throw new FileError('ENOMEM', path)
  }

  #record(tmpfs: Tmpfs, file: FileInode, bytes: number): void {
    if (bytes === 0) return
    const charged = this.#files.get(tmpfs) ?? new Map<FileInode, number>()
    this.#files.set(tmpfs, charged.set(file, (charged.get(file) ?? 0) + bytes))
    this.boundBytes += bytes
  }
}
