import { asSentence } from '../../../../../preload/contract/letter-case.ts'
import { Run } from '../../../../cluster/live-traffic/run.ts'
import type { Outcome } from '../../../../cluster/live-traffic/summary.ts'
import { keyOfTarget, targetIdOf, targetName, type Coverage } from '../../input/coverage.ts'
import type { Losses } from '../../report/run-result.ts'
import { connect, requestRate, textOf } from './connect.ts'
import { hasReadyEndpoint, watchEndpoints, type Downtime } from './endpoints.ts'
import type { Stage } from './stage.ts'
import { whileProgressing, type Subject } from './subject.ts'

const trialRequests = 6
/** Enough to reach one broken pod among several. */
const finalRequests = 30
/** A target that lost a request this close to the end of its traffic may still be failing. */
const recentMs = 2_000

const behindOf = ({ workloads }: Coverage, subjects: readonly Subject[]): Subject[] =>
  subjects.filter(({ key, isActive }) => isActive && workloads.includes(key))

interface Loss {
  readonly subject: Subject
  readonly target: Coverage
  readonly sentAtMs: number
  readonly failure: NonNullable<Outcome['failure']>
}

function addLoss(losses: Losses, { sentAtMs, failure }: Loss): void {
  losses.lost++
  losses.firstLostAtMs = Math.min(losses.firstLostAtMs ?? Infinity, sentAtMs)
  const index = losses.causes.findIndex(({ cause }) => cause === failure.cause)
  const known = losses.causes[index]
  if (known) losses.causes[index] = { ...known, count: known.count + 1 }
  else losses.causes.push({ cause: failure.cause, count: 1, text: textOf(failure), trace: failure.trace })
}

/** Measures targets while a scenario acts on their workloads, and charges each loss to the workload that had it. */
export class Traffic {
  /** Requests that are sent to these nodes' pods are lost whatever the manifests say. */
  failedNodes: readonly string[] = []
  readonly #stage: Stage
  readonly #targets: readonly Coverage[]
  readonly #lastLostAtMs = new Map<Coverage, number>()
  readonly #failing = new Set<Coverage>()
  readonly #losses: Loss[] = []
  #streams = 0

  constructor(stage: Stage, targets: readonly Coverage[]) {
    this.#stage = stage
    this.#targets = targets
  }

  /** Whether any target was failing when its measurement ended. */
  get hasFailingTargets(): boolean {
    return this.#failing.size > 0
  }

