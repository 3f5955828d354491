/** The net effect of a sequence of operations on one file. Applying it is idempotent. */
export interface FileChange {
  readonly disk: string
  readonly path: string
  readonly removed?: true
  /** A file of the same disk that is first renamed to `path`. */
  readonly source?: string
  /** The file keeps this many bytes, and `chunks` follow them. */
  readonly offset: number
  readonly chunks: Uint8Array[]
}

/** The net changes of a sequence of operations, one per file. */
export class ChangeSet implements Iterable<FileChange> {
  readonly #changes = new Map<string, { readonly change: FileChange; end: number }>()
  /** Total bytes added, including those that later changes replaced. */
  bytes = 0

  get size(): number {
    return this.#changes.size
  }

  *[Symbol.iterator](): Iterator<FileChange> {
    for (const { change } of this.#changes.values()) yield change
  }

  get(disk: string, path: string): FileChange | undefined {
    return this.#changes.get(`${disk}/${path}`)?.change
  }

  delete({ disk, path }: FileChange): void {
    this.#changes.delete(`${disk}/${path}`)
  }

  /** Adds a change after the existing ones, and merges changes to the same file. */
  add(next: FileChange): void {
    const key = `${next.disk}/${next.path}`
    const known = this.#changes.get(key)
    const length = lengthOf(next.chunks)
    const end = next.offset + length
    this.bytes += length
    if (!known || next.offset === 0 || next.source !== undefined)
      return void this.#changes.set(key, { change: { ...next, chunks: [...next.chunks] }, end })
    const { change } = known
    if (next.offset === known.end) {
      for (const chunk of next.chunks) change.chunks.push(chunk)
      known.end = end
      return
    }
    const offset = Math.min(change.offset, next.offset)
    const chunks = [...firstBytes(change.chunks, next.offset - offset), ...next.chunks]
    this.#changes.set(key, { change: { ...change, offset, chunks }, end })
  }

  addAll(changes: Iterable<FileChange>): this {
    for (const change of changes) this.add(change)
    return this
  }
}

export const lengthOf = (chunks: readonly Uint8Array[]): number => chunks.reduce((sum, { length }) => sum + length, 0)

function* firstBytes(chunks: readonly Uint8Array[], length: number): Generator<Uint8Array> {
  for (const chunk of chunks) {
    if (length <= 0) return
    yield chunk.subarray(0, length)
    length -= chunk.length
  }
}
