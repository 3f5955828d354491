import type { ApiObject } from './api-history.ts'
import { quantityValue } from '../../../main/api/machinery/quantity.ts'

const holds = ({ status }: ApiObject, type: string): boolean =>
  status?.conditions?.some((each) => each.type === type && each.status === 'True') ?? false
const isObserved = ({ metadata, status }: ApiObject): boolean => status?.observedGeneration >= metadata.generation
const allAre = (wanted: number, ...counts: (number | undefined)[]): boolean =>
  counts.every((count = 0) => count === wanted)
const isRolling = ({ spec }: ApiObject): boolean =>
  spec.updateStrategy?.type !== 'OnDelete' && !spec.updateStrategy?.rollingUpdate?.partition
const hasReplicas = (set: ApiObject): boolean =>
  isObserved(set) && allAre(set.spec.replicas, set.status.replicas, set.status.readyReplicas)
const hasAddress = ({ status }: ApiObject): boolean => status?.loadBalancer?.ingress?.length > 0

/** What `kubectl rollout status` and `kubectl wait` would wait for. */
const goals: Readonly<Record<string, (object: ApiObject) => boolean>> = {
  Deployment: (it) =>
    it.spec.paused ||
    (hasReplicas(it) && allAre(it.spec.replicas, it.status.updatedReplicas, it.status.availableReplicas)),
  StatefulSet: (it) => hasReplicas(it) && (!isRolling(it) || allAre(it.spec.replicas, it.status.updatedReplicas)),
  ReplicaSet: hasReplicas,
  ReplicationController: hasReplicas,
  DaemonSet: (it) =>
    isObserved(it) &&
    allAre(it.status.desiredNumberScheduled, it.status.numberAvailable) &&
    (!isRolling(it) || allAre(it.status.desiredNumberScheduled, it.status.updatedNumberScheduled)),
  Job: (it) => it.spec.suspend || holds(it, 'Complete') || holds(it, 'Failed'),
  Pod: (it) => holds(it, 'Ready') || /^(Succeeded|Failed)$/.test(it.status?.phase),
  Node: (it) => holds(it, 'Ready') && !['Memory', 'Disk', 'PID'].some((each) => holds(it, `${each}Pressure`)),
  PersistentVolumeClaim: ({ spec, status }) =>
    status?.phase === 'Bound' &&
    quantityValue(status.capacity.storage) >= quantityValue(spec.resources.requests.storage),
  Service: (it) => it.spec.type !== 'LoadBalancer' || hasAddress(it),
  Ingress: hasAddress,
  HorizontalPodAutoscaler: (it) => holds(it, 'ScalingActive') && holds(it, 'AbleToScale'),
  CertificateSigningRequest: (it) => !!it.status?.certificate || holds(it, 'Denied') || holds(it, 'Failed'),
  PodDisruptionBudget: ({ status }) => status?.currentHealthy >= status?.desiredHealthy,
  ResourceClaim: ({ status }) => !!status?.allocation,
}

export const workloadKinds = /^(Deployment|StatefulSet|DaemonSet|ReplicaSet|ReplicationController|Job|Pod)\//

/** Whether the cluster has nothing left to do for an object. Another kind has, while a condition is not true. */
export function isSettled(key: string, object: ApiObject | undefined): boolean {
  if (!object || object.metadata.deletionTimestamp) return !object
  const goal = goals[key.split('/')[0]!]
  return goal ? goal(object) : (object.status?.conditions ?? []).every(({ status }) => status === 'True')
}

export const hasFailed = (object: ApiObject | undefined): boolean =>
  !!object && (holds(object, 'Failed') || holds(object, 'Denied') || object.status?.phase === 'Failed')
