import type { Machine, MachineEvent } from '../../../../main/kernel/machine.ts'
import { systemCpuMillis, systemMemoryBytes } from '../../../../main/node/machine-usage.ts'
import { footprintOf } from '../../../../main/node/runtime/footprint.ts'
import { runtimeIdentities } from '../../../../main/node/runtime/identity.ts'
import { knownRuntimeState } from '../../../../main/node/runtime/state.ts'
import type { SimulatedLab } from '../../support/simulated-lab.ts'

/** It holds a node's containers, and so runs for as long as they can. */
export const shim = runtimeIdentities.containerd.monitor.process

export const sum = <T>(items: readonly T[], read: (item: T) => number): number =>
  items.reduce((total, item) => total + read(item), 0)

/** Forty steps of 15 seconds. */
export const countTrend = <T>(to: number, read: (from: number, to: number) => T): T[] =>
  Array.from({ length: 40 }, (_, index) => read(to - (40 - index) * 15_000, to - (39 - index) * 15_000))

export function onEachMachine({ cluster }: SimulatedLab, listener: (event: MachineEvent, machine: Machine) => void) {
  for (const machine of cluster.machines.values()) machine.onEvent((event) => listener(event, machine))
}

/** Returns for how long a node ran a process between two times. */
export function followRuns(lab: SimulatedLab, name: string): (node: string, from: number, to: number) => number {
  const runs: { node: string; start: number; end: number }[] = []
  onEachMachine(lab, ({ type, process }, { name: node }) => {
    if (process.name !== name) return
    const now = lab.cluster.kernel.now()
    if (type === 'process-started') runs.push({ node, start: now, end: Infinity })
    if (type === 'process-ended') runs.findLast((run) => run.node === node)!.end = now
  })
  return (node, from, to) =>
    sum(runs, (run) => (run.node === node ? Math.max(0, Math.min(to, run.end) - Math.max(from, run.start)) : 0))
}

/** Reads the containers' own CPU clocks every ten seconds, and their memory as the eviction manager does. */
export function followCgroups(lab: SimulatedLab) {
  const { kernel, machines } = lab.cluster
  const clocks = new Map<string, [time: number, cpuMs: number][]>()
  const totals: { node: string; time: number; cpu: number }[] = []
  const stateOf = (node: string) => knownRuntimeState(machines.get(node)!)!
  const running = (node: string) => [...stateOf(node).containers.values()].filter(({ state }) => state === 'running')
  function cpuOf({ id, startedAt, processes }): number {
    const readings = clocks.get(id) ?? [
      [startedAt, 0],
      [kernel.now(), processes.cpuMs],
    ]
    const [[from, before], [to, after]] = readings.slice(-2)
    return Math.round((1_000 * (after - before)) / Math.max(1_000, to - from))
  }
  onEachMachine(lab, ({ type, process }, { name: node }) => {
    if (type !== 'process-started' || process.name !== shim) return
    process.clock.every(10_000, () => {
      for (const { id, startedAt, processes } of running(node))
        clocks.set(id, [...(clocks.get(id) ?? [[startedAt, 0]]), [kernel.now(), processes!.cpuMs]])
      totals.push({ node, time: kernel.now(), cpu: sum(running(node), cpuOf) })
    })
  })
  function containers(node: string) {
    const state = stateOf(node)
    return footprintOf(state).containers.map(({ id, name, memoryBytes }) => {
      const container = state.containers.get(id)!
      const { config } = state.sandboxes.get(container.sandboxId)!
      return { pod: `${config.namespace}/${config.name}`, name, cpu: cpuOf(container), memory: memoryBytes }
    })
  }
  return {
    containers,
    node: (node: string) =>
      machines.get(node)?.process(shim) && {
        cpu: systemCpuMillis + sum(containers(node), ({ cpu }) => cpu),
        memory: systemMemoryBytes + sum(containers(node), ({ memory }) => memory),
      },
    /** The millicores that some nodes had in the ten seconds before a time. */
    totalAt(nodes: readonly string[], at: number): number | null {
      const found = totals.filter(({ node, time }) => nodes.includes(node) && time < at && time >= at - 10_000)
      return found.length > 0 ? sum(found, ({ cpu }) => cpu) : null
    },
  }
}
