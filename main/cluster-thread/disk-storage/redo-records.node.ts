import { crc32 } from 'node:zlib'
import { withFields } from '../../kernel/with-fields.ts'
import { lengthOf, type FileChange } from './file-change.ts'

/** A record's place in a log. A log lasts from a start without one to the next orderly stop. */
export interface LogPosition {
  readonly log: string
  readonly serial: number
}

/** Changes that become durable together or not at all. */
export interface RedoRecord {
  /** The latest lab time that had been stored. */
  readonly clock: number
  /** Absent in the records of release 0.3.0. */
  readonly position?: LogPosition | undefined
  readonly changes: readonly FileChange[]
}

interface Header extends Omit<RedoRecord, 'changes'> {
  readonly changes: readonly (Omit<FileChange, 'chunks'> & { readonly length: number })[]
}

const magic = Buffer.from('REDO')
/** A record's frame: magic, checksum, header length and content length. */
const frameBytes = 16

/** The checksum is seeded with the record's offset, so that a file's contents cannot pass for a record. */
export function encodeRecord({ clock, position, changes }: RedoRecord, offset: number): Buffer {
  const described = changes.map(({ chunks, ...change }) => withFields(change, { length: lengthOf(chunks) }))
  const header = Buffer.from(JSON.stringify({ clock, position, changes: described } satisfies Header))
  const bytes = Buffer.concat([magic, Buffer.allocUnsafe(12), header, ...changes.flatMap(({ chunks }) => chunks)])
  bytes.writeUInt32BE(header.length, 8)
  bytes.writeUInt32BE(bytes.length - frameBytes - header.length, 12)
  bytes.writeUInt32BE(crc32(bytes.subarray(8), offset), 4)
  return bytes
}

/** Records are flushed one at a time, so only the last can be torn. Throws if an intact one follows a bad one. */
export function decodeRecords(file: Uint8Array): RedoRecord[] {
  const bytes = Buffer.from(file.buffer, file.byteOffset, file.length)
  const records: RedoRecord[] = []
  let at = 0
  for (let end = endOfRecord(bytes, at); end !== undefined; at = end, end = endOfRecord(bytes, at))
    records.push(decode(bytes.subarray(at, end)))
  for (let later = bytes.indexOf(magic, at + 1); later >= 0; later = bytes.indexOf(magic, later + 1))
    if (endOfRecord(bytes, later) !== undefined) throw new Error(`checksum mismatch at byte ${at}`)
  return records
}

function endOfRecord(bytes: Buffer, at: number): number | undefined {
  if (at + frameBytes > bytes.length || !magic.equals(bytes.subarray(at, at + 4))) return undefined
  const end = at + frameBytes + bytes.readUInt32BE(at + 8) + bytes.readUInt32BE(at + 12)
  return end <= bytes.length && crc32(bytes.subarray(at + 8, end), at) === bytes.readUInt32BE(at + 4) ? end : undefined
}

function decode(record: Buffer): RedoRecord {
  let at = frameBytes + record.readUInt32BE(8)
  const header = JSON.parse(record.toString('utf8', frameBytes, at)) as Header
  const changes = header.changes.map(({ length, ...change }) => {
    // Validate the paths, because an imported lab may contain a log.
    const paths = [change.path, change.source ?? change.path]
    const isValid = isDiskName(change.disk) && paths.every(isDiskPath) && [length, change.offset].every(isCount)
    if (!isValid) throw new Error(`invalid change of ${JSON.stringify(`${change.disk}/${change.path}`)}`)
    return { ...change, chunks: [record.subarray(at, (at += length))] }
  })
  const { clock, position } = header
  const isPosition = typeof position?.log === 'string' && /^[\da-f]{16}$/.test(position.log) && isCount(position.serial)
  return { clock, position: isPosition ? position : undefined, changes }
}

export const isDiskName = (name: unknown): boolean => typeof name === 'string' && /^\w[-.\w]*$/.test(name)
const isDiskPath = (path: unknown): boolean =>
  typeof path === 'string' && path.split(/[/\\]/).every((name) => !['', '.', '..'].includes(name))
const isCount = (value: number): boolean => Number.isSafeInteger(value) && value >= 0
