import type { Mark } from '../../../../preload/contract/terminal-marks.ts'
import type { FileInode } from '../files/inode.ts'
import type { Terminal } from './terminal.ts'

/** The process that performs a read. */
export interface Reader {
  /** A reader that has exited by the time data arrives consumes none of it. */
  readonly ended: boolean
  readonly descriptors?: readonly (OpenFile | undefined)[]
  /** Job control: a promise to wait for, while the process is stopped or in the terminal's background. */
  awaitTerminal?(terminal: Terminal): Promise<void> | undefined
}

/** A reader that can abandon one read, as after a timeout. */
export class AbandonableReader implements Reader {
  readonly #process: Reader
  readonly #abandoned: () => boolean

  constructor(process: Reader, abandoned: () => boolean) {
    this.#process = process
    this.#abandoned = abandoned
  }

  get ended(): boolean {
    return this.#process.ended || this.#abandoned()
  }

  get descriptors(): Reader['descriptors'] {
    return this.#process.descriptors
  }

  awaitTerminal(terminal: Terminal): Promise<void> | undefined {
    return this.#process.awaitTerminal?.(terminal)
  }
}

/**
 * An open file description, shared by descriptors in one or more processes. It closes when the last one is released.
 */
export interface OpenFile {
  /** Reads up to `limit` bytes. Returns undefined at EOF. */
  read(limit?: number, reader?: Reader): Promise<Uint8Array | undefined> | Uint8Array | undefined
  /** Resolves when the buffer has space again. Throws BrokenPipe if there are no readers. Only a terminal takes marks. */
  write(bytes: Uint8Array, marks?: readonly Mark[]): Promise<void> | void
  readonly terminal?: Terminal
  readonly writesToPipe?: boolean
  /** Whether the file has a position, as regular files do. */
  readonly seekable?: boolean
  /** Moves a regular file's position back, over bytes that were read but not used. */
  unread?(count: number): void
  /** Set for regular files. */
  readonly inode?: FileInode
  /** The path that a regular file was opened with. */
  readonly path?: string
  /** The CPU time of one write, including the kernel's and the consumer's. */
  readonly writeCostMs?: number
  /** The additional CPU time per byte. */
  readonly byteCostMs?: number
  /** Set for files that can hold a lock. */
  readonly references?: References
  /** Increments the reference count. */
  retain(): void
  /** Decrements the reference count. */
  release(): void
}

/** A write to a pipe or connection that has no reader (EPIPE). */
export class BrokenPipe extends Error {
  constructor() {
    super('Broken pipe')
  }
}

/** /dev/null, also used for unopened descriptors. */
export const nullFile: OpenFile = {
  read: () => undefined,
  write: () => {},
  retain: () => {},
  release: () => {},
}

/** Counts the descriptors of an open file description, which closes with the last one. */
export class References {
  #count = 0
  #listeners: (() => void)[] | undefined

  retain(): void {
    this.#count++
  }

  release(): void {
    if (--this.#count === 0) for (const listener of this.#listeners?.splice(0) ?? []) listener()
  }

  onClose(listener: () => void): void {
    ;(this.#listeners ??= []).push(listener)
  }
}
