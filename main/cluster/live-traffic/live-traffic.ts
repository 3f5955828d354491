import { BridgeError } from '../../../preload/contract/bridge.ts'
import type { RouteTestRequest, RouteTestResult, RoutingState } from '../../../preload/contract/routing.ts'
import {
  trafficLimits,
  type SentTraffic,
  type TrafficQuery,
  type TrafficRequest,
  type TrafficResults,
  type TrafficRun,
  type TrafficScore,
  type TrafficState,
} from '../../../preload/contract/traffic.ts'
import type { Service } from '../../api/generated/types.ts'
import { namespaceKind } from '../../api/kinds/core/cluster/namespace.ts'
import { serviceKind } from '../../api/kinds/core/service/service.ts'
import type { Kernel } from '../../kernel/kernel.ts'
import type { Machine } from '../../kernel/machine.ts'
import type { Network } from '../../kernel/network/network.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import type { ExternalInputs } from '../external-input/external-inputs.ts'
import { Backends } from './backends.ts'
import { OutsideClients, PodClients, type ClientNode } from './clients.ts'
import { ClusterObjects } from './cluster-objects.ts'
import { checkId, checkRate, checkRequest, checkTime, loadLabel, type LoadInput, type ScoreCommand } from './inputs.ts'
import { secondOf } from './results.ts'
import { findEntries, type Entry } from './routes/entries.ts'
import { routingState } from './routes/route-index.ts'
import { testRoute, type DrawCall } from './routes/route-test.ts'
import { Run } from './run.ts'
import type { Scoring } from './score.ts'
import type { Outcome } from './summary.ts'
import { invalid, planFor } from './targets.ts'
import { callRecorder, type Ledger } from './failing-calls.ts'

/** The cluster that the clients send to. */
interface TrafficCluster {
  readonly kernel: Kernel
  readonly network: Network
  readonly inputs: ExternalInputs
  readonly observer: { readonly evidence: { readonly ledger: Ledger } }
  readonly machines: ReadonlyMap<string, Machine>
  readonly nodes: ReadonlyMap<string, ClientNode>
  readonly options: { readonly spec: { readonly clusterDomain: string; readonly dnsAddress: string } }
}

const recentMs = 3_000
const shownMs = 120_000

/** Simulated clients and their results. All state derives from recorded inputs, so a branch reproduces it. */
export class LiveTraffic {
  readonly #cluster: TrafficCluster
  readonly outside: NetworkStack
  readonly objects: ClusterObjects
  readonly backends: Backends
  /** Each is told of every request that a run counts. It must only read. */
  readonly outcomeListeners = new Set<(id: number, outcome: Outcome, sentAt: number) => void>()
  readonly #runs = new Map<number, Run>()
  #lastId = 0
  #scored: Run | undefined

  /** `outside` is the network stack of clients that are not in the cluster. */
  constructor(cluster: TrafficCluster, outside: NetworkStack) {
    this.#cluster = cluster
    this.outside = outside
    this.objects = new ClusterObjects(cluster.kernel)
    this.backends = new Backends(cluster.network, cluster.machines, this.objects)
  }

  async start(request: TrafficRequest): Promise<TrafficRun> {
    return this.#enter({ type: 'start', request: checkRequest(request) })
  }

  async change(id: number, rate: number): Promise<TrafficRun> {
    return this.#enter({ type: 'change', id: checkId(id), rate: checkRate(rate) })
  }

  async stop(id: number): Promise<TrafficRun> {
    return this.#enter({ type: 'stop', id: checkId(id) })
  }

  async remove(id: number): Promise<void> {
    await this.#enter({ type: 'remove', id: checkId(id) })
  }

