/** What Envoy Gateway and NGINX Gateway Fabric share: a controller whose proxies run in other containers. */
import type { RouteTable } from '../../../../preload/contract/topics/routing.ts'
import type { ApiClient } from '../../../api/client/contract.ts'
import { InformerSet } from '../../../api/client/informer.ts'
import { leaderElection, type LeaderElection } from '../../../api/client/leader-election.ts'
import type { Service } from '../../../api/generated/types.ts'
import { endpointSliceKind } from '../../../api/kinds/discovery/endpoint-slice.ts'
import { unsimulatedFields } from '../../../api/kinds/routing-extensions.ts'
import { canonicalJson } from '../../../api/machinery/hash.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import { textResponse } from '../../../kernel/http.ts'
import type { DaemonHost } from '../../../node/network/daemon-host.ts'
import { hosted, inClusterClient } from '../../../node/network/in-cluster.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { ConditionWriter } from '../gateway/conditions.ts'
import type { GatewayImplementation } from '../gateway/implementation.ts'
import type { Address, OptionalKind, Reference } from '../gateway/kinds.ts'
import { notSimulated, type Problem } from '../gateway/problem.ts'
import { GatewayReconciler } from '../gateway/reconciler.ts'
import type { ResolvedGateway } from '../gateway/resolve-gateway.ts'
import { ServiceEndpoints, type Upstream } from '../routing/endpoints.ts'
import { ConfigServer } from './config-stream.ts'
import type { Provisioner } from './provisioner.ts'
import { onAnyChange, syncLoop } from './sync-loop.ts'

export interface ProxyConfig {
  readonly table: RouteTable
  /** By `upstreamKey`. */
  readonly upstreams: Readonly<Record<string, Upstream>>
}

export interface ControllerOptions {
  readonly name: string
  readonly config: { readonly port: number; readonly address?: string }
  readonly healthPort: number | undefined
  readonly lease: { readonly namespace: string; readonly name: string } | undefined
  /** The kind that a `parametersRef` may name. */
  readonly parameters: OptionalKind
}

export function loadBalancerAddresses(service: Service | undefined): Address[] {
  return (service?.status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) =>
    ip ? { type: 'IPAddress', value: ip } : { type: 'Hostname', value: hostname },
  )
}

/** The accepted listeners, one for each port. */
export function listenerPorts({ listeners }: ResolvedGateway): { readonly port: number; readonly protocol: string }[] {
  return [
    ...new Map(listeners.filter(({ refused }) => !refused).map(({ listener }) => [listener.port, listener])).values(),
  ]
}

export class ProxyController {
  readonly host: DaemonHost
  readonly client: ApiClient
  readonly informers: InformerSet
  readonly #context: ProcessContext
  readonly #options: ControllerOptions
  readonly #endpoints: ServiceEndpoints
  readonly #server: ConfigServer<ProxyConfig>
  #reconciler!: GatewayReconciler
  #election: LeaderElection | undefined
  #tables: ReadonlyMap<string, RouteTable> = new Map()
  #configs = new Map<string, ProxyConfig>()
  #retry: { cancel(): void } | undefined
  #failures = 0

  constructor(context: ProcessContext, options: ControllerOptions) {
    this.#context = context
    this.#options = options
    this.host = hosted(context, options.name)
    this.client = inClusterClient(context, options.name)
    this.informers = new InformerSet(this.host, this.client)
    this.#endpoints = new ServiceEndpoints(this.informers)
    this.#server = new ConfigServer(context, options.config.port, options.config.address)
  }

  get isLeader(): boolean {
    return this.#election?.isLeader ?? true
  }

  readonly enqueue = (): void => this.#reconciler.enqueue()

