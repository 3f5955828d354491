/** What a component's outage stops and what keeps working, for dashboards, findings and stories. */
import type { ComponentFault, ComponentInstance } from '../../../preload/contract/component-health.ts'
import { componentDeclarations, type ComponentName } from '../../../preload/contract/components.ts'

/** Neither has a final period. For a component that is down, they are a clause and a plural noun. */
export type Impact = readonly [stops: string, continues: string]

/** `covered` applies while another replica works. */
type Impacts = { readonly down: Impact } & Partial<Record<NonNullable<ComponentFault['extent']> | 'covered', Impact>>

const noApi: Impact = ['no object can be changed and kubectl fails', 'running pods and their Services']
const readOnly: Impact = [
  'creating and updating objects, including the nodes’ heartbeats',
  'reads, running pods and their traffic',
]
const standby: Impact = [
  'this replica, so there is less redundancy',
  'everything, because another replica takes over as the leader',
]

const impacts: Readonly<Record<ComponentName, Impacts>> = {
  'api-server': {
    down: noApi,
    'read-only': readOnly,
    partial: [
      'the API server’s own calls, such as those for kubectl logs, exec or top',
      'reading and changing objects',
    ],
    covered: ['this node’s kubelet, scheduler and controllers have no API server', 'the other API servers'],
  },
  etcd: {
    down: noApi,
    'read-only': readOnly,
    covered: ['this node’s API server has no storage', 'reads and writes through a majority of members'],
  },
  scheduler: {
    down: ['new pods stay Pending', 'pods that already have a node'],
    covered: standby,
  },
  controllers: {
    down: ['no controller reconciles workloads, endpoints or nodes', 'running pods and their Services'],
    partial: ['reconciling the objects of some controllers', 'the other controllers, and running pods'],
    covered: standby,
  },
  cloud: {
    down: ['load balancers, routes and new nodes are not set up', 'existing load balancers, routes and nodes'],
    partial: [
      'some changes to load balancers, routes and nodes, until a retry',
      'existing load balancers, routes and nodes',
    ],
    covered: standby,
  },
  kubelet: {
    down: ['the node cannot start containers or send heartbeats', 'running containers'],
    stale: [
      'receiving new pods, and reporting this node’s status',
      'running, probing and restarting the pods that it has',
    ],
  },
  'kube-proxy': {
    down: [
      'this node’s rules are not updated when Services or endpoints change',
      'the existing rules and traffic to pod IPs',
    ],
  },
  runtime: {
    down: ['no container can be started or stopped on this node', 'running containers'],
  },
  dns: {
    down: ['pods cannot look up Services by name', 'connections to IP addresses, and those already open'],
    stale: ['records for new and changed Services', 'lookups of the Services that it already knows'],
    partial: ['changes to its configuration', 'lookups, until it restarts'],
    covered: ['this replica, so there is less redundancy', 'lookups, which go to the other replicas'],
  },
}

/** Says what a fault stops, and what keeps working. */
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
    return ['a failed startup or liveness probe makes the kubelet restart it', 'its work, between restarts']
  const { down, covered, [extent]: limited } = impacts[component]
  if (covered && hasWorkingReplica && extent !== 'partial') return covered
  // Docker's containers have no shim that outlives the daemon.
  const stopsContainers = instance.state === 'down' && instance.processId.startsWith('dockerd@')
  if (isNodeOff || stopsContainers)
    return [covered ? down[0] : 'every pod on this node. The node turns NotReady', 'pods that run on other nodes']
  return limited ?? down
}

const componentOf = (program: string): ComponentName | undefined =>
  (Object.keys(impacts) as ComponentName[]).find((name) => componentDeclarations[name].process === program)

/** Returns a clause on what stops without any instance of a component's program. */
export function stoppedWithout(program: string): string | undefined {
  const component = componentOf(program)
  return component && impacts[component].down[0]
}

/** Describes the outage of a component's process. Empty for any other program, and where a standby takes over. */
export function outageText(program: string, isAlone: boolean): string {
  const component = componentOf(program)
  if (!component || component === 'dns' || (!isAlone && componentDeclarations[component].electsLeader)) return ''
  const { down, covered = down } = impacts[component]
  const [stops, continues] = isAlone ? down : covered
  return `Without ${program}, ${stops}, but ${continues} keep working.`
}
