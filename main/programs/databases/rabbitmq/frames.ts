import type { ByteStream } from '../../network/byte-stream.ts'
import { writeMethod, type Method } from './methods.ts'
import { AmqpWriter } from './field-table.ts'

export const frameMethod = 1
export const frameHeader = 2
export const frameBody = 3
export const frameHeartbeat = 8
const frameEnd = 0xce
/** Size of a frame's header and end marker, in bytes. */
const frameOverhead = 8

export const protocolHeader = Uint8Array.of(65, 77, 81, 80, 0, 0, 9, 1)

export interface Frame {
  readonly type: number
  readonly channel: number
  /** Valid only until the next frame is read. Copy it to keep it longer. */
  readonly payload: Uint8Array
}

/** The input is not a valid frame, or exceeds the negotiated frame size. */
export class FrameError extends Error {}

const shownMax = 100

/** Formats bytes as an Erlang binary, such as `<<"abc">>` or `<<0,9,1>>`. */
export function erlangBinary(bytes: Uint8Array): string {
  const few = bytes.subarray(0, shownMax)
  const isText = few.length > 0 && few.every((byte) => byte >= 32 && byte < 127)
  const more = bytes.length > shownMax ? '...' : ''
  return isText
    ? `<<"${String.fromCharCode(...few).replace(/["\\]/g, '\\$&')}${more}">>`
    : `<<${few.join(',')}${more}>>`
}

/** Splits a byte stream into AMQP frames. */
export class FrameReader {
  readonly #stream: ByteStream
  #bytes: Uint8Array = new Uint8Array(0)
  /** Maximum frame size in bytes, including the header and end marker. */
  frameMax: number

  constructor(stream: ByteStream, frameMax: number) {
    this.#stream = stream
    this.frameMax = frameMax
  }

  /** Reads exactly `count` bytes. Returns undefined if the stream ends first. */
  async take(count: number): Promise<Uint8Array | undefined> {
    if (this.#bytes.length < count) {
      const parts = [this.#bytes]
      let length = this.#bytes.length
      while (length < count) {
        const more = await this.#stream.read()
        if (!more) return undefined
        parts.push(more)
        length += more.length
      }
      const whole = new Uint8Array(length)
      let at = 0
      for (const part of parts) {
        whole.set(part, at)
        at += part.length
      }
      this.#bytes = whole
    }
    const taken = this.#bytes.subarray(0, count)
    this.#bytes = this.#bytes.subarray(count)
    return taken
  }

  /** Reads the next frame. Returns undefined at the end of the stream. Throws FrameError. */
  async next(): Promise<Frame | undefined> {
    const head = await this.take(7)
    if (!head) return undefined
    const type = head[0]!
    const channel = head[1]! * 256 + head[2]!
    const size = ((head[3]! << 24) | (head[4]! << 16) | (head[5]! << 8) | head[6]!) >>> 0
    if (size > this.frameMax - frameOverhead)
      throw new FrameError(
        `type ${type}, all octets = <<>>: {frame_too_large,${size},${this.frameMax - frameOverhead}}`,
      )
    const rest = await this.take(size + 1)
    if (!rest) return undefined
    if (rest[size] !== frameEnd)
      throw new FrameError(
        `type ${type}, all octets = ${erlangBinary(rest.subarray(0, size))}: {invalid_frame_end_marker,${rest[size]}}`,
      )
    return { type, channel, payload: rest.subarray(0, size) }
  }
}

function putFrame(writer: AmqpWriter, type: number, channel: number, payload: Uint8Array): void {
  writer.octet(type)
  writer.short(channel)
  writer.long(payload.length)
  writer.bytes(payload)
  writer.octet(frameEnd)
}

export function methodFrame(channel: number, method: Method): Uint8Array {
  const payload = writeMethod(method)
  const writer = new AmqpWriter(payload.length + frameOverhead)
  putFrame(writer, frameMethod, channel, payload)
  return writer.done()
}

/**
 * Encodes a method frame, a content header frame and as many body frames as the message needs. `properties` holds the
 * already encoded property flags and property list.
 */
export function contentFrames(
  channel: number,
  method: Method,
  properties: Uint8Array,
  body: Uint8Array,
  frameMax: number,
): Uint8Array {
  const payload = writeMethod(method)
  const writer = new AmqpWriter(payload.length + properties.length + body.length + 64)
  putFrame(writer, frameMethod, channel, payload)
  const header = new AmqpWriter(properties.length + 12)
  header.short(60)
  header.short(0)
  header.longlong(BigInt(body.length))
  header.bytes(properties)
  putFrame(writer, frameHeader, channel, header.done())
  const room = frameMax - frameOverhead
  for (let at = 0; at < body.length; at += room) putFrame(writer, frameBody, channel, body.subarray(at, at + room))
  return writer.done()
}

export const heartbeatFrame = Uint8Array.of(frameHeartbeat, 0, 0, 0, 0, 0, 0, frameEnd)
