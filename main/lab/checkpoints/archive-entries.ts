/** Decides which paths an exported lab may hold, and which of a lab's files go into an export. */
import { lstat, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { archiveLimits } from '../../../preload/contract/checkpoints.ts'
import { revisionFloorFile } from '../../cluster-thread/storage-layout.ts'
import { isGitPath } from '../../kernel/git-folder.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { labNameProblem } from '../host/paths.ts'
import { walk } from '../store/folders.ts'
import { inertGitConfig, isGitConfig, isGitHistory, isSampleHook } from './archive-git.ts'

const topFiles = ['lab.json', revisionFloorFile]
const topFolders = ['disks', 'workspace']
/** Names that leave the folder, or address a device or stream on some OS. */
const unsafeName = /^$|[\\:\p{Cc}]|[. ]$|^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/iu

/** The names below the state that a path belongs to: the lab's own, or a checkpoint. */
const namesInState = (names: readonly string[]): readonly string[] =>
  names[0] === 'checkpoints' ? names.slice(2) : names

export function isAllowed(path: string, isFile: boolean): boolean {
  const all = path.split('/')
  const names = namesInState(all)
  if (names.join('/').length > 1024 || names.length > 40 || all.some((name) => unsafeName.test(name))) return false
  if (names !== all && all.length > 1 && labNameProblem(all[1]!)) return false
  if (names.length === 0) return !isFile
  if (!(isFile && names.length === 1 ? topFiles : topFolders).includes(names[0]!)) return false
  const git = names.findIndex(isGitPath)
  if (git < 0) return true
  const inside = names.slice(git + 1)
  if (names[0] !== 'workspace' || names[git] !== '.git' || inside.some(isGitPath)) return false
  // A file named .git points at a repository somewhere else.
  return inside.length === 0 ? !isFile : isGitHistory(inside.join('/'), isFile)
}

/** Whether an import reads this allowed file into memory. */
export const isReadWhole = (path: string): boolean => namesInState(path.split('/')).length === 1 || isGitConfig(path)

const isWithinLimits = (bytes: number, entries: number): boolean =>
  bytes <= archiveLimits.bytes && entries <= archiveLimits.entries

export function checkSize(bytes: number, entries: number): void {
  if (isWithinLimits(bytes, entries)) return
  throw new LabUsageError(
    `an exported lab holds at most ${archiveLimits.bytes / 1024 ** 3} GiB in ${archiveLimits.entries} files`,
  )
}

export interface ArchiveEntry {
  readonly name: string
  readonly type: 'file' | 'directory'
  readonly size: number
  readonly mode: number
  readonly modifiedMs: number
  /** The path of the file, or the bytes that take its place. */
  readonly content: string | Uint8Array
}

interface Selection {
  readonly entries: readonly ArchiveEntry[]
  readonly skipped: readonly string[]
}

/**
 * Selects a state's files, and then its repositories and the `checkpoints` folders, in that order. Each of those is
 * left out whole if it no longer fits, so that history never makes a lab too large to export.
 */
export async function selectEntries(state: string, checkpoints: ReadonlyMap<string, string>): Promise<Selection> {
  const own = await entriesBelow(state, '')
  const repositoryOf = ({ name }: ArchiveEntry): string | undefined => /^.*?\/\.git(?=\/|$)/.exec(name)?.[0]
  // lab.json comes first, so a reader learns the format version before it meets anything unknown.
  let entries = own.entries
    .filter((entry) => !repositoryOf(entry))
    .sort((a, b) => Number(b.name === 'lab.json') - Number(a.name === 'lab.json'))
  const skipped = new Set(own.skipped)
  checkSize(bytesOf(entries), entries.length)
  const addIfRoom = (name: string, group: Selection): void => {
    const together = [...entries, ...group.entries]
    if (!isWithinLimits(bytesOf(together), together.length)) return void skipped.add(name)
    entries = together
    // What the lab itself lacks was reported once already.
    for (const path of group.skipped) if (!skipped.has(path.slice(name.length + 1))) skipped.add(path)
  }
  for (const name of new Set(own.entries.flatMap((entry) => repositoryOf(entry) ?? [])))
    addIfRoom(name, { entries: own.entries.filter((entry) => repositoryOf(entry) === name), skipped: [] })
  for (const [checkpoint, folder] of checkpoints) {
    const name = `checkpoints/${checkpoint}`
    if (!isAllowed(name, false)) {
      skipped.add(name)
      continue
    }
    const below = await entriesBelow(folder, `${name}/`)
    addIfRoom(name, { ...below, entries: [await entryOf(name, folder), ...below.entries] })
  }
  return { entries, skipped: [...skipped] }
}

const bytesOf = (entries: readonly ArchiveEntry[]): number => entries.reduce((sum, { size }) => sum + size, 0)

async function entriesBelow(folder: string, prefix: string): Promise<Selection> {
  const entries: ArchiveEntry[] = []
  const skipped: string[] = []
  for await (const [path, found] of walk(folder)) {
    const name = prefix + path
    if (isSampleHook(name) || (skipped.length > 0 && name.startsWith(`${skipped.at(-1)}/`))) continue
    const isPacked = (found.isFile() || found.isDirectory()) && isAllowed(name, found.isFile())
    if (isPacked) entries.push(await entryOf(name, join(folder, path)))
    if (!isPacked || isGitConfig(name)) skipped.push(name)
  }
  return { entries, skipped }
}

async function entryOf(name: string, path: string): Promise<ArchiveEntry> {
  const stats = await lstat(path)
  const common = { name, mode: stats.mode & 0o700, modifiedMs: stats.mtimeMs }
  if (stats.isDirectory()) return { ...common, type: 'directory', size: 0, content: path }
  if (!isGitConfig(name)) return { ...common, type: 'file', size: stats.size, content: path }
  const content = Buffer.from(inertGitConfig(await readFile(path, 'utf8')))
  return { ...common, type: 'file', size: content.length, content }
}
