/** Pod helpers for controllers, proxies and printers (upstream's podutil). Times are ms since the epoch. */
import type { Container, ContainerStatus, ObjectMeta, Pod, PodCondition, Volume } from '../generated/types.ts'
import { conditionOf } from './conditions.ts'
import type { KubeObject } from './object.ts'
import { timeOr0 } from './time.ts'

export function podCondition(pod: Pod, type: string): PodCondition | undefined {
  return conditionOf(pod.status?.conditions, type)
}

/**
 * Finds the scheduler's report of a failed attempt. The API server sets the same condition on a pod with scheduling
 * gates, and it stays after the last gate is removed, until the scheduler has tried.
 */
export function schedulingFailure(pod: Pod): PodCondition | undefined {
  const scheduled = podCondition(pod, 'PodScheduled')
  return scheduled?.status === 'False' && scheduled.reason !== 'SchedulingGated' ? scheduled : undefined
}

export function isPodReady(pod: Pod): boolean {
  return podCondition(pod, 'Ready')?.status === 'True'
}

/** Ready for at least `minReadySeconds` at `now`. */
export function isPodAvailable(pod: Pod, minReadySeconds: number, now: number): boolean {
  const ready = podCondition(pod, 'Ready')
  if (ready?.status !== 'True') return false
  if (minReadySeconds === 0) return true
  return ready.lastTransitionTime !== undefined && timeOr0(ready.lastTransitionTime) + minReadySeconds * 1000 <= now
}

/** When a ready pod will have been ready for `minReadySeconds`; undefined when it is not ready. */
export function podAvailableAt(pod: Pod, minReadySeconds: number): number | undefined {
  const ready = podCondition(pod, 'Ready')
  return ready?.status === 'True' ? timeOr0(ready.lastTransitionTime) + minReadySeconds * 1000 : undefined
}

/** Succeeded or Failed. */
export function isPodTerminal(pod: Pod): boolean {
  const phase = pod.status?.phase
  return phase === 'Succeeded' || phase === 'Failed'
}

/** Being deleted and not yet terminal. */
export function isPodTerminating(pod: Pod): boolean {
  return !isPodTerminal(pod) && pod.metadata.deletionTimestamp !== undefined
}

/** Neither terminal nor being deleted. */
export function isPodActive(pod: Pod): boolean {
  return !isPodTerminal(pod) && pod.metadata.deletionTimestamp === undefined
}

export const mirrorAnnotation = 'kubernetes.io/config.mirror'

export function isMirrorPod({ metadata }: { readonly metadata: Pick<KubeObject['metadata'], 'annotations'> }): boolean {
  return metadata.annotations?.[mirrorAnnotation] !== undefined
}

/** The UID by which components know an object. A mirror pod has that of its static pod in an annotation. */
export function sourceUid({ uid = '', annotations }: Pick<ObjectMeta, 'uid' | 'annotations'>): string {
  return annotations?.[mirrorAnnotation] ?? uid
}

/** Init, then app containers (ephemeral ones left out). */
export function containersOf(pod: Pod): Container[] {
  return [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])]
}

/** An init container that keeps running beside the app: a sidecar. */
export function isSidecar(container: Container): boolean {
  return container.restartPolicy === 'Always'
}

/** Resolves a targetPort number or name against the pod's container ports. Undefined if no port has that name. */
export function targetPortOf(pod: Pod, targetPort: number | string, protocol = 'TCP'): number | undefined {
  if (typeof targetPort === 'number') return targetPort
  for (const container of containersOf(pod)) {
    for (const port of container.ports ?? [])
      if (port.name === targetPort && (port.protocol ?? 'TCP') === protocol) return port.containerPort
  }
  return undefined
}

const systemCriticalPriority = 2_000_000_000

export function hasCriticalPriority(pod: Pod): boolean {
  return (pod.spec?.priority ?? 0) >= systemCriticalPriority
}

/** Whether the kubelet keeps the volume's files in memory, and not on the node's disk. */
export function isOnTmpfs({ emptyDir, secret, downwardAPI, projected }: Volume): boolean {
  return emptyDir?.medium === 'Memory' || (secret ?? downwardAPI ?? projected) !== undefined
}

/** The volumes that a container mounts. Others are never set up. */
export function usedVolumes({ spec }: Pod): Volume[] {
  const used = new Set<string>()
  for (const container of [
    ...(spec?.initContainers ?? []),
    ...(spec?.containers ?? []),
    ...(spec?.ephemeralContainers ?? []),
  ]) {
    for (const { name } of [...(container.volumeMounts ?? []), ...(container.volumeDevices ?? [])]) used.add(name)
  }
  // The runtime mounts image volumes.
  return (spec?.volumes ?? []).filter(({ name, image }) => used.has(name) && !image)
}

export interface VolumeSource {
  /** An object's kind, or else the volume's field, such as `emptyDir`. */
  readonly type: string
  readonly name: string
  /** The source has no name or path of its own, so `name` is the volume's. */
  readonly isUnnamed?: true
}

export function volumeSourceOf({ name, ...source }: Volume): VolumeSource {
  const { configMap, secret, persistentVolumeClaim, hostPath } = source
  if (configMap) return { type: 'ConfigMap', name: configMap.name ?? '' }
  if (secret) return { type: 'Secret', name: secret.secretName ?? '' }
  if (persistentVolumeClaim) return { type: 'PersistentVolumeClaim', name: persistentVolumeClaim.claimName }
  if (hostPath) return { type: 'hostPath', name: hostPath.path }
  return { type: Object.keys(source)[0] ?? 'emptyDir', name, isUnnamed: true }
}

/**
 * The message of a kubelet's eviction. A pod whose containers all exited with 0 has it only in a condition, and only if
 * its node was under pressure.
 */
export function evictionMessage(pod: Pod): string | undefined {
  if (pod.status?.reason === 'Evicted') return pod.status.message ?? ''
  const { reason, message } = podCondition(pod, 'DisruptionTarget') ?? {}
  return reason === 'TerminationByKubelet' && message?.startsWith('The node was low on') ? message : undefined
}

/** The init container that the later containers wait for. A sidecar only has to start. */
export function blockingInit({ spec, status }: Pod): ContainerStatus | undefined {
  const sidecars = spec?.initContainers?.filter(isSidecar).map(({ name }) => name)
  return status?.initContainerStatuses?.find(({ name, started, state }) =>
    sidecars?.includes(name) ? !started : state?.terminated?.exitCode !== 0,
  )
}
