import { statSync } from 'node:fs'
import {
  labExtension,
  type CheckpointCalls,
  type CopyReport,
  type ExportedLab,
} from '../../../preload/contract/checkpoints.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import { rethrow } from '../errors/rethrow.ts'
import type { FileDialogs } from '../host/file-dialogs.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { LabStore } from '../store/lab-store.ts'
import { Checkpoints } from './checkpoints.ts'
import { performOnCurrent, requireStoredLab, type CheckpointRequest } from './requests.ts'
import { Transfers } from './transfers.ts'

/** The window's checkpoint calls. None takes a path on the host. */
export function checkpointCalls(
  current: CurrentLab<Lab>,
  chooseSavePath: FileDialogs['chooseSavePath'] | undefined,
): Pick<LabServices['calls'], keyof CheckpointCalls> {
  const store = new LabStore(current.lab.options.home)
  const transfers = new Transfers()
  const perform = (request: CheckpointRequest): Promise<CopyReport> =>
    performOnCurrent(current, current.state.name, request)
  const done = (work: Promise<unknown>): Promise<null> => work.then(() => null, rethrow)
  const exportLab = async (name: string | undefined): Promise<ExportedLab | null> => {
    requireStoredLab(current)
    const lab = current.state.name
    const fileName = `${lab}${name ? `-${name}` : ''}${labExtension}`
    const write = (file: string): Promise<CopyReport> =>
      performOnCurrent(current, lab, { action: 'export', name, file })
    if (chooseSavePath) {
      const type = { name: 'Orrery lab', extensions: [labExtension.slice(1)] }
      const file = await chooseSavePath({ title: name ? 'Export checkpoint' : 'Export lab', fileName, type })
      return file === null ? null : { file, ...(await write(file)) }
    }
    const id = transfers.begin()
    const report = await write(transfers.path(id))
    return { file: fileName, ...report, download: { id, bytes: statSync(transfers.path(id)).size } }
  }
  return {
    'checkpoint.list': () => new Checkpoints(current.lab.folder).list(),
    'checkpoint.save': ({ name, replace }) => perform({ action: 'save', name, replace }).catch(rethrow),
    'checkpoint.restore': ({ name }) => done(perform({ action: 'restore', name })),
    'checkpoint.delete': ({ name, permanently }) => done(perform({ action: 'delete', name, permanently })),
    'checkpoint.export': ({ name }) => exportLab(name).catch(rethrow),
    'checkpoint.download': ({ id, offset }) => transfers.read(id, offset).then((data) => ({ data }), rethrow),
    'checkpoint.trust': ({ lab }) => done(store.trust(lab)),
  }
}
