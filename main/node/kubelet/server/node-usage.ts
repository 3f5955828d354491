import type { ContainerUsage } from '../../cri.ts'
import { systemCpuMillis, systemMemoryBytes } from '../../machine-usage.ts'
import type { PodDependencies } from '../pod-workers/pod-dependencies.ts'

type KubeletProcess = PodDependencies['process']
type Containers = ReadonlyMap<string, ContainerUsage>

const lastReadings = new WeakMap<KubeletProcess, { containers: Containers; cpuNanoSeconds: number }>()

/**
 * Adds the system's usage to that of the running containers. The node's CPU time keeps the share of a container that has
 * ended, because metrics-server drops a reading whose counter has fallen.
 */
export function nodeUsage(kubelet: KubeletProcess, containers: Containers): Omit<ContainerUsage, 'id'> {
  const last = lastReadings.get(kubelet)
  let cpuNanoSeconds = last?.cpuNanoSeconds ?? 0
  let cpuNanoCores = systemCpuMillis * 1e6
  let memoryWorkingSetBytes = systemMemoryBytes
  for (const [id, container] of containers) {
    cpuNanoSeconds += container.cpuNanoSeconds - (last?.containers.get(id)?.cpuNanoSeconds ?? 0)
    cpuNanoCores += container.cpuNanoCores
    memoryWorkingSetBytes += container.memoryWorkingSetBytes
  }
  lastReadings.set(kubelet, { containers, cpuNanoSeconds })
  const systemNanoSeconds = (kubelet.clock.now() - kubelet.startedAt) * systemCpuMillis * 1000
  return { cpuNanoCores, cpuNanoSeconds: cpuNanoSeconds + systemNanoSeconds, memoryWorkingSetBytes }
}
