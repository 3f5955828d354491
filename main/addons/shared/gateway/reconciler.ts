import type { RouteTable } from '../../../../preload/contract/topics/routing.ts'
import type { ApiClient, Informer } from '../../../api/client/contract.ts'
import type { InformerSet } from '../../../api/client/informer.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { canonicalJson } from '../../../api/machinery/hash.ts'
import { keyOf, type KubeObject } from '../../../api/machinery/object.ts'
import { isConflict, isForbidden, isInvalid, isNotFound } from '../../../api/machinery/status-error.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import { type DaemonHost, daemonDecided } from '../../../node/network/daemon-host.ts'
import { ConditionWriter } from './conditions.ts'
import type { DataPlaneState, GatewayImplementation, TableOf } from './implementation.ts'
import {
  backendPolicyKinds,
  gatewayClassKind,
  gatewayKind,
  httpRouteKind,
  listenerSetKinds,
  otherRouteKinds,
  type ListenerSet,
  type OptionalKind,
  type Policy,
  type Route,
} from './kinds.ts'
import { GatewayModel } from './model.ts'
import { OptionalKinds } from './optional-kinds.ts'
import { classProblem } from './resolve-gateway.ts'
import { GatewayResources } from './resources.ts'
import { routeTable } from './route-table.ts'
import { classStatus, gatewayStatus, listenerSetStatus, policyStatus, routeStatus } from './status.ts'
import { statusDecision } from './status-decision.ts'

const batchMs = 100
const retryMaxMs = 8_000
const discoveryIntervalMs = 10_000

/**
 * The control loop of a Gateway API controller: Gateways and routes in, statuses and route tables out. Create it before
 * `informers` start.
 */
export class GatewayReconciler {
  readonly resources: GatewayResources
  readonly #host: DaemonHost
  readonly #client: ApiClient
  readonly #informers: InformerSet
  readonly #implementation: GatewayImplementation
  readonly #policyKinds: readonly OptionalKind[]
  readonly #optional: OptionalKinds
  #tables = new Map<string, RouteTable>()
  #noted = new Set<string>()
  #isDirty = false
  #isRunning = false
  #isStarted = false

  constructor(host: DaemonHost, client: ApiClient, informers: InformerSet, implementation: GatewayImplementation) {
    this.#host = host
    this.#client = client
    this.#informers = informers
    this.#implementation = implementation
    this.resources = new GatewayResources(informers)
    this.#policyKinds = [...backendPolicyKinds, ...(implementation.policies ?? [])]
    const optional = [...otherRouteKinds, ...listenerSetKinds, ...this.#policyKinds, ...(implementation.watches ?? [])]
    this.#optional = new OptionalKinds(client, informers, optional, () => this.enqueue())
  }

  /** Starts the informers, and resolves once they have synced. */
  async start(): Promise<void> {
    this.#informers.start()
    await this.#informers.whenSynced()
    this.#isStarted = true
    this.resources.onChange(() => this.enqueue())
    this.enqueue()
    this.#poll()
  }

  /** Asks for a reconcile, as after a change to a data plane's Deployment. */
  enqueue(): void {
    this.#isDirty = true
    if (this.#isStarted && !this.#isRunning) void this.#run(batchMs)
  }

  /** The informer of a kind in `watches`, if the cluster serves it. */
  informerOf<T extends KubeObject>(kind: OptionalKind): Informer<T> | undefined {
    return this.#optional.informers<T>([kind])[0]
  }

  #poll(): void {
    this.#host.clock.afterUncaused(discoveryIntervalMs, () => {
      if (!this.#isRunning) void this.#run(0)
      this.#poll()
    })
  }

  async #run(firstDelayMs: number): Promise<void> {
    this.#isRunning = true
    let delayMs = firstDelayMs
    do {
      await this.#host.clock.sleep(delayMs)
      try {
        await this.#optional.discover()
        // A route must not be served before the policies that protect it are known.
        if (this.#isDirty && this.#optional.synced) {
          this.#isDirty = false
          await this.#reconcile()
        }
        delayMs = batchMs
      } catch (err) {
        this.#host.journal.error('Reconcile failed', { err })
        this.#isDirty = true
        delayMs = Math.min(2 * delayMs + batchMs, retryMaxMs)
      }
    } while (this.#isDirty)
    this.#isRunning = false
  }

