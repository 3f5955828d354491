import type { Host } from '../kernel/host.ts'
import type { Kernel } from '../kernel/kernel.ts'
import type { Machine } from '../kernel/machine.ts'
import { stopContainers } from '../node/runtime/shutdown.ts'

/** Kubernetes' default grace period, in virtual time. */
export const shutdownGraceMs = 30_000

interface StoppingCluster {
  readonly kernel: Kernel
  readonly options: { readonly host: Host }
  readonly machines: ReadonlyMap<string, Machine>
  readonly nodes: ReadonlyMap<string, { readonly machine: Machine }>
}

/**
 * Gives every container its stop signal and the grace period, at full speed. Call once the pacer has stopped. Resolves
 * with false if `wallLimitMs` of real time cut that short.
 */
export async function stopWorkloads(cluster: StoppingCluster, wallLimitMs?: number): Promise<boolean> {
  const { kernel, options } = cluster
  let isLate = false
  const run = async (): Promise<void> => {
    await kernel.halt()
    if (isLate) return
    freezeComponents(cluster)
    let isDone = false
    const signal = (): void =>
      void Promise.all([...cluster.nodes.values()].map(({ machine }) => stopContainers(machine))).then(
        () => (isDone = true),
      )
    kernel.schedule(0, signal, 0)
    await kernel.runUntil(kernel.now() + shutdownGraceMs, Infinity, () => isDone || isLate)
  }
  let cancel = (): void => {}
  // A race, because a kernel that is held for the host's disk never asks its stop condition.
  const limit = new Promise<void>((resolve) => {
    if (wallLimitMs !== undefined) cancel = options.host.wallWait(wallLimitMs, resolve)
  }).then(() => void (isLate = true))
  await Promise.race([run(), limit]).finally(cancel)
  return !isLate
}

/** No component may see the containers exit, or the reopened lab would find their pods Failed or Succeeded. */
function freezeComponents({ kernel, machines }: StoppingCluster): void {
  for (const machine of machines.values()) {
    for (const { scope } of machine.processes()) scope.freeze(kernel)
    machine.onEvent((event) => event.type === 'process-started' && event.process.scope.freeze(kernel))
  }
}
