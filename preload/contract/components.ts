import type { ViewName } from './views.ts'

export type ComponentName =
  'api-server' | 'etcd' | 'scheduler' | 'controllers' | 'cloud' | 'kubelet' | 'kube-proxy' | 'runtime' | 'dns'

export interface ComponentDeclaration {
  readonly title: string
  /** What it is for, in one sentence. */
  readonly purpose: string
  /** The usual name of its process. */
  readonly process: string
  /** Whether its instances elect a leader through a Lease. */
  readonly electsLeader?: boolean
}

/** The components that have a dashboard. */
export const componentDeclarations: Readonly<Record<ComponentName, ComponentDeclaration>> = {
  'api-server': {
    title: 'API server',
    purpose: 'The cluster’s front door: it checks every request, stores changes in etcd and announces them.',
    process: 'kube-apiserver',
  },
  etcd: {
    title: 'etcd',
    purpose: 'The cluster’s database: it stores every object under a key, for the API server.',
    process: 'etcd',
  },
  scheduler: {
    title: 'Scheduler',
    purpose: 'Chooses a node for each new pod: it rules out those that do not fit, and scores the rest.',
    process: 'kube-scheduler',
    electsLeader: true,
  },
  controllers: {
    title: 'Controllers',
    purpose: 'Loops that compare what you asked for with what exists, and correct the difference.',
    process: 'kube-controller-manager',
    electsLeader: true,
  },
  cloud: {
    title: 'Cloud',
    purpose: 'Gets load balancers and routes from the cloud provider, and matches nodes to its machines.',
    process: 'cloud-controller-manager',
    electsLeader: true,
  },
  kubelet: {
    title: 'kubelet',
    purpose: 'Each node’s agent: it starts the pods assigned there, keeps them running and reports on them.',
    process: 'kubelet',
  },
  'kube-proxy': {
    title: 'kube-proxy',
    purpose: 'Writes the rules on each node that send a Service’s connections to its pods.',
    process: 'kube-proxy',
  },
  runtime: {
    title: 'Container runtime',
    purpose: 'Downloads (pulls) images, and starts and stops a node’s containers when the kubelet asks.',
    process: 'containerd',
  },
  dns: {
    title: 'DNS',
    purpose: 'Turns a Service’s name into its address when a pod looks it up (CoreDNS).',
    process: 'coredns',
  },
}

/** The kubelet's view is `nodes`, because routes and lessons use that name. */
export const viewOfComponent = (name: ComponentName): ViewName => (name === 'kubelet' ? 'nodes' : name)

export interface InstanceKey {
  readonly component: ComponentName
  /** Its machine's name, or its pod's where a machine can run several. */
  readonly name: string
}
