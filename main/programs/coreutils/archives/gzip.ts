import { Inflate } from 'fflate/browser'
import { joinBytes } from '../../../kernel/bytes.ts'

/**
 * gzip (RFC 1952) for programs. Writes only stored blocks, so output is not compressed; reads any valid gzip stream.
 */

let crcTable: Uint32Array | undefined

/** CRC-32 as used by gzip, zip and Ethernet. `seed` is the CRC of the preceding data. */
export function crc32(bytes: Uint8Array, seed = 0): number {
  const table = (crcTable ??= Uint32Array.from({ length: 256 }, (_, byte) => {
    let crc = byte
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1
    return crc >>> 0
  }))
  let crc = ~seed
  for (const byte of bytes) crc = table[(crc ^ byte) & 0xff]! ^ (crc >>> 8)
  return ~crc >>> 0
}

const storedMax = 0xffff

/** Writes one gzip member incrementally: call `begin`, then `wrap` for each chunk, then `end`. */
export class GzipWriter {
  #crc = 0
  #length = 0

  begin(): Uint8Array {
    return Uint8Array.of(0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3)
  }

  wrap(bytes: Uint8Array): Uint8Array {
    this.#crc = crc32(bytes, this.#crc)
    this.#length = (this.#length + bytes.length) >>> 0
    const parts: Uint8Array[] = []
    for (let at = 0; at < bytes.length; at += storedMax) {
      const part = bytes.subarray(at, at + storedMax)
      parts.push(
        Uint8Array.of(0, part.length & 0xff, part.length >>> 8, ~part.length & 0xff, (~part.length >>> 8) & 0xff),
        part,
      )
    }
    return joinBytes(parts)
  }

  end(): Uint8Array {
    const tail = new DataView(new ArrayBuffer(13))
    tail.setUint8(0, 1)
    tail.setUint16(3, storedMax, true)
    tail.setUint32(5, this.#crc, true)
    tail.setUint32(9, this.#length, true)
    return new Uint8Array(tail.buffer)
  }
}

export function isGzip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x1f && bytes[1] === 0x8b
}

/** Decompresses one gzip member. Returns undefined if it is corrupt, truncated or expands past `lengthMax` bytes. */
export function gunzip(bytes: Uint8Array, lengthMax: number): Uint8Array | undefined {
  if (!isGzip(bytes) || bytes[2] !== 8) return undefined
  const flags = bytes[3]!
  let at = 10
  if (flags & 4) at += 2 + bytes[at]! + bytes[at + 1]! * 256
  for (const flag of [8, 16]) if (flags & flag) while (at < bytes.length && bytes[at++] !== 0);
  if (flags & 2) at += 2
  return inflate(bytes.subarray(at), lengthMax)
}

/** Input is fed in chunks so that decompression stops soon after the output passes its limit. */
const chunkBytes = 16_384

/** Raw DEFLATE (RFC 1951); undefined if it is damaged, truncated or expands past `lengthMax`. */
export function inflate(bytes: Uint8Array, lengthMax: number): Uint8Array | undefined {
  if (bytes.length === 0) return undefined
  const parts: Uint8Array[] = []
  let length = 0
  const stream = new Inflate((part) => {
    parts.push(part)
    length += part.length
  })
  try {
    for (let at = 0; at < bytes.length && length <= lengthMax; at += chunkBytes)
      stream.push(bytes.subarray(at, at + chunkBytes), at + chunkBytes >= bytes.length)
  } catch {
    return undefined
  }
  return length > lengthMax ? undefined : joinBytes(parts)
}
