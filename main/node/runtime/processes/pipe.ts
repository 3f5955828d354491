import { BrokenPipe, type OpenFile, type Reader } from './open-file.ts'

const capacityBytes = 65_536
/** A real reader takes time to start and to exit, and a quick writer has finished by then. */
const lingerMs = 10

/**
 * A pipe with a bounded buffer. Writers block when it is full, and readers when it is empty. Without readers, writes
 * throw. Without writers, reads drain the buffer and then return EOF.
 */
export class Pipe {
  readonly reader: OpenFile
  readonly writer: OpenFile
  readonly #chunks: Uint8Array[] = []
  #buffered = 0
  #readers = 0
  #writers = 0
  #waitingReaders: (() => void)[] = []
  #waitingWriters: { resolve: () => void; reject: (error: Error) => void }[] = []

  readonly #clock: { now(): number } | undefined
  #closedAt = -Infinity

  /** With a clock, a short write just after the reader exits is dropped without SIGPIPE. */
  constructor(clock?: { now(): number }) {
    this.#clock = clock
    this.reader = {
      read: (limit, reader) => this.#read(limit, reader),
      write: () => {
        throw new BrokenPipe()
      },
      retain: () => {
        if (this.#readers++ === 0) this.#buffered = 0
      },
      release: () => {
        if (--this.#readers > 0) return
        this.#chunks.length = 0
        this.#closedAt = this.#clock?.now() ?? -Infinity
        for (const writer of this.#waitingWriters.splice(0)) writer.reject(new BrokenPipe())
      },
    }
    this.writer = {
      writesToPipe: true,
      read: () => undefined,
      write: (bytes) => this.#write(bytes),
      retain: () => {
        this.#writers++
      },
      release: () => {
        if (--this.#writers === 0) this.#wakeReaders()
      },
    }
  }

  /** Adds external input (a client's stdin), even if the buffer is full. */
  push(bytes: Uint8Array): void {
    if (this.#readers === 0 || bytes.length === 0) return
    this.#chunks.push(bytes)
    this.#buffered += bytes.length
    this.#wakeReaders()
  }

  async #read(limit = Infinity, reader?: Reader): Promise<Uint8Array | undefined> {
    while (this.#chunks.length === 0) {
      if (this.#writers === 0) return undefined
      await new Promise<void>((resolve) => this.#waitingReaders.push(resolve))
      if (reader?.ended) return undefined
    }
    const result = this.#take(limit)
    this.#buffered -= result.length
    if (this.#buffered < capacityBytes) for (const writer of this.#waitingWriters.splice(0)) writer.resolve()
    return result
  }

  /** As with a real pipe, one read can return the data of several writes. */
  #take(limit: number): Uint8Array {
    const first = this.#chunks[0]!
    if (first.length > limit) {
      this.#chunks[0] = first.subarray(limit)
      return first.subarray(0, limit)
    }
    const bytesMax = Math.min(limit, capacityBytes)
    let [count, length] = [1, first.length]
    while (count < this.#chunks.length && length + this.#chunks[count]!.length <= bytesMax)
      length += this.#chunks[count++]!.length
    const parts = this.#chunks.splice(0, count)
    if (count === 1) return first
    const joined = new Uint8Array(length)
    let at = 0
    for (const part of parts) {
      joined.set(part, at)
      at += part.length
    }
    return joined
  }

  async #write(bytes: Uint8Array): Promise<void> {
    if (this.#readers === 0) {
      this.#buffered += bytes.length
      if (this.#buffered < capacityBytes && (this.#clock?.now() ?? 0) < this.#closedAt + lingerMs) return
      throw new BrokenPipe()
    }
    if (bytes.length === 0) return
    this.#chunks.push(bytes)
    this.#buffered += bytes.length
    this.#wakeReaders()
    while (this.#buffered >= capacityBytes) {
      await new Promise<void>((resolve, reject) => this.#waitingWriters.push({ resolve, reject }))
    }
  }

  #wakeReaders(): void {
    for (const wake of this.#waitingReaders.splice(0)) wake()
  }
}
