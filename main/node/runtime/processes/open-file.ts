import type { FileInode } from '../files/inode.ts'
import type { Terminal } from './terminal.ts'

/** The process behind a read. */
export interface Reader {
  /** A reader that has ended by the time that bytes come takes none. */
  readonly ended: boolean
  readonly descriptors?: readonly (OpenFile | undefined)[]
  /** Job control: a promise to wait for, while the process is stopped or in the terminal's background. */
  awaitTerminal?(terminal: Terminal): Promise<void> | undefined
}

/** A process that may give up on one read, as after a time-out. */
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

/** An open file description: what a descriptor of one or more processes refers to. Closed when the last one lets go. */
export interface OpenFile {
  /** Some bytes, at most `limit` of them; undefined at the end. */
  read(limit?: number, reader?: Reader): Promise<Uint8Array | undefined> | Uint8Array | undefined
  /** Resolves when there is room again. Throws BrokenPipe when nobody will ever read it. */
  write(bytes: Uint8Array): Promise<void> | void
  readonly terminal?: Terminal
  /** A regular file's position, for those that have one. */
  readonly seekable?: boolean
  /** Moves a regular file's position back, over bytes that were read but not used. */
  unread?(count: number): void
  /** The regular file that is open. */
  readonly inode?: FileInode
  /** CPU time of one write, ms: what the kernel and whoever is behind it need. */
  readonly writeCostMs?: number
  /** And of every byte of it. */
  readonly byteCostMs?: number
  /** One more descriptor refers to it. */
  retain(): void
  /** One descriptor less. */
  release(): void
}

/** Written to a pipe or connection whose reader is gone. */
export class BrokenPipe extends Error {
  constructor() {
    super('Broken pipe')
  }
}

/** /dev/null and descriptors that lead nowhere. */
export const nullFile: OpenFile = {
  read: () => undefined,
  write: () => {},
  retain: () => {},
  release: () => {},
}
