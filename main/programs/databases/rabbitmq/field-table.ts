/** A value in an AMQP 0-9-1 field table. It keeps its wire type tag, so that it is forwarded unchanged. */
export interface Field {
  readonly type: string
  readonly value: FieldValue
}
/**
 * A decoded field value. Strings that are not valid UTF-8 stay bytes, 64-bit integers are bigints, and a decimal (`D`)
 * stays as its five raw bytes.
 */
export type FieldValue = undefined | boolean | number | bigint | string | Uint8Array | FieldTable | readonly Field[]
export type FieldTable = ReadonlyMap<string, Field>

/** Thrown for bytes that cannot be decoded as AMQP. */
export class AmqpSyntaxError extends Error {}

const strict = new TextDecoder('utf-8', { fatal: true })
const encoder = new TextEncoder()
/** Maximum nesting depth of tables and arrays. */
const depthMax = 64

function textOrBytes(bytes: Uint8Array): string | Uint8Array {
  try {
    return strict.decode(bytes)
  } catch {
    return bytes.slice()
  }
}

/** Decodes AMQP data types from a buffer in sequence. Every method throws AmqpSyntaxError on truncated input. */
export class AmqpReader {
  readonly #bytes: Uint8Array
  readonly #view: DataView
  #at = 0
  #depth = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  }

  get done(): boolean {
    return this.#at >= this.#bytes.length
  }

  #take(count: number): number {
    const at = this.#at
    if (at + count > this.#bytes.length) throw new AmqpSyntaxError('unexpected end')
    this.#at += count
    return at
  }

  octet = (): number => this.#bytes[this.#take(1)]!
  short = (): number => this.#view.getUint16(this.#take(2))
  long = (): number => this.#view.getUint32(this.#take(4))
  longlong = (): bigint => this.#view.getBigUint64(this.#take(8))

  bytes(count: number): Uint8Array {
    const at = this.#take(count)
    return this.#bytes.subarray(at, at + count)
  }

  /** Reads a short string. It must be valid UTF-8, because short strings are names that get compared and displayed. */
  shortstr = (): string => {
    const text = textOrBytes(this.bytes(this.octet()))
    if (typeof text !== 'string') throw new AmqpSyntaxError('a short string is not valid UTF-8')
    return text
  }

  longstr = (): Uint8Array => this.bytes(this.long())

