import { joinBytes } from '../../../kernel/bytes.ts'
import { types, type Column, type Outcome } from './result.ts'
import type { MysqlError } from './mysql-error.ts'

/** MySQL's client/server protocol. Each packet has a length, a sequence number and a payload. */

const encoder = new TextEncoder()
const decoder = new TextDecoder()
const longest = 64 * 1_048_576

export const capabilities = {
  foundRows: 2,
  withDatabase: 8,
  protocol41: 0x200,
  transactions: 0x2000,
  secure: 0x8000,
  multiStatements: 0x10000,
  multiResults: 0x20000,
  preparedResults: 0x40000,
  pluginAuth: 0x80000,
  attributes: 0x100000,
  authLength: 0x200000,
} as const
export const commands = {
  quit: 1,
  use: 2,
  query: 3,
  fieldList: 4,
  statistics: 9,
  ping: 14,
  changeUser: 17,
  prepare: 22,
  execute: 23,
  longData: 24,
  close: 25,
  reset: 26,
  setOption: 27,
  resetConnection: 31,
} as const

/** Thrown for a malformed packet. */
export class PacketError extends Error {}

/** Reads and writes MySQL packets on a connection, tracking the sequence number. */
export class PacketStream {
  readonly #stream: { read(): Promise<Uint8Array | undefined>; write(bytes: Uint8Array): void }
  #held = new Uint8Array(0)
  #sequence = 0

  constructor(stream: { read(): Promise<Uint8Array | undefined>; write(bytes: Uint8Array): void }) {
    this.#stream = stream
  }

  /** Resets the sequence number at the start of a new command. */
  begin(): void {
    this.#sequence = 0
  }

