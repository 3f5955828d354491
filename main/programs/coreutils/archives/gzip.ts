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
  for (let at = 0; at < bytes.length; at++) crc = table[(crc ^ bytes[at]!) & 0xff]! ^ (crc >>> 8)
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

export type GzipProblem =
  'not-gzip' | 'truncated' | 'format' | 'crc' | 'length' | 'trailing-garbage' | 'too-large' | 'too-many-members'

export interface Expanded<Problem = GzipProblem> {
  /** What could be read before the problem. Empty past a limit. */
  readonly bytes: Uint8Array
  readonly problem?: Problem
}

/** A file with more is refused, since each member costs a new decompressor, however short it is. */
export const membersMax = 10_000
const trailerBytes = 8

/** Decompresses and verifies all members of a gzip file. */
export function readGzip(bytes: Uint8Array, lengthMax: number): Expanded {
  const parts: Uint8Array[] = []
  const result = (problem?: GzipProblem): Expanded => ({
    bytes: parts.length === 1 ? parts[0]! : joinBytes(parts),
    problem,
  })
  if (!isGzip(bytes)) return result(bytes.length === 0 ? 'truncated' : 'not-gzip')
  let rest = bytes
  while (isGzip(rest)) {
    if (parts.length === membersMax) return { bytes: new Uint8Array(), problem: 'too-many-members' }
    if (rest.length > 2 && rest[2] !== 8) return result('format')
    const start = headerLength(rest)
    const member = inflate(rest.subarray(start), lengthMax)
    if (member.problem === 'too-large') return member
    parts.push(member.bytes)
    lengthMax -= member.bytes.length
    if (member.problem) return result(member.problem)
    const end = start + member.consumed
    if (end + trailerBytes > rest.length) return result('truncated')
    const trailer = new DataView(rest.buffer, rest.byteOffset + end, trailerBytes)
    if (trailer.getUint32(0, true) !== crc32(member.bytes)) return result('crc')
    if (trailer.getUint32(4, true) !== member.bytes.length) return result('length')
    rest = rest.subarray(end + trailerBytes)
  }
  return result(rest.some((byte) => byte !== 0) ? 'trailing-garbage' : undefined)
}

/** Decompresses a gzip file. Returns undefined if it is corrupt, truncated or expands past `lengthMax` bytes. */
export function gunzip(bytes: Uint8Array, lengthMax: number): Uint8Array | undefined {
  const { bytes: plain, problem } = readGzip(bytes, lengthMax)
  return problem === undefined || problem === 'trailing-garbage' ? plain : undefined
}

function headerLength(bytes: Uint8Array): number {
  const flags = bytes[3] ?? 0
  let at = 10
  if (flags & 4) at += 2 + (bytes[at] ?? 0) + (bytes[at + 1] ?? 0) * 256
  for (const flag of [8, 16]) if (flags & flag) while (at < bytes.length && bytes[at++] !== 0);
  return flags & 2 ? at + 2 : at
}

/** Input is fed in chunks so that decompression stops soon after the output passes its limit. */
const chunkBytes = 16_384

/** fflate has no public way to tell where a stream ends. Its own Gunzip reads these fields. */
interface InflateState {
  /** Whether the block is the final one, its code table until it ends, and the bits used of the first pending byte. */
  readonly s: { readonly f?: number; readonly l?: unknown; readonly p: number }
  /** The pending input. */
  readonly p: Uint8Array
}

/** Raw DEFLATE (RFC 1951). `consumed` is the length of the stream, if it is whole. */
export function inflate(
  bytes: Uint8Array,
  lengthMax: number,
): Expanded<'truncated' | 'format' | 'too-large'> & { readonly consumed: number } {
  const parts: Uint8Array[] = []
  let length = 0
  const stream = new Inflate((part) => {
    parts.push(part)
    length += part.length
  })
  for (let at = 0; at < bytes.length;) {
    const chunk = bytes.subarray(at, at + chunkBytes)
    at += chunk.length
    try {
      stream.push(chunk)
    } catch {
      return { bytes: joinBytes(parts), problem: 'format', consumed: at }
    }
    if (length > lengthMax) return { bytes: new Uint8Array(), problem: 'too-large', consumed: at }
    const { s: block, p: pending } = stream as unknown as InflateState
    if (block.f && !block.l) return { bytes: joinBytes(parts), consumed: at - pending.length + Math.ceil(block.p / 8) }
  }
  return { bytes: joinBytes(parts), problem: 'truncated', consumed: bytes.length }
}
