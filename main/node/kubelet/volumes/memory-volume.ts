import type { EmptyDirVolumeSource, Pod } from '../../../api/generated/types.ts'
import { quantityValue } from '../../../api/machinery/quantity.ts'
import { podResources } from '../managers/pod-cgroup.ts'

/**
 * The size of a memory-backed emptyDir: the smallest of the node's memory, the pod's memory limit and `sizeLimit`
 * (upstream's calculateEmptyDirMemorySize).
 */
export function memoryVolumeBytes(pod: Pod, { sizeLimit }: EmptyDirVolumeSource, machineBytes: number): number {
  const limits = [machineBytes, podResources(pod).memoryLimitBytes, quantityValue(sizeLimit)]
  return Math.min(...limits.filter((bytes) => bytes > 0))
}
