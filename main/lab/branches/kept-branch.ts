import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { QuitOutcome } from '../../../preload/contract/branch.ts'
import { missingOn } from '../../../preload/contract/hosts.ts'
import { inheritProvenance } from '../../cluster-thread/key-provenance.node.ts'
import { removePathSync } from '../../kernel/busy-files.node.ts'
import { labNameProblem } from '../host/paths.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { LabStore } from '../store/lab-store.ts'
import { labelIn } from '../store/lab-trash.ts'
import { Trash } from '../store/trash.ts'
import { keepBranch, writeBranch } from './branch.ts'

/** In the original's folder until a window has shown it: the name of the lab that its branch became at a quit. */
const noteFile = 'kept-branch'

/** Until a window has shown it: why a branch was not saved. It is in the home, since an ephemeral lab's folder goes. */
const lossFile = 'lost-branch'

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

/** Saves the branch. A failure is also noted for the next start, because the window may have closed. */
export async function keepAtQuit(branch: Lab, original: Lab): Promise<void> {
  const lossPath = join(original.options.home, lossFile)
  try {
    await save(branch, original)
  } catch (error) {
    writeNote(lossPath, (error as Error).message)
    throw error
  }
  // A page saves its branch each time that it is hidden, so an earlier attempt may have failed.
  takeNote(lossPath)
}

/** Saves the branch as a lab. Where the original is ephemeral or the only lab, it goes to Recently deleted instead. */
async function save(branch: Lab, original: Lab): Promise<void> {
  if (branch.state.unresponsive && !branch.options.replay) throw new Error('its cluster did not respond')
  if (original.state.ephemeral || hasOneLab(original)) return trashBranch(branch, original)
  if (!canBeSaved(branch)) return
  const name = freeBranchName(original.options.home, original.state.name)
  await keepBranch(branch, name)
  writeNote(join(original.folder, noteFile), name)
}

/** Returns, once, what became of the branch at the last quit. */
export function takeQuitOutcome({ folder, options: { home } }: Lab): QuitOutcome {
  const name = takeNote(join(folder, noteFile))
  const reason = takeNote(join(home, lossFile))
  return {
    ...(name && !labNameProblem(name) && existsSync(join(home, 'labs', name)) && { keptAs: name }),
    ...(reason !== undefined && { lostBecause: reason || 'the disk may have been full' }),
  }
}

/** Writes in place, because a full disk often still takes an empty file. */
function writeNote(path: string, text: string): void {
  try {
    writeFileSync(path, text, { mode: 0o600 })
  } catch {
    // The quit goes on without the note.
  }
}

function takeNote(path: string): string | undefined {
  try {
    const text = readFileSync(path, 'utf8')
    removePathSync(path)
    return text
  } catch {
    return undefined
  }
}

export const freeBranchName = (home: string, original: string): string =>
  new LabStore(home).freeName(`${labNameProblem(original) ? 'lab' : original.slice(0, 30)}-branch`)
