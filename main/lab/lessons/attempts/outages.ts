import type { MachineryView } from '../../../../preload/contract/observe.ts'
import type { Lab } from '../../lifecycle/lab.ts'
import { apparentOutages, confirmOutages, type Outages } from '../runner/restore.ts'
import { clusterOf } from './lesson-lab.ts'

export const noOutages: Outages = { poweredOff: [], partitions: [], stoppedUnits: {} }

/** Reports the outages at each change, until the lab stops. */
export function watchOutages(lab: Lab, onChange: (outages: Outages) => void): void {
  const cluster = clusterOf(lab)
  let seen = ''
  const update = async (view: MachineryView): Promise<void> => {
    const apparent = apparentOutages(cluster.spec, view)
    const key = JSON.stringify(apparent)
    if (key === seen) return
    seen = key
    const outages = await confirmOutages(cluster, apparent)
    if (key === seen && lab.state.phase !== 'stopping') onChange(outages)
  }
  // It fails only when the lab stops meanwhile, and the last report then stands.
  lab.bridge?.listen('observe.machinery', null, (view) => void update(view).catch(() => {}))
}
