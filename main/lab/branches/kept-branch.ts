import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { TrashEntry } from '../../../preload/contract/trash.ts'
import { inheritProvenance, markKeysCopied } from '../../cluster-thread/key-provenance.node.ts'
import { removePathSync } from '../../kernel/busy-files.node.ts'
import { labNameProblem } from '../host/paths.ts'
import type { Lab } from '../lifecycle/lab.ts'
import type { WayBack } from '../lifecycle/way-back.ts'
import { copyTree, flushTree } from '../store/folders.ts'
import { writePrivate } from '../store/lab-file.ts'
import { LabStore } from '../store/lab-store.ts'
import { Trash } from '../store/trash.ts'
import { keepBranch, writeBranch } from './branch.ts'

/** In the original's folder until a window has shown it: the name of the lab that its branch became at a quit. */
const noteFile = 'kept-branch'

/** False for a branch whose thread has failed or hangs, since its disks are in that thread's memory. */
const canBeSaved = ({ origin, state, options }: Lab): boolean =>
  origin !== undefined && !state.unresponsive && !options.replay

/** Copies a running branch to Recently deleted. */
export async function trashBranch(branch: Lab, original: Lab): Promise<TrashEntry | undefined> {
  if (!canBeSaved(branch)) return undefined
  const { name } = original.state
  const label = { kind: 'branch', title: `Branch of lab "${name}"`, details: { original: name } }
  return new Trash(branch.options.home).build(label, async (folder) => {
    await writeBranch(branch, folder)
    // Its keys count as copied only once it comes back as a lab.
    inheritProvenance(branch.folder, folder)
  })
}

/** Saves the branch that is open at a quit as a lab. That of an ephemeral lab goes to Recently deleted instead. */
export async function keepAtQuit(branch: Lab, original: Lab): Promise<void> {
  if (original.state.ephemeral) return void (await trashBranch(branch, original))
  if (!canBeSaved(branch)) return
  const name = freeBranchName(original.options.home, original.state.name)
  await keepBranch(branch, name)
  writePrivate(join(original.folder, noteFile), name)
}

/** Returns, once, the lab that this one's branch became at the last quit. */
export function takeKeptName(original: Lab): string | undefined {
  const path = join(original.folder, noteFile)
  try {
    const name = readFileSync(path, 'utf8')
    removePathSync(path)
    return labNameProblem(name) || !isTaken(original.options.home, name) ? undefined : name
  } catch {
    // Only a convenience: the lab is in the list either way.
    return undefined
  }
}

/** Its timeline is gone, so a branch comes back as a stored lab. */
export const bringBackBranch: WayBack = async ({ home, content, details }) => {
  const name = freeBranchName(home, String(details['original']))
  markKeysCopied(content, home)
  await new LabStore(home).build(name, async (folder) => {
    await copyTree(content, folder)
    await flushTree(folder)
  })
  return { message: `the branch is back as the lab "${name}"`, lab: name }
}

const isTaken = (home: string, name: string): boolean => existsSync(join(home, 'labs', name))

function freeBranchName(home: string, original: string): string {
  const base = `${labNameProblem(original) ? 'lab' : original.slice(0, 28)}-branch`
  for (let number = 1; ; number++) {
    const name = number === 1 ? base : `${base}-${number}`
    if (!isTaken(home, name)) return name
  }
}
