import type { ContainerUse, NodeUse, UseView } from '../../../../preload/contract/topics/node-work.ts'
import type { Machine } from '../../../kernel/machine.ts'
import { trendStepMs } from '../../../kernel/tally-kind.ts'
import { systemCpuMillis, systemMemoryBytes } from '../../../node/machine-usage.ts'
import { podKeyOf } from '../../../node/runtime/runtime-view.ts'
import { knownRuntimeState, type RuntimeState } from '../../../node/runtime/state.ts'
import { trendEnd, trendSteps } from './trend-steps.ts'

/** What the containers of some machines use now, and their CPU of the last minutes. */
export function useView(machines: readonly Machine[], now: number): UseView {
  const known = machines.flatMap((machine) => {
    const state = knownRuntimeState(machine)
    return state ? { name: machine.name, state } : []
  })
  const trendTo = trendEnd(now)
  const trend = trendSteps(trendTo, (_, end) => {
    const totals = known.flatMap(({ state }) => state.cpu.totalBefore(end) ?? [])
    const millicores = totals.reduce((sum, each) => sum + each, 0)
    return totals.length > 0
      ? { count: totals.length, sum: (millicores * trendStepMs) / 1_000, countedMs: trendStepMs }
      : null
  })
  const nodes = known.filter(({ state }) => state.shims).map(({ name, state }) => nodeUse(name, state, now))
  return { nodes, trend, trendTo }
}

function nodeUse(name: string, state: RuntimeState, now: number): NodeUse {
  const containers: ContainerUse[] = []
  for (const container of state.containers.values()) {
    const sandbox = state.sandboxes.get(container.sandboxId)
    if (!container.processes || !sandbox) continue
    const { cpuLimitMillis, memoryLimitBytes } = container.resources ?? container.config.resources
    containers.push({
      pod: podKeyOf(sandbox),
      name: container.config.name,
      cpuMillis: state.cpu.millicores(container, now),
      memoryBytes: container.processes.workingSetBytes,
      cpuLimitMillis,
      memoryLimitBytes,
    })
  }
  return {
    name,
    cpuMillis: containers.reduce((sum, { cpuMillis }) => sum + cpuMillis, systemCpuMillis),
    memoryBytes: containers.reduce((sum, { memoryBytes }) => sum + memoryBytes, systemMemoryBytes),
    containers,
    imageBytes: state.images.usedBytes,
    diskBytes: state.diskBytes,
  }
}
