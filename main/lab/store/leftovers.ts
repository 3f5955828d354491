/** Removes the staging folders that a killed process left under a home folder. They hold copies of private keys. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { removePathSync, renamePathSync } from '../../kernel/busy-files.node.ts'
import { labNameProblem } from '../host/paths.ts'
import { NewerFormatError, readLabFile } from './lab-file.ts'
import { lockLab } from './lock.ts'
import { Trash } from './trash.ts'

/** In an export's staging folder: the path of the unfinished file, which lies beside the user's destination. */
export const partialNote = '.partial-path'
const partialName = /^\.[\da-f-]{36}\.partial$/
export const discarded = '.discarded'

export function removePartialExport(staging: string): void {
  bestEffort(() => {
    const path = readFileSync(join(staging, partialNote), 'utf8')
    if (partialName.test(basename(path))) removePathSync(path)
  })
}

/** Skips labs that are in use. Never throws: what cannot be removed now is tried again at the next start. */
export function removeLeftovers(home: string): void {
  const labs = join(home, 'labs')
  bestEffort(() => new Trash(home).prune())
  bestEffort(() => {
    removePathSync(join(labs, discarded))
    for (const entry of readdirSync(labs)) {
      const built = /^\.(.+)\.staging$/.exec(entry)?.[1]
      if (labNameProblem(built ?? entry)) continue
      if (built) bestEffort(() => discard(home, built, join(labs, entry)))
      else bestEffort(() => removeCheckpointLeftovers(home, entry, join(labs, entry)))
    }
  })
}

function removeCheckpointLeftovers(home: string, name: string, lab: string): void {
  const root = join(lab, 'checkpoints')
  const [staging, deleted] = [join(root, '.staging'), join(root, '.deleted')]
  const paths = [join(root, discarded), staging, deleted].filter(existsSync)
  if (paths.length === 0 || isNewer(lab)) return
  whileLocked(home, name, () => {
    // Up to 0.11, a kill between the two renames that replace a checkpoint left its only copies in these folders.
    for (const old of existsSync(staging) && existsSync(deleted) ? readdirSync(deleted) : [])
      if (!existsSync(join(root, old))) renamePathSync(join(deleted, old), join(root, old))
  })
  for (const path of paths) discard(home, name, path)
}

/** Holds the lab's lock only for a rename, so that a start of that lab is not refused meanwhile. */
function discard(home: string, name: string, path: string): void {
  const aside = join(dirname(path), discarded)
  if (path !== aside)
    whileLocked(home, name, () => {
      removePartialExport(path)
      renamePathSync(path, aside)
    })
  removePathSync(aside)
}

function whileLocked(home: string, name: string, work: () => void): void {
  const release = lockLab(home, name)
  try {
    work()
  } finally {
    release()
  }
}

function isNewer(lab: string): boolean {
  try {
    readLabFile(lab)
    return false
  } catch (error) {
    return error instanceof NewerFormatError
  }
}

function bestEffort(work: () => void): void {
  try {
    work()
  } catch {
    // Missing, locked or busy.
  }
}
