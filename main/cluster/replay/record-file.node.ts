import { closeSync, openSync, readSync, writeSync } from 'node:fs'
import { DefaultDeserializer, serialize } from 'node:v8'

const headerBytes = 4
const readAheadBytes = 256 * 1024
const jsonLengthMax = 8_192
const jsonDepthMax = 6
/** The first byte of all that V8 serialises, and of no UTF-8 text. */
const serializerTag = 0xff

/** The part of a record file that has been written. */
export interface RecordRange {
  readonly path: string
  readonly length: number
}

type Encoded<T> = Buffer & { readonly holds?: T }

/** A copy, so that later changes to the value do not reach the file. */
export function encodeRecord<T>(value: T): Encoded<T> {
  // Most records are small requests, for which JSON is several times faster than creating a serializer.
  return jsonLength(value, 0) <= jsonLengthMax ? Buffer.from(JSON.stringify(value)) : serialize(value)
}

/** Roughly the length of a value as JSON; infinite if JSON would lose more than undefined properties. */
function jsonLength(value: unknown, depth: number): number {
  if (typeof value === 'string') return value.length
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0) ? 8 : Infinity
  if (typeof value === 'boolean' || value === null) return 4
  if (typeof value !== 'object' || depth > jsonDepthMax) return Infinity
  let length = 2
  if (Array.isArray(value)) {
    for (let at = 0; at < value.length && length <= jsonLengthMax; at++) length += 1 + jsonLength(value[at], depth + 1)
    return length
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return Infinity
  for (const [key, item] of Object.entries(value)) {
    if (item !== undefined) length += key.length + jsonLength(item, depth + 1)
  }
  return length
}

function decodeRecord(bytes: Buffer): unknown {
  if (bytes[0] !== serializerTag) return JSON.parse(bytes.toString())
  const deserializer = new CopyingDeserializer(bytes)
  deserializer.readHeader()
  return deserializer.readValue()
}

/** An append-only file of structured-cloneable values. Only the process that wrote it reads it, so it is never synced. */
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

  /** Buffers a record, and returns the room that it takes. */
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
  readonly #length: number
  #descriptor: number | undefined

  constructor({ path, length }: RecordRange) {
    this.#length = length
    if (length > 0) this.#descriptor = openSync(path, 'r')
  }

  *[Symbol.iterator](): Iterator<T, void> {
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
    for (let position = 0; position < this.#length;) {
      const size = bytesAt(position, headerBytes).readUInt32LE()
      const record = decodeRecord(bytesAt(position + headerBytes, size)) as T
      position += headerBytes + size
      yield record
    }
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

/** Node's own returns views of the buffer that it reads, which a few bytes would then keep in memory. */
class CopyingDeserializer extends DefaultDeserializer {
  _readHostObject(): Uint8Array {
    const view = readView.call(this)
    return Buffer.isBuffer(view) ? Buffer.from(view) : view.slice()
  }
}