  table = (): FieldTable => {
    const inner = new AmqpReader(this.longstr())
    inner.#depth = this.#depth + 1
    if (inner.#depth > depthMax) throw new AmqpSyntaxError('too deep')
    const table = new Map<string, Field>()
    while (!inner.done) table.set(inner.shortstr(), inner.field())
    return table
  }

  field(): Field {
    const type = String.fromCharCode(this.octet())
    return { type, value: this.#value(type) }
  }

  #value(type: string): FieldValue {
    const view = this.#view
    switch (type) {
      case 't':
        return this.octet() !== 0
      case 'b':
        return view.getInt8(this.#take(1))
      case 'B':
        return this.octet()
      case 's':
        return view.getInt16(this.#take(2))
      case 'u':
        return this.short()
      case 'I':
        return view.getInt32(this.#take(4))
      case 'i':
        return this.long()
      case 'l':
        return view.getBigInt64(this.#take(8))
      case 'T':
      case 'L':
        return this.longlong()
      case 'f':
        return view.getFloat32(this.#take(4))
      case 'd':
        return view.getFloat64(this.#take(8))
      case 'D':
        return this.bytes(5).slice()
      case 'S':
        return textOrBytes(this.longstr())
      case 'x':
        return this.longstr().slice()
      case 'F':
        return this.table()
      case 'V':
        return undefined
      case 'A': {
        const inner = new AmqpReader(this.longstr())
        inner.#depth = this.#depth + 1
        if (inner.#depth > depthMax) throw new AmqpSyntaxError('too deep')
        const values: Field[] = []
        while (!inner.done) values.push(inner.field())
        return values
      }
    }
    throw new AmqpSyntaxError(`unknown field type ${JSON.stringify(type)}`)
  }
}

/** Encodes AMQP data types into a growing buffer. */
export class AmqpWriter {
  #bytes: Uint8Array
  #view: DataView
  #length = 0

  constructor(room = 128) {
    this.#bytes = new Uint8Array(room)
    this.#view = new DataView(this.#bytes.buffer)
  }

  get length(): number {
    return this.#length
  }

  /** Returns the encoded bytes. Do not use the writer afterwards. */
  done(): Uint8Array {
    return this.#bytes.subarray(0, this.#length)
  }

  #grow(count: number): number {
    const at = this.#length
    this.#length += count
    if (this.#length > this.#bytes.length) {
      const more = new Uint8Array(Math.max(this.#length, this.#bytes.length * 2))
      more.set(this.#bytes.subarray(0, at))
      this.#bytes = more
      this.#view = new DataView(more.buffer)
    }
    return at
  }

  octet = (value: number): void => {
    const at = this.#grow(1)
    this.#bytes[at] = value
  }
  short = (value: number): void => {
    const at = this.#grow(2)
    this.#view.setUint16(at, value)
  }
  long = (value: number): void => {
    const at = this.#grow(4)
    this.#view.setUint32(at, value)
  }
  longlong = (value: bigint): void => {
    const at = this.#grow(8)
    this.#view.setBigUint64(at, BigInt.asUintN(64, value))
  }

  bytes(bytes: Uint8Array): void {
    const at = this.#grow(bytes.length)
    this.#bytes.set(bytes, at)
  }

  /** Writes a short string, truncated to the format's limit of 255 bytes. */
  shortstr = (text: string): void => {
    const bytes = encoder.encode(text).subarray(0, 255)
    this.octet(bytes.length)
    this.bytes(bytes)
  }

  longstr = (content: string | Uint8Array): void => {
    const bytes = typeof content === 'string' ? encoder.encode(content) : content
    this.long(bytes.length)
    this.bytes(bytes)
  }

  table = (table: FieldTable): void =>
    this.#measured(() => {
      for (const [name, field] of table) {
        this.shortstr(name)
        this.field(field)
      }
    })

  /** Runs `write` and prefixes its output with a 32-bit length. */
  #measured(write: () => void): void {
    const at = this.#grow(4)
    write()
    this.#view.setUint32(at, this.#length - at - 4)
  }

  field({ type, value }: Field): void {
    this.octet(type.charCodeAt(0))
    switch (type) {
      case 't':
        return this.octet(value ? 1 : 0)
      case 'b':
      case 'B':
        return this.octet((value as number) & 255)
      case 's':
      case 'u':
        return this.short((value as number) & 65_535)
      case 'I':
      case 'i':
        return this.long((value as number) >>> 0)
      case 'l':
      case 'T':
      case 'L':
        return this.longlong(value as bigint)
      case 'f': {
        const at = this.#grow(4)
        return this.#view.setFloat32(at, value as number)
      }
      case 'd': {
        const at = this.#grow(8)
        return this.#view.setFloat64(at, value as number)
      }
      case 'D':
        return this.bytes(value as Uint8Array)
      case 'S':
      case 'x':
        return this.longstr(value as string | Uint8Array)
      case 'F':
        return this.table(value as FieldTable)
      case 'A':
        return this.#measured(() => {
          for (const each of value as readonly Field[]) this.field(each)
        })
    }
  }
}

/** Converts a JSON value to a field. Integers become signed 32-bit values, or 64-bit if they do not fit. */
export function fieldOf(value: unknown): Field {
  if (typeof value === 'boolean') return { type: 't', value }
  if (typeof value === 'number')
    return !Number.isInteger(value)
      ? { type: 'd', value }
      : Math.abs(value) < 2 ** 31
        ? { type: 'I', value }
        : { type: 'l', value: BigInt(value) }
  if (typeof value === 'string') return { type: 'S', value }
  if (Array.isArray(value)) return { type: 'A', value: value.map(fieldOf) }
  if (typeof value === 'object' && value !== null)
    return { type: 'F', value: tableOf(value as Readonly<Record<string, unknown>>) }
  return { type: 'V', value: undefined }
}

export function tableOf(values: Readonly<Record<string, unknown>>): FieldTable {
  return new Map(Object.entries(values).map(([name, value]) => [name, fieldOf(value)]))
}

/** Converts a field to a JSON value, for CLI output and the HTTP API. */
export function plainValue({ value }: Field): unknown {
  if (typeof value === 'bigint') return Number(value)
  if (value instanceof Uint8Array) return String.fromCharCode(...value.subarray(0, 4096))
  if (value instanceof Map) return plainTable(value as FieldTable)
  if (Array.isArray(value)) return (value as readonly Field[]).map(plainValue)
  return value ?? null
}

export function plainTable(table: FieldTable): Record<string, unknown> {
  return Object.fromEntries([...table].map(([name, field]) => [name, plainValue(field)]))
}

/** Returns a field's value if it is an integer, otherwise undefined. */
export function wholeNumber(field: Field | undefined): number | undefined {
  if (typeof field?.value === 'bigint') return Number(field.value)
  return typeof field?.value === 'number' && Number.isInteger(field.value) ? field.value : undefined
}

const typeWords: Readonly<Record<string, string>> = {
  S: 'longstr',
  I: 'signedint',
  i: 'unsignedint',
  l: 'long',
  b: 'byte',
  B: 'unsignedbyte',
  s: 'short',
  u: 'unsignedshort',
  t: 'bool',
  d: 'double',
  f: 'float',
  F: 'table',
  A: 'array',
  T: 'timestamp',
  x: 'binary',
  V: 'void',
  D: 'decimal',
}

/** Returns the name that RabbitMQ's error messages use for a field's type. */
export const typeWord = ({ type }: Field): string => typeWords[type] ?? 'long'
