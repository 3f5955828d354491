import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { missingOn } from '../../../preload/contract/hosts.ts'
import { inheritProvenance } from '../../cluster-thread/key-provenance.node.ts'
import { removePathSync } from '../../kernel/busy-files.node.ts'
import { labNameProblem } from '../host/paths.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { writePrivate } from '../store/lab-file.ts'
import { LabStore } from '../store/lab-store.ts'
import { labelIn } from '../store/lab-trash.ts'
import { Trash } from '../store/trash.ts'
import { keepBranch, writeBranch } from './branch.ts'

/** In the original's folder until a window has shown it: the name of the lab that its branch became at a quit. */
const noteFile = 'kept-branch'

/** The id of each running branch's latest copy in Recently deleted. */
const copies = new WeakMap<Lab, string>()

/** False for a branch whose thread has failed or hangs, since its disks are in that thread's memory. */
const canBeSaved = ({ origin, state, options }: Lab): boolean =>
  origin !== undefined && !state.unresponsive && !options.replay

const hasOneLab = ({ options }: Lab): boolean => missingOn(options.host, 'savedLabs') !== undefined

/** Copies a running branch to Recently deleted, in place of its earlier copy. */
export async function trashBranch(branch: Lab, original: Lab): Promise<void> {
  if (!canBeSaved(branch)) return
  const trash = new Trash(branch.options.home)
  const { name } = original.state
  const title = `Branch of lab "${name}"`
  // Where it cannot become a lab of its own, it comes back in the place of its original's state.
  const label = hasOneLab(original)
    ? labelIn(original.folder, { kind: 'lab-state', title })
    : { kind: 'branch', title, details: { original: name } }
  const { id } = await trash.build(label, async (folder) => {
    await writeBranch(branch, folder)
    // Its keys count as copied only once it comes back as a lab.
    inheritProvenance(branch.folder, folder)
  })
  const earlier = copies.get(branch)
  copies.set(branch, id)
  if (earlier && trash.find(earlier)) trash.erase(earlier)
}

/** Saves the branch as a lab. Where the original is ephemeral or the only lab, it goes to Recently deleted instead. */
export async function keepAtQuit(branch: Lab, original: Lab): Promise<void> {
  if (original.state.ephemeral || hasOneLab(original)) return trashBranch(branch, original)
  if (!canBeSaved(branch)) return
  const name = freeBranchName(original.options.home, original.state.name)
  await keepBranch(branch, name)
  writePrivate(join(original.folder, noteFile), name)
}

/** Returns, once, the lab that this one's branch became at the last quit. */
export function takeKeptName({ folder, options }: Lab): string | undefined {
  const path = join(folder, noteFile)
  try {
    const name = readFileSync(path, 'utf8')
    removePathSync(path)
    return !labNameProblem(name) && existsSync(join(options.home, 'labs', name)) ? name : undefined
  } catch {
    // Only a convenience: the lab is in the list either way.
    return undefined
  }
}

export const freeBranchName = (home: string, original: string): string =>
  new LabStore(home).freeName(`${labNameProblem(original) ? 'lab' : original.slice(0, 30)}-branch`)
