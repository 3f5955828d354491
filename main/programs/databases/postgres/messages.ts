import { joinBytes } from '../../../kernel/bytes.ts'

/** PostgreSQL's frontend/backend protocol, version 3: framing and the parts of messages that both sides need. */

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/** A protocol message: its type byte ('' for startup messages, which have none) and the body after the length field. */
export interface Message {
  readonly type: string
  readonly body: Uint8Array
}

/** Maximum message size, so that a client cannot exhaust memory. */
const longestMessage = 64 * 1_048_576
const longestStart = 10_000

/** Thrown for a malformed message. */
export class ProtocolError extends Error {}

/** Splits a byte stream into protocol messages. */
export class MessageReader {
  readonly #stream: { read(): Promise<Uint8Array | undefined> }
  #parts: Uint8Array[] = []
  #held = 0

  constructor(stream: { read(): Promise<Uint8Array | undefined> }) {
    this.#stream = stream
  }

  /** Reads the next message. Returns undefined at the end of the stream. Throws ProtocolError. */
  async next(isStart = false): Promise<Message | undefined> {
    const head = isStart ? 4 : 5
    const start = await this.#take(head)
    if (!start) return undefined
    const length = readInt(start, head - 4)
    if (length < 4 || length > (isStart ? longestStart : longestMessage))
      throw new ProtocolError('invalid message length')
    const body = await this.#take(length - 4)
    return body && { type: isStart ? '' : String.fromCharCode(start[0]!), body }
  }

  async #take(length: number): Promise<Uint8Array | undefined> {
    while (this.#held < length) {
      const more = await this.#stream.read()
      if (!more) return undefined
      this.#parts.push(more)
      this.#held += more.length
    }
    const all = joinBytes(this.#parts)
    this.#parts = all.length === length ? [] : [all.subarray(length)]
    this.#held -= length
    return all.subarray(0, length)
  }
}

export function readInt(bytes: Uint8Array, at: number): number {
  return (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!
}

function readShort(bytes: Uint8Array, at: number): number {
  return (bytes[at]! << 8) | bytes[at + 1]!
}

export function int(value: number): Uint8Array {
  return Uint8Array.of(value >>> 24, value >>> 16, value >>> 8, value)
}

/** Encodes a NUL-terminated string. */
export function text(value: string): Uint8Array {
  return encoder.encode(`${value}\0`)
}

/** Decodes a sequence of NUL-terminated strings. */
export function textsOf(bytes: Uint8Array): string[] {
  return decoder.decode(bytes).split('\0')
}

export function message(type: string, ...parts: readonly (Uint8Array | string)[]): Uint8Array {
  const body = parts.map((part) => (typeof part === 'string' ? encoder.encode(part) : part))
  const length = body.reduce((sum, part) => sum + part.length, 4)
  return joinBytes([encoder.encode(type), int(length), ...body])
}

export function query(statement: string): Uint8Array {
  return message('Q', text(statement))
}

/** Iterates over the messages in a buffer. `whole` is the complete message, including its header. */
export function* messagesIn(bytes: Uint8Array): Generator<Message & { readonly whole: Uint8Array }> {
  for (let at = 0; at + 5 <= bytes.length;) {
    const end = at + 1 + readInt(bytes, at + 1)
    yield { type: String.fromCharCode(bytes[at]!), body: bytes.subarray(at + 5, end), whole: bytes.subarray(at, end) }
    at = end
  }
}

/** Fields of an error or notice by their letters: S severity, C SQLSTATE, M message, D detail, H hint, P position. */
export type Report = Readonly<Record<string, string>>

export function reportOf(body: Uint8Array): Report {
  return Object.fromEntries(
    textsOf(body)
      .filter((field) => field !== '')
      .map((field) => [field[0]!, field.slice(1)]),
  )
}

export function report(severity: 'ERROR' | 'FATAL', code: string, words: string): Uint8Array {
  return message('E', ...[`S${severity}`, `V${severity}`, `C${code}`, `M${words}`].map(text), Uint8Array.of(0))
}

export interface Field {
  readonly name: string
  /** The OID of the column's data type. */
  readonly type: number
}

export function fieldsOf(body: Uint8Array): Field[] {
  const fields: Field[] = []
  for (let at = 2, left = readShort(body, 0); left > 0; left--) {
    const end = body.indexOf(0, at)
    fields.push({ name: decoder.decode(body.subarray(at, end)), type: readInt(body, end + 7) })
    at = end + 19
  }
  return fields
}

/** Decodes the values of a DataRow message as strings. */
export function valuesOf(body: Uint8Array): (string | null)[] {
  const values: (string | null)[] = []
  for (let at = 2, left = readShort(body, 0); left > 0; left--) {
    const length = readInt(body, at)
    at += 4
    values.push(length < 0 ? null : decoder.decode(body.subarray(at, at + length)))
    if (length > 0) at += length
  }
  return values
}

/** Quotes a string as a SQL literal. */
export function literal(value: string): string {
  return `E'${value.replace(/\\/g, '\\\\').replace(/'/g, "''")}'`
}

export function identifier(name: string): string {
  return `"${name.replace(/"/g, '""')}"`
}
