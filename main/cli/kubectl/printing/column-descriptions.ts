import type { SpanMeaning } from '../../../../preload/contract/terminal-marks.ts'
import type { ObjectType } from '../../common/marks/meanings.ts'

type Descriptions = Readonly<Record<string, string>>

const anyKind: Descriptions = {
  NAME: 'The name of the object, which you use in commands.',
  NAMESPACE: 'The namespace that the object is in.',
  AGE: 'How long ago the object was created.',
  LABELS: 'The labels of the object, which selectors match.',
  EVENT: 'What happened to the object: it was added, modified or deleted.',
}

const workload: Descriptions = {
  READY: 'How many pods are ready, out of the number that it wants.',
  DESIRED: 'How many pods it wants.',
  CURRENT: 'How many pods it has now, ready or not.',
  'UP-TO-DATE': 'How many pods were made from the newest pod template.',
  AVAILABLE: 'How many pods have been ready for long enough to count as available.',
  CONTAINERS: 'The names of the containers in its pod template.',
  IMAGES: 'The images of the containers in its pod template.',
  SELECTOR: 'The labels by which it finds its pods.',
}
const podSet: Descriptions = { ...workload, READY: 'How many of its pods are ready.' }

const storage: Descriptions = {
  CAPACITY: 'The size of the volume.',
  'ACCESS MODES':
    'Who may mount the volume: RWO is one node, RWOP is one pod, RWX is many nodes, and ROX is many nodes that only read.',
  STORAGECLASS: 'The StorageClass, which says what kind of storage this is.',
  VOLUMEATTRIBUTESCLASS: 'The class that sets attributes of the volume, such as its speed.',
  VOLUMEMODE: 'Whether pods get the volume as a file system or as a raw block device.',
}
const reclaimPolicy = 'What happens to a volume when its claim is deleted: Delete removes it, and Retain keeps it.'

const usage: Descriptions = {
  'CPU(cores)': 'The CPU in use, where 1000m is one core.',
  'MEMORY(bytes)': 'The memory in use, where 1Mi is 1,048,576 bytes.',
}

