import { BridgeError } from '../../../../preload/contract/bridge.ts'
import { trafficLimits } from '../../../../preload/contract/traffic.ts'
import type { Service } from '../../../api/generated/types.ts'
import { serviceKind } from '../../../api/kinds/core/service/service.ts'
import { PodClients, type Clients } from '../../../live-traffic/clients.ts'
import type { Entry } from '../../../live-traffic/routes/entries.ts'
import { Run } from '../../../live-traffic/run.ts'
import { sendRequest, type Sender } from '../../../live-traffic/send-request.ts'
import type { Failure, Outcome } from '../../../live-traffic/summary.ts'
import { planFor, type Plan } from '../../../live-traffic/targets.ts'
import { targetPortOf, type Target } from '../../input/targets.ts'
import { containerOnPort } from '../../input/workloads.ts'
import type { Stage } from './stage.ts'
import type { Subject } from './subject.ts'

/** Requests a second to each target. */
export const requestRate = 10

const trialRequests = 6
const trialsMax = 8
/** The ids of clients here, above those of a lab's own traffic. */
const clientIds = 1_000_000

const textOf = ({ verb, reason, chosenOn = '', after }: Failure): string =>
  `${verb}: ${reason}${after === undefined ? '' : chosenOn + after}`

/** Sends requests to workloads while a scenario acts on them, and charges each loss to the workload that had it. */
export class Traffic {
  /** Requests that are sent to these nodes' pods are lost whatever the manifests say. */
  failedNodes: readonly string[] = []
  readonly #stage: Stage
  readonly #targets: readonly Target[]
  #streams = 0

  constructor(stage: Stage, targets: readonly Target[]) {
    this.#stage = stage
    this.#targets = targets
  }

  /** `action` gets those of the subjects whose Services answer beforehand. The others are not tested. */
  async during(
    given: readonly Subject[],
    action: (subjects: Subject[], runs: readonly Run[]) => Promise<unknown>,
  ): Promise<void> {
    const stage = this.#stage
    const started = await Promise.all(
      this.#targets
        .map((target) => ({ target, behind: given.filter(({ key }) => target.workloads.includes(key)) }))
        .filter(({ behind }) => behind.length > 0)
        .map(({ target, behind }) => this.#start(target, behind)),
    )
    const runs = started.filter((run) => run !== undefined)
    await stage.sleep(1_000 + stage.random.float() * 1_000)
    const subjects = given.filter(({ isActive }) => isActive)
    if (subjects.length > 0) await action(subjects, runs)
    if (runs.length === 0) return
    // Covers a pod that is Ready before it listens, and proxies that still have old endpoints.
    await stage.sleep(stage.propagationMs)
    for (const run of runs) run.stop()
    await stage.until(() => runs.every(({ inFlight }) => inFlight === 0), Infinity)
  }

  async #start(target: Target, behind: readonly Subject[]): Promise<Run | undefined> {
    const { cluster } = this.#stage
    const { kind, namespace, name } = target
    const stream = ++this.#streams
    let problem = ''
    for (let trial = 0; trial < trialsMax; trial++) {
      if (trial > 0) await this.#stage.sleep(2_000)
      let route
      try {
        route = this.#route(target, behind[0]!, stream)
      } catch (error) {
        if (!(error instanceof BridgeError)) throw error
        problem = error.message.replace(/\.$/, '')
        continue
      }
      const { plan, clients } = route
      const sender: Sender = {
        plan,
        backends: cluster.load.backends,
        dnsAddress: cluster.options.spec.dnsAddress,
        random: cluster.kernel.random.stream(`rehearsal/traffic/${stream}`),
        timeoutMs:
          trafficLimits.timeoutMs + 1000 * Math.max(...behind.map(({ app }) => Math.floor(app.requestSeconds))),
        onOutcome: (outcome, sentAt) => this.#count(behind, outcome, sentAt - cluster.options.epoch),
      }
      await clients.refresh()
      const senders = Array.from({ length: trialRequests }, () => clients.next()).filter((each) => each !== undefined)
      const outcomes = await Promise.all(senders.map((client) => sendRequest(sender, client)))
      const failure = outcomes.find((outcome) => outcome.failure)?.failure
      if (outcomes.length > 0 && !failure) {
        for (const { result } of behind) result.targets.push(target.url)
        return cluster.load.adopt(
          (id) => new Run(cluster.kernel, id, { kind, namespace, name }, requestRate, sender, clients),
        )
      }
      clients.close()
      problem = failure ? textOf(failure) : 'no node can take the clients'
    }
    const port = targetPortOf(target.port)
    for (const subject of behind) {
      const isUndeclared = !containerOnPort(subject.pods()[0]?.spec ?? {}, port)
      const why = isUndeclared ? `no container has a port named ${port}` : problem
      subject.result.notTested ??= `Requests to ${kind} ${name} fail before the scenario starts (${why}).`
    }
    return undefined
  }

