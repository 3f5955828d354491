import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { CopyReport } from '../../../preload/contract/checkpoints.ts'
import type { StorageBridge } from '../../cluster-thread/storage-layout.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { unlessBlocked } from '../lifecycle/unless-blocked.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { Checkpoints, copyStoppedDisks, type RunningLab } from './checkpoints.ts'
import { lostFaults } from './faults.ts'

export type CheckpointRequest =
  | { readonly action: 'save'; readonly name: string; readonly replace?: boolean | undefined }
  | { readonly action: 'restore'; readonly name: string }
  /** `state` is the content of an entry of Recently deleted, which the sender has locked. */
  | { readonly action: 'replace'; readonly state: string }
  | { readonly action: 'delete'; readonly name: string; readonly permanently?: boolean | undefined }
  | { readonly action: 'export'; readonly file: string; readonly name?: string | undefined }

export async function perform(checkpoints: Checkpoints, request: CheckpointRequest): Promise<Partial<CopyReport>> {
  if (request.action === 'export') return { skipped: await checkpoints.export(request.file, request.name) }
  if (request.action === 'save') return { undo: await checkpoints.save(request.name, request.replace) }
  if (request.action === 'restore') return { undo: await checkpoints.restore(request.name) }
  if (request.action === 'replace') return { undo: await checkpoints.replace(request.state) }
  if (request.action === 'delete') return { undo: await checkpoints.delete(request.name, request.permanently) }
  throw new LabUsageError('unknown checkpoint action')
}

/** Throws LabUsageError unless the window shows a lab that has checkpoints. */
export function requireStoredLab({ lab, branch, own }: CurrentLab<Lab>, purpose = 'use checkpoints'): void {
  if (lab.options.replay) throw new LabUsageError(`switch from the replay to your lab to ${purpose}`)
  if (lab === branch) throw new LabUsageError(`switch from the branch to the original to ${purpose}`)
  if (lab !== own) throw new LabUsageError(`leave the lesson to ${purpose}`)
  if (lab.state.ephemeral) throw new LabUsageError('an ephemeral lab has no checkpoints')
}

/** Performs a request on the open lab, which must still be `name` when its turn comes. */
export async function performOnCurrent(
  current: CurrentLab<Lab>,
  name: string,
  request: CheckpointRequest,
  signal?: AbortSignal,
): Promise<CopyReport> {
  let report: Partial<CopyReport> = {}
  let notes: string[] = []
  await current.exclusive(async (lab) => {
    requireStoredLab(current, request.action === 'replace' ? 'bring back a state of your lab' : undefined)
    if (lab.state.name !== name) throw new LabUsageError(`lab "${name}" was closed; try again`)
    const checkpoints = checkpointsOf(current, signal, async (thread) => {
      notes = await unlessBlocked(lab, () => lostFaults(thread))
    })
    report = await perform(checkpoints, request)
  })
  if (request.action === 'restore' || request.action === 'replace') await current.ready()
  return { skipped: [], notes, ...report }
}

/** Gives access to the stored lab that the window shows, running or not. Call inside `exclusive`. */
export function checkpointsOf(
  current: CurrentLab<Lab>,
  signal?: AbortSignal,
  beforeCopy?: (thread: Bridge) => Promise<void>,
): Checkpoints {
  const { lab } = current
  lab.acquire()
  const running: RunningLab = {
    async copyDisks(from, to) {
      const thread = lab.bridge
      if (!thread) return copyStoppedDisks(from, to)
      if (!lab.state.server) throw new LabUsageError('the lab is starting; try again')
      await beforeCopy?.(thread)
      return (thread as unknown as StorageBridge).call('storage.copyDisks', { from, to })
    },
    async whileStopped(work) {
      await lab.stop()
      await work().finally(() => current.launch())
    },
  }
  return new Checkpoints(lab.folder, running, signal)
}
