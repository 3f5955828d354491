import type { Container, Node, Pod } from '../../../api/generated/types.ts'
import { matchesRequiredNodeAffinity } from '../../../api/machinery/node-selector.ts'
import { isRestartableInit } from '../container/restart-policy.ts'
import { cpuMillis, quantityValue } from '../../../api/machinery/quantity.ts'
import { podRequests as requestsByName } from '../../../api/machinery/pod-resources.ts'

export interface Rejection {
  /** Set if the node lacks a resource. */
  readonly resource?: string
  /** OutOfcpu, OutOfpods, NodeAffinity, NodePorts … */
  readonly reason: string
  readonly message: string
}

/**
 * Returns a rejection if the pod cannot run beside the admitted pods. Follows upstream's predicate admit handler, which
 * repeats the scheduler's checks on the node.
 */
export function admitPod(
  pod: Pod,
  others: readonly Pod[],
  node: Node | undefined,
  isStatic: boolean,
): Rejection | undefined {
  if ((pod.metadata?.labels?.['kubernetes.io/os'] ?? 'linux') !== 'linux')
    return {
      reason: 'PodOSSelectorNodeLabelDoesNotMatch',
      message: "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label",
    }
  if ((pod.spec?.os?.name ?? 'linux') !== 'linux')
    return { reason: 'PodOSNotSupported', message: "Failed to admit pod as the OS field doesn't match node OS" }
  // After a reboot, a pod that has run is not checked against devices whose plugins have yet to register.
  const isNew = !isStatic && !pod.status?.startTime
  const allocatable = node?.status?.allocatable
  if (allocatable) {
    const podsMax = Number(allocatable['pods'] ?? 110)
    if (others.length + 1 > podsMax) return outOf('pods', 1, others.length, podsMax)
    const wanted = podRequests(pod)
    const used = { cpu: 0, memory: 0, storage: 0 }
    // A pod without resource requests always fits.
    const hasRequests = wanted.cpu > 0 || wanted.memory > 0 || wanted.storage > 0
    for (const other of hasRequests ? others : []) {
      const requests = podRequests(other)
      used.cpu += requests.cpu
      used.memory += requests.memory
      used.storage += requests.storage
    }
    const cpu = cpuMillis(allocatable['cpu'])
    if (wanted.cpu > 0 && wanted.cpu > cpu - used.cpu) return outOf('cpu', wanted.cpu, used.cpu, cpu)
    const memory = quantityValue(allocatable['memory'])
    if (wanted.memory > 0 && wanted.memory > memory - used.memory)
      return outOf('memory', wanted.memory, used.memory, memory)
    const storage = quantityValue(allocatable['ephemeral-storage'])
    if (wanted.storage > 0 && wanted.storage > storage - used.storage)
      return outOf('ephemeral-storage', wanted.storage, used.storage, storage)
    const scarce = isNew ? otherShortage(pod, others, allocatable) : undefined
    if (scarce) return scarce
  }
  if (node && !matchesRequiredNodeAffinity(pod, node))
    return {
      reason: 'NodeAffinity',
      message: "Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector",
    }
  const ports = hostPorts(pod)
  if (
    ports.length > 0 &&
    others.some((other) =>
      hostPorts(other).some((port) => ports.some((own) => (isNew ? overlap(own, port) : own === port))),
    )
  )
    return {
      reason: 'NodePorts',
      message: "Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports",
    }
  if (
    !isStatic &&
    node?.spec?.taints?.some(
      (taint) => taint.effect === 'NoExecute' && !tolerates(pod, taint.key, taint.value ?? '', taint.effect),
    )
  ) {
    return {
      reason: 'TaintToleration',
      message: "Predicate TaintToleration failed: node(s) had taints that the pod didn't tolerate",
    }
  }
  return undefined
}

/** Extended resources, huge pages and pod-level requests. As upstream, an extended resource that the node lacks passes. */
function otherShortage(
  pod: Pod,
  others: readonly Pod[],
  allocatable: Readonly<Record<string, string>>,
): Rejection | undefined {
  const hasPodLevel = pod.spec?.resources ?? others.some(({ spec }) => spec?.resources)
  for (const [name, quantity] of Object.entries(requestsByName(pod))) {
    const valueOf = name === 'cpu' ? cpuMillis : quantityValue
    const [wanted, capacity] = [valueOf(quantity), valueOf(allocatable[name])]
    if (name.includes('/') ? capacity === 0 : !hasPodLevel && !name.startsWith('hugepages-')) continue
    const used = others.reduce((sum, other) => sum + valueOf(requestsByName(other)[name]), 0)
    if (wanted > 0 && wanted > capacity - used) return outOf(name, wanted, used, capacity)
  }
  return undefined
}

/** A port on all addresses conflicts with the same port on any one. */
function overlap(a: string, b: string): boolean {
  const withoutAddress = (port: string): string => port.replace(/\/.*\//, '/')
  return a === b || (withoutAddress(a) === withoutAddress(b) && /\/(0\.0\.0\.0)?\//.test(`${a} ${b}`))
}

function outOf(resource: string, requested: number, used: number, capacity: number): Rejection {
  return {
    reason: `OutOf${resource}`,
    resource,
    message: `Node didn't have enough resource: ${resource}, requested: ${requested}, used: ${used}, capacity: ${capacity}`,
  }
}

/**
 * A pod's effective requests: the larger of its app containers' total (with sidecars) and its init containers' peak.
 */
export function podRequests(pod: Pod): { cpu: number; memory: number; storage: number } {
  const total = { cpu: 0, memory: 0, storage: 0 }
  const add = (container: Container, into: typeof total): void => {
    const requests = container.resources?.requests
    into.cpu += cpuMillis(requests?.['cpu'])
    into.memory += quantityValue(requests?.['memory'])
    into.storage += quantityValue(requests?.['ephemeral-storage'])
  }
  for (const container of pod.spec?.containers ?? []) add(container, total)
  const sidecars = { cpu: 0, memory: 0, storage: 0 }
  const peak = { cpu: 0, memory: 0, storage: 0 }
  for (const container of pod.spec?.initContainers ?? []) {
    const own = isRestartableInit(container) ? sidecars : { ...sidecars }
    add(container, own)
    for (const name of ['cpu', 'memory', 'storage'] as const) peak[name] = Math.max(peak[name], own[name])
  }
  for (const name of ['cpu', 'memory', 'storage'] as const)
    total[name] = Math.max(total[name] + sidecars[name], peak[name])
  total.cpu += cpuMillis(pod.spec?.overhead?.['cpu'])
  total.memory += quantityValue(pod.spec?.overhead?.['memory'])
  return total
}

function hostPorts(pod: Pod): string[] {
  return (pod.spec?.containers ?? []).flatMap((container) =>
    (container.ports ?? [])
      .filter((port) => port.hostPort)
      .map((port) => `${port.protocol ?? 'TCP'}/${port.hostIP ?? ''}/${port.hostPort}`),
  )
}

function tolerates(pod: Pod, key: string, value: string, effect: string): boolean {
  return (pod.spec?.tolerations ?? []).some((toleration) => {
    if (toleration.effect && toleration.effect !== effect) return false
    if (toleration.key && toleration.key !== key) return false
    return toleration.operator === 'Exists' || (toleration.value ?? '') === value
  })
}
