/** Puts parts of a lab into Recently deleted, and finds that lab again after it was renamed. */
import { randomUUID } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { undoCheckpoint } from '../../../preload/contract/checkpoints.ts'
import { revisionFloorFile, untrustedFile } from '../../cluster-thread/storage-layout.ts'
import { removePathSync } from '../../kernel/busy-files.node.ts'
import { labNameProblem } from '../host/paths.ts'
import { writePrivate } from './lab-file.ts'
import type { TrashLabel } from './trash-entry.ts'
import { Trash } from './trash.ts'

/** Tells a lab from a later one of the same name. A lab gets it with its first entry. */
export const labIdFile = 'id'
/** Holds the id of the entry that the latest restore made, which is the checkpoint `before-restore`. */
export const lastRestoreFile = 'last-restore'

/** `lab` is the folder of a stored lab, `HOME/labs/NAME`. */
export const trashOf = (lab: string): Trash => new Trash(dirname(dirname(lab)))

const textOf = (path: string): string | undefined => (existsSync(path) ? readFileSync(path, 'utf8') : undefined)

/** Labels a part of the lab in this folder, with what it needs to become a lab of its own. */
export function labelIn(lab: string, { kind, title, details }: TrashLabel): TrashLabel {
  const idPath = join(lab, labIdFile)
  if (!textOf(idPath)) writePrivate(idPath, randomUUID(), true)
  const origin = {
    lab: basename(lab),
    labId: textOf(idPath),
    untrusted: existsSync(join(lab, untrustedFile)),
    revisionFloor: Number(textOf(join(lab, revisionFloorFile))) || 0,
  }
  return { kind, title, details: { ...origin, ...details } }
}

/** Returns the present name of the lab that an entry came from, unless that lab was deleted. */
export function labOf(home: string, { labId }: NonNullable<TrashLabel['details']>): string | undefined {
  const labs = join(home, 'labs')
  if (typeof labId !== 'string' || !existsSync(labs)) return undefined
  return readdirSync(labs).find((name) => !labNameProblem(name) && textOf(join(labs, name, labIdFile)) === labId)
}

/** Returns the folder of the lab that an entry came from, if that lab is in Recently deleted. */
export function deletedLabOf(home: string, { labId }: NonNullable<TrashLabel['details']>): string | undefined {
  if (typeof labId !== 'string') return undefined
  const trash = new Trash(home)
  const labs = trash.list().entries.flatMap(({ id, kind }) => (kind === 'lab' ? (trash.find(id) ?? []) : []))
  return labs.find((folder) => textOf(join(folder, labIdFile)) === labId)
}

/** Moves a checkpoint into Recently deleted, and returns the entry's id. */
export function trashCheckpoint(lab: string, name: string): string {
  const title = `Checkpoint "${name}" of lab "${basename(lab)}"`
  const label = labelIn(lab, { kind: 'checkpoint', title, details: { name } })
  return trashOf(lab).put(join(lab, 'checkpoints', name), label).id
}

/** Moves a state of the lab, in the layout of a checkpoint, into Recently deleted. Returns the entry's id. */
export function trashState(lab: string, state: string, before: string): string {
  const title = `Lab "${basename(lab)}" before ${before}`
  return trashOf(lab).put(state, labelIn(lab, { kind: 'lab-state', title })).id
}

/** Like `trashState`, and the state becomes the checkpoint `before-restore`. */
export function trashRestoredState(lab: string, state: string, before: string): string {
  // Releases up to 0.11 stored that checkpoint like any other.
  if (existsSync(join(lab, 'checkpoints', undoCheckpoint))) trashCheckpoint(lab, undoCheckpoint)
  // After a crash in between, the name must not stand for an older state.
  removePathSync(join(lab, lastRestoreFile))
  const id = trashState(lab, state, before)
  writePrivate(join(lab, lastRestoreFile), id)
  return id
}

/** Finds what the latest restore replaced, for as long as Recently deleted holds it. */
export function lastRestore(lab: string): { readonly id: string; readonly content: string } | undefined {
  const id = textOf(join(lab, lastRestoreFile))
  const content = id && trashOf(lab).find(id)
  return content ? { id, content } : undefined
}
