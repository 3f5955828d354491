/** Reduces an object to what its states, edits and usage chart need, so that a heartbeat makes no new version. */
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

const exitIn = ({ terminated }: Api.ContainerState = {}): object | undefined =>
  terminated && { reason: terminated.reason, exitCode: terminated.exitCode, finishedAt: terminated.finishedAt }

function containerStatus({
  name,
  restartCount,
  ready,
  started,
  resources,
  state = {},
  lastState,
}: Api.ContainerStatus): object {
  const { running, waiting } = state
  return {
    name,
    restartCount,
    ready,
    started,
    resources,
    state: { running, waiting: waiting && { reason: waiting.reason }, terminated: exitIn(state) },
    lastState: lastState?.terminated && { terminated: exitIn(lastState) },
  }
}

function bodyOf(object: ApiObject): object {
  const type = typeOf(object)
  if (type === 'Node') {
    const { cpu, memory } = (object as Api.Node).status?.allocatable ?? {}
    return { spec: object.spec, status: { conditions: conditionsIn(object), allocatable: { cpu, memory } } }
  }
  if (type === 'Pod') {
    const { spec, status = {} } = object as Api.Pod
    return {
      spec: {
        nodeName: spec?.nodeName,
        schedulingGates: spec?.schedulingGates,
        containers: containersIn(spec),
        initContainers: spec?.initContainers?.map(({ name, restartPolicy, resources }) => ({
          name,
          restartPolicy,
          resources,
        })),
        resources: spec?.resources,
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
