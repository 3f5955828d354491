import type { ByteStream } from '../network/byte-stream.ts'

/** Reading and writing the packets of binary protocols. */

const decoder = new TextDecoder()

/** Buffers a byte stream so that callers can read an exact number of bytes. */
export class ExactReader {
  readonly #stream: { read(): Promise<Uint8Array | undefined> }
  #bytes: Uint8Array = new Uint8Array(0)

  constructor(stream: Pick<ByteStream, 'read'>) {
    this.#stream = stream
  }

  /** Returns the next `count` bytes without consuming them, or undefined if the stream ends first. */
  async peek(count: number): Promise<Uint8Array | undefined> {
    if (this.#bytes.length < count) {
      const parts = [this.#bytes]
      let length = this.#bytes.length
      while (length < count) {
        const part = await this.#stream.read()
        if (!part) return undefined
        parts.push(part)
        length += part.length
      }
      this.#bytes = new Uint8Array(length)
      let at = 0
      for (const part of parts) {
        this.#bytes.set(part, at)
        at += part.length
      }
    }
    return this.#bytes.subarray(0, count)
  }

  async take(count: number): Promise<Uint8Array | undefined> {
    const taken = await this.peek(count)
    if (taken) this.#bytes = this.#bytes.subarray(count)
    return taken
  }
}

/** Reads the fields of a binary packet in order. Throws RangeError if the packet is too short. */
export class PacketReader {
  readonly #bytes: Uint8Array
  readonly #view: DataView
  readonly #littleEndian: boolean
  #at = 0

  constructor(bytes: Uint8Array, littleEndian = false) {
    this.#bytes = bytes
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
    this.#littleEndian = littleEndian
  }

  get left(): number {
    return this.#bytes.length - this.#at
  }

  u8(): number {
    return this.#view.getUint8(this.#step(1))
  }
  u16(): number {
    return this.#view.getUint16(this.#step(2), this.#littleEndian)
  }
  u32(): number {
    return this.#view.getUint32(this.#step(4), this.#littleEndian)
  }
  i32(): number {
    return this.#view.getInt32(this.#step(4), this.#littleEndian)
  }
  i64(): bigint {
    return this.#view.getBigInt64(this.#step(8), this.#littleEndian)
  }
  f32(): number {
    return this.#view.getFloat32(this.#step(4), this.#littleEndian)
  }
  f64(): number {
    return this.#view.getFloat64(this.#step(8), this.#littleEndian)
  }
  take(count: number): Uint8Array {
    if (count < 0 || count > this.left) throw new RangeError(`expected ${count} bytes, but only ${this.left} remain`)
    const at = this.#step(count)
    return this.#bytes.subarray(at, at + count)
  }
  text(count: number = this.left): string {
    return decoder.decode(this.take(count))
  }
  zeroEnded(): string {
    const end = this.#bytes.indexOf(0, this.#at)
    if (end < 0) throw new RangeError('unterminated string')
    const text = this.text(end - this.#at)
    this.#at++
    return text
  }

  #step(count: number): number {
    this.#at += count
    return this.#at - count
  }
}
