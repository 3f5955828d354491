import type { PodSpec } from '../../../generated/types.ts'
import { bytesOf, cpuMillis } from '../../../machinery/quantity.ts'

/**
 * The QoS class: Guaranteed if every container's CPU and memory limits equal its requests, BestEffort if none has
 * requests or limits, and Burstable otherwise. Zero quantities are ignored.
 */
export function podQosClass(spec: PodSpec): 'Guaranteed' | 'Burstable' | 'BestEffort' {
  const total = { cpuRequest: 0, cpuLimit: 0, memoryRequest: 0, memoryLimit: 0 }
  let guaranteed = true
  const parts = spec.resources ? [spec] : [...(spec.containers ?? []), ...(spec.initContainers ?? [])]
  for (const { resources } of parts) {
    const cpuLimit = cpuMillis(resources?.limits?.['cpu'])
    const memoryLimit = bytesOf(resources?.limits?.['memory'])
    total.cpuRequest += cpuMillis(resources?.requests?.['cpu'])
    total.memoryRequest += bytesOf(resources?.requests?.['memory'])
    total.cpuLimit += cpuLimit
    total.memoryLimit += memoryLimit
    if (cpuLimit <= 0 || memoryLimit <= 0) guaranteed = false
  }
  const { cpuRequest, cpuLimit, memoryRequest, memoryLimit } = total
  if (cpuRequest === 0 && memoryRequest === 0 && cpuLimit === 0 && memoryLimit === 0) return 'BestEffort'
  return guaranteed && cpuRequest === cpuLimit && memoryRequest === memoryLimit ? 'Guaranteed' : 'Burstable'
}
