/** Waits that the objects ask for, and deletions under way. Neither is a fault until its time is up. */
import type { Container, ContainerStatus, Probe } from '../../../api/generated/types.ts'
import { containersOf } from '../../../api/machinery/pod.ts'
import type { ApiObject } from '../../objects/object.ts'
import type { Snapshot, Stored } from '../snapshot.ts'

type Pod = Stored<'Pod'>

// This limit is stated in main/explain/diagnosis/thresholds.md.
const lastContainerSeconds = 900
const endlessCommand = /\bsleep (inf|\d{5,}|\d+d)|\btail -[fF]\b|\bwhile (true|:)/
const sidecarName = /proxy|sidecar|envoy|agent|fluent|exporter/

export const probeSeconds = ({ initialDelaySeconds = 0, periodSeconds = 10 }: Probe, attempts: number): number =>
  initialDelaySeconds + attempts * periodSeconds

/** Returns how long a container's probes let it take to become ready. */
function startSeconds({ startupProbe, readinessProbe, livenessProbe }: Container): number {
  const startup = startupProbe ? probeSeconds(startupProbe, startupProbe.failureThreshold ?? 3) : 0
  const readiness = readinessProbe ? probeSeconds(readinessProbe, 1) : 0
  // Before startup probes, a slow start was allowed by delaying the liveness probe.
  return Math.max(startup + readiness, livenessProbe?.initialDelaySeconds ?? 0)
}

export function isStarting(spec: Container, { ready, state }: ContainerStatus, snapshot: Snapshot): boolean {
  return !ready && !!state?.running && snapshot.secondsSince(state.running.startedAt) < startSeconds(spec)
}

function statusesOf(pod: Pod): (readonly [Container, ContainerStatus])[] {
  return [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])].flatMap((status) => {
    const spec = containersOf(pod).find(({ name }) => name === status.name)
    return spec ? [[spec, status] as const] : []
  })
}

function looksEndless({ name, image, ports = [], readinessProbe, command = [], args = [] }: Container): boolean {
  const line = [...command, ...args].join(' ')
  return ports.length > 0 || !!readinessProbe || sidecarName.test(`${name} ${image}`) || endlessCommand.test(line)
}

/** Checks for a Job's pod that is unready only because one container has finished, while the others still work. */
function isFinishing(pod: Pod, snapshot: Snapshot): boolean {
  if (pod.metadata.ownerReferences?.[0]?.kind !== 'Job') return false
  const own = statusesOf(pod).filter(([spec]) => pod.spec?.containers.includes(spec))
  const ends = own.flatMap(([, { state }]) => state?.terminated ?? [])
  return (
    ends.every(({ exitCode }) => exitCode === 0) &&
    ends.some(({ finishedAt }) => snapshot.secondsSince(finishedAt) < lastContainerSeconds) &&
    !own.every(([spec, { state }]) => state?.terminated ?? looksEndless(spec))
  )
}

/** Checks whether a pod is expected not to be ready at this time. */
export function isUnreadyByDesign(pod: Pod, snapshot: Snapshot): boolean {
  return statusesOf(pod).some(([spec, status]) => isStarting(spec, status, snapshot)) || isFinishing(pod, snapshot)
}

/**
 * Checks whether the object's namespace is being deleted. Pods go first, so other objects look broken until they go
 * too.
 */
export function isInDeletedNamespace({ metadata: { namespace } }: ApiObject, snapshot: Snapshot): boolean {
  return !!namespace && snapshot.get('Namespace', namespace)?.metadata.deletionTimestamp !== undefined
}

/** Finds a container whose `postStart` hook is still running. The kubelet reports it as waiting until the hook ends. */
export function containerInHook(pod: Stored<'Pod'>, snapshot: Snapshot): string | undefined {
  const statuses = [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])]
  const events = snapshot.events(pod, /^(Started|Killing)$/)
  const isInHook = ({ name, lifecycle }: Container): boolean => {
    const own = events.filter(({ involvedObject }) => involvedObject.fieldPath?.endsWith(`{${name}}`))
    const isWaiting = statuses.some((status) => status.name === name && status.state?.waiting)
    return !!lifecycle?.postStart && isWaiting && own.length > 0 && own.every(({ reason }) => reason === 'Started')
  }
  return [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])].find(isInHook)?.name
}