  /** Runs until a signal arrives or the lease is lost, and returns the exit code. */
  async run(implementation: GatewayImplementation): Promise<number> {
    const context = this.#context
    const { healthPort, lease, parameters } = this.#options
    const stopping = context.untilSignal('TERM', 'INT')
    this.#reconciler = new GatewayReconciler(this.host, this.client, this.informers, {
      ...implementation,
      watches: [parameters, ...(implementation.watches ?? [])],
      isLeader: () => this.isLeader,
      parametersProblem: (ref, owner) => this.#parametersProblem(ref, owner),
    })
    const failed = (err: Error): void => this.host.journal.error('Failed to update endpoints', { err })
    onAnyChange(
      [this.informers.of(endpointSliceKind)],
      syncLoop(context.clock, () => this.publish(this.#tables), failed),
    )
    let isReady = false
    if (healthPort)
      context.serveHttp(healthPort, (exchange) => {
        const passes = isReady || !exchange.request.path.startsWith('/readyz')
        exchange.respond(
          passes
            ? textResponse(200, 'ok')
            : textResponse(500, '[-]readyz failed: reason withheld\nhealthz check failed\n'),
        )
      })
    const lost = new Promise<'lost'>((resolve) => {
      const identity = `${context.hostname}_${context.random.uuid()}`
      this.#election =
        lease &&
        leaderElection(this.host, this.client, {
          ...lease,
          identity,
          onStarted: this.enqueue,
          onStopped: () => resolve('lost'),
        })
    })
    void this.#reconciler.start().then(() => (isReady = true))
    if ((await Promise.race([stopping, lost])) === 'lost') {
      this.host.journal.error('leader election lost')
      return 1
    }
    await this.#election?.stop()
    return 0
  }

  /** Sends each group of proxies its table, with the endpoints. */
  publish(tables: ReadonlyMap<string, RouteTable>): void {
    const configs = new Map<string, ProxyConfig>()
    for (const [name, table] of tables) {
      const upstreams = this.#endpoints.snapshot(table)
      const known = this.#configs.get(name)
      const isSame = known?.table === table && canonicalJson(known.upstreams) === canonicalJson(upstreams)
      configs.set(name, isSame ? known : { table, upstreams })
    }
    this.#tables = tables
    this.#configs = configs
    this.#server.publish(configs)
  }

  /** A failure is logged and retried, and does not hold up the statuses. */
  async provision(provisioner: Provisioner, objects: readonly KubeObject[]): Promise<void> {
    if (!this.isLeader) return
    this.#retry?.cancel()
    try {
      await provisioner.sync(objects)
      this.#failures = 0
    } catch (err) {
      this.host.journal.error('Failed to provision the proxies', { err })
      this.#retry = this.host.clock.after(500 * 2 ** Math.min(this.#failures++, 6), this.enqueue)
    }
  }

  /** The `spec` of the parameters of a Gateway's class, and of its own. */
  parametersOf<T>({ gateway, gatewayClass }: ResolvedGateway): [T | undefined, T | undefined] {
    return [
      this.#parameters(gatewayClass.spec.parametersRef, gatewayClass)?.spec as T | undefined,
      this.#parameters(gateway.spec.infrastructure?.parametersRef, gateway)?.spec as T | undefined,
    ]
  }

  /** Writes the status of each object of a kind in `watches`, or of the parameters' kind. */
  async writeStatuses<T extends KubeObject & { readonly status?: object }>(
    kind: OptionalKind,
    build: (object: T, writer: ConditionWriter) => object | undefined,
  ): Promise<void> {
    const informer = this.#reconciler.informerOf<T>(kind)
    if (!informer || !this.isLeader) return
    for (const object of informer.list()) {
      const status = build(object, new ConditionWriter(object, formatTime(this.host.clock.now())))
      if (!status || canonicalJson(status) === canonicalJson(object.status ?? {})) continue
      await this.client
        .update(informer.kind, { ...object, status }, { subresource: 'status' })
        .catch((err: unknown) => this.host.journal.error('Failed to update status', { kind: kind.kind, err }))
    }
  }

  #parameters(ref: Reference | undefined, owner: KubeObject): (KubeObject & { readonly spec?: unknown }) | undefined {
    const informer = this.#reconciler.informerOf(this.#options.parameters)
    return (
      ref && informer?.get(informer.kind.namespaced ? (owner.metadata.namespace ?? ref.namespace) : undefined, ref.name)
    )
  }

  #parametersProblem(ref: Reference, owner: KubeObject): Problem | undefined {
    const { group, kind } = this.#options.parameters
    const reason = 'InvalidParameters'
    if (ref.group !== group || ref.kind !== kind)
      return { reason, message: `parametersRef must name an ${kind} of the group ${group}` }
    const found = this.#parameters(ref, owner)
    if (!found) return { reason, message: `${kind} ${ref.name} not found` }
    return parametersProblem(kind, found.spec)
  }
}

/** The first field that could protect a route, and is not simulated. */
export function parametersProblem(kind: string, spec: unknown): Problem | undefined {
  const failing = unsimulatedFields(kind, spec).find(({ failsRoutes }) => failsRoutes)
  return failing && notSimulated(`spec.${failing.path} of ${kind}`, 'InvalidParameters')
}
