import type { Container, Node, Pod } from '../../../api/generated/types.ts'
import { cpuMillis, quantityValue } from '../../../api/machinery/quantity.ts'
import type { ContainerResources, ContainerStatus } from '../../cri.ts'
import { admitPod } from '../lifecycle/admission.ts'
import { podResources } from '../managers/pod-cgroup.ts'
import { activeSandbox, type PodRuntime } from '../pleg/pod-runtime.ts'

/** A container's CRI resources. Pod-level limits apply where the container has none. */
export function runtimeResources(pod: Pod, container: Container): ContainerResources {
  const { limits, requests } = container.resources ?? {}
  const podLimits = pod.spec?.resources?.limits
  const cpuLimitMillis = cpuMillis(limits?.['cpu'] ?? podLimits?.['cpu'])
  return {
    cpuRequestMillis: requests?.['cpu'] !== undefined ? cpuMillis(requests['cpu']) : cpuMillis(limits?.['cpu']),
    cpuLimitMillis,
    memoryLimitBytes: quantityValue(limits?.['memory'] ?? podLimits?.['memory']),
    memoryRequestBytes: quantityValue(requests?.['memory']),
  }
}

/** The resources currently applied to a running container. */
export function actualResources(status: ContainerStatus): ContainerResources {
  return status.resources ?? status.config.resources
}

export function sameResources(a: ContainerResources, b: ContainerResources): boolean {
  return a.cpuRequestMillis === b.cpuRequestMillis && a.cpuLimitMillis === b.cpuLimitMillis && sameMemory(a, b)
}

function sameMemory(a: ContainerResources, b: ContainerResources): boolean {
  return a.memoryLimitBytes === b.memoryLimitBytes && (a.memoryRequestBytes ?? 0) === (b.memoryRequestBytes ?? 0)
}

/** Whether the pod's cgroup still differs from the pod's resources. */
export function isCgroupOutdated(pod: Pod, runtime: PodRuntime): boolean {
  const actual = activeSandbox(runtime)?.config.resources
  return actual !== undefined && !sameResources(actual, podResources(pod))
}

/** Whether the container's resize policy requires a restart for this change. */
export function resizeRestarts(container: Container, actual: ContainerResources, wanted: ContainerResources): boolean {
  return (container.resizePolicy ?? []).some(({ resourceName, restartPolicy }) => {
    if (restartPolicy !== 'RestartContainer') return false
    return resourceName === 'memory'
      ? !sameMemory(actual, wanted)
      : actual.cpuLimitMillis !== wanted.cpuLimitMillis || actual.cpuRequestMillis !== wanted.cpuRequestMillis
  })
}

export function resizable({ spec }: Pod): Container[] {
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]
}

/**
 * Why the resized pod does not fit on the node now, or undefined. The API server rejects infeasible resizes earlier.
 */
export function resizeProblem(pod: Pod, others: readonly Pod[], node: Node | undefined): string | undefined {
  return admitPod(pod, others, node, false)?.message
}