  async #reconcile(): Promise<void> {
    const model = new GatewayModel(
      this.#implementation,
      this.resources,
      this.#optional.informers(listenerSetKinds),
      this.#optional.informers(this.#policyKinds),
    )
    const previous = this.#tables
    const tables = (this.#tables = new Map<string, RouteTable>())
    const tableOf: TableOf = (gateways, portOf = ({ port }) => port) => {
      const table = routeTable(model, gateways, portOf)
      const key = JSON.stringify(table)
      tables.set(key, tables.get(key) ?? previous.get(key) ?? table)
      return tables.get(key)!
    }
    const planes = await this.#implementation.provision(model.gateways, tableOf)
    if (this.#implementation.isLeader?.() ?? true) await this.#writeStatuses(model, planes)
  }

  async #writeStatuses(model: GatewayModel, planes: ReadonlyMap<string, DataPlaneState>): Promise<void> {
    const implementation = this.#implementation
    const { controllerName, messages, supportedFeatures } = implementation
    const now = formatTime(this.#host.clock.now())
    const writes: Promise<void>[] = []
    const noted = new Set<string>()
    const set = <T extends KubeObject & { readonly status?: object }>(
      kind: Kind<T>,
      object: T,
      build: (writer: ConditionWriter) => object | undefined,
    ): void => {
      const writer = new ConditionWriter(object, now, messages)
      const built = build(writer)
      if (!built) return
      for (const feature of writer.features) noted.add(this.#note(object, feature))
      const status = implementation.adjustStatus?.(object, built) ?? built
      if (canonicalJson(status) !== canonicalJson(object.status ?? {})) writes.push(this.#write(kind, object, status))
    }
    for (const each of model.classes)
      set(gatewayClassKind, each, (writer) =>
        classStatus(writer, each, classProblem(implementation, each), supportedFeatures),
      )
    for (const each of model.gateways)
      set(gatewayKind, each.gateway, (writer) => gatewayStatus(writer, each, planes.get(each.gateway.metadata.uid!)))
    for (const [route, verdicts] of model.verdicts)
      set(httpRouteKind, route, (writer) => routeStatus(writer, controllerName, route, verdicts))
    for (const informer of this.#optional.informers<Route>(otherRouteKinds)) {
      const { kind } = informer
      for (const route of informer.list())
        set(kind, route, (writer) => routeStatus(writer, controllerName, route, model.refusalsOf(kind.kind, route)))
    }
    for (const informer of this.#optional.informers<ListenerSet>(listenerSetKinds))
      for (const each of informer.list().filter((one) => model.parent(one, one.spec.parentRef)))
        set(informer.kind, each, (writer) => listenerSetStatus(writer, informer.kind.kind, each))
    const below = model.gateways.map((each) => ({ gateway: each.gateway, policies: model.policies.below(each) }))
    for (const informer of this.#optional.informers<Policy>(this.#policyKinds)) {
      for (const policy of informer.list()) {
        const ancestors = below.filter(({ policies }) => policies.has(policy)).map(({ gateway }) => gateway)
        set(informer.kind, policy, (writer) =>
          policyStatus(writer, controllerName, informer.kind.kind, policy, ancestors),
        )
      }
    }
    this.#noted = noted
    await Promise.all(writes)
  }

  /** Records a feature once for each generation of an object, and returns the key by which it is remembered. */
  #note(object: KubeObject, feature: string): string {
    const key = `${object.metadata.uid} ${object.metadata.generation} ${feature}`
    const instead = 'it is not accepted, and requests that depend on it fail'
    if (!this.#noted.has(key))
      this.#host.kernel.notes.record({ feature, instead, manual: 'routing.md' }, `${object.kind} ${keyOf(object)}`)
    return key
  }

  async #write<T extends KubeObject>(kind: Kind<T>, object: T, status: object): Promise<void> {
    try {
      await this.#client.update(kind, { ...object, status }, { subresource: 'status' })
      const decision = statusDecision(kind.kind, object, status)
      if (decision) daemonDecided(this.#host, decision)
    } catch (err) {
      // The change that caused these starts another reconcile.
      if (isConflict(err) || isNotFound(err)) return
      if (!isForbidden(err) && !isInvalid(err)) throw err
      // The experimental CRDs of release 1.1 have another type for this field.
      if (isInvalid(err) && 'supportedFeatures' in status && status.supportedFeatures)
        return this.#write(kind, object, { ...status, supportedFeatures: undefined })
      this.#host.journal.error('Failed to update status', { kind: kind.kind, object: keyOf(object), err })
    }
  }
}
