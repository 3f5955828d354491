import type { FileChange, MemoryFiles } from './memory-files.ts'

interface ChangeLogOptions {
  readonly ignores?: (path: string) => boolean
  readonly onChange?: (path: string) => void
  /** Changed content starts at a multiple of this. */
  readonly blockBytes?: number
}

/** Tracks what a copy of some folders lacks. */
export class ChangeLog {
  readonly close: () => void
  readonly #files: MemoryFiles
  readonly #options: ChangeLogOptions
  /** Each ends in a slash. */
  readonly #roots: string[] = []
  /** The first changed byte of each changed path. */
  readonly #offsets = new Map<string, number>()
  #isApplying = false

  constructor(files: MemoryFiles, options: ChangeLogOptions = {}) {
    this.#files = files
    this.#options = options
    this.close = files.onChange((path, offset) => {
      if (!this.#isApplying && this.#includes(path)) this.#add(path, offset)
    })
  }

  /** Follows a file or folder, starting with all that it holds. */
  include(root: string): this {
    if (this.#includes(root)) return this
    this.#roots.push(root.replace(/\/?$/, '/'))
    for (const path of this.#files.pathsUnder(root)) this.#add(path, 0)
    return this
  }

  /** The changes since the last call, parents first. */
  take(): FileChange[] {
    const { blockBytes = 1 } = this.#options
    const changed = [...this.#offsets].sort(([a], [b]) => (a < b ? -1 : 1))
    this.#offsets.clear()
    return changed.map(([path, offset]) => this.#files.stateOf(path, offset - (offset % blockBytes)))
  }

  /** For changes that did not reach the copy. */
  putBack(changes: readonly FileChange[]): void {
    for (const change of changes) this.#add(change.path, change.type === 'file' ? change.offset : 0)
  }

  /** Applies changes that came from the copy, and so need not go back to it. */
  applyUnlogged(changes: Iterable<FileChange>): void {
    this.#isApplying = true
    try {
      for (const change of changes) this.#files.apply(change)
    } finally {
      this.#isApplying = false
    }
  }

  #includes(path: string): boolean {
    return this.#roots.some((root) => `${path}/`.startsWith(root))
  }

  #add(path: string, offset: number): void {
    if (this.#options.ignores?.(path)) return
    this.#offsets.set(path, Math.min(offset, this.#offsets.get(path) ?? offset))
    this.#options.onChange?.(path)
  }
}
