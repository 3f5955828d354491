import { decodeBytes } from '../../../kernel/byte-text.ts'
import { crc32, inflate } from './gzip.ts'

/** A damaged zip file. The message is BusyBox's. */
export class ZipError extends Error {}

export interface ZipEntry {
  readonly name: string
  readonly size: number
  readonly mtime: number
  /** The Unix mode with its type bits, or 0. */
  readonly mode: number
  /** The content, or as much of it as could be read. */
  read(lengthMax: number): { readonly bytes: Uint8Array; readonly problem?: string }
}

const signatures = { end: 0x06054b50, central: 0x02014b50, local: 0x04034b50 } as const
const endBytes = 22
const centralBytes = 46
const localBytes = 30

/** The entries of a zip file's central directory, or undefined if it has none. Iteration throws ZipError. */
export function zipEntries(bytes: Uint8Array): Iterable<ZipEntry> | undefined {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const u16 = (at: number): number => view.getUint16(at, true)
  const u32 = (at: number): number => view.getUint32(at, true)
  let end = bytes.length - endBytes
  while (end >= 0 && u32(end) !== signatures.end) end--
  if (end < 0) return undefined

  function entryAt(at: number): ZipEntry {
    const [method, time, day, packed, local] = [u16(at + 10), u16(at + 12), u16(at + 14), u32(at + 20), u32(at + 42)]
    if (local + localBytes > bytes.length) throw new ZipError('short read')
    if (u32(local) !== signatures.local) throw new ZipError('bad archive')
    if (u16(at + 8) & 1) throw new ZipError('zip flag 1 (encryption) is not supported')
    const start = local + localBytes + u16(local + 26) + u16(local + 28)
    const data = bytes.subarray(start, start + packed)
    return {
      name: decodeBytes(bytes.subarray(at + centralBytes, at + centralBytes + u16(at + 28))),
      size: u32(at + 24),
      mtime: Date.UTC(
        1980 + (day >> 9),
        ((day >> 5) & 15) - 1,
        day & 31,
        time >> 11,
        (time >> 5) & 63,
        (time & 31) * 2,
      ),
      mode: u32(at + 38) >>> 16,
      read(lengthMax) {
        if (method !== 0 && method !== 8) throw new ZipError(`unsupported method ${method}`)
        const plain = method === 0 ? { bytes: data.slice(), problem: undefined } : inflate(data, lengthMax)
        if (plain.problem === 'too-large' || plain.bytes.length > lengthMax) throw new ZipError('bad length')
        if (plain.problem) return { bytes: plain.bytes, problem: 'inflate error' }
        return { bytes: plain.bytes, problem: crc32(plain.bytes) === u32(at + 16) ? undefined : 'crc error' }
      },
    }
  }

  return (function* () {
    for (let left = u16(end + 10), at = u32(end + 16); left > 0; left--) {
      if (at + centralBytes > bytes.length || u32(at) !== signatures.central) throw new ZipError('corrupted data')
      yield entryAt(at)
      at += centralBytes + u16(at + 28) + u16(at + 30) + u16(at + 32)
    }
  })()
}
