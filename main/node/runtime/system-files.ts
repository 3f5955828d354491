import { entriesOf, inodeAt } from './files/archive.ts'
import type { DirectoryInode, Inode } from './files/inode.ts'
import { withParents } from '../machine-files.ts'

type Installed = Pick<Inode, 'mode' | 'uid' | 'gid' | 'mtime'> & { readonly inode: Inode }

/** A node's system files are installed again at each start. This tracks which of them were changed or deleted. */
export class SystemFiles {
  readonly #root: DirectoryInode
  readonly #covers: (path: string) => boolean
  readonly #installed = new Map<string, Installed>()
  /** Every path that an installer might create. */
  readonly #known = new Set<string>()

  /** The current contents of `root` count as installed. */
  constructor(root: DirectoryInode, covers: (path: string) => boolean) {
    this.#root = root
    this.#covers = covers
    this.#record(new Map())
  }

  restore(saved: Iterable<string>, deleted: readonly string[]): void {
    for (const path of [...saved, ...deleted]) if (this.#covers(path)) this.#known.add(path)
    this.#remove(deleted)
  }

  /** Runs an installer without letting it restore deleted files. */
  install<T>(installer: () => T): T {
    const deleted = this.deleted()
    const before = entriesOf(this.#root, this.#covers)
    const result = installer()
    this.#record(before)
    this.#remove(deleted)
    return result
  }

  /** Like `install` for one missing file, without a walk of the whole tree. */
  add(path: string, inode: Inode): void {
    const missing = withParents(path).filter((each) => !inodeAt(this.#root, each))
    if (missing.length === 0) return
    const deleted = missing.filter((each) => this.#known.has(each))
    this.#root.plant(path, inode)
    for (const each of missing) this.#recordOne(each, inodeAt(this.#root, each)!)
    this.#remove(deleted)
  }

  /** Whether the path has ever been installed or saved. */
  knows(path: string): boolean {
    return this.#known.has(path)
  }

  isAsInstalled(path: string, inode: Inode): boolean {
    const installed = this.#installed.get(path)
    if (installed?.inode !== inode) return false
    const { mode, uid, gid, mtime } = installed
    return mode === inode.mode && uid === inode.uid && gid === inode.gid && mtime === inode.mtime
  }

  deleted(): string[] {
    const deleted: string[] = []
    let folder = ''
    let parent: Inode | undefined = this.#root
    for (const path of this.#known) {
      // Consecutive paths are mostly in one directory, which is then looked up once.
      const nameAt = path.lastIndexOf('/') + 1
      if (nameAt !== folder.length || !path.startsWith(folder)) {
        folder = path.slice(0, nameAt)
        parent = nameAt === 0 ? this.#root : inodeAt(this.#root, folder.slice(0, -1))
      }
      if (parent?.kind !== 'directory' || !parent.get(path.slice(nameAt))) deleted.push(path)
    }
    return deleted
  }

  #record(before: ReadonlyMap<string, Inode>): void {
    for (const [path, inode] of entriesOf(this.#root, this.#covers))
      if (before.get(path) !== inode) this.#recordOne(path, inode)
  }

  #recordOne(path: string, inode: Inode): void {
    const { mode, uid, gid, mtime } = inode
    this.#installed.set(path, { inode, mode, uid, gid, mtime })
    this.#known.add(path)
  }

  #remove(paths: readonly string[]): void {
    // Children first. A directory that holds reinstalled programs stays.
    for (const path of [...paths].sort().reverse()) {
      const inode = inodeAt(this.#root, path)
      if (!inode || (inode.kind === 'directory' && inode.names().length > 0)) continue
      const slash = path.lastIndexOf('/')
      const parent = slash < 0 ? this.#root : (inodeAt(this.#root, path.slice(0, slash)) as DirectoryInode)
      parent.delete(path.slice(slash + 1))
    }
  }
}
