/**
 * BSON, MongoDB's wire and storage format. Whole numbers are encoded as 32-bit integers where they fit, and `bigint` as
 * 64-bit. Not modelled: decimals, code, and doubles with whole values.
 */

export class ObjectId {
  readonly hex: string
  constructor(hex: string) {
    this.hex = hex
  }
}

/** A BSON timestamp: seconds since the epoch, and a counter that orders operations within that second. */
export class Timestamp {
  readonly seconds: number
  readonly count: number
  constructor(seconds: number, count: number) {
    this.seconds = seconds
    this.count = count
  }
}

export class Pattern {
  readonly source: string
  readonly options: string
  constructor(source: string, options: string) {
    this.source = source
    this.options = options
  }
}

export class Binary {
  readonly bytes: Uint8Array
  readonly subtype: number
  constructor(bytes: Uint8Array, subtype = 0) {
    this.bytes = bytes
    this.subtype = subtype
  }
}

export type Value =
  | null
  | boolean
  | number
  | string
  | bigint
  | Date
  | ObjectId
  | Timestamp
  | Pattern
  | Binary
  | readonly Value[]
  | Document
  | undefined
export interface Document {
  [name: string]: Value
}

export function isDocument(value: Value): value is Document {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype
}

const encoder = new TextEncoder()
const decoder = new TextDecoder()

class Writer {
  #bytes = new Uint8Array(256)
  #view = new DataView(this.#bytes.buffer)
  #at = 0

  get done(): Uint8Array {
    return this.#bytes.slice(0, this.#at)
  }

  document(entries: Iterable<readonly [string, Value]>): void {
    const start = this.#at
    this.int32(0)
    for (const [name, value] of entries) if (value !== undefined) this.#element(name, value)
    this.byte(0)
    this.#view.setInt32(start, this.#at - start, true)
  }

  byte(value: number): void {
    this.#reserve(1)
    this.#bytes[this.#at++] = value
  }
  int32(value: number): void {
    this.#reserve(4)
    this.#view.setInt32(this.#at, value, true)
    this.#at += 4
  }
  #int64(value: bigint): void {
    this.#reserve(8)
    this.#view.setBigInt64(this.#at, value, true)
    this.#at += 8
  }
  #raw(bytes: Uint8Array): void {
    this.#reserve(bytes.length)
    this.#bytes.set(bytes, this.#at)
    this.#at += bytes.length
  }
  #name(text: string): void {
    this.#raw(encoder.encode(text))
    this.byte(0)
  }
  #reserve(count: number): void {
    if (this.#at + count <= this.#bytes.length) return
    const grown = new Uint8Array(Math.max(this.#bytes.length * 2, this.#at + count))
    grown.set(this.#bytes)
    this.#bytes = grown
    this.#view = new DataView(grown.buffer)
  }

  #element(name: string, value: Exclude<Value, undefined>): void {
    const head = (type: number): void => {
      this.byte(type)
      this.#name(name)
    }
    if (value === null) head(0x0a)
    else if (typeof value === 'boolean') {
      head(0x08)
      this.byte(value ? 1 : 0)
    } else if (typeof value === 'number') {
      if (Number.isInteger(value) && Math.abs(value) < 2 ** 31 && !Object.is(value, -0)) {
        head(0x10)
        return this.int32(value)
      }
      head(0x01)
      this.#reserve(8)
      this.#view.setFloat64(this.#at, value, true)
      this.#at += 8
    } else if (typeof value === 'bigint') {
      head(0x12)
      this.#int64(value)
    } else if (typeof value === 'string') {
      head(0x02)
      const bytes = encoder.encode(value)
      this.int32(bytes.length + 1)
      this.#raw(bytes)
      this.byte(0)
    } else if (value instanceof Date) {
      head(0x09)
      this.#int64(BigInt(Math.trunc(value.getTime())))
    } else if (value instanceof ObjectId) {
      head(0x07)
      this.#raw(Uint8Array.from(value.hex.match(/../g)!, (pair) => parseInt(pair, 16)))
    } else if (value instanceof Timestamp) {
      head(0x11)
      this.int32(value.count)
      this.int32(value.seconds)
    } else if (value instanceof Pattern) {
      head(0x0b)
      this.#name(value.source)
      this.#name(value.options)
    } else if (value instanceof Binary) {
      head(0x05)
      this.int32(value.bytes.length)
      this.byte(value.subtype)
      this.#raw(value.bytes)
    } else if (Array.isArray(value)) {
      head(0x04)
      this.document(value.map((each: Value, index) => [String(index), each ?? null] as const))
    } else {
      head(0x03)
      this.document(Object.entries(value))
    }
  }
}

export function encodeBson(document: Document): Uint8Array {
  const writer = new Writer()
  writer.document(Object.entries(document))
  return writer.done
}

/** Decodes the BSON document at `offset` and returns it with its end offset. Throws on invalid BSON. */
export function decodeBson(bytes: Uint8Array, offset = 0): { readonly document: Document; readonly end: number } {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  let at = offset
  const name = (): string => {
    const end = bytes.indexOf(0, at)
    const text = decoder.decode(bytes.subarray(at, end))
    at = end + 1
    return text
  }
  const int32 = (): number => {
    at += 4
    return view.getInt32(at - 4, true)
  }
  const int64 = (): bigint => {
    at += 8
    return view.getBigInt64(at - 8, true)
  }
  const take = (count: number): Uint8Array => {
    if (count < 0 || at + count > bytes.length)
      throw new RangeError(`BSON value of ${count} bytes at ${at} of ${bytes.length}`)
    at += count
    return bytes.slice(at - count, at)
  }
  const text = (): string => {
    const part = take(int32())
    return decoder.decode(part.subarray(0, -1))
  }
  const elements = (): [string, Value][] => {
    const end = at + int32()
    const found: [string, Value][] = []
    for (let type = bytes[at++]!; type !== 0; type = bytes[at++]!) found.push([name(), value(type)])
    if (at !== end) throw new RangeError(`BSON document ends at ${at}, not at ${end}`)
    return found
  }
  const value = (type: number): Value => {
    switch (type) {
      case 0x01:
        at += 8
        return view.getFloat64(at - 8, true)
      case 0x02:
      case 0x0e:
        return text()
      case 0x03:
        return Object.fromEntries(elements())
      case 0x04:
        return elements().map(([, each]) => each)
      case 0x05: {
        const length = int32()
        const subtype = bytes[at++]!
        return new Binary(take(length), subtype)
      }
      case 0x06:
      case 0x0a:
        return null
      case 0x07:
        return new ObjectId(Array.from(take(12), (byte) => byte.toString(16).padStart(2, '0')).join(''))
      case 0x08:
        return bytes[at++] === 1
      case 0x09:
        return new Date(Number(int64()))
      case 0x0b:
        return new Pattern(name(), name())
      case 0x10:
        return int32()
      case 0x11: {
        const count = int32()
        return new Timestamp(int32(), count)
      }
      case 0x12: {
        const whole = int64()
        return Number.isSafeInteger(Number(whole)) ? Number(whole) : whole
      }
      default:
        throw new RangeError(`unknown BSON type ${type}`)
    }
  }
  return { document: Object.fromEntries(elements()), end: at }
}
