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
    purpose: 'Checks every request, stores each change in etcd, and tells the components that watch.',
    process: 'kube-apiserver',
  },
  etcd: {
    title: 'etcd',
    purpose: 'Stores every object under a key. Only the API server talks to it.',
    process: 'etcd',
  },
  scheduler: {
    title: 'Scheduler',
    purpose: 'Chooses a node for each new pod. It rules out the nodes that do not fit, and scores the rest.',
    process: 'kube-scheduler',
    electsLeader: true,
  },
  controllers: {
    title: 'Controllers',
    purpose: 'Compare what you asked for with what exists, and correct the difference.',
    process: 'kube-controller-manager',
    electsLeader: true,
  },
  cloud: {
    title: 'Cloud',
    purpose: 'Matches Services and nodes to the cloud’s load balancers and machines.',
    process: 'cloud-controller-manager',
    electsLeader: true,
  },
  kubelet: {
    title: 'kubelet',
    purpose: 'Starts its node’s pods, keeps them running and reports on them.',
    process: 'kubelet',
  },
  'kube-proxy': {
    title: 'kube-proxy',
    purpose: 'Writes each node’s rules that send a Service’s connections to its pods.',
    process: 'kube-proxy',
  },
  runtime: {
    title: 'Container runtime',
    purpose: 'Downloads (pulls) images, and runs containers for the kubelet.',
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
