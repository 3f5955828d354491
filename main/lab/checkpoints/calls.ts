import { statSync } from 'node:fs'
import type { CheckpointCalls } from '../../../preload/contract/checkpoints.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import { rethrow } from '../errors/rethrow.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { LabStore } from '../store/lab-store.ts'
import { Checkpoints } from './checkpoints.ts'
import { performOnCurrent, type CheckpointRequest } from './requests.ts'
import { Transfers } from './transfers.ts'

/** The window's checkpoint calls. None takes a path on the host. */
export function checkpointCalls(current: CurrentLab<Lab>): Pick<LabServices['calls'], keyof CheckpointCalls> {
  const store = new LabStore(current.lab.options.home)
  const transfers = new Transfers()
  const perform = (request: CheckpointRequest): Promise<string[]> =>
    performOnCurrent(current, current.state.name, request)
  const done = (work: Promise<unknown>): Promise<null> => work.then(() => null, rethrow)
  return {
    'checkpoint.list': () => new Checkpoints(current.lab.folder).list(),
    'checkpoint.save': ({ name, replace }) => done(perform({ action: 'save', name, replace })),
    'checkpoint.restore': ({ name }) => done(perform({ action: 'restore', name })),
    'checkpoint.delete': ({ name }) => done(perform({ action: 'delete', name })),
    'checkpoint.export': async ({ name }) => {
      const id = transfers.begin()
      const file = transfers.path(id)
      const skipped = await perform({ action: 'export', name, file }).catch(rethrow)
      return { id, skipped, bytes: statSync(file).size }
    },
    'checkpoint.download': ({ id, offset }) => transfers.read(id, offset).then((data) => ({ data }), rethrow),
    'checkpoint.upload': ({ id = transfers.begin(), data }) => transfers.append(id, data).then(() => ({ id }), rethrow),
    'checkpoint.import': ({ id, lab }) =>
      done(
        import('./import-lab.ts').then(({ importLab }) =>
          importLab(store, transfers.path(id), lab).finally(transfers.end),
        ),
      ),
    'checkpoint.trust': ({ lab }) => done(store.trust(lab)),
  }
}
