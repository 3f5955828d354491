/** Writes ustar archives with GNU long names. Image and chart digests depend on the exact bytes. */
import { encodeBytes } from '../byte-text.ts'
import { joinBytes } from '../bytes.ts'
import {
  blockBytes,
  encodeHeader,
  nameBytesMax,
  paddingBytes,
  typeFlags,
  type TarEntry,
  type TarHeader,
} from './header.ts'

export function writeTar(entries: readonly TarEntry[]): Uint8Array {
  const parts = entries.flatMap((entry) => {
    const size = entry.bytes.length
    return [...headerBlocks({ ...entry, size }), entry.bytes, padding(size)]
  })
  return joinBytes([...parts, endOfArchive()])
}

/** What precedes an entry's content. To stream an archive, follow it with the content and its `padding`. */
export function headerBlocks(header: TarHeader): Uint8Array[] {
  const owner = header.user === undefined ? undefined : 'root'
  return [
    ...longName('L', header.name, owner),
    ...longName('K', header.target ?? '', owner),
    encodeHeader({ ...header, type: typeFlags[header.type] }),
  ]
}

export const padding = (size: number): Uint8Array => new Uint8Array(paddingBytes(size))

export const endOfArchive = (): Uint8Array => new Uint8Array(2 * blockBytes)

/** The extra entry that holds a name (L) or link target (K) that is too long for the header. */
function longName(type: 'L' | 'K', name: string, owner: string | undefined): Uint8Array[] {
  const bytes = encodeBytes(`${name}\0`)
  const size = bytes.length
  if (size - 1 <= nameBytesMax) return []
  return [
    encodeHeader({ name: '././@LongLink', type, mode: 0o644, modifiedMs: 0, size, user: owner, group: owner }),
    joinBytes([bytes, padding(size)]),
  ]
}
