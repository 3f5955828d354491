/** A cluster process's description, and the view that has its dashboard. */
export interface ProcessFacts {
  readonly description: string
  readonly view?: string
  /** The tab on the node's page. */
  readonly tab?: string
}

const runtime: ProcessFacts = {
  description:
    'The container runtime: pulls images, creates sandboxes, starts and stops containers for the kubelet over CRI.',
  view: 'nodes',
  tab: 'runtime',
}

const known: Readonly<Record<string, ProcessFacts>> = {
  'kube-apiserver': {
    description:
      'The front end of the control plane. Every read and every change goes through it: it authenticates, authorises, admits, validates and stores.',
    view: 'api-server',
  },
  etcd: {
    description: 'The key-value store that holds all state of the cluster. Only the API server talks to it.',
    view: 'etcd',
  },
  'kube-scheduler': {
    description:
      'Watches for pods without a node and chooses one for each: it filters the nodes, scores the feasible ones and binds the pod to the best.',
    view: 'scheduler',
  },
  'kube-controller-manager': {
    description: 'Runs the controllers, which move the actual state toward the desired state.',
    view: 'controllers',
  },
  'cloud-controller-manager': {
    description: 'Connects the cluster to its cloud provider: nodes, routes, load balancers.',
    view: 'cloud',
  },
  kubelet: {
    description: 'Runs the pods that were bound to its node and reports their status.',
    view: 'nodes',
    tab: 'kubelet',
  },
  'kube-proxy': {
    description: 'Programs this node’s rules that forward Service traffic to pods.',
    view: 'nodes',
    tab: 'proxy',
  },
  containerd: runtime,
  crio: runtime,
  dockerd: runtime,
  'cri-dockerd': { description: "Forwards the kubelet's CRI calls to dockerd." },
}

export function processFacts(name: string): ProcessFacts {
  return known[name] ?? { description: '' }
}
