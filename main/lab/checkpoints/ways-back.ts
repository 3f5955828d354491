/** Brings back the entries of Recently deleted that came from stored labs. */
import { existsSync, lstatSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { undoCheckpoint } from '../../../preload/contract/checkpoints.ts'
import type { BroughtBack } from '../../../preload/contract/trash.ts'
import { markKeysCopied } from '../../cluster-thread/key-provenance.node.ts'
import { revisionFloorFile, untrustedFile } from '../../cluster-thread/storage-layout.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { labNameProblem, productFolder } from '../host/paths.ts'
import type { Returning } from '../lifecycle/way-back.ts'
import { defaultSpec } from '../specs/default-spec.ts'
import { shopFolder, trashShop } from '../store/example-trash.ts'
import { copyTree, flushTree, movePathSync, privateFolders } from '../store/folders.ts'
import { freeName } from '../store/free-name.ts'
import { writeLabFile, writePrivate } from '../store/lab-file.ts'
import { LabStore } from '../store/lab-store.ts'
import { deletedLabOf, labOf } from '../store/lab-trash.ts'
import { declineSamples } from '../store/samples.ts'
import { isLink } from '../store/swap.ts'
import { readState } from './checkpoints.ts'
import { sendRequest } from './send-request.ts'

const nameIn = (name: unknown, otherwise: string): string =>
  typeof name === 'string' && !labNameProblem(name) ? name : otherwise

export async function bringBackLab({ home, content, details }: Returning): Promise<BroughtBack> {
  const store = new LabStore(home)
  const name = nameIn(details.lab, 'lab')
  const lab = store.freeName(name)
  await store.adopt(lab, content)
  return { lab, message: `lab "${name}" is back${lab === name ? '' : ` as "${lab}", because its name was taken`}` }
}

export async function bringBackState(entry: Returning): Promise<BroughtBack> {
  const { home, content, details, current } = entry
  const lab = labOf(home, details)
  if (!lab) return stateAsNewLab(entry)
  // A restore leaves a linked workspace alone, and the entry would go with the only copy of its files.
  if (existsSync(join(content, 'workspace')) && isLink(join(home, 'labs', lab, 'workspace')))
    throw new LabUsageError(
      `the workspace of lab "${lab}" is now a link, so this entry's files have no place; remove the link first`,
    )
  const { undo } = await sendRequest(home, lab, { action: 'replace', state: content }, current)
  return { lab, undo, message: `the earlier state of lab "${lab}" is back` }
}

/** One rename adds a checkpoint, so this needs no lock, and a running lab keeps running. */
export async function bringBackCheckpoint(entry: Returning): Promise<BroughtBack> {
  const lab = labOf(entry.home, entry.details)
  if (!lab) return stateAsNewLab(entry)
  const root = join(entry.home, 'labs', lab, 'checkpoints')
  const wanted = nameIn(entry.details.name, 'checkpoint')
  const name = freeName(wanted, (each) => each === undoCheckpoint || existsSync(join(root, each)))
  if (!existsSync(root)) mkdirSync(root, { mode: privateFolders.mode })
  movePathSync(entry.content, join(root, name))
  const renamed = name === wanted ? '' : ` as "${name}", because its name was taken`
  return { lab, message: `checkpoint "${wanted}" of lab "${lab}" is back${renamed}` }
}

export async function bringBackShop(entry: Returning): Promise<BroughtBack> {
  const { home, content, details } = entry
  const lab = labOf(home, details)
  if (!lab)
    return asNewLab(entry, async (folder, name) => {
      writeLabFile(folder, { spec: defaultSpec(name) })
      await copyTree(content, shopFolder(folder))
    })
  const folder = join(home, 'labs', lab)
  const undo = lstatSync(shopFolder(folder), { throwIfNoEntry: false }) && trashShop(home, folder)
  mkdirSync(join(folder, 'workspace'), privateFolders)
  movePathSync(content, shopFolder(folder))
  return { lab, undo, message: `the shop's files are back in the workspace of lab "${lab}"` }
}

function stateAsNewLab(entry: Returning): Promise<BroughtBack> {
  const { spec, pki, picture } = readState(entry.content, 'the entry')
  return asNewLab(entry, async (folder) => {
    await copyTree(entry.content, folder)
    // The deleted lab can come back too, and the two then share their keys.
    const original = deletedLabOf(entry.home, entry.details)
    if (original) markKeysCopied(original, entry.home)
    writeLabFile(folder, { spec, pki, picture })
    writePrivate(join(folder, revisionFloorFile), String(Number(entry.details.revisionFloor) || 0))
    if (existsSync(join(folder, 'workspace'))) declineSamples(folder, productFolder())
  })
}

/** Never adds to a later lab that only has the same name. */
async function asNewLab(
  { home, details }: Returning,
  fill: (folder: string, name: string) => Promise<void>,
): Promise<BroughtBack> {
  const store = new LabStore(home)
  const lab = store.freeName(`${nameIn(details.lab, 'lab')}-recovered`)
  await store.build(lab, async (folder) => {
    await fill(folder, lab)
    if (details.untrusted !== false) writePrivate(join(folder, untrustedFile), '')
    await flushTree(folder)
  })
  return { lab, message: `its lab no longer exists, so it is back as the new lab "${lab}"` }
}
