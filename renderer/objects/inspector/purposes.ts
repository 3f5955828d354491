/** What a healthy object does, in one plain sentence. Backticks mark names and values. */
import type {
  ConfigMap,
  CronJob,
  Deployment,
  Ingress,
  NetworkPolicy,
  Node,
  PersistentVolumeClaim,
  Pod,
  PodDisruptionBudget,
  Service,
  V2HorizontalPodAutoscaler,
} from '../../../main/api/generated/types.ts'
import { labelText } from '../../../main/explain/diagnosis/diagnosis.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { typeOf, type TypeName } from '../../../main/explain/objects/relations/object-reader.ts'
import { podOf } from '../../../main/explain/objects/relations/pod-template.ts'
import { code, prose, type Prose } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import { listText } from '../../dashboards/picture/words.ts'

const codeList = (values: readonly (string | undefined)[]): Prose => listText([...new Set(values)].map(code), 2)
const imagesOf = (object: ApiObject): Prose =>
  codeList(podOf(object)?.spec?.containers?.map(({ image }) => image) ?? []) || 'no image'
const replicasOf = (workload: ApiObject & Pick<Deployment, 'spec'>): Prose =>
  prose`${counted(workload.spec?.replicas ?? 1, 'pod')} of ${imagesOf(workload)}`

function pod(object: ApiObject & Pod): Prose {
  const isReady = object.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
  return prose`It runs ${imagesOf(object)}, and is ${isReady ? 'ready' : 'not ready'}.`
}

function service({ metadata, spec }: Service): Prose | undefined {
  if (spec?.type === 'ExternalName') return undefined
  const labels = labelText(spec?.selector)
  const targets = labels ? prose`the ready pods that have ${code(labels)}` : 'the addresses in its EndpointSlices'
  if (spec?.clusterIP === 'None') return prose`It has no cluster IP. A DNS lookup of its name finds ${targets}.`
  const addresses = codeList(spec?.ports?.map(({ port }) => `${metadata.name}:${port}`) ?? [metadata.name])
  return prose`It sends each connection for ${addresses} to one of ${targets}.`
}

function ingress({ spec }: Ingress): Prose {
  const backends = [
    spec?.defaultBackend,
    ...(spec?.rules ?? []).flatMap(({ http }) => http?.paths.map(({ backend }) => backend)),
  ]
  const names = new Set(backends.flatMap((backend) => backend?.service?.name ?? []))
  const targets =
    names.size > 0 ? prose`${names.size > 1 ? 'Services' : 'Service'} ${codeList([...names])}` : 'its backends'
  return prose`It routes HTTP requests from outside the cluster to ${targets}.`
}

function networkPolicy({ spec }: NetworkPolicy): string {
  const directions = (spec?.policyTypes ?? ['Ingress']).map((type) => (type === 'Ingress' ? 'to' : 'from'))
  return `It blocks connections ${directions.join(' and ')} the pods that it selects, unless a policy allows them.`
}

function node({ spec }: Node): string {
  const isReserved = spec?.taints?.some(({ effect }) => effect !== 'PreferNoSchedule')
  return `It is ready, and ${isReserved ? 'takes only new pods that tolerate its taints' : 'can take new pods'}.`
}

function autoscaler({ spec }: V2HorizontalPodAutoscaler): Prose {
  const { scaleTargetRef, minReplicas = 1, maxReplicas } = spec
  const target = prose`${scaleTargetRef.kind} ${code(scaleTargetRef.name)}`
  return prose`It scales ${target} to suit its metrics, between ${minReplicas} and ${counted(maxReplicas, 'replica')}.`
}

const keysOf = ({ data, binaryData }: ConfigMap): number => Object.keys({ ...data, ...binaryData }).length
const keepsRunning = (workload: ApiObject & Deployment): Prose => prose`It keeps ${replicasOf(workload)} running.`

/** A function returns undefined where the object's own status says more. */
const purposes: Readonly<Record<TypeName, string | ((object: never) => Prose | undefined)>> = {
  Pod: pod,
  'Deployment.apps': keepsRunning,
  'ReplicaSet.apps': keepsRunning,
  ReplicationController: keepsRunning,
  'StatefulSet.apps': (set: ApiObject & Deployment) =>
    prose`${keepsRunning(set)} A pod keeps its name when it is replaced.`,
  'DaemonSet.apps': (set: ApiObject) => prose`It runs one pod of ${imagesOf(set)} on each eligible node.`,
  'Job.batch': (job: ApiObject) => prose`It runs pods of ${imagesOf(job)} until enough of them have succeeded.`,
  'CronJob.batch': (job: ApiObject & CronJob) =>
    job.spec?.suspend ? undefined : prose`It creates a Job of ${imagesOf(job)} each time that its schedule is due.`,
  'HorizontalPodAutoscaler.autoscaling': autoscaler,
  'PodDisruptionBudget.policy': ({ status }: PodDisruptionBudget) =>
    `It refuses an eviction that would leave fewer than ${counted(status?.desiredHealthy ?? 0, 'healthy pod')}.`,
  Service: service,
  'Ingress.networking.k8s.io': ingress,
  'NetworkPolicy.networking.k8s.io': networkPolicy,
  'GatewayClass.gateway.networking.k8s.io': 'It names the controller that runs the Gateways of this class.',
  'Gateway.gateway.networking.k8s.io': 'It accepts connections on its listeners, and hands them to its routes.',
  'HTTPRoute.gateway.networking.k8s.io': "Its rules say where a Gateway's HTTP requests go.",
  'GRPCRoute.gateway.networking.k8s.io': "Its rules say where a Gateway's gRPC calls go.",
  'ReferenceGrant.gateway.networking.k8s.io': 'It lets objects in other namespaces refer to objects in this one.',
  ConfigMap: (map: ConfigMap) => `It holds ${counted(keysOf(map), 'value')} that pods can read as variables or files.`,
  Secret: 'It holds confidential values, such as passwords or keys.',
  LimitRange: 'It sets defaults or bounds for the resources of new pods and claims in its namespace.',
  ResourceQuota: 'It limits the total resources that the objects in its namespace may use.',
  PersistentVolumeClaim: ({ spec }: PersistentVolumeClaim) =>
    spec?.volumeName && 'It is bound to a volume, which pods can mount to keep their data.',
  'VolumeSnapshot.snapshot.storage.k8s.io': "It asks for a copy of a volume's data at one moment.",
  'VolumeSnapshotContent.snapshot.storage.k8s.io': 'It stands for one snapshot in the storage system.',
  'VolumeSnapshotClass.snapshot.storage.k8s.io': 'It names the driver that takes the snapshots of this class.',
  ServiceAccount: 'It is an identity with which pods can call the API server.',
  'Role.rbac.authorization.k8s.io': 'It lists permissions in its namespace. A RoleBinding can grant them.',
  'ClusterRole.rbac.authorization.k8s.io':
    'It lists permissions. A binding can grant them in one namespace, or in the whole cluster.',
  Node: node,
  Namespace: 'It groups objects, and gives them their own names, quotas and permissions.',
}

/** Says what an object does. Undefined for a kind whose status already says that, and for unknown kinds. */
export function purposeOf(object: ApiObject): Prose | undefined {
  const purpose = purposes[typeOf(object)]
  return typeof purpose === 'function' ? purpose(object as never) : purpose
}
