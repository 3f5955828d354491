import type { RouteTable } from '../../../../preload/contract/topics/routing.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { Address, Filter, Gateway, GatewayClass, Listener, OptionalKind, Reference, Rule } from './kinds.ts'
import type { Problem } from './problem.ts'
import type { ResolvedGateway } from './resolve-gateway.ts'
import type { PortOf } from './route-table.ts'

/**
 * Builds the table of a proxy that serves these Gateways, by default on their listeners' own ports. An unchanged table
 * is the same object as in the last reconcile.
 */
export type TableOf = (gateways: readonly ResolvedGateway[], portOf?: PortOf) => RouteTable

/** What distinguishes one Gateway API controller from another. `GatewayReconciler` does the rest. */
export interface GatewayImplementation {
  readonly controllerName: string
  /**
   * Creates, updates and deletes the data planes, gives them their tables, and returns their state by Gateway UID. It is called in every
   * reconcile with all Gateways of this controller, of which those without `isServed` need no data plane. It also
   * applies `spec.infrastructure`'s labels and annotations. If it throws, the reconcile is retried.
   */
  provision(gateways: readonly ResolvedGateway[], tableOf: TableOf): Promise<ReadonlyMap<string, DataPlaneState>>
  /** The controller's own policy kinds. A request that one of them would affect gets status 500. */
  readonly policies?: readonly OptionalKind[]
  /** Other kinds of its own, such as its parameters. A change starts a reconcile. */
  readonly watches?: readonly OptionalKind[]
  /** Only the leader writes statuses. */
  isLeader?(): boolean
  /** Filter types that the real controller refuses. */
  readonly unsupportedFilters?: readonly string[]
  /** Narrows the GatewayClasses that name `controllerName`. */
  ownsClass?(gatewayClass: GatewayClass): boolean
  /** Judges a `parametersRef`. By default, any is refused as not simulated. */
  parametersProblem?(ref: Reference, owner: GatewayClass | Gateway): Problem | undefined
  /** Judges a Gateway's `spec.addresses`. By default, any with a value is refused as not simulated. */
  addressProblem?(addresses: readonly Address[], gateway: Gateway): Problem | undefined
  /** A further reason not to accept an HTTP or HTTPS listener, such as `PortUnavailable`. */
  listenerProblem?(listener: Listener, gateway: Gateway): Problem | undefined
  /** A further reason to refuse a rule. Its requests get status 500. */
  ruleProblem?(rule: Rule, filters: readonly Filter[]): Problem | undefined
  /** For a GatewayClass's `status.supportedFeatures`, such as `HTTPRouteRequestMirror`. */
  readonly supportedFeatures?: readonly string[]
  /** Messages of healthy conditions, by keys such as `GatewayClass.Accepted`, `Listener.Programmed` or `Route.Accepted`. */
  readonly messages?: Readonly<Record<string, string>>
  /** Changes a status before it is written. The result must depend only on the cluster's state. */
  adjustStatus?(object: KubeObject, status: object): object
}

export interface DataPlaneState {
  readonly addresses: readonly Address[]
  /** Why the Gateway is not Programmed. Without one, it is Programmed once it has an address. */
  readonly problem?: Problem
  /** Set if the controller reports Programmed even without an address. */
  readonly needsNoAddress?: boolean
}
