import type { MessageFlow } from '../../../preload/contract/observe.ts'

/**
 * The communication paths drawn on the map. Identities are kubeadm's defaults. A search finds a path by the components in
 * `foundBy`, which leaves out the API server, since nearly every path has it at one end.
 */
export const paths = {
  kubectl: {
    title: 'kubectl → API server',
    foundBy: 'kubectl',
    brief: 'Your commands',
    purpose: 'kubectl turns your commands into API requests. It talks to no other component.',
    protocol: 'HTTPS, port 6443',
    identity: 'The kubeconfig’s client certificate: user kubernetes-admin, group kubeadm:cluster-admins',
    command: 'kubectl auth whoami',
  },
  'to-kubelet': {
    title: 'API server → kubelet',
    foundBy: 'kubelet',
    brief: 'Logs and exec',
    purpose: 'The API server calls the kubelet for logs, exec, attach and port forwarding.',
    protocol: 'HTTPS, port 10250',
    identity: 'Client certificate kube-apiserver-kubelet-client',
    command: 'kubectl logs -n kube-system deploy/coredns',
  },
  proxy: {
    title: 'API server → node, Pod or Service',
    brief: 'Passes your own requests on',
    purpose: 'The API server proxies requests into the cluster, and calls webhooks and aggregated APIs.',
    protocol: 'HTTP or HTTPS, on the target’s port',
    identity: 'None for a proxied Pod or Service; front-proxy-client for aggregated APIs.',
    command: 'kubectl get --raw /api/v1/namespaces/kube-system/services/kube-dns:metrics/proxy/metrics',
  },
  kubelet: {
    title: 'kubelet → API server',
    foundBy: 'kubelet',
    brief: 'Watches pods, reports status',
    purpose: 'The kubelet watches the Pods bound to its node, reports their status and renews the node’s Lease.',
    protocol: 'HTTPS, port 6443',
    identity: 'Client certificate: user system:node:NAME, group system:nodes',
    command: 'kubectl get leases -n kube-node-lease',
  },
  cri: {
    title: 'kubelet → container runtime',
    foundBy: 'kubelet container runtime',
    brief: 'Starts and stops containers',
    purpose: 'The kubelet has the runtime pull images and run sandboxes and containers.',
    protocol: 'Container Runtime Interface (CRI): gRPC on a Unix socket',
    identity: 'None. File permissions limit the socket to root.',
    command: 'crictl ps',
  },
  'kube-proxy': {
    title: 'kube-proxy → API server',
    foundBy: 'kube-proxy',
    brief: 'Watches Services',
    purpose: 'kube-proxy watches Services and EndpointSlices, and turns them into forwarding rules on its node.',
    protocol: 'HTTPS, port 6443',
    identity: 'ServiceAccount token: system:serviceaccount:kube-system:kube-proxy',
    command: 'kubectl create service clusterip demo --tcp=80',
  },
  controllers: {
    title: 'Controller manager → API server',
    foundBy: 'Controller manager',
    brief: 'Watches and corrects objects',
    purpose: 'Each controller watches objects, and corrects whatever differs from what you asked for.',
    protocol: 'HTTPS, port 6443',
    identity: 'Client certificate system:kube-controller-manager. Each controller writes as its own ServiceAccount.',
    command: 'kubectl create deployment demo --image=nginx',
  },
  scheduler: {
    title: 'Scheduler → API server',
    foundBy: 'Scheduler',
    brief: 'Assigns pods to nodes',
    purpose: 'The scheduler watches for Pods without a node and creates a Binding for each. It never calls a kubelet.',
    protocol: 'HTTPS, port 6443',
    identity: 'Client certificate system:kube-scheduler',
    command: 'kubectl run demo --image=nginx',
  },
  etcd: {
    title: 'API server → etcd',
    foundBy: 'etcd',
    brief: 'Stores objects',
    purpose: 'The API server is the only component that stores objects in etcd. Members replicate writes with Raft.',
    protocol: 'gRPC over mutual TLS, port 2379; port 2380 between members',
    identity: 'Client certificate kube-apiserver-etcd-client',
    command: 'kubectl create configmap demo',
  },
  'from-pod': {
    title: 'Pod → API server',
    brief: 'Programs that use the API',
    purpose: 'A pod that uses the API, such as CoreDNS or an operator, calls it through the Service kubernetes.',
    protocol: 'HTTPS, to port 443 of that Service',
    identity: 'The token of the pod’s ServiceAccount',
    command: 'kubectl rollout restart -n kube-system deployment/coredns',
  },
  cloud: {
    title: 'Cloud controller → API server',
    brief: 'Watches Nodes and Services',
    purpose: 'In a cloud lab, it watches Nodes and Services and manages the provider’s routes and load balancers.',
    protocol: 'HTTPS, port 6443, and the provider’s API',
    identity: 'Its own credentials, separate from the controller manager’s',
    command: 'kubectl create service loadbalancer demo-lb --tcp=80',
  },
  pods: {
    title: 'Pod network',
    brief: 'Applications’ traffic',
    purpose: 'Pods and nodes reach any Pod by its IP address. This traffic bypasses the control plane.',
    protocol: 'TCP or UDP: application traffic, DNS and probes',
    identity: 'None. NetworkPolicies filter by label, address and port.',
    command: 'kubectl get pods -A -o wide',
  },
} as const

export type PathId = keyof typeof paths
export const isPathId = (id: string): id is PathId => Object.hasOwn(paths, id)

/** The paths of the Kubernetes architecture, in the order of their numbers. */
export const numberedPaths: readonly PathId[] = (Object.keys(paths) as PathId[]).slice(0, 10)
/** 0 for the others. */
export const numberOf = (id: PathId): number => numberedPaths.indexOf(id) + 1

/** A call from the API server into a node is drawn on the wire of the calls in the other direction. */
const sharedWires: Readonly<Partial<Record<PathId, PathId>>> = { 'to-kubelet': 'kubelet', proxy: 'from-pod' }
export const wireOf = (id: PathId): PathId => sharedWires[id] ?? id

/** The path between a process and the API server. */
export const pathOfProcess: Readonly<Record<string, PathId>> = {
  etcd: 'etcd',
  kubelet: 'kubelet',
  'kube-proxy': 'kube-proxy',
  'kube-scheduler': 'scheduler',
  'kube-controller-manager': 'controllers',
  'cloud-controller-manager': 'cloud',
}

export function pathOfFlow({ from, to, kind, label }: MessageFlow): PathId | undefined {
  if (kind === 'cri') return 'cri'
  if (kind === 'raft') return 'etcd'
  if (from.process.startsWith('cloud-') || to.process.startsWith('cloud-')) return 'cloud'
  const other = to.process === 'kube-apiserver' ? from : from.process === 'kube-apiserver' ? to : undefined
  if (!other) return from.pod || to.pod ? 'pods' : undefined
  if (other.machine === '') return 'kubectl'
  const serverCalls = kind === 'log' || kind === 'stream' || (other === to && /^[A-Z]+ \//.test(label))
  if (other.pod) return serverCalls ? 'proxy' : 'from-pod'
  return other.process === 'kubelet' && serverCalls ? 'to-kubelet' : pathOfProcess[other.process]
}
