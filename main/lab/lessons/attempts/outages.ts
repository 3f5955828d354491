import type { MachineryView } from '../../../../preload/contract/observe.ts'
import type { Lab } from '../../lifecycle/lab.ts'
import { consoleOf } from './lesson-lab.ts'

/** What a learner has switched off. A lab's restart would end all of it, and so solve or spoil the step. */
export interface Outages {
  readonly poweredOff: readonly string[]
  readonly partitions: readonly (readonly [string, string])[]
  /** By machine. */
  readonly stoppedUnits: Readonly<Record<string, readonly string[]>>
}

export const noOutages: Outages = { poweredOff: [], partitions: [], stoppedUnits: {} }

const units = ['kubelet', 'containerd']

/** Reports the outages at each change, until the lab stops. */
export function watchOutages(lab: Lab, onChange: (outages: Outages) => void): void {
  let seen = ''
  const update = async ({ machines, partitions }: MachineryView): Promise<void> => {
    const poweredOff = machines.filter(({ poweredOn }) => !poweredOn).map(({ name }) => name)
    const absent = machines
      .filter(({ poweredOn }) => poweredOn)
      .map(({ name, processes }) => [name, units.filter((unit) => !processes.some((it) => it.name === unit))] as const)
      .filter(([, missing]) => missing.length > 0)
    const key = JSON.stringify([poweredOff, partitions, absent])
    if (key === seen) return
    seen = key
    const stoppedUnits: Record<string, string[]> = {}
    for (const [machine, missing] of absent) {
      // A unit that keeps failing has no process either, but it was not stopped.
      const states = (await systemctl(lab, machine, 'is-active', missing)).trim().split(/\s+/)
      const stopped = missing.filter((_, index) => states[index] === 'inactive')
      if (stopped.length > 0) stoppedUnits[machine] = stopped
    }
    if (key === seen && lab.state.phase !== 'stopping') onChange({ poweredOff, partitions, stoppedUnits })
  }
  // It fails only when the lab stops meanwhile, and the last report then stands.
  lab.bridge?.listen('observe.machinery', null, (view) => void update(view).catch(() => {}))
}

/** False if there were none. */
export async function restoreOutages(lab: Lab, { poweredOff, partitions, stoppedUnits }: Outages): Promise<boolean> {
  const stopped = Object.entries(stoppedUnits)
  for (const [machine, names] of stopped) await systemctl(lab, machine, 'stop', names)
  for (const [a, b] of partitions) await lab.bridge?.call('faults.partition', { a, b })
  for (const machine of poweredOff) await lab.bridge?.call('faults.powerOff', { machine })
  return stopped.length + partitions.length + poweredOff.length > 0
}

async function systemctl(lab: Lab, machine: string, verb: string, names: readonly string[]): Promise<string> {
  const argv = ['env', 'ORRERY_UNTRACED=1', 'systemctl', verb, ...names]
  return (await consoleOf(lab).call('console.run', { machine, argv, fast: false })).output
}
