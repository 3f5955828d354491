/** The fields that each pod subresource can change. */
import type { Container, Pod, PodSpec } from '../../../generated/types.ts'
import { keepAllButStatus } from '../../spec-and-status.ts'
import { isGateOn } from '../../serving-release.ts'

/**
 * The status subresource keeps everything else, including ownerReferences and deletionTimestamp. An omitted qosClass
 * keeps its old value.
 */
export function preparePodStatus(pod: Pod, old: Pod): void {
  keepAllButStatus(pod, old)
  if (old.metadata.deletionTimestamp) pod.metadata.deletionTimestamp = old.metadata.deletionTimestamp
  else delete pod.metadata.deletionTimestamp
  if (old.metadata.ownerReferences) pod.metadata.ownerReferences = old.metadata.ownerReferences
  else delete pod.metadata.ownerReferences
  const qosClass = pod.status?.qosClass || old.status?.qosClass
  if (qosClass) pod.status = { ...pod.status, qosClass }
}

/** The ephemeralcontainers subresource takes only spec.ephemeralContainers from the request. */
export function keepNonEphemeral(pod: Pod, old: Pod): void {
  const { ephemeralContainers } = pod.spec ?? {}
  pod.metadata = {
    ...old.metadata,
    ...(pod.metadata.managedFields ? { managedFields: pod.metadata.managedFields } : {}),
  }
  pod.spec = { ...(old.spec ?? { containers: [] }) }
  if (ephemeralContainers) pod.spec.ephemeralContainers = ephemeralContainers
  else delete pod.spec.ephemeralContainers
  pod.status = old.status ?? {}
}

/**
 * The resize subresource takes only pod-level resources, container resources and resize policies from the request. A
 * list with other containers is taken whole, so that validation refuses it.
 */
export function keepNonResized(pod: Pod, old: Pod): void {
  const [asked, was] = [pod.spec ?? { containers: [] }, old.spec ?? { containers: [] }]
  const spec: PodSpec = { ...was, containers: resized(asked.containers, was.containers) }
  if (asked.initContainers ?? was.initContainers)
    spec.initContainers = resized(asked.initContainers, was.initContainers)
  if (isGateOn('InPlacePodLevelResourcesVerticalScaling')) {
    if (asked.resources) spec.resources = asked.resources
    else delete spec.resources
  }
  pod.metadata = {
    ...old.metadata,
    ...(pod.metadata.managedFields ? { managedFields: pod.metadata.managedFields } : {}),
  }
  pod.spec = spec
  pod.status = old.status ?? {}
}

function resized(asked: Container[] = [], old: readonly Container[] = []): Container[] {
  if (asked.length !== old.length || asked.some(({ name }, index) => name !== old[index]!.name)) return asked
  return asked.map(({ resources = {}, resizePolicy }, index) => {
    const { resizePolicy: _old, ...container } = old[index]!
    return { ...container, resources, ...(resizePolicy && { resizePolicy }) }
  })
}
