import { randomBytes } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, statfsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { trashLimits, type TrashEntry, type TrashList } from '../../../preload/contract/trash.ts'
import { removePathSync, renamePathSync } from '../../kernel/busy-files.node.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { bytesIn, flushTree, movePathSync, privateFolders } from './folders.ts'
import { lockHolder, lockLab } from './lock.ts'
import { contentOf, readEntry, writeEntry, type StoredEntry, type TrashLabel } from './trash-entry.ts'

const isId = (name: unknown): name is string => typeof name === 'string' && /^[\da-f]{8}$/.test(name)
const discardedSuffix = '.discarded'

/** By the store's folder. */
const dropListeners = new Map<string, (message: string) => void>()

const rootIn = (home: string): string => join(home, 'trash')

export const droppedMessage = ({ title }: TrashEntry): string =>
  `Recently deleted was full, so this was removed for good: ${title}`

/** Sets where this process reports each entry that it removes before its time, as a message for the user. */
export function onTrashDrop(home: string, listener: (message: string) => void): void {
  dropListeners.set(rootIn(home), listener)
}

/**
 * "Recently deleted": the work that actions deleted or replaced. An entry appears and disappears by the rename of its
 * content, so a crash never leaves half of one. A process locks the one entry that it changes.
 */
export class Trash {
  readonly #root: string
  readonly #bytesMax: number | undefined

  /** `bytesMax` lowers the size limit, for tests. */
  constructor(home: string, bytesMax?: number) {
    this.#root = rootIn(home)
    this.#bytesMax = bytesMax
  }

  /** Moves a folder or a file into a new entry. If this throws, the source is still in its place. */
  put(source: string, label: TrashLabel): TrashEntry {
    const [id, release] = this.#reserve()
    try {
      return this.#commit(id, source, label)
    } finally {
      release()
      this.prune()
    }
  }