/** Replaces the server's descriptions, which are written for the API's reference. */
const builtIn: Readonly<Record<string, Descriptions>> = {
  Pod: {
    ...usage,
    READY: "How many of the pod's containers are ready, out of all its containers.",
    STATUS: 'What the pod is doing, or why one of its containers is not running.',
    RESTARTS: "How often the pod's containers have restarted, and how long ago the last restart was.",
    IP: "The pod's IP address inside the cluster.",
    NODE: 'The node that the pod is assigned to.',
    'NOMINATED NODE': 'The node where the scheduler is removing other pods to make room for this pod.',
    'READINESS GATES': 'How many of the extra conditions that the pod needs to be ready are met.',
  },
  Node: {
    ...usage,
    STATUS: 'Whether the node is ready to run pods. SchedulingDisabled means that it is cordoned.',
    ROLES: "The roles that the node's node-role.kubernetes.io labels name.",
    VERSION: "The version of the node's kubelet.",
    'INTERNAL-IP': "The node's address inside the cluster's network.",
    'EXTERNAL-IP': "The node's address outside the cluster's network, if it has one.",
    'CONTAINER-RUNTIME': 'The program that runs containers on the node, and its version.',
    'CPU(%)': 'The CPU in use, as a share of what the node can give to pods.',
    'MEMORY(%)': 'The memory in use, as a share of what the node can give to pods.',
  },
  Namespace: { STATUS: 'Active, or Terminating while its contents are being deleted.' },
  Deployment: workload,
  StatefulSet: workload,
  ReplicaSet: podSet,
  ReplicationController: podSet,
  DaemonSet: {
    ...podSet,
    DESIRED: 'How many nodes should run its pod.',
    CURRENT: 'How many of those nodes have its pod now.',
    'NODE SELECTOR': 'The labels that a node needs to get its pod.',
  },
  Job: {
    ...workload,
    STATUS: 'Whether the Job is running, suspended, complete or failed.',
    COMPLETIONS: 'How many pods have succeeded, out of the number that the Job needs.',
    DURATION: 'How long the Job has run.',
  },
  CronJob: {
    ...workload,
    SCHEDULE: 'When it starts a Job: minute, hour, day of the month, month, and day of the week.',
    TIMEZONE: "The time zone of the schedule. Without one, the controller manager's time zone applies.",
    SUSPEND: 'If True, it starts no new Jobs.',
    ACTIVE: 'How many of its Jobs are running now.',
    'LAST SCHEDULE': 'How long ago it last started a Job.',
  },
  Service: {
    TYPE: 'How clients reach the Service. ClusterIP works only inside the cluster.',
    'CLUSTER-IP': "The Service's address inside the cluster. None means that its name resolves to its pods.",
    'EXTERNAL-IP': "The Service's address outside the cluster. It is pending until a load balancer gives it one.",
    'PORT(S)': 'The ports of the Service. In 80:30080/TCP, the second number is the port that every node opens.',
    SELECTOR: 'The labels of the pods that get its traffic.',
  },
  Endpoints: { ENDPOINTS: "The addresses and ports of the Service's ready pods." },
  EndpointSlice: {
    ADDRESSTYPE: 'Whether the addresses are IPv4, IPv6 or DNS names.',
    PORTS: 'The ports on the pods that get the traffic.',
    ENDPOINTS: "The addresses of the Service's pods, ready or not.",
  },
  Ingress: {
    CLASS: 'The IngressClass, which says which controller serves this Ingress.',
    HOSTS: 'The host names that its rules match. A star matches every host.',
    ADDRESS: 'Where clients reach it. This stays empty until a controller accepts the Ingress.',
    PORTS: 'Port 80, and also 443 if the Ingress has TLS.',
  },
  NetworkPolicy: {
    'POD-SELECTOR': 'The labels of the pods that it applies to. None means every pod in the namespace.',
  },
  ConfigMap: { DATA: 'How many keys it holds.' },
  Secret: { DATA: 'How many keys it holds.', TYPE: 'What the Secret is for. Opaque means any data.' },
  PersistentVolumeClaim: {
    ...storage,
    STATUS: 'Pending until the claim has a volume, and then Bound.',
    VOLUME: 'The PersistentVolume that the claim is bound to.',
  },
  PersistentVolume: {
    ...storage,
    STATUS: 'Available until a claim takes the volume, then Bound, and Released after that claim is deleted.',
    CLAIM: 'The namespace and name of the claim that the volume is bound to.',
    'RECLAIM POLICY': reclaimPolicy,
  },
  StorageClass: {
    PROVISIONER: 'The driver that creates volumes of this class.',
    RECLAIMPOLICY: reclaimPolicy,
    VOLUMEBINDINGMODE: 'Whether a claim gets its volume at once, or only when a pod uses the claim.',
    ALLOWVOLUMEEXPANSION: 'Whether you can make a claim larger later.',
  },
  HorizontalPodAutoscaler: {
    REFERENCE: 'The workload that it scales.',
    TARGETS: 'The present value of each metric, and then the value that it aims for.',
    MINPODS: 'The fewest replicas that it may set.',
    MAXPODS: 'The most replicas that it may set.',
    REPLICAS: 'How many replicas the workload has now.',
  },
  PodDisruptionBudget: {
    'MIN AVAILABLE': 'How many pods must stay available during evictions.',
    'MAX UNAVAILABLE': 'How many pods may be unavailable during evictions.',
    'ALLOWED DISRUPTIONS': 'How many pods may be evicted now.',
  },
  CertificateSigningRequest: {
    REQUESTOR: 'The user who asked for the certificate.',
    CONDITION: 'Whether the request is approved, and whether its certificate is issued.',
  },
  Event: {
    'LAST SEEN': 'How long ago this last happened.',
    'FIRST SEEN': 'How long ago this first happened.',
    TYPE: 'Normal, or Warning if something may be wrong.',
    REASON: 'What happened, in one word.',
    OBJECT: 'The object that the event is about.',
    SUBOBJECT: 'The part of the object that the event is about, such as a container.',
    SOURCE: 'The component that reported the event.',
    MESSAGE: 'What happened, in the words of the component that reported it.',
    COUNT: 'How often this has happened.',
  },
}

/** A custom resource may have the kind of a built-in one, as Knative's Service does. */
export const isBuiltIn = ({ apiVersion = '' }: ObjectType): boolean => /^[^.]*$|\.k8s\.io\//.test(apiVersion)

/** `given` is the server's description, of which the first sentence is used. */
export function columnMeaning(type: ObjectType, heading: string, given = ''): SpanMeaning {
  const { kind = '' } = type
  const own = isBuiltIn(type) ? builtIn[kind]?.[heading] : undefined
  const description = own ?? anyKind[heading] ?? /^.*?\.(?=\s+[A-Z]|\n)|^.*/s.exec(given.trim())![0]
  return description ? { type: 'column', kind, description } : { type: 'tone', tone: 'muted' }
}
