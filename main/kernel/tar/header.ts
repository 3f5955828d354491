/** The 512-byte tar header, as POSIX ustar defines it, with GNU's base-256 numbers. */
import { decodeBytes, encodeBytes } from '../byte-text.ts'

export const blockBytes = 512

export const typeFlags = { file: '0', hardlink: '1', symlink: '2', directory: '5' } as const
export type TarType = keyof typeof typeFlags

export interface TarAttributes<Type = TarType> {
  readonly name: string
  readonly type: Type
  /** Permission bits. */
  readonly mode: number
  readonly uid?: number
  readonly gid?: number
  readonly user?: string
  readonly group?: string
  readonly modifiedMs: number
  /** The target of a link. */
  readonly target?: string
}

export interface TarHeader<Type = TarType> extends TarAttributes<Type> {
  readonly size: number
}

export interface TarEntry<Type = TarType> extends TarAttributes<Type> {
  readonly bytes: Uint8Array
}

/** A header block's fields. Its `type` is the type flag. */
export type RawHeader = TarHeader<string>

type Field = readonly [offset: number, length: number]

/** The room for a name or a link target. Longer ones need an extended header. */
export const nameBytesMax = 100

const fields = {
  name: [0, nameBytesMax],
  mode: [100, 8],
  uid: [108, 8],
  gid: [116, 8],
  size: [124, 12],
  mtime: [136, 12],
  checksum: [148, 8],
  type: [156, 1],
  target: [157, nameBytesMax],
  magic: [257, 6],
  version: [263, 2],
  user: [265, 32],
  group: [297, 32],
  prefix: [345, 155],
} as const satisfies Record<string, Field>

const magic = 'ustar'
const space = 0x20
const base256Marker = 0x80

/** The number of zeros that fill the last block after `size` bytes. */
export const paddingBytes = (size: number): number => (blockBytes - (size % blockBytes)) % blockBytes

/** Whether the bytes start like a POSIX or GNU archive. */
export const hasTarMagic = (bytes: Uint8Array): boolean => textAt(bytes, fields.magic).startsWith(magic)

/** Decodes the text before the first NUL. */
export function terminatedText(bytes: Uint8Array): string {
  const end = bytes.indexOf(0)
  return decodeBytes(end < 0 ? bytes : bytes.subarray(0, end))
}

/** Undefined if the block is short, its checksum is wrong or a number is malformed. */
export function decodeHeader(block: Uint8Array): RawHeader | undefined {
  if (block.length < blockBytes) return undefined
  const stored = numberAt(block, fields.checksum)
  // Some old programs summed signed bytes.
  if (stored !== checksum(block) && stored !== checksum(new Int8Array(block))) return undefined
  const numbers = {
    mode: numberAt(block, fields.mode),
    uid: numberAt(block, fields.uid),
    gid: numberAt(block, fields.gid),
    size: numberAt(block, fields.size),
    modifiedMs: numberAt(block, fields.mtime) * 1000,
  }
  if (Object.values(numbers).some(Number.isNaN) || !Number.isSafeInteger(numbers.size) || numbers.size < 0)
    return undefined
  // GNU's magic ends in a space, and its format keeps times where the prefix would be.
  const prefix = textAt(block, fields.magic) === magic ? textAt(block, fields.prefix) : ''
  return {
    ...numbers,
    name: (prefix && `${prefix}/`) + textAt(block, fields.name),
    type: textAt(block, fields.type),
    target: textAt(block, fields.target),
    user: textAt(block, fields.user),
    group: textAt(block, fields.group),
  }
}

/** Cuts off text that is too long for its field. */
export function encodeHeader(header: RawHeader): Uint8Array {
  const block = new Uint8Array(blockBytes)
  for (const key of ['name', 'type', 'target', 'user', 'group'] as const) putText(block, fields[key], header[key] ?? '')
  for (const key of ['uid', 'gid', 'size'] as const) putNumber(block, fields[key], header[key] ?? 0)
  putNumber(block, fields.mode, header.mode & 0o7777)
  putNumber(block, fields.mtime, header.modifiedMs / 1000)
  putText(block, fields.magic, magic)
  putText(block, fields.version, '00')
  putText(block, fields.checksum, `${checksum(block).toString(8).padStart(6, '0')}\0 `)
  return block
}

/** The sum of all bytes, counting the checksum field as spaces. */
function checksum(block: Uint8Array | Int8Array): number {
  const [offset, length] = fields.checksum
  let sum = 0
  for (let at = 0; at < blockBytes; at++) sum += at >= offset && at < offset + length ? space : block[at]!
  return sum
}

function textAt(block: Uint8Array, [offset, length]: Field): string {
  return terminatedText(block.subarray(offset, offset + length))
}

/** NaN if the field is malformed. */
function numberAt(block: Uint8Array, [offset, length]: Field): number {
  const bytes = block.subarray(offset, offset + length)
  if (bytes[0]! & base256Marker) {
    const bits = bytes.reduce((value, byte) => (value << 8n) | BigInt(byte), 0n)
    return Number(BigInt.asIntN(8 * length - 1, bits))
  }
  const digits = /^[ \0]*([0-7]*) *(?:\0|$)/.exec(decodeBytes(bytes))?.[1]
  return digits === undefined ? NaN : parseInt(digits || '0', 8)
}

function putText(block: Uint8Array, [offset, length]: Field, text: string): void {
  block.set(encodeBytes(text).subarray(0, length), offset)
}

function putNumber(block: Uint8Array, field: Field, value: number): void {
  const [offset, length] = field
  let rest = Math.max(0, Math.floor(value))
  const octal = rest.toString(8).padStart(length - 1, '0')
  if (octal.length <= length) return putText(block, field, octal)
  for (let at = offset + length - 1; at > offset; at--, rest = Math.floor(rest / 256)) block[at] = rest % 256
  block[offset] = base256Marker
}
