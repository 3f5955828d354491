import { closeSync, openSync, readSync, writeSync } from 'node:fs'
import { DefaultDeserializer, serialize } from 'node:v8'

const headerBytes = 4
const readAheadBytes = 256 * 1024

/** The part of a record file that has been written. */
export interface RecordRange {
  readonly path: string
  readonly length: number
}

type Encoded<T> = Buffer & { readonly holds?: T }

/** A copy, so that later changes to the value do not reach the file. */
export const encodeRecord = <T>(value: T): Encoded<T> => serialize(value)

/**
 * An append-only file of structured-cloneable values. Only the process that wrote it reads it, so it is never synced.
 */
export class RecordWriter<T> {
  readonly #path: string
  #descriptor: number | undefined
  #buffered: Buffer[] = []
  #length = 0

  constructor(path: string) {
    this.#path = path
  }

  get written(): RecordRange {
    return { path: this.#path, length: this.#length }
  }

  /** Buffers a record, and returns its size in the file. */
  append(bytes: Encoded<T>): number {
    this.#buffered.push(bytes)
    return headerBytes + bytes.length
  }

  flush(): void {
    let small: Buffer[] = []
    for (const record of this.#buffered.splice(0)) {
      const header = Buffer.allocUnsafe(headerBytes)
      header.writeUInt32LE(record.length)
      small.push(header)
      if (record.length < readAheadBytes) small.push(record)
      else {
        this.#write(Buffer.concat(small))
        this.#write(record)
        small = []
      }
    }
    if (small.length > 0) this.#write(Buffer.concat(small))
  }

  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor)
    this.#descriptor = undefined
    this.#buffered = []
  }

  #write(bytes: Buffer): void {
    this.#descriptor ??= openSync(this.#path, 'a', 0o600)
    for (let done = 0; done < bytes.length;) done += writeSync(this.#descriptor, bytes, done)
    this.#length += bytes.length
  }
}

/** Reads a record file one value at a time. It opens the file at once, so that the writer may then remove it. */
export class RecordReader<T> implements Iterable<T, void> {
  #length = 0
  #descriptor: number | undefined

  constructor(range: RecordRange) {
    this.extend(range)
  }

  /** For a file that has grown. An iterator that had reached the end continues. */
  extend({ path, length }: RecordRange): void {
    this.#length = length
    if (length > 0) this.#descriptor ??= openSync(path, 'r')
  }

  [Symbol.iterator](): Iterator<T, void> {
    let window: Buffer = Buffer.alloc(0)
    let windowStart = 0
    const bytesAt = (position: number, count: number): Buffer => {
      if (position + count > windowStart + window.length) {
        if (position + count > this.#length) throw new Error('the recording is damaged')
        window = this.#read(position, Math.min(Math.max(count, readAheadBytes), this.#length - position))
        windowStart = position
      }
      return window.subarray(position - windowStart, position - windowStart + count)
    }
    let position = 0
    const next = (): IteratorResult<T, void> => {
      if (position >= this.#length) return { done: true, value: undefined }
      const size = bytesAt(position, headerBytes).readUInt32LE()
      const deserializer = new CopyingDeserializer(bytesAt(position + headerBytes, size))
      position += headerBytes + size
      deserializer.readHeader()
      return { value: deserializer.readValue() as T }
    }
    return { next }
  }

  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor)
    this.#descriptor = undefined
  }

  #read(position: number, count: number): Buffer {
    const bytes = Buffer.allocUnsafe(count)
    for (let done = 0; done < count;) {
      const read = readSync(this.#descriptor!, bytes, done, count - done, position + done)
      if (read === 0) throw new Error('the recording is damaged')
      done += read
    }
    return bytes
  }
}

const { _readHostObject: readView } = DefaultDeserializer.prototype as unknown as { _readHostObject: () => Uint8Array }

/** Node's deserializer returns views of its input, so a small view would keep the whole buffer in memory. */
class CopyingDeserializer extends DefaultDeserializer {
  _readHostObject(): Uint8Array {
    const view = readView.call(this)
    return Buffer.isBuffer(view) ? Buffer.from(view) : view.slice()
  }
}