  /** For lessons only. Windows cannot call it. */
  async score(command: ScoreCommand): Promise<TrafficScore | undefined> {
    if (command.type === 'start') await this.#enter({ ...command, request: checkRequest(command.request) })
    if (command.type === 'settle' && this.#scored?.locked) await this.#enter({ type: 'settle', id: this.#scored.id })
    return this.#scored?.view().score
  }

  /**
   * Call inside the event of the recorded input. An error is returned and not thrown, because a replay hits it again.
   */
  apply(input: LoadInput): TrafficRun | BridgeError {
    try {
      if (input.type === 'start') return this.#start(input.request, input.scoring).view()
      const run = this.#run(input.id)
      if (input.type === 'settle') run.settle()
      else if (run.locked) throw invalid("An incident's traffic cannot be changed or stopped until the repair holds.")
      else if (input.type === 'change') {
        if (run.stoppedAt !== undefined) throw invalid('This traffic has stopped. Start it again.')
        this.#checkTotalRate(input.rate - run.rate)
        run.setRate(input.rate)
      } else run.stop()
      if (input.type === 'remove') this.#runs.delete(run.id)
      return run.view()
    } catch (error) {
      if (error instanceof BridgeError) return error
      throw error
    }
  }

  results({ id, from: start, to: end }: TrafficQuery = {}): TrafficResults[] {
    const from = checkTime(start) ?? 0
    const to = Math.min(checkTime(end) ?? Infinity, secondOf(this.#cluster.kernel.now()) + 1000)
    return (id === undefined ? [...this.#runs.values()] : [this.#run(checkId(id))]).map((run) => ({
      run: run.view(),
      summary: run.results.summary(from, to),
      seconds: run.results.seconds(from, to),
    }))
  }

  /** Describes each run. Its summary covers the seconds in which a request of [from, until) may have ended. */
  sentDuring(from: number, until: number): SentTraffic[] {
    const end = Math.min(until + trafficLimits.timeoutMs, this.#cluster.kernel.now())
    return [...this.#runs.values()].map((run) => ({
      run: run.view(),
      summary: run.results.summary(secondOf(from), secondOf(end) + 1000),
      sentIn: (begin, stop) => run.sent.between(begin, stop),
    }))
  }

  /** The state now, or at the past instant `at`. */
  state(at?: number): TrafficState {
    const now = Math.min(checkTime(at) ?? Infinity, this.#cluster.kernel.now())
    const second = secondOf(now)
    const runs = [...this.#runs.values()].filter(({ startedAt }) => startedAt <= now)
    return {
      now,
      runs: runs.map((run) => {
        const { results, stoppedAt = Infinity } = run
        const end = Math.min(second, secondOf(stoppedAt + trafficLimits.timeoutMs) + 1000)
        return {
          run: run.view(now),
          total: results.summary(0, end),
          recent: results.summary(second - recentMs, second),
          seconds: results.seconds(end - shownMs, end),
          ...(at !== undefined && {
            wasFailing: run.sent.between(now - 1000, now + 1000).some(({ result }) => result === 'failed'),
          }),
        }
      }),
    }
  }

  routing(): RoutingState {
    return routingState(this.entries(), this.objects)
  }

  testRoute(request: RouteTestRequest, draw?: DrawCall): RouteTestResult {
    return testRoute(request, this.entries(), this.objects, this.outside.addresses[0]!, draw)
  }

  /** The ports of the running proxies. */
  entries(): Entry[] {
    return findEntries(this.#cluster.kernel, this.objects)
  }

  /** For a lab that stops. Call inside an event. */
  stopAll(): void {
    for (const run of this.#runs.values()) if (run.stoppedAt === undefined) run.stop()
  }

  /** Lists a run that other simulation code sends, whatever the limits. Call inside an event. */
  adopt(create: (id: number) => Run): Run {
    const run = create(++this.#lastId)
    this.#runs.set(run.id, run)
    return run
  }

  #enter(input: LoadInput): Promise<TrafficRun> {
    return new Promise((resolve, reject) =>
      this.#cluster.inputs.enter(loadLabel, input, () => {
        const result = this.apply(input)
        if (result instanceof BridgeError) reject(result)
        else resolve(result)
      }),
    )
  }

  #start(request: TrafficRequest, scoring: Scoring | undefined): Run {
    const { kernel, nodes, observer, options } = this.#cluster
    const objects = this.objects
    const plan = planFor(request, objects, options.spec.clusterDomain, () => this.entries())
    const namespace = request.client?.namespace
    if (namespace && !objects.get(namespaceKind, undefined, namespace))
      throw new BridgeError({ code: 'not-found', message: `There is no namespace ${namespace} for the clients.` })
    this.#checkTotalRate(request.rate)
    if (this.#runs.size >= trafficLimits.runsMax) {
      const stopped = [...this.#runs.values()].find(({ stoppedAt }) => stoppedAt !== undefined)
      if (!stopped) throw invalid(`At most ${trafficLimits.runsMax} runs can send at a time. Stop one first.`)
      this.#runs.delete(stopped.id)
    }
    const id = ++this.#lastId
    const random = kernel.random.stream(`traffic/${id}`)
    const clients = plan.entry
      ? new OutsideClients(nodes, objects, this.outside, plan, random)
      : new PodClients(nodes, objects, id, request)
    // kubeadm init may have chosen another Service range.
    const dnsAddress =
      objects.get<Service>(serviceKind, 'kube-system', 'kube-dns')?.spec?.clusterIP ?? options.spec.dnsAddress
    const record = callRecorder(observer.evidence.ledger, id, request, plan)
    const onOutcome = (outcome: Outcome, sentAt: number): void => {
      for (const listener of this.outcomeListeners) listener(id, outcome, sentAt)
    }
    const sender = { plan, backends: this.backends, dnsAddress, random, scoring, record, onOutcome }
    const run = new Run(kernel, id, request.target, request.rate, sender, clients)
    this.#runs.set(id, run)
    if (scoring) this.#scored = run
    return run
  }

  #run(id: number): Run {
    const run = this.#runs.get(id)
    if (!run) throw new BridgeError({ code: 'not-found', message: `There is no traffic run ${id}.` })
    return run
  }

  #checkTotalRate(added: number): void {
    const used = [...this.#runs.values()].reduce((sum, run) => sum + (run.stoppedAt === undefined ? run.rate : 0), 0)
    if (used + added > trafficLimits.totalRateMax)
      throw invalid(`All runs together may send ${trafficLimits.totalRateMax} requests a second, and now send ${used}.`)
  }
}
