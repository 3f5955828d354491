import type { TrafficKind } from '../../../preload/contract/observe.ts'

/** The traffic categories in the map's legend. */
export type TrafficGroup = 'read' | 'write' | 'watch' | 'storage' | 'node' | 'heartbeat' | 'probe' | 'user'

export const trafficGroups: readonly {
  readonly group: TrafficGroup
  readonly title: string
  readonly description: string
}[] = [
  { group: 'read', title: 'Reads', description: 'Get and list requests' },
  { group: 'write', title: 'Writes', description: 'Create, update, patch and delete requests' },
  { group: 'watch', title: 'Watch events', description: 'Changes that the API server sends to watchers' },
  { group: 'storage', title: 'Storage', description: 'Between the API server and etcd, and among etcd members' },
  { group: 'node', title: 'Runtime', description: 'CRI calls, logs and terminals on nodes' },
  { group: 'user', title: 'Pod traffic', description: 'Application traffic from pods' },
  { group: 'probe', title: 'Probes, DNS', description: 'Health probes and DNS lookups' },
  { group: 'heartbeat', title: 'Heartbeats', description: 'Leases and node status' },
]

const groupByKind: Readonly<Record<TrafficKind, TrafficGroup>> = {
  read: 'read',
  write: 'write',
  event: 'write',
  watch: 'watch',
  storage: 'storage',
  raft: 'storage',
  cri: 'node',
  log: 'node',
  stream: 'node',
  heartbeat: 'heartbeat',
  probe: 'probe',
  dns: 'probe',
  traffic: 'user',
}

export function trafficGroup(kind: TrafficKind): TrafficGroup {
  return groupByKind[kind] ?? 'node'
}
