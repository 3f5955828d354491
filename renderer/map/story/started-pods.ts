import { objectKey } from '../../../main/api/machinery/component-record.ts'
import type { PodStatus } from '../../../main/api/generated/types.ts'
import { nameKey, type ApiObject } from '../../../main/explain/objects/object.ts'
import type { StoryStep } from '../../../preload/contract/story.ts'
import type { ObjectKey } from '../../../preload/contract/topics/records.ts'

const isStart = ({ type, variant, failed }: StoryStep): boolean =>
  type === 'called' && variant === 'StartContainer' && !failed
const isReport = ({ type }: StoryStep): boolean => ['phase', 'exited', 'waiting', 'terminating'].includes(type)

/** Finds the pods whose last told step started a container, and whose next step reports them as Ready. */
function unreported(steps: readonly StoryStep[], toldCount: number): Set<ObjectKey> {
  const lastOf = (some: readonly StoryStep[]): Map<ObjectKey, StoryStep> =>
    new Map(
      some.filter((step) => isStart(step) || isReport(step)).flatMap((step) => step.about.map((key) => [key, step])),
    )
  const last = lastOf(steps.slice(0, toldCount))
  const next = lastOf(steps.slice(toldCount).reverse())
  return new Set([...last].flatMap(([key, step]) => (isStart(step) && next.get(key)?.variant === 'Ready' ? key : [])))
}

function running(pod: ApiObject): ApiObject {
  const status = (pod.status ?? {}) as PodStatus
  const containerStatuses = status.containerStatuses?.map((each) =>
    each.state?.running ? each : { ...each, state: { running: {} } },
  )
  return { ...pod, status: { ...status, phase: 'Running', containerStatuses } }
}

/**
 * A container's start is no write. Without a readiness probe, the kubelet reports it in one write with the pod's
 * readiness, which a later chapter tells. Until then, this draws the containers as running and not ready.
 */
export function withStartedContainers(
  pods: readonly ApiObject[],
  steps: readonly StoryStep[],
  toldCount: number,
): readonly ApiObject[] {
  const started = unreported(steps, toldCount)
  return started.size === 0
    ? pods
    : pods.map((pod) => (started.has(objectKey('Pod', nameKey(pod))) ? running(pod) : pod))
}
