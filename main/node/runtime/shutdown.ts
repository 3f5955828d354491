import type { Machine } from '../../kernel/machine.ts'
import type { Container } from './container.ts'
import { runtimeState } from './state.ts'

/**
 * Stops a machine's containers as a reboot does: without the kubelet, so no preStop hook runs. Resolves when they have
 * exited; the caller limits the wait. The control plane's containers are left alone, because stopping them writes to
 * the API.
 */
export async function stopContainers(machine: Machine): Promise<void> {
  const { containers, toolContainers } = runtimeState(machine)
  const components = new Set<unknown>(
    machine.processes().flatMap(({ stack, wrapper }) => (stack === machine.stack && wrapper) || []),
  )
  const workloads = [...containers.values(), ...toolContainers].filter(
    ({ processes }) => processes && ![...processes.living()].some((process) => components.has(process)),
  )
  await Promise.all(workloads.map(stopContainer))
}

async function stopContainer(container: Container): Promise<void> {
  const { processes, stopSignal } = container
  if (!processes) return
  container.stopping = container.isInterrupted = true
  const main = processes.get(processes.mainPid)
  // systemd signals a container's whole cgroup, so a server behind a script that passes nothing on still saves.
  const [signal, receivers] = main?.handles(stopSignal)
    ? [stopSignal, [main]]
    : ['TERM' as const, [...processes.living()].filter((process) => process.handles('TERM'))]
  for (const process of receivers) {
    process.kill(signal)
    if (process.stoppedBy) process.kill('CONT')
  }
  // A process without a handler has nothing to finish.
  await Promise.all(receivers.map((process) => process.wait()))
  processes.killAll()
}