  /** `action` gets those of the subjects whose Services answer beforehand. The others are not tested. */
  async during(
    given: readonly Subject[],
    action: (subjects: Subject[], runs: readonly Run[]) => Promise<unknown>,
  ): Promise<void> {
    const stage = this.#stage
    const targets = this.#targets.filter((target) => behindOf(target, given).length > 0)
    const started = await Promise.all(targets.map((target) => this.#start(target, behindOf(target, given))))
    const runs = started.filter((run) => run !== undefined)
    await stage.sleep(1_000 + stage.random.float() * 1_000)
    const subjects = given.filter(({ isActive }) => isActive)
    const stopWatching = watchEndpoints(
      stage,
      targets.filter(({ requests }) => !requests),
    )
    if (subjects.length > 0) await action(subjects, runs)
    // Covers a pod that is Ready before it listens, and proxies that still have old endpoints.
    if (targets.length > 0) await stage.sleep(stage.propagationMs)
    const [downtimes, endMs] = [stopWatching(), stage.elapsedMs]
    for (const run of runs) run.stop()
    await stage.until(() => runs.every(({ inFlight }) => inFlight === 0), Infinity)
    for (const target of targets) {
      for (const subject of behindOf(target, subjects)) this.#record(subject, target, downtimes.get(target))
      const lostRecently = (this.#lastLostAtMs.get(target) ?? -Infinity) > endMs - recentMs
      // Terminating pods answer for a while after a Service has lost its last ready endpoint.
      if (lostRecently || !hasReadyEndpoint(stage, target)) this.#failing.add(target)
    }
  }

  /** Ends a run. Reports the targets that do not recover, and those of `final` that an upgrade added and that fail. */
  async expectHealthy(subjects: readonly Subject[], final: readonly Coverage[]): Promise<void> {
    const known = new Set(this.#targets.map(keyOfTarget))
    const doubtful = [...this.#failing, ...final.filter((target) => !known.has(keyOfTarget(target)))]
    await Promise.all(
      doubtful.map(async (target) => {
        const behind = behindOf(target, subjects)
        // An upgrade may have moved a URL to another route.
        const isSame = ({ kind, requests }: Coverage): boolean =>
          kind === target.kind && requests?.url === target.requests?.url
        const problem =
          behind.length > 0 && (await this.#lastingProblem((target.requests && final.find(isSame)) ?? target, behind))
        for (const { result } of behind) {
          result.measured[keyOfTarget(target)] ??= 0
          if (!problem) continue
          result.problems.push({
            kind: 'lasting-outage',
            title: `${targetName(target)} still fails at the end`,
            cause: asSentence(problem),
            target: targetIdOf(target),
            atMs: result.firstLostAtMs ?? this.#stage.elapsedMs,
          })
          result.lost += result.unavoidable
          result.unavoidable = 0
        }
      }),
    )
    for (const subject of subjects) this.#recordRecovered(subject)
  }

  #recordRecovered(subject: Subject): void {
    const { result } = subject
    const lasting = result.problems
      .filter(({ kind }) => kind === 'lasting-outage')
      .map(({ target }) => keyOfTarget(target!))
    if (lasting.length === 0) return
    const problems = result.problems.filter(({ target }) => !target || !lasting.includes(keyOfTarget(target)))
    result.recovered = { lost: 0, causes: [], problems }
    for (const loss of this.#losses)
      if (loss.subject === subject && !lasting.includes(keyOfTarget(loss.target))) addLoss(result.recovered, loss)
  }

  async #lastingProblem(target: Coverage, behind: readonly Subject[]): Promise<string | undefined> {
    const stage = this.#stage
    if (
      !(await whileProgressing(stage, behind, () => hasReadyEndpoint(stage, target))) &&
      (target.kind === 'Service' || !target.requests)
    )
      return `Service ${target.backend!.service} has no ready endpoint for port ${target.backend!.port.port}`
    if (!target.requests) return undefined
    await stage.sleep(Math.max(stage.propagationMs, stage.listeningAt - stage.elapsedMs))
    const connection = await connect(stage, target.requests, behind, { stream: ++this.#streams, count: finalRequests })
    if (typeof connection === 'string') return connection
    connection.clients.close()
    return undefined
  }

  async #start(target: Coverage, behind: readonly Subject[]): Promise<Run | undefined> {
    const stage = this.#stage
    const { cluster } = stage
    if (!target.requests) return undefined
    const { kind, namespace, name, url } = target.requests
    const connection = await connect(stage, target.requests, behind, { stream: ++this.#streams, count: trialRequests })
    if (typeof connection === 'string') {
      for (const { result } of behind)
        result.notTested ??= `Requests to ${kind} ${name} fail before the scenario starts. ${asSentence(connection)}`
      return undefined
    }
    for (const { result } of behind) result.targets.push(url)
    const onOutcome = (outcome: Outcome, sentAt: number): void => {
      if (outcome.failure)
        this.#lastLostAtMs.set(target, Math.max(this.#lastLostAtMs.get(target) ?? 0, sentAt - cluster.options.epoch))
      this.#count(target, behind, outcome, sentAt - cluster.options.epoch)
    }
    const sender = { ...connection.sender, onOutcome }
    return cluster.load.adopt(
      (id) => new Run(cluster.kernel, id, { kind, namespace, name }, requestRate, sender, connection.clients),
    )
  }

  #record(subject: Subject, target: Coverage, downtime: Downtime | undefined): void {
    const { result } = subject
    const durationMs = downtime?.durationMs ?? 0
    result.measured[keyOfTarget(target)] = durationMs
    if (!target.requests) result.downtimeMs = Math.max(result.downtimeMs ?? 0, durationMs)
    if (!downtime || !target.needsEndpoints || this.#hasExclusiveClaim(subject)) return
    const until = this.failedNodes.length > 0 ? ', until the rehearsal brought the node back' : ''
    result.problems.push({
      kind: 'downtime',
      title: `${targetName(target)} had no ready endpoint`,
      cause: `No replica could serve it for ${Math.round(durationMs / 100) / 10} s${until}.`,
      target: targetIdOf(target),
      atMs: downtime.sinceMs,
    })
  }

  #hasExclusiveClaim({ id, exclusiveClaim }: Subject): boolean {
    if (exclusiveClaim)
      this.#stage.assume(
        `${id.kind} ${id.name} has one replica on the ReadWriteOnce claim ${exclusiveClaim}, so it is down while its pod is replaced.`,
      )
    return exclusiveClaim !== undefined
  }

  #count(target: Coverage, behind: readonly Subject[], { pod, failure }: Outcome, sentAtMs: number): void {
    const owner = pod && this.#stage.owners.get(pod.uid)
    const isUnavoidable = failure?.cause === 'node-down' || (pod !== undefined && this.failedNodes.includes(pod.node))
    // A pod of a workload that is not under test, as one that an upgrade removes, is charged to those that are.
    const own = behind.filter(({ key }) => key === owner)
    for (const subject of own.length > 0 ? own : behind) {
      const { result } = subject
      result.requests++
      if (!failure) continue
      if (this.#hasExclusiveClaim(subject) || isUnavoidable) {
        result.unavoidable++
        continue
      }
      const loss = { subject, target, sentAtMs, failure }
      addLoss(result, loss)
      this.#losses.push(loss)
    }
  }
}
