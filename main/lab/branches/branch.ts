import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { BranchProgress, ExactMoment, Moment, TypedCommand } from '../../../preload/contract/moment.ts'
import type { RecordingBridge } from '../../experiments/replay/recording.ts'
import { markKeysCopied } from '../../cluster-thread/key-provenance.node.ts'
import { copyPortAccess } from '../../cluster-thread/port-access-file.node.ts'
import { revisionFloorFile, untrustedFile } from '../../cluster-thread/storage-layout.ts'
import { Checkpoints } from '../checkpoints/checkpoints.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { unlessBlocked } from '../lifecycle/unless-blocked.ts'
import { copyTree, flushTree } from '../store/folders.ts'
import { readLabFile, writeLabFile, writePrivate } from '../store/lab-file.ts'
import { LabStore } from '../store/lab-store.ts'
import { declineSamples } from '../store/samples.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { BranchError } from '../errors/branch-error.ts'
import { discardLab, inheritPermissions, labLike, type BranchIdentity } from './branch-lab.ts'
import type { TrailKeeper } from './trail-keeper.ts'

export { BranchError }

export interface BranchOptions extends BranchIdentity {
  readonly signal?: AbortSignal
  readonly onProgress?: (progress: BranchProgress) => void
  /** Opens with the clock paused at the moment. */
  readonly paused?: boolean
  /** It makes no download, calls no real server and opens no port. */
  readonly isSealed?: boolean
  /** Default: the original's. 0 = as fast as it can. */
  readonly speed?: number
  /** May have a replay that is most of the way there. */
  readonly trails?: Pick<TrailKeeper, 'take'>
}

export function currentMoment(lab: Lab): Promise<ExactMoment> {
  return ask(lab, (thread) => thread.call('recording.now', null))
}

export function typedCommands(lab: Lab): Promise<readonly TypedCommand[]> {
  return ask(lab, (thread) => thread.call('recording.commands', null))
}

/** The moment before the command that these root spans belong to. */
export async function momentBefore(lab: Lab, rootIds: readonly number[]): Promise<ExactMoment> {
  const moment = await ask(lab, (thread) => thread.call('recording.before', { rootIds }))
  if (!moment) throw new BranchError('out-of-range', "that command is not among the lab's recent ones")
  return moment
}

/** Replays the original's run up to `moment` in a new ephemeral lab, and resolves when that lab is running. */
export async function branchLab(original: Lab, moment: Moment, options: BranchOptions = {}): Promise<Lab> {
  let branch: Lab | undefined
  let cancel = (): void => {}
  const cancelled = new Promise<never>((_, reject) => {
    cancel = () => reject(new BranchError('cancelled', 'the branch was cancelled'))
  })
  if (options.signal?.aborted) cancel()
  options.signal?.addEventListener('abort', cancel)
  try {
    const plan = await Promise.race([cancelled, ask(original, (thread) => thread.call('recording.plan', moment))])
    if ('refusal' in plan) throw new BranchError(plan.refusal, plan.message)
    const { paused = false, onProgress, lesson } = options
    // A lesson's clock is at full speed while a script runs, which does not continue in the branch.
    const speed = options.speed ?? (lesson ? plan.speed || 1 : plan.speed)
    const live = { paused, speed, isSealed: options.isSealed, launchedAt: Date.now() }
    const trail = options.trails?.take(original, plan)
    if (trail) {
      branch = trail.lab
      inheritPermissions(branch, original)
      // If it fails, a whole replay decides whether the moment can be reached.
      await Promise.race([cancelled, trail.goLive(plan, live, onProgress).catch(() => trail.discard())])
      if (branch.origin) return withPictureOf(original, branch)
    }
    branch = labLike(original, options, speed)
    inheritPermissions(branch, original)
    await Promise.race([cancelled, branch.startAsBranch({ lab: original.state.name, plan, live, onProgress })])
    return withPictureOf(original, branch)
  } catch (error) {
    if (branch) await discardLab(branch, options)
    throw error instanceof BranchError && !options.lesson
      ? await withNearestCheckpoint(error, original, moment.time)
      : error
  } finally {
    options.signal?.removeEventListener('abort', cancel)
  }
}

function withPictureOf(original: Lab, branch: Lab): Lab {
  const picture = readLabFile(original.folder)?.picture
  if (picture) writeLabFile(branch.folder, { spec: branch.spec, ...readLabFile(branch.folder), picture })
  return branch
}

/** Saves a running branch as the stored lab `name`. Like any stored lab, that restarts its containers when it opens. */
export async function keepBranch(branch: Lab, name: string): Promise<void> {
  if (!branch.origin) throw new LabUsageError('only a running branch can be kept')
  if (branch.options.replay)
    throw new LabUsageError("a replay's branch cannot be kept as a lab, because anyone can compute its keys")
  const { home } = branch.options
  await new LabStore(home).build(name, async (folder) => {
    await writeBranch(branch, folder)
    markKeysCopied(branch.folder, home)
    await flushTree(folder)
  })
}

/** Writes a running branch into an empty folder, as a stored lab. */
export async function writeBranch(branch: Lab, folder: string): Promise<void> {
  const to = join(folder, 'disks')
  const { revisionFloor } = await ask(branch, (thread) => thread.call('recording.saveDisks', { to }))
  if (revisionFloor) writePrivate(join(folder, revisionFloorFile), String(revisionFloor))
  if (isUntrusted(branch)) writePrivate(join(folder, untrustedFile), '')
  copyPortAccess(branch.folder, folder)
  const { pki, picture } = readLabFile(branch.folder) ?? {}
  writeLabFile(folder, { spec: branch.spec, pki, picture })
  await copyTree(branch.workspace, join(folder, 'workspace'))
  declineSamples(folder, branch.options.product)
}

function isUntrusted({ options, folder }: Lab): boolean {
  return options.untrustedLesson === true || existsSync(join(folder, untrustedFile))
}

async function ask<T>(lab: Lab, call: (thread: RecordingBridge) => Promise<T>): Promise<T> {
  const isRunning = (): boolean => lab.bridge !== undefined && lab.state.phase !== 'stopping'
  const notRunning = (): BranchError => new BranchError('not-running', 'the lab is not running')
  if (!isRunning()) throw notRunning()
  return unlessBlocked(lab, () => call(lab.bridge as unknown as RecordingBridge)).catch((error: unknown) => {
    throw isRunning() ? error : notRunning()
  })
}

async function withNearestCheckpoint(error: BranchError, original: Lab, time: number): Promise<BranchError> {
  if (error.reason === 'cancelled' || error.reason === 'not-running') return error
  const checkpoint = await new Checkpoints(original.folder).nearest(time)
  const advice = checkpoint ? `The nearest checkpoint is "${checkpoint}"` : 'The lab has no checkpoint to restore'
  return new BranchError(error.reason, `Cannot branch: ${error.message}. ${advice}.`, checkpoint)
}
