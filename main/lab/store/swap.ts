import { existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, renameSync, rmdirSync } from 'node:fs'
import { join } from 'node:path'
import { undoCheckpoint } from '../../../preload/contract/checkpoints.ts'
import { checkNotBusy, isBusy, removePathSync, renamePathSync } from '../../kernel/busy-files.node.ts'
import { privateFolders, walk } from './folders.ts'
import { writePrivate } from './lab-file.ts'
import { trashRestoredState, trashState } from './lab-trash.ts'

/** A restore is committed once the complete new state has been renamed to this folder. */
const restoreFolder = (lab: string): string => join(lab, '.restore')
const undoFolder = (lab: string): string => join(lab, 'checkpoints', undoCheckpoint)
const reasonFile = 'reason.json'

/** Why a lab's state is replaced. */
export interface SwapReason {
  /** Ends the title `Lab "NAME" before …` in Recently deleted. */
  readonly before: string
  /** The replaced state becomes the checkpoint `before-restore`. */
  readonly isRestore?: boolean
}

export interface Swapped {
  /** The entry of Recently deleted that holds the replaced state. */
  readonly undo?: string | undefined
  /** Names the workspace files that were in use, and stay as they are. */
  readonly warning?: string
}

/** Throws BusyFileError if another program holds something that a restore would have to move. */
export async function checkRestorable(lab: string): Promise<void> {
  if (process.platform !== 'win32') return
  const [workspace, undo] = [join(lab, 'workspace'), undoFolder(lab)]
  await checkNotBusy(join(lab, 'lab.json'))
  if (existsSync(workspace) && !isLink(workspace))
    for await (const [path, entry] of walk(workspace)) if (entry.isFile()) await checkNotBusy(join(workspace, path))
  await checkNotBusy(undo)
  if (existsSync(undo)) for await (const [path] of walk(undo)) await checkNotBusy(join(undo, path))
}

/** Replaces the parts of a stopped lab that `staging` has, and moves the old ones into Recently deleted. */
export function commitRestore(lab: string, staging: string, reason: SwapReason): Swapped {
  writePrivate(join(staging, reasonFile), JSON.stringify(reason), true)
  const incoming = restoreFolder(lab)
  renamePathSync(staging, incoming)
  try {
    return finishRestore(lab)
  } catch (error) {
    // The disks move first. If they cannot, nothing has changed, and the lab must still be able to start.
    const untouched = existsSync(join(incoming, 'disks')) && existsSync(join(lab, 'disks'))
    if (isBusy(error) && untouched) renamePathSync(incoming, staging)
    throw error
  }
}

/** Swaps a committed restore into a stopped lab. It resumes where a crash interrupted it. */
export function finishRestore(lab: string): Swapped {
  const incoming = restoreFolder(lab)
  if (!existsSync(incoming)) return {}
  const previous = join(incoming, 'previous')
  for (const part of ['disks', 'lab.json']) {
    if (!existsSync(join(incoming, part))) continue
    mkdirSync(previous, privateFolders)
    if (existsSync(join(lab, part))) renamePathSync(join(lab, part), join(previous, part))
    renamePathSync(join(incoming, part), join(lab, part))
  }
  // The folder itself stays, because shells and editors have it open.
  const workspace = join(lab, 'workspace')
  const arriving = join(incoming, 'arriving')
  const stuck: string[] = []
  if (existsSync(join(incoming, 'workspace')) && !isLink(workspace)) {
    stuck.push(...moveEntries(workspace, join(previous, 'workspace')))
    renamePathSync(join(incoming, 'workspace'), arriving)
  }
  stuck.push(...moveEntries(arriving, workspace))
  const { before, isRestore } = reasonIn(incoming)
  const undo = existsSync(previous) ? (isRestore ? trashRestoredState : trashState)(lab, previous, before) : undefined
  removePathSync(incoming)
  if (stuck.length === 0) return { undo }
  return { undo, warning: `these workspace files were in use and were not restored: ${[...new Set(stuck)].join(', ')}` }
}

/** A restore that a release up to 0.11 began has no such file. */
function reasonIn(incoming: string): SwapReason {
  const path = join(incoming, reasonFile)
  if (!existsSync(path)) return { before: 'a checkpoint was restored', isRestore: true }
  return JSON.parse(readFileSync(path, 'utf8')) as SwapReason
}

/** A workspace that links to another folder is not the lab's to save or replace. */
export const isLink = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ?? false

const isFolder = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false

/** Merges `from` into `to`. A folder in use is emptied and stays. Returns the files in use, relative to `from`. */
function moveEntries(from: string, to: string): string[] {
  if (!existsSync(from)) return []
  mkdirSync(to, privateFolders)
  return readdirSync(from).flatMap((name) => {
    const [source, target] = [join(from, name), join(to, name)]
    if (!isFolder(source)) return unlessBusy(() => renamePathSync(source, target)) ? [] : [name]
    if (!isFolder(target) && unlessBusy(() => renameSync(source, target))) return []
    if (existsSync(target) && !isFolder(target)) return [name]
    const stuck = moveEntries(source, target)
    unlessBusy(() => rmdirSync(source))
    return stuck.map((path) => join(name, path))
  })
}

function unlessBusy(operation: () => void): boolean {
  try {
    operation()
    return true
  } catch (error) {
    if (isBusy(error)) return false
    throw error
  }
}
