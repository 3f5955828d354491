import * as v from 'valibot'
import type { MachineryView } from '../../../../preload/contract/observe.ts'
import type { ClusterSpec, MachineSpec } from '../../../cluster/spec/spec.ts'
import type { RunCommand } from '../../../cluster/console/run-command.ts'
import { LessonRunner } from './runner.ts'

/** What is switched off. A lab's restart would end all of it, and so solve or spoil the step. */
export interface Outages {
  readonly poweredOff: readonly string[]
  readonly partitions: readonly (readonly [string, string])[]
  /** By machine. */
  readonly stoppedUnits: Readonly<Record<string, readonly string[]>>
}

export const outagesSchema: v.GenericSchema<Outages> = v.object({
  poweredOff: v.array(v.string()),
  partitions: v.array(v.tuple([v.string(), v.string()])),
  stoppedUnits: v.record(v.string(), v.array(v.string())),
})

/** A live or headless cluster. */
export interface LessonCluster {
  readonly spec: ClusterSpec
  readonly run: RunCommand
  fault(fault: { type: 'powerOff'; machine: string } | { type: 'partition'; a: string; b: string }): unknown
}

/** Virtual seconds for containers to restart, or for a node without a kubelet to become NotReady. */
const settleSeconds = 60

const runtimeUnits: Record<MachineSpec['containerRuntime'], string[]> = {
  containerd: ['containerd'],
  'cri-o': ['crio'],
  'cri-dockerd': ['docker', 'cri-docker'],
}

function unitsOf({ machines }: ClusterSpec, machine: string): string[] {
  // The cloud's instances have the runtime of the first machine.
  const { containerRuntime } = machines.find(({ name }) => name === machine) ?? machines[0]!
  return [...runtimeUnits[containerRuntime], 'kubelet']
}

/** What looks switched off. A unit that keeps failing has no process either, so see `confirmOutages`. */
export function apparentOutages(spec: ClusterSpec, { machines, partitions }: MachineryView): Outages {
  const absent = machines
    .filter(({ poweredOn }) => poweredOn)
    .map(
      ({ name, processes }) =>
        [name, unitsOf(spec, name).filter((unit) => !processes.some((it) => it.name === unit))] as const,
    )
  return {
    poweredOff: machines.filter(({ poweredOn }) => !poweredOn).map(({ name }) => name),
    partitions,
    stoppedUnits: Object.fromEntries(absent.filter(([, units]) => units.length > 0)),
  }
}

/** Leaves out the units that were not stopped. */
export async function confirmOutages({ run }: LessonCluster, apparent: Outages): Promise<Outages> {
  const stoppedUnits: Record<string, string[]> = {}
  for (const [machine, units] of Object.entries(apparent.stoppedUnits)) {
    const stopped = await inactiveUnits(run, machine, units)
    if (stopped.length > 0) stoppedUnits[machine] = stopped
  }
  return { ...apparent, stoppedUnits }
}

/**
 * Brings a cluster that has just booted from its disks back to how it was left. It may be broken on purpose, so nothing
 * waits for it to be ready. `outages` is undefined if they were not recorded.
 */
export async function restoreCluster(cluster: LessonCluster, outages: Outages | undefined): Promise<void> {
  const runner = new LessonRunner(cluster.run)
  await runner.skip(settleSeconds)
  // On a full disk, the stored helpers have to do.
  await runner.installHelpers(cluster.spec).catch(() => {})
  // A learner may have switched off the control plane's node, which runs the command.
  if (outages && (await restoreOutages(cluster, outages))) await runner.skip(settleSeconds).catch(() => {})
}

/** False if there was nothing to do. */
async function restoreOutages(cluster: LessonCluster, outages: Outages): Promise<boolean> {
  const { poweredOff, partitions, stoppedUnits } = outages
  const run: RunCommand = (command) => cluster.run({ ...command, fast: true })
  const stopped = Object.entries(stoppedUnits)
  let changes = stopped.length + partitions.length + poweredOff.length
  for (const { name } of cluster.spec.machines.filter(({ name }) => !poweredOff.includes(name))) {
    // A unit that was started but not enabled.
    const inactive = await inactiveUnits(run, name, unitsOf(cluster.spec, name))
    const started = inactive.filter((unit) => !stoppedUnits[name]?.includes(unit))
    if (started.length > 0) await systemctl(run, name, 'start', started)
    changes += started.length
  }
  for (const [machine, names] of stopped) await systemctl(run, machine, 'stop', names)
  for (const [a, b] of partitions) await cluster.fault({ type: 'partition', a, b })
  for (const machine of poweredOff) await cluster.fault({ type: 'powerOff', machine })
  return changes > 0
}

async function inactiveUnits(run: RunCommand, machine: string, units: readonly string[]): Promise<string[]> {
  const states = (await systemctl(run, machine, 'is-active', units)).trim().split(/\s+/)
  return units.filter((_, index) => states[index] === 'inactive')
}

async function systemctl(run: RunCommand, machine: string, verb: string, units: readonly string[]): Promise<string> {
  return (await run({ machine, argv: ['env', 'ORRERY_UNTRACED=1', 'systemctl', verb, ...units], fast: false })).output
}