  /** Creates an entry from what `fill` writes into an empty folder: for work that has to be copied. */
  async build(label: TrashLabel, fill: (folder: string) => Promise<void> | void): Promise<TrashEntry> {
    const [id, release] = this.#reserve()
    try {
      const staging = join(this.#root, id, 'staging')
      mkdirSync(staging, privateFolders)
      await fill(staging)
      await flushTree(staging)
      return this.#commit(id, staging, label)
    } finally {
      release()
      this.prune()
    }
  }

  list(): TrashList {
    this.prune()
    const entries = this.#stored().filter(({ dropped }) => !dropped)
    return { entries: entries.map(summaryOf), dropped: this.dropped(), bytesMax: this.#limit() }
  }

  /** Lists the entries that were removed early. It changes nothing. */
  dropped(): TrashEntry[] {
    return this.#stored().flatMap((entry) => (entry.dropped ? summaryOf(entry) : []))
  }

  /** Returns the path of an entry's content, for reading, or undefined if it is gone. */
  find(id: string): string | undefined {
    const entry = isId(id) ? readEntry(join(this.#root, id), id) : undefined
    return entry && !entry.dropped && !entry.problem ? contentOf(join(this.#root, id)) : undefined
  }

  /**
   * Lets `use` move or copy an entry's content to its place, and then removes the entry. If `use` throws, the entry
   * stays. What `use` replaces belongs in an entry of its own.
   */
  async takeBack<T>(id: string, use: (content: string, entry: StoredEntry) => Promise<T> | T): Promise<T> {
    const release = this.#lock(id)
    try {
      const entry = this.#existing(id)
      if (entry.problem) throw new LabUsageError(`cannot bring back entry ${id}: ${entry.problem}`)
      const result = await use(contentOf(join(this.#root, id)), entry)
      this.#discard(id)
      return result
    } finally {
      release()
    }
  }

  /** Removes an entry for good. It writes nothing, not even a lock, so that it works on a full disk. */
  erase(id: string): TrashEntry {
    const entry = this.#existing(id)
    if (this.#isLocked(id)) throw inUse(id)
    this.#discard(id)
    return summaryOf(entry)
  }

  /** Removes what has expired, does not fit or was left by a crash. What cannot go now is left to the next call. */
  prune(): void {
    const names = this.#names()
    for (const name of names.filter((name) => name.endsWith(discardedSuffix)))
      attempt(() => removePathSync(join(this.#root, name)))
    const isOver = (id: string): boolean => {
      const entry = readEntry(join(this.#root, id), id)
      return !entry || (!entry.isNewer && entry.expiresAt <= Date.now())
    }
    for (const id of names.filter(isId))
      attempt(() => isOver(id) && this.#whileLocked(id, () => isOver(id) && this.#discard(id)))
    attempt(() => this.#makeRoom())
    attempt(() => this.dropped().forEach(({ id }) => removePathSync(contentOf(join(this.#root, id)))))
  }

  /** An entry that is too large for the room left does not cost the smaller ones behind it their place. */
  #makeRoom(): void {
    // A locked entry is on its way in or out, and its process prunes when it is done.
    const entries = this.#stored().filter(({ id, dropped }) => !dropped && !this.#isLocked(id))
    let room = this.#limit()
    // One large entry does not count, so that it neither empties the store nor is pushed out by a discarded draft.
    const exempt = entries.find(({ bytes }) => bytes > room) ?? entries.toSorted((a, b) => b.bytes - a.bytes)[0]
    for (const entry of entries.filter((each) => each !== exempt)) {
      if (entry.bytes <= room) room -= entry.bytes
      else attempt(() => this.#whileLocked(entry.id, () => this.#drop(entry.id)))
    }
  }

  /** The record comes before the removal, so that a crash cannot hide a drop. */
  #drop(id: string): void {
    const entry = this.#existing(id)
    writeEntry(join(this.#root, id), { ...entry, dropped: true })
    dropListeners.get(this.#root)?.(droppedMessage(entry))
  }

  #reserve(): [id: string, release: () => void] {
    mkdirSync(this.#root, privateFolders)
    const id = randomBytes(4).toString('hex')
    return existsSync(join(this.#root, id)) ? this.#reserve() : [id, this.#lock(id)]
  }

  #commit(id: string, source: string, label: TrashLabel): TrashEntry {
    const folder = join(this.#root, id)
    // Entries of one millisecond keep their order, and so do those after the computer's clock was set back.
    const deletedAt = Math.max(Date.now(), (this.#stored()[0]?.deletedAt ?? 0) + 1)
    mkdirSync(folder, privateFolders)
    writeEntry(folder, { ...label, deletedAt, bytes: bytesIn(source) })
    movePathSync(source, contentOf(folder))
    return summaryOf(this.#existing(id))
  }

  #discard(id: string): void {
    const aside = join(this.#root, id + discardedSuffix)
    removePathSync(aside)
    renamePathSync(join(this.#root, id), aside)
    attempt(() => removePathSync(aside))
  }

  #existing(id: string): StoredEntry {
    const entry = readEntry(join(this.#root, validId(id)), id)
    if (!entry) throw missing(id)
    if (entry.dropped) throw new LabUsageError(`entry ${id} was removed for good, because Recently deleted was full`)
    return entry
  }

  #names(): string[] {
    return existsSync(this.#root) && statSync(this.#root).isDirectory() ? readdirSync(this.#root) : []
  }

  /** Newest first. */
  #stored(): StoredEntry[] {
    return this.#names()
      .filter(isId)
      .flatMap((id) => readEntry(join(this.#root, id), id) ?? [])
      .sort((a, b) => b.deletedAt - a.deletedAt)
  }

  #limit(): number {
    if (this.#bytesMax !== undefined || !existsSync(this.#root)) return this.#bytesMax ?? trashLimits.bytes
    const { blocks, bsize } = statfsSync(this.#root)
    return Math.min(trashLimits.bytes, Math.floor(blocks * bsize * trashLimits.diskShare) || Infinity)
  }

  #isLocked(id: string): boolean {
    return lockHolder(this.#root, id) !== undefined
  }

  #lock(id: string): () => void {
    if (!existsSync(this.#root)) throw missing(id)
    validId(id)
    try {
      return lockLab(this.#root, id)
    } catch (error) {
      throw error instanceof LabUsageError ? inUse(id) : error
    }
  }

  #whileLocked(id: string, work: () => unknown): void {
    const release = this.#lock(id)
    try {
      work()
    } finally {
      release()
    }
  }
}

const missing = (id: unknown): Error => new LabUsageError(`Recently deleted has no entry ${JSON.stringify(id)}`)
const inUse = (id: string): Error => new LabUsageError(`entry ${id} is already being brought back or removed`)

function validId(id: unknown): string {
  if (!isId(id)) throw missing(id)
  return id
}

function summaryOf({ id, kind, title, deletedAt, expiresAt, bytes, problem }: StoredEntry): TrashEntry {
  return { id, kind, title, deletedAt, expiresAt, bytes, ...(problem && { problem }) }
}

function attempt(work: () => unknown): void {
  try {
    work()
  } catch {
    // Another process has the entry, or the disk refuses.
  }
}