  /** Throws BridgeError if the target cannot take requests yet. */
  #route(target: Target, subject: Subject, stream: number): { plan: Plan; clients: Clients } {
    const { cluster, objects, controlPlane } = this.#stage
    const { kind, namespace, name, host, path } = target
    const request = { target: { kind, namespace, name }, rate: requestRate, host, path }
    const { clusterDomain } = cluster.options.spec
    const entries = (): Entry[] => cluster.load.entries()
    if (kind !== 'Service') {
      const plan = planFor(request, objects, clusterDomain, entries)
      const port = plan.entry?.()?.service?.spec?.ports?.find((each) => each.port === plan.port)?.nodePort ?? 0
      // The proxy is on the control-plane node, so that no scenario disturbs it.
      const client = { stack: cluster.load.outside, node: '', entry: { address: controlPlane.address, port } }
      return { plan, clients: { refresh: () => {}, next: () => client, close: () => {} } }
    }
    const plan = { ...planFor({ ...request, port: target.port.port }, objects, clusterDomain, entries), secure: false }
    const clients = new PodClients(cluster.nodes, objects, clientIds + stream, request)
    const address = objects.get<Service>(serviceKind, namespace, name)?.spec?.clusterIP
    if (address && address !== 'None') return { plan: { ...plan, address }, clients }
    const wanted = targetPortOf(target.port)
    const declared = containerOnPort(subject.pods()[0]?.spec ?? {}, wanted)?.ports?.find((each) => each.name === wanted)
    return { plan: { ...plan, port: declared?.containerPort ?? plan.port }, clients }
  }

  #count(behind: readonly Subject[], { pod, failure }: Outcome, sentAtMs: number): void {
    const owner = pod && this.#stage.owners.get(pod.uid)
    const isUnavoidable = failure?.cause === 'node-down' || (pod !== undefined && this.failedNodes.includes(pod.node))
    // A pod of a workload that is not under test, as one that an upgrade removes, is charged to those that are.
    const own = behind.filter(({ key }) => key === owner)
    for (const subject of own.length > 0 ? own : behind) {
      const { id, result } = subject
      result.requests++
      if (!failure) continue
      const claim = subject.exclusiveClaim
      if (claim)
        this.#stage.assume(
          `${id.kind} ${id.name} has one replica on the ReadWriteOnce claim ${claim}, so its outages cannot be prevented.`,
        )
      if (isUnavoidable || claim) {
        result.unavoidable++
        continue
      }
      result.lost++
      result.firstLostAtMs = Math.min(result.firstLostAtMs ?? Infinity, sentAtMs)
      const index = result.causes.findIndex(({ cause }) => cause === failure.cause)
      const known = result.causes[index]
      if (known) result.causes[index] = { ...known, count: known.count + 1 }
      else result.causes.push({ cause: failure.cause, count: 1, text: textOf(failure), trace: failure.trace })
    }
  }
}
