/** Reduces an object to what its states and edits need, so that a heartbeat makes no new version. */
import type * as Api from '../../../../api/generated/types.ts'
import { conditionsOf } from '../../../objects/health.ts'
import type { ApiObject } from '../../../objects/object.ts'
import { typeOf } from '../../../objects/relations/object-reader.ts'

const conditionsIn = (object: ApiObject): object[] =>
  conditionsOf(object).map(({ type, status, reason, lastTransitionTime }) => ({
    type,
    status,
    reason,
    lastTransitionTime,
  }))

const containersIn = (spec: Api.PodSpec | undefined): object[] | undefined =>
  spec?.containers?.map(({ name, image, resources }) => ({ name, image, resources }))

function containerStatus({
  name,
  restartCount,
  ready,
  started,
  state: { running, waiting, terminated } = {},
}: Api.ContainerStatus): object {
  const exit = terminated && {
    reason: terminated.reason,
    exitCode: terminated.exitCode,
    finishedAt: terminated.finishedAt,
  }
  return {
    name,
    restartCount,
    ready,
    started,
    state: { running, waiting: waiting && { reason: waiting.reason }, terminated: exit },
  }
}

function bodyOf(object: ApiObject): object {
  const type = typeOf(object)
  if (type === 'Node') return { spec: object.spec, status: { conditions: conditionsIn(object) } }
  if (type === 'Pod') {
    const { spec, status = {} } = object as Api.Pod
    return {
      spec: {
        nodeName: spec?.nodeName,
        schedulingGates: spec?.schedulingGates,
        containers: containersIn(spec),
        initContainers: spec?.initContainers?.map(({ name, restartPolicy }) => ({ name, restartPolicy })),
      },
      status: {
        phase: status.phase,
        reason: status.reason,
        conditions: conditionsIn(object),
        containerStatuses: status.containerStatuses?.map(containerStatus),
        initContainerStatuses: status.initContainerStatuses?.map(containerStatus),
      },
    }
  }
  if (type === 'ReplicaSet.apps') {
    const { spec, status } = object as Api.ReplicaSet
    const template = { spec: { containers: containersIn(spec?.template?.spec) } }
    return {
      spec: { replicas: spec?.replicas, template },
      status: { readyReplicas: status?.readyReplicas, conditions: conditionsIn(object) },
    }
  }
  return object
}

export function essenceOf(object: ApiObject): ApiObject {
  const { apiVersion, kind } = object
  const { name, namespace, uid, labels, ownerReferences, creationTimestamp, deletionTimestamp } = object.metadata
  const metadata = { name, namespace, uid, labels, ownerReferences, creationTimestamp, deletionTimestamp }
  return { ...bodyOf(object), apiVersion, kind, metadata } as ApiObject
}
