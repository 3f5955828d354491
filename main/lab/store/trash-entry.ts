import { lstatSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { trashLimits, type TrashEntry } from '../../../preload/contract/trash.ts'
import { writePrivate } from './lab-file.ts'

/** Version of an entry's folder; see docs/contributors/storage-format.md. */
const entryFormat = 1
const keptMs = trashLimits.days * 24 * 60 * 60 * 1000

export interface TrashLabel {
  readonly kind: string
  readonly title: string
  /** JSON that the kind's way back needs. */
  readonly details?: Readonly<Record<string, unknown>>
}

/** `entry.json`. */
export interface EntryFile extends TrashLabel {
  readonly deletedAt: number
  readonly bytes: number
  /** Its content was removed early, to make room. */
  readonly dropped?: boolean
}

export interface StoredEntry extends TrashEntry, EntryFile {
  /** A newer release wrote it, so this one leaves it alone. */
  readonly isNewer?: boolean
}

export const contentOf = (folder: string): string => join(folder, 'content')

export function writeEntry(folder: string, { kind, title, details, deletedAt, bytes, dropped }: EntryFile): void {
  const file = { format: entryFormat, kind, title, details, deletedAt, bytes, dropped }
  writePrivate(join(folder, 'entry.json'), `${JSON.stringify(file, null, 2)}\n`, true)
}

/** Returns undefined for a folder that is gone, or whose content has not arrived or has been taken back. */
export function readEntry(folder: string, id: string): StoredEntry | undefined {
  const stats = lstatSync(folder, { throwIfNoEntry: false })
  if (!stats?.isDirectory()) return undefined
  const hasContent = lstatSync(contentOf(folder), { throwIfNoEntry: false }) !== undefined
  const { format, kind, title, details, deletedAt, bytes, dropped } = parse(join(folder, 'entry.json'))
  const isValid =
    format === entryFormat &&
    typeof kind === 'string' &&
    typeof title === 'string' &&
    isCount(deletedAt) &&
    isCount(bytes)
  const isNewer = typeof format === 'number' && format > entryFormat
  if (!hasContent && !isNewer && !(isValid && dropped)) return undefined
  if (isValid) return { id, kind, title, details, deletedAt, expiresAt: deletedAt + keptMs, bytes, dropped }
  const changedAt = Math.round(stats.mtimeMs)
  return {
    id,
    kind: 'unreadable',
    title: typeof title === 'string' ? title : 'Unreadable entry',
    deletedAt: changedAt,
    expiresAt: changedAt + keptMs,
    bytes: 0,
    isNewer,
    problem: isNewer
      ? 'a newer Orrery stored it; upgrade Orrery to bring it back'
      : `its entry.json is damaged; its files are in ${contentOf(folder)}`,
  }
}

const isCount = (value: unknown): value is number =>
  Number.isInteger(value) && Number(value) >= 0 && Number(value) < 1e15

function parse(path: string): Partial<EntryFile> & { readonly format?: unknown } {
  try {
    return (JSON.parse(readFileSync(path, 'utf8')) as Partial<EntryFile> | null) ?? {}
  } catch {
    return {}
  }
}
