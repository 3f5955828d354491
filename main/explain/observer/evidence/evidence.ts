import type { Caller, CallFailure, FailingCall, LabEvidence, SeenCall } from '../../../../preload/contract/evidence.ts'
import type { NetworkPluginChange } from '../../../api/kinds/networking/policy-enforcement.ts'
import type { ObjectChange } from '../../../api/contracts/object-change.ts'
import type { WebhookCall } from '../../../api/contracts/webhook-call.ts'
import type { CacheChange } from '../../../control-plane/apiserver/storage/cache-change.ts'
import type { CallTrace } from '../../../kernel/network/call-trace.ts'
import type { Network } from '../../../kernel/network/network.ts'
import { ApiCalls, type WatchedRequest } from './api-calls.ts'
import { CallLedger, type Attempt } from './call-ledger.ts'
import { CallRoutes } from './call-routes.ts'
import { ClosedEndpoints } from './closed-endpoints.ts'
import { GoodRuns } from './good-runs.ts'
import { InterruptedPods } from './interrupted-pods.ts'
import { NetworkCalls } from './network-calls.ts'
import { NetworkPlugins } from './network-plugins.ts'
import type { ServedObjects } from '../../../api/kinds/object-cache.ts'
import { Overwrites } from './overwrites.ts'
import { PodIdentities } from './pod-identities.ts'
import type { FailureReport } from '../../../api/machinery/typed-failure.ts'
import { ObjectFailures } from './object-failures.ts'
import type { AdmissionChange } from '../../../api/contracts/admission-change.ts'
import { PodMutations } from './pod-mutations.ts'
import { RefusedWrites } from './refused-writes.ts'
import { withTraceFacts } from './trace-facts.ts'
import { noteFailing } from './traced-calls.ts'
import { workingCalls, type WorkingCall } from './working-calls.ts'

interface TrafficLedger extends Pick<CallLedger, 'succeeded'> {
  failed(attempt: Attempt, caller: Caller, failure: CallFailure, trace: CallTrace): FailingCall
}

/** Keeps what failed, for the window's diagnoses. */
export class Evidence {
  /** Called when `view` would return something new. */
  readonly listeners = new Set<() => void>()
  /** Called when a route gets its first call, or its first after a silence. */
  readonly routeListeners = new Set<() => void>()
  readonly interruptedPods: InterruptedPods
  readonly #network: Network
  readonly #objects: ServedObjects
  readonly #since: number
  readonly #calls: CallLedger
  readonly #endpoints: ClosedEndpoints
  readonly #api: ApiCalls
  readonly #failures = new ObjectFailures()
  readonly #goodRuns = new GoodRuns()
  readonly #mutations = new PodMutations()
  readonly #refused: RefusedWrites
  readonly #overwrites: Overwrites
  readonly #networkPlugins = new NetworkPlugins()
  readonly #stops: readonly (() => void)[]

  constructor(network: Network, objects: ServedObjects) {
    const { kernel } = network
    const pods = new PodIdentities(objects)
    this.#network = network
    this.#objects = objects
    this.#refused = new RefusedWrites(objects)
    this.#overwrites = new Overwrites(pods)
    this.#since = kernel.now()
    this.interruptedPods = new InterruptedPods(this.#since)
    this.#calls = new CallLedger(
      () => kernel.now(),
      () => notify(this.listeners),
      () => notify(this.routeListeners),
    )
    this.#api = new ApiCalls(this.#calls, pods, network)
    const { trace } = kernel
    // No finding reads the rates, and a headless lab has no picture.
    const routes = trace.keepsHistory ? new CallRoutes(this.#calls, pods, network.calls) : undefined
    this.#endpoints = new ClosedEndpoints(network, () => notify(this.listeners))
    network.watcher = new NetworkCalls(this.#calls, pods, routes, this.#endpoints)
    this.#stops = [
      trace.on<WebhookCall>('webhook-call', (_, call) => this.#api.webhookCalled(call)),
      trace.on<AdmissionChange>('admission-change', (_, change) => {
        this.#mutations.record(change, kernel.now())
        notify(this.listeners)
      }),
      trace.on<FailureReport>('object-failure', (_, report) => {
        if (this.#failures.record(report)) notify(this.listeners)
      }),
      trace.on<NetworkPluginChange>('network-plugin', (_, change) => {
        this.#networkPlugins.record(change)
        notify(this.listeners)
      }),
      trace.on<CacheChange>('cache-change', (_, change) => this.#cacheChanged(change)),
    ]
  }

  view(): LabEvidence {
    return {
      since: this.#since,
      ...this.failing(),
      mutations: this.#mutations.list(),
      refusedWrites: this.#refused.list(),
      overwrites: this.#overwrites.list(),
      interruptedPods: this.interruptedPods.list(),
      networkPlugins: this.#networkPlugins.byNode(this.#objects),
      goodRuns: this.#goodRuns.list(),
    }
  }

  /** Live traffic enters its own requests, since its clients have no Pod objects. */
  get ledger(): TrafficLedger {
    return {
      succeeded: (attempt, ends) => this.#calls.succeeded(attempt, ends),
      failed: (attempt, caller, failure, trace) => {
        const call = this.#calls.failed(attempt, caller, withTraceFacts(failure, trace))
        noteFailing(trace, call)
        return call
      },
    }
  }

  failing(): Pick<LabEvidence, 'calls' | 'failures' | 'closedEndpoints'> {
    return { calls: this.#calls.list(), failures: this.#failures.list(), closedEndpoints: this.#endpoints.list() }
  }

  seenCalls(): SeenCall[] {
    return this.#calls.seen()
  }

  /** For lessons' checks, so it must be the same with and without a history. */
  workingCalls(): WorkingCall[] {
    return workingCalls(this.#calls, this.#objects, this.#network.kernel.now())
  }

  ended(request: WatchedRequest): void {
    this.#api.requestEnded(request)
    if (this.#refused.ended(request, this.#network.kernel.now())) notify(this.listeners)
  }

  wrote(request: WatchedRequest, change: ObjectChange): void {
    // The path of a request to create has no name.
    const { group = '', resource = '', namespace = '' } = request.record.attributes ?? {}
    const created = request.userRoot && !change.before ? change.after?.metadata.name : undefined
    if (created && this.#refused.forget(group, resource, namespace, created)) notify(this.listeners)
    if (this.#overwrites.record(request, change, this.#network.kernel.now())) notify(this.listeners)
  }

  close(): void {
    this.#network.watcher = undefined
    for (const stop of this.#stops) stop()
  }

  #cacheChanged({ kind, event }: CacheChange): void {
    // Nothing reads the failures of a deleted object, so their removal need not be sent.
    if (event?.type === 'DELETED' && !this.#failures.isEmpty) this.#failures.forget(event.object.metadata.uid ?? '')
    if (event && kind.kind === 'EndpointSlice' && kind.group === 'discovery.k8s.io') this.#endpoints.sliceChanged(event)
    if (kind.kind === 'Node' && event?.type !== 'MODIFIED' && !this.#networkPlugins.isEmpty) notify(this.listeners)
    if (event && kind.kind === 'Pod' && this.interruptedPods.podChanged(event)) notify(this.listeners)
    if (event && kind.kind === 'Pod' && this.#goodRuns.podChanged(event, this.#network.kernel.now()))
      notify(this.listeners)
  }
}

function notify(listeners: ReadonlySet<() => void>): void {
  for (const listener of listeners) listener()
}
