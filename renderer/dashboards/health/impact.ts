import type { ComponentFault, ComponentInstance } from '../../../preload/contract/component-health.ts'
import type { ComponentName } from '../../../preload/contract/components.ts'

export type Impact = readonly [stops: string, continues: string]

/** `covered` applies while another replica works. */
type Impacts = { readonly down: Impact } & Partial<Record<NonNullable<ComponentFault['extent']> | 'covered', Impact>>

const noApi: Impact = [
  'kubectl and every change: no scheduling, scaling or healing.',
  'Pods that already run, with the Service rules that exist.',
]
const readOnly: Impact = [
  'Creating and updating objects, heartbeats included.',
  'Reads, running pods and their traffic.',
]
const standby: Impact = [
  'This replica, so there is less redundancy.',
  'Everything: another replica takes the Lease and leads.',
]

const impacts: Readonly<Record<ComponentName, Impacts>> = {
  'api-server': {
    down: noApi,
    'read-only': readOnly,
    partial: ['Its own calls, such as those for kubectl logs, exec or top.', 'Reading and changing objects.'],
    covered: [
      'This node’s kubelet, scheduler and controllers, which use it.',
      'The API: requests go to the other servers.',
    ],
  },
  etcd: {
    down: noApi,
    'read-only': readOnly,
    covered: ['This member, and the API server that uses it.', 'Reads and writes, while a majority of members agrees.'],
  },
  scheduler: {
    down: ['New pods get no node, and stay Pending.', 'Pods that already have a node.'],
    covered: standby,
  },
  controllers: {
    down: ['Scaling, rollouts, replacing pods and updating endpoints.', 'Pods that already run, and their Services.'],
    partial: ['Reconciling the objects of some controllers.', 'The other controllers, and running pods.'],
    covered: standby,
  },
  cloud: {
    down: ['New load balancers and routes, and setting up new nodes.', 'Existing load balancers, routes and nodes.'],
    partial: [
      'Some changes to load balancers, routes and nodes, until a retry.',
      'Existing load balancers, routes and nodes.',
    ],
    covered: standby,
  },
  kubelet: {
    down: ['Starting and restarting pods here. The node later turns NotReady.', 'Containers that already run.'],
    stale: [
      'Receiving new pods, and reporting this node’s status.',
      'Running, probing and restarting the pods that it has.',
    ],
  },
  'kube-proxy': {
    down: [
      'This node’s rules no longer follow Services and endpoints.',
      'Rules already written, and traffic to pod IPs.',
    ],
  },
  runtime: {
    down: ['Starting pods on this node, which later turns NotReady.', 'Containers that already run.'],
  },
  dns: {
    down: ['Pods cannot look up Services by name.', 'Connections to IP addresses, and those already open.'],
    stale: ['Records for new and changed Services.', 'Lookups of the Services that it already knows.'],
    partial: ['Changes to its configuration.', 'Lookups, until it restarts.'],
    covered: ['This replica, so there is less redundancy.', 'Lookups, which go to the other replicas.'],
  },
}

/** What a fault stops, and what keeps working. */
export function impactOf(
  component: ComponentName,
  instance: ComponentInstance,
  facts: {
    readonly extent: ComponentFault['extent']
    readonly hasWorkingReplica: boolean
    readonly isNodeOff: boolean
  },
): Impact {
  const { extent = 'down', hasWorkingReplica, isNodeOff } = facts
  if (extent === 'probe')
    return ['A failed startup or liveness probe makes the kubelet restart it.', 'Its work, between restarts.']
  const { down, covered, [extent]: limited } = impacts[component]
  if (covered && hasWorkingReplica && extent !== 'partial') return covered
  // Docker's containers have no shim that outlives the daemon.
  const stopsContainers = instance.state === 'down' && instance.processId.startsWith('dockerd@')
  if (isNodeOff || stopsContainers)
    return [covered ? down[0] : 'Every pod on this node. The node turns NotReady.', 'Pods that run on other nodes.']
  return limited ?? down
}
