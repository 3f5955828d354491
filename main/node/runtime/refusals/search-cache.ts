import type { FileSystem, MountTable } from '../files/file-system.ts'
import { DirectoryInode } from '../files/inode.ts'

const entriesMax = 16

/** What searches of directories found, until any directory changes. A program may miss the same file in a loop. */
export class SearchCache<T> {
  #found: Map<string, T> | undefined
  #changes = -1
  /** Tells a process in another root or mount namespace apart. */
  #mounts: MountTable | undefined

  get({ mounts }: FileSystem, key: string, search: () => T): T {
    if (this.#changes !== DirectoryInode.changes || this.#mounts !== mounts) this.#found = undefined
    if (this.#found?.has(key)) return this.#found.get(key)!
    const result = search()
    if (!this.#found || this.#found.size >= entriesMax) this.#found = new Map()
    this.#changes = DirectoryInode.changes
    this.#mounts = mounts
    this.#found.set(key, result)
    return result
  }
}
