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
 * The resize subresource takes only pod-level resources, container resources and resize policies from the request.
 * Containers are matched by name.
 */
export function keepNonResized(pod: Pod, old: Pod): void {
  const asked = new Map(
    [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? [])].map((container) => [
      container.name,
      container,
    ]),
  )
  const resized = (container: Container): Container => {
    const wanted = asked.get(container.name)
    if (!wanted) return container
    return {
      ...container,
      resources: wanted.resources ?? {},
      ...(wanted.resizePolicy ? { resizePolicy: wanted.resizePolicy } : {}),
    }
  }
  const spec: PodSpec = { ...(old.spec ?? { containers: [] }) }
  if (isGateOn('InPlacePodLevelResourcesVerticalScaling')) {
    if (pod.spec?.resources) spec.resources = pod.spec.resources
    else delete spec.resources
  }
  const { containers = [] } = spec
  pod.metadata = {
    ...old.metadata,
    ...(pod.metadata.managedFields ? { managedFields: pod.metadata.managedFields } : {}),
  }
  pod.spec = {
    ...spec,
    containers: containers.map(resized),
    ...(spec.initContainers ? { initContainers: spec.initContainers.map(resized) } : {}),
  }
  pod.status = old.status ?? {}
}
