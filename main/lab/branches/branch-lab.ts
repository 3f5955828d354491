import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { inheritProvenance } from '../../cluster-thread/key-provenance.node.ts'
import { copyPortAccess } from '../../cluster-thread/port-access-file.node.ts'
import { untrustedFile } from '../../cluster-thread/storage-layout.ts'
import { Lab } from '../lifecycle/lab.ts'
import { writePrivate } from '../store/lab-file.ts'

/** Where the labs of lessons are stored. */
export interface LessonFolders {
  newFolder(): string
  remove(folder: string): void
}

export interface BranchIdentity {
  readonly name?: string
  /** For a lesson's lab. If the original is stored, so is its branch. */
  readonly lesson?: LessonFolders
  /** Nobody will read its stories or timeline, so it replays without recording them. */
  readonly headless?: boolean
}

/** A lab with the original's settings, and nothing of its state. */
export function labLike(original: Lab, { name, lesson, headless }: BranchIdentity, speed: number): Lab {
  return new Lab({
    ...original.options,
    name: name ?? `${original.state.name}-branch`,
    speed,
    spec: original.spec,
    safe: original.state.safe,
    ephemeral: true,
    headless: headless || original.options.headless,
    keptIn: original.options.keptIn && lesson?.newFolder(),
    port: 0,
    kubeconfigPath: undefined,
    launchedAt: Date.now(),
  })
}

/** Call when the user asks for the branch, since permissions can change while a replay trails. */
export function inheritPermissions(branch: Lab, original: Lab): void {
  if (existsSync(join(original.folder, untrustedFile))) writePrivate(join(branch.folder, untrustedFile), '')
  copyPortAccess(original.folder, branch.folder)
  inheritProvenance(original.folder, branch.folder)
  branch.gate.inherit(original.gate)
}

/** Stops a lab that never became a branch, and removes its files. */
export async function discardLab(lab: Lab, { lesson }: BranchIdentity): Promise<void> {
  await lab.dispose()
  if (lab.options.keptIn) lesson?.remove(lab.options.keptIn)
}
