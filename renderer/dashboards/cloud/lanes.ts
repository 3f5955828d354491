import type { CloudPairKind } from '../../../preload/contract/topics/cloud.ts'

/** The words for one kind of pair. */
export interface Lane {
  readonly kind: CloudPairKind
  /** Its name for lessons. */
  readonly part: string
  readonly objects: string
  readonly object: string
  /** Says that there is no object of this kind. */
  readonly noObject: string
  readonly resources: string
  readonly resource: string
  readonly controller: string
  readonly job: string
  /** The tab that lists its resources. */
  readonly tab: string
}

export const lanes: readonly Lane[] = [
  {
    kind: 'service',
    part: 'services',
    objects: 'LoadBalancer Services',
    object: 'Service',
    noObject: 'no Service of type LoadBalancer',
    resources: 'Load balancers',
    resource: 'load balancer',
    controller: 'Service controller',
    job: 'creates load balancers',
    tab: 'balancers',
  },
  {
    kind: 'node',
    part: 'nodes',
    objects: 'Nodes',
    object: 'Node',
    noObject: 'no Node',
    resources: 'Machines (instances)',
    resource: 'instance',
    controller: 'Node controller',
    job: 'copies zones to Nodes',
    tab: 'instances',
  },
  {
    kind: 'route',
    part: 'routes',
    objects: 'Pod ranges',
    object: 'pod range',
    noObject: 'no pod range',
    resources: 'Routes',
    resource: 'route',
    controller: 'Route controller',
    job: 'creates routes',
    tab: 'routes',
  },
]
