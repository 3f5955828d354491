import { readFileSync } from 'node:fs'
import type { DiskFiles } from './disk-files.node.ts'
import { ChangeSet, lengthOf } from './file-change.ts'
import type { LogPosition, RedoRecord } from './redo-records.node.ts'

/** Throws if records are missing from a log, because replaying the rest would roll newer files back. */
export function requireAllRecords(
  records: readonly RedoRecord[],
  applied: LogPosition | undefined,
  files: DiskFiles,
): void {
  let last: LogPosition | undefined
  for (const { position } of records) {
    if (last && position?.log === last.log && position.serial !== last.serial + 1)
      throw new Error(`records are missing after number ${last.serial}`)
    last = position
  }
  if (last && applied?.log === last.log) {
    if (applied.serial > last.serial)
      throw new Error(`it has lost its end: its last record is ${last.serial}, but ${applied.serial} were written`)
    return
  }
  const ahead = fileAheadOf(records, files)
  if (ahead) throw new Error(`it has lost its end: ${ahead} is newer`)
}

/** For logs without positions, from release 0.3.0: finds a file that holds all that was logged for it, and more. */
function fileAheadOf(records: readonly RedoRecord[], files: DiskFiles): string | undefined {
  const changes = records.flatMap((record) => record.changes)
  const longest = new Map<string, number>()
  for (const { disk, path, offset, chunks } of changes)
    longest.set(`${disk}/${path}`, Math.max(longest.get(`${disk}/${path}`) ?? 0, offset + lengthOf(chunks)))
  for (const { disk, path, offset, chunks } of new ChangeSet().addAll(changes)) {
    const name = `${disk}/${path}`
    if (!files.exists(disk) || (files.of(disk).lengthOf(path) ?? 0) <= longest.get(name)!) continue
    const logged = Buffer.concat(chunks)
    const stored = readFileSync(files.of(disk).locate(path)).subarray(offset, offset + logged.length)
    if (logged.length > 0 && logged.equals(stored)) return name
  }
  return undefined
}
