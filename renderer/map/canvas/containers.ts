import type { ContainerStatus, PodSpec, PodStatus } from '../../../main/api/generated/types.ts'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { hasJustStarted } from '../../shared/bridge/past.ts'

export interface MapContainer {
  readonly key: string
  /** Its name, the kubelet's reason if it has failed, or that its pod is terminating. */
  readonly text: string
  readonly mark: HealthMark
  readonly isTrouble: boolean
  readonly restarts: number
}

/** A pod's containers, without the init containers that have finished. `podMark` says whether waiting is a failure. */
export function containersOf(pod: ApiObject, podMark: HealthMark): MapContainer[] {
  const { initContainers = [], containers = [], restartPolicy } = (pod.spec ?? {}) as Partial<PodSpec>
  const { initContainerStatuses = [], containerStatuses = [] } = (pod.status ?? {}) as PodStatus
  const statuses = new Map([...initContainerStatuses, ...containerStatuses].map((each) => [each.name, each]))
  const unfinished = initContainers.filter(({ name }) => statuses.get(name)?.state?.terminated?.exitCode !== 0)
  return [...unfinished, ...containers].map(({ name }) => {
    const status = statuses.get(name)
    const mark = hasJustStarted(pod) && !status?.ready ? 'pending' : markOf(status, podMark, restartPolicy)
    const reason = status?.state?.waiting?.reason ?? status?.state?.terminated?.reason
    const text = mark === 'terminating' ? 'Terminating' : (mark === 'failed' && reason) || name
    return { key: name, text, mark, isTrouble: mark === 'failed', restarts: status?.restartCount ?? 0 }
  })
}

function markOf(status: ContainerStatus | undefined, podMark: HealthMark, restartPolicy = 'Always'): HealthMark {
  if (podMark === 'terminating' || podMark === 'unknown') return podMark
  const { running, waiting, terminated } = status?.state ?? {}
  const shouldRun = podMark === 'failed' && restartPolicy === 'Always'
  if (terminated) return terminated.exitCode === 0 && !shouldRun ? 'completed' : 'failed'
  if (running && status?.ready) return 'running'
  return podMark === 'failed' && !running && waiting?.reason !== 'PodInitializing' ? 'failed' : 'pending'
}