  /** Reads the next payload. Returns undefined at the end of the stream. Throws PacketError. */
  async next(): Promise<Uint8Array | undefined> {
    const parts: Uint8Array[] = []
    let total = 0
    for (;;) {
      const head = await this.#take(4)
      if (!head) return undefined
      const length = head[0]! | (head[1]! << 8) | (head[2]! << 16)
      if (head[3] !== this.#sequence) throw new PacketError('Got packets out of order')
      this.#sequence = (this.#sequence + 1) % 256
      total += length
      if (total > longest) throw new PacketError("Got a packet bigger than 'max_allowed_packet' bytes")
      const body = await this.#take(length)
      if (!body) return undefined
      parts.push(body)
      if (length < 0xffffff) return joinBytes(parts)
    }
  }

  send(...packets: readonly Uint8Array[]): void {
    const parts: Uint8Array[] = []
    for (const packet of packets) {
      for (let at = 0; ; at += 0xffffff) {
        const part = packet.subarray(at, at + 0xffffff)
        parts.push(Uint8Array.of(part.length, part.length >> 8, part.length >> 16, this.#sequence), part)
        this.#sequence = (this.#sequence + 1) % 256
        if (part.length < 0xffffff) break
      }
    }
    this.#stream.write(joinBytes(parts))
  }

  async #take(length: number): Promise<Uint8Array | undefined> {
    const parts: Uint8Array[] = [this.#held]
    let held = this.#held.length
    while (held < length) {
      const more = await this.#stream.read()
      if (!more) return undefined
      parts.push(more)
      held += more.length
    }
    const all = joinBytes(parts)
    this.#held = all.subarray(length) as Uint8Array<ArrayBuffer>
    return all.subarray(0, length)
  }
}

export const int2 = (value: number): Uint8Array => Uint8Array.of(value, value >> 8)
export const int4 = (value: number): Uint8Array => Uint8Array.of(value, value >> 8, value >> 16, value >> 24)
export const text = (value: string): Uint8Array => encoder.encode(value)
export const zeroed = (value: string): Uint8Array => encoder.encode(`${value}\0`)

/** Encodes a length-encoded integer. */
export function size(value: number): Uint8Array {
  if (value < 251) return Uint8Array.of(value)
  if (value < 0x10000) return Uint8Array.of(0xfc, value, value >> 8)
  if (value < 0x1000000) return Uint8Array.of(0xfd, value, value >> 8, value >> 16)
  return joinBytes([Uint8Array.of(0xfe), int4(value % 2 ** 32), int4(Math.floor(value / 2 ** 32))])
}

export function sized(value: string | Uint8Array): Uint8Array {
  const bytes = typeof value === 'string' ? encoder.encode(value) : value
  return joinBytes([size(bytes.length), bytes])
}

/** Reads the fields of a packet in order. Throws PacketError on reading past its end. */
export class Fields {
  readonly bytes: Uint8Array
  readonly #view: DataView
  at: number

  constructor(bytes: Uint8Array, at = 0) {
    this.bytes = bytes
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
    this.at = at
  }

  get isDone(): boolean {
    return this.at >= this.bytes.length
  }

  take(length: number): Uint8Array {
    if (length < 0 || this.at + length > this.bytes.length) throw new PacketError('Malformed communication packet')
    this.at += length
    return this.bytes.subarray(this.at - length, this.at)
  }

  int(length: number): number {
    return this.take(length).reduce((sum, byte, index) => sum + byte * 256 ** index, 0)
  }

  /** Reads an 8-byte integer as a decimal string. */
  long(unsigned: boolean): string {
    const at = this.at
    this.take(8)
    return (unsigned ? this.#view.getBigUint64(at, true) : this.#view.getBigInt64(at, true)).toString()
  }

  real(length: 4 | 8): number {
    const at = this.at
    this.take(length)
    return length === 4 ? this.#view.getFloat32(at, true) : this.#view.getFloat64(at, true)
  }

  /** Reads a NUL-terminated string. */
  zeroed(): string {
    const end = this.bytes.indexOf(0, this.at)
    const found = decoder.decode(this.take((end < 0 ? this.bytes.length : end) - this.at))
    if (end >= 0) this.at++
    return found
  }

  size(): number {
    const first = this.int(1)
    return first < 251 ? first : this.int(first === 0xfc ? 2 : first === 0xfd ? 3 : 8)
  }

  sized(): Uint8Array {
    return this.take(this.size())
  }

  rest(): Uint8Array {
    return this.take(this.bytes.length - this.at)
  }
}

export function okPacket({ affected, lastId, info, warnings = 0 }: Outcome, status: number): Uint8Array {
  return joinBytes([Uint8Array.of(0), size(affected), size(lastId), int2(status), int2(warnings), text(info)])
}

export const endPacket = (status: number, warnings = 0): Uint8Array =>
  joinBytes([Uint8Array.of(0xfe), int2(warnings), int2(status)])

export function errorPacket({ code, state, message }: Pick<MysqlError, 'code' | 'state' | 'message'>): Uint8Array {
  return joinBytes([Uint8Array.of(0xff), int2(code), text(`#${state}${message}`)])
}

export function columnPacket({ name, table, schema, type, unsigned, decimals, isBinary }: Column): Uint8Array {
  const isText = type === types.text || type === types.string || type === types.blob || type === types.json
  return joinBytes([
    ...['def', schema, table, table, name, name].map(sized),
    Uint8Array.of(12),
    int2(isText && !isBinary ? 255 : 63),
    int4(type === types.decimal ? 15 : 1024),
    Uint8Array.of(type),
    int2((unsigned ? 32 : 0) | (isText ? 0 : 128) | (type === types.blob ? 16 : 0)),
    Uint8Array.of(decimals),
    int2(0),
  ])
}

export function rowPacket(row: readonly (string | Uint8Array | null)[]): Uint8Array {
  return joinBytes(row.map((value) => (value === null ? Uint8Array.of(0xfb) : sized(value))))
}

const wholeBytes: Readonly<Record<number, number>> = {
  [types.tiny]: 1,
  [types.short]: 2,
  [types.year]: 2,
  [types.int24]: 4,
  [types.long]: 4,
  [types.longlong]: 8,
}

function binary(value: string | Uint8Array, type: number): Uint8Array {
  if (value instanceof Uint8Array) return sized(value)
  const length = wholeBytes[type]
  if (length) {
    const bytes = new Uint8Array(8)
    new DataView(bytes.buffer).setBigInt64(
      0,
      BigInt(/^-?\d+$/.test(value) ? value : Math.trunc(Number(value)) || 0),
      true,
    )
    return bytes.subarray(0, length)
  }
  if (type === types.double || type === types.float) {
    const view = new DataView(new ArrayBuffer(type === types.double ? 8 : 4))
    if (type === types.double) view.setFloat64(0, Number(value), true)
    else view.setFloat32(0, Number(value), true)
    return new Uint8Array(view.buffer)
  }
  if (type === types.datetime || type === types.timestamp || type === types.date) {
    const [year = 0, ...rest] = (value.match(/\d+/g) ?? []).map(Number)
    const parts = type === types.date ? rest.slice(0, 2) : rest.slice(0, 5)
    return joinBytes([Uint8Array.of(2 + parts.length), int2(year), Uint8Array.from(parts)])
  }
  if (type === types.time) {
    const [hours = 0, minutes = 0, seconds = 0] = (value.match(/\d+/g) ?? []).map(Number)
    return joinBytes([
      Uint8Array.of(8, value.startsWith('-') ? 1 : 0),
      int4(Math.floor(hours / 24)),
      Uint8Array.of(hours % 24, minutes, seconds),
    ])
  }
  return sized(value)
}

/** Encodes a result row in the binary protocol, which prepared statements use. */
export function binaryRowPacket(row: readonly (string | Uint8Array | null)[], columns: readonly Column[]): Uint8Array {
  const nulls = new Uint8Array(Math.floor((columns.length + 9) / 8))
  row.forEach((value, at) => {
    if (value === null) nulls[(at + 2) >> 3]! |= 1 << ((at + 2) & 7)
  })
  return joinBytes([
    Uint8Array.of(0),
    nulls,
    ...row.flatMap((value, at) => (value === null ? [] : [binary(value, columns[at]!.type)])),
  ])
}

/** Decodes the value of a prepared statement's `?` parameter. */
export function parameterOf(fields: Fields, type: number, unsigned: boolean): string | number | null {
  const two = (value: number): string => String(value).padStart(2, '0')
  if (type === types.null) return null
  if (type === types.longlong) {
    const value = fields.long(unsigned)
    return Number.isSafeInteger(Number(value)) ? Number(value) : value
  }
  const length = wholeBytes[type]
  if (length) {
    const value = fields.int(length)
    return unsigned || value < 2 ** (length * 8 - 1) ? value : value - 2 ** (length * 8)
  }
  if (type === types.double || type === types.float) return fields.real(type === types.double ? 8 : 4)
  if (type === types.datetime || type === types.timestamp || type === types.date) {
    const parts = new Fields(fields.take(fields.int(1)))
    if (parts.isDone) return '0000-00-00'
    const day = `${String(parts.int(2)).padStart(4, '0')}-${two(parts.int(1))}-${two(parts.int(1))}`
    return parts.isDone
      ? type === types.date
        ? day
        : `${day} 00:00:00`
      : `${day} ${two(parts.int(1))}:${two(parts.int(1))}:${two(parts.int(1))}`
  }
  if (type === types.time) {
    const parts = new Fields(fields.take(fields.int(1)))
    if (parts.isDone) return '00:00:00'
    const sign = parts.int(1) === 1 ? '-' : ''
    const days = parts.int(4)
    return `${sign}${two(days * 24 + parts.int(1))}:${two(parts.int(1))}:${two(parts.int(1))}`
  }
  return decoder.decode(fields.sized())
}
