import type { Prose } from '../../../main/text/marked-text.ts'
import { tallyKind } from '../tally.ts'

/**
 * The cloud controller manager's finished calls. `code` is the HTTP status, or '' without an answer, and
 * `name` is that of the cloud resource, or '' for a list.
 */
export const cloudCalls = tallyKind({ id: 'cloud-calls', labels: ['operation', 'code'], names: ['name'] })

export interface CloudView {
  readonly region: string
  readonly zones: readonly string[]
  readonly trouble: { readonly latencyMs: number; readonly errorRate: number }
  readonly instances: readonly InstanceRow[]
  readonly routes: readonly RouteRow[]
  readonly loadBalancers: readonly LoadBalancerRow[]
  readonly nodeGroups: readonly {
    readonly name: string
    readonly min: number
    readonly max: number
    readonly target: number
    readonly type: string
  }[]
  readonly calls: readonly { readonly operation: string; readonly count: number; readonly failed: number }[]
}

export interface InstanceRow {
  readonly id: string
  readonly name: string
  readonly type: string
  readonly zone: string
  readonly address: string
  readonly state: 'pending' | 'running' | 'stopped'
  readonly group: string
}

export interface LoadBalancerRow {
  readonly name: string
  readonly description: string
  readonly address: string
  readonly ports: readonly { readonly protocol: string; readonly port: number; readonly nodePort: number }[]
  readonly targets: readonly string[]
  readonly healthyTargets: readonly string[]
  readonly connections: number
  readonly hostPorts: readonly { readonly port: number; readonly hostPort: number }[]
}

export interface RouteRow {
  readonly name: string
  readonly target: string
  readonly destination: string
}

export type CloudPairKind = 'service' | 'node' | 'route'

/** A call by which the cloud controller manager brings an object and its cloud resource into agreement. */
export interface CloudAction {
  readonly kind: CloudPairKind
  /** A Service's `namespace/name`, a node's name or a pod CIDR. */
  readonly key: string
  readonly operation: string
  /** Why the call was made, as a clause in the past tense. */
  readonly reason: Prose
  /** The load balancer existed, and the call changed it. */
  readonly isUpdate?: boolean
  readonly state: 'pending' | 'done' | 'failed'
  /** What came of it, as a clause, or the error. */
  readonly result: Prose
  /** The cloud resource as the answer described it. */
  readonly resource?: { readonly name: string; readonly detail: string }
  /** An earlier attempt failed. */
  readonly isRetry: boolean
}
