import type { CopyReport } from '../../../preload/contract/checkpoints.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { LabStore } from '../store/lab-store.ts'
import { lockHolder, lockLab } from '../store/lock.ts'
import { Checkpoints } from './checkpoints.ts'
import { askHolder } from './control.ts'
import { perform, performOnCurrent, type CheckpointRequest } from './requests.ts'

/** Performs a request on a stored lab, whether it is stopped, open in this process or open in another. */
export async function sendRequest(
  home: string,
  lab: string,
  request: CheckpointRequest,
  current?: CurrentLab<Lab>,
): Promise<CopyReport> {
  const folder = new LabStore(home).folderOf(lab)
  if (current?.own.folder === folder) return performOnCurrent(current, lab, request)
  const holder = lockHolder(home, lab)
  if (holder !== undefined) {
    const { skipped, notes = [], undo } = await askHolder(folder, lab, holder, request)
    return { skipped, notes, undo }
  }
  const release = lockLab(home, lab)
  return { skipped: [], notes: [], ...(await perform(new Checkpoints(folder), request).finally(release)) }
}
