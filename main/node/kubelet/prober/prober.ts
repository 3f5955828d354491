import type { ProbeView } from '../../../../preload/contract/topics/node.ts'
import type { ProbeHistory } from '../../../../preload/contract/topics/pod-interior.ts'
import type { Container, ContainerStatus, Pod, PodStatus, Probe } from '../../../api/generated/types.ts'
import { restartsAfterExit } from '../../../api/machinery/container-restart.ts'
import { timeOr0 } from '../../../api/machinery/time.ts'
import { runtimeIdOf } from '../container/container-id.ts'
import type { KubeletEvents } from '../events/events.ts'
import type { ProbeOutcome } from '../kuberuntime/pod-actions.ts'
import type { KubeletMetrics } from '../metrics/kubelet-metrics.ts'
import { restartGraceMs } from '../status/pod-status.ts'
import { runProbe, type ProbeResult, type ProbeDependencies } from './probe-run.ts'
import { isRestartableInit } from '../container/restart-policy.ts'
import { hasStarted } from '../events/container-decisions.ts'
import { killDecision, unreadyDecision } from '../events/failure-decisions.ts'
import { probeTracer } from './probe-trace.ts'

const probeTypes = ['startup', 'liveness', 'readiness'] as const
export type ProbeType = (typeof probeTypes)[number]

const title: Readonly<Record<ProbeType, string>> = { startup: 'Startup', liveness: 'Liveness', readiness: 'Readiness' }
const socketsMax = 16
const errorRetries = 3
const streaksMax = 12

export interface ProberOptions extends ProbeDependencies {
  readonly events: KubeletEvents
  readonly metrics: KubeletMetrics
  readonly statusOf: (uid: string) => PodStatus | undefined
  /** The current pod, or undefined if it was removed. */
  readonly podOf: (uid: string) => Pod | undefined
  /** Called when a probe result changes, so that the pod can be synced. */
  readonly onResult: (uid: string) => void
  /** Called when an attempt ends otherwise than the one before, whether or not that changes the result. */
  readonly onOutcome: (uid: string) => void
  readonly startedAt: number
}

/** A running container's first startup or readiness probe, which is still to come. */
export interface FirstProbe {
  readonly container: string
  readonly type: ProbeType
  readonly at: number
}

/** Runs containers' probes and caches the results. As upstream, there is one worker per container and probe type. */
export class Prober {
  readonly #options: ProberOptions
  readonly #workers = new Map<string, ProbeWorker>()
  readonly #byPod = new Map<string, Set<ProbeWorker>>()
  readonly #results = {
    startup: new Map<string, ProbeOutcome>(),
    liveness: new Map<string, ProbeOutcome>(),
    readiness: new Map<string, ProbeOutcome>(),
  }

  constructor(options: ProberOptions) {
    this.#options = options
  }

  startup(containerId: string): ProbeOutcome | undefined {
    return this.#results.startup.get(containerId)
  }

  liveness(containerId: string): ProbeOutcome | undefined {
    return this.#results.liveness.get(containerId)
  }

  readiness(containerId: string): ProbeOutcome | undefined {
    return this.#results.readiness.get(containerId)
  }

  /** Starts any missing probe workers for the pod. */
  addPod(pod: Pod): void {
    const uid = pod.metadata.uid!
    const containers = [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? []).filter(isRestartableInit)]
    for (const container of containers) {
      for (const type of probeTypes) {
        const probe = container[`${type}Probe`]
        const key = `${uid}/${container.name}/${type}`
        if (!probe || this.#workers.has(key)) continue
        const worker = new ProbeWorker(uid, container, type, probe, this.#options, this.#results, () =>
          this.#remove(key, worker),
        )
        this.#workers.set(key, worker)
        let ofPod = this.#byPod.get(uid)
        if (!ofPod) this.#byPod.set(uid, (ofPod = new Set()))
        ofPod.add(worker)
        worker.start()
      }
    }
  }

  /**
   * Runs a newly started container's readiness probe at once, unless it already has a result (upstream's manual
   * trigger).
   */
  triggerUnlessKnown(uid: string, containerName: string): void {
    this.#workers.get(`${uid}/${containerName}/readiness`)?.triggerUnlessKnown()
  }

  /** A terminating pod is probed only for readiness. */
  stopLivenessAndStartup(uid: string): void {
    for (const worker of this.#byPod.get(uid) ?? []) if (worker.type !== 'readiness') worker.stop()
  }

  removePod(uid: string): void {
    for (const worker of [...(this.#byPod.get(uid) ?? [])]) worker.stop()
  }

  snapshot(): readonly ProbeView[] {
    return [...this.#workers.values()].map((worker) => worker.view())
  }

  viewsOf(uid: string): readonly ProbeView[] {
    return [...(this.#byPod.get(uid) ?? [])].map((worker) => worker.view())
  }

  firstProbesOf(uid: string): readonly FirstProbe[] {
    return [...(this.#byPod.get(uid) ?? [])].flatMap((worker) => worker.firstProbe() ?? [])
  }

  historyOf(uid: string, container: string): readonly ProbeHistory[] {
    return probeTypes.flatMap((type) => this.#workers.get(`${uid}/${container}/${type}`)?.history() ?? [])
  }

  counts(): readonly ProbeCounts[] {
    return [...this.#workers.values()].map((worker) => worker.counts())
  }

  #remove(key: string, worker: ProbeWorker): void {
    if (this.#workers.get(key) === worker) this.#workers.delete(key)
    const ofPod = this.#byPod.get(worker.uid)
    ofPod?.delete(worker)
    if (ofPod?.size === 0) this.#byPod.delete(worker.uid)
  }
}

/** One probe's result counts, for /metrics/probes. */
export interface ProbeCounts {
  readonly namespace: string
  readonly pod: string
  readonly podUid: string
  readonly container: string
  readonly type: ProbeType
  readonly successful: number
  readonly failed: number
  readonly unknown: number
}

type Results = Readonly<Record<ProbeType, Map<string, ProbeOutcome>>>

class ProbeWorker {
  readonly uid: string
  readonly type: ProbeType
  readonly #container: Container
  readonly #probe: Probe
  readonly #options: ProberOptions
  readonly #results: Results
  readonly #onEnd: () => void
  #timer: { cancel(): void } | undefined
  #tickAt = 0
  #busy = false
  #again = false
  #stopped = false
  #containerId = ''
  /** Since when the container has waited for this probe to pass. Null once it has. */
  #waitsSince: number | null | undefined
  #onHold = false
  #lastResult: ProbeResult | undefined
  #lastOutcome: ProbeOutcome | undefined
  #run = 0
  #lastAt: number | undefined
  #successful = 0
  #failed = 0
  #unknown = 0
  /** For the window only. */
  readonly #streaks: { from: number; until: number; count: number; passed: boolean }[] = []

  constructor(
    uid: string,
    container: Container,
    type: ProbeType,
    probe: Probe,
    options: ProberOptions,
    results: Results,
    onEnd: () => void,
  ) {
    this.uid = uid
    this.#container = container
    this.type = type
    this.#probe = probe
    this.#options = options
    this.#results = results
    this.#onEnd = onEnd
  }

  start(): void {
    const { process, startedAt } = this.#options
    // Jitter the first probe after a kubelet start, or many pods' probes would run at once.
    const sinceStart = process.clock.now() - startedAt
    const restarted =
      sinceStart < this.#periodMs &&
      this.#options.statusOf(this.uid)?.containerStatuses?.some((status) => status.containerID) === true
    this.#arm(restarted ? process.random.float() * this.#periodMs : 0)
  }

  triggerUnlessKnown(): void {
    const known = [...(this.#options.statusOf(this.uid)?.containerStatuses ?? [])].some(
      (status) => runtimeIdOf(status.containerID) === this.#containerId,
    )
    if (known && this.#lastAt !== undefined) return
    if (this.#busy) this.#again = true
    else this.#arm(0)
  }

  stop(): void {
    if (this.#stopped) return
    this.#stopped = true
    this.#timer?.cancel()
    this.#results[this.type].delete(this.#containerId)
    this.#onEnd()
  }

  view(): ProbeView {
    const pod = this.#options.podOf(this.uid)
    return {
      pod: pod ? `${pod.metadata.namespace}/${pod.metadata.name}` : this.uid,
      container: this.#container.name,
      type: this.type,
      result: this.#results[this.type].get(this.#containerId) ?? 'none',
      failing: this.#lastOutcome === 'failure',
      lastOutput: (this.#lastResult?.output ?? '').slice(0, 500),
      run: this.#run,
      lastAt: this.#lastAt,
    }
  }

  firstProbe(): FirstProbe | undefined {
    const own = this.type === 'liveness' ? undefined : this.#ownStatus(this.#options.statusOf(this.uid))
    if (!own?.state?.running || own.ready || !this.#appliesTo(own) || this.#busy) return undefined
    const startedAt = timeOr0(own.state.running.startedAt)
    if ((this.#lastAt ?? 0) >= startedAt) return undefined
    const skipped = Math.max(0, Math.ceil((startedAt + this.#initialDelayMs - this.#tickAt) / this.#periodMs))
    return { container: this.#container.name, type: this.type, at: this.#tickAt + skipped * this.#periodMs }
  }

  history(): ProbeHistory {
    const { pod: _pod, container: _container, ...view } = this.view()
    return { ...view, streaks: this.#streaks.map((streak) => ({ ...streak })) }
  }

  counts(): ProbeCounts {
    const { namespace = '', name = '' } = this.#options.podOf(this.uid)?.metadata ?? {}
    return {
      namespace,
      pod: name,
      podUid: this.uid,
      container: this.#container.name,
      type: this.type,
      successful: this.#successful,
      failed: this.#failed,
      unknown: this.#unknown,
    }
  }

  get #periodMs(): number {
    return (this.#probe.periodSeconds ?? 10) * 1000
  }

  get #initialDelayMs(): number {
    return (this.#probe.initialDelaySeconds ?? 0) * 1000
  }

  #ownStatus(status: PodStatus | undefined): ContainerStatus | undefined {
    const isOwn = ({ name }: ContainerStatus): boolean => name === this.#container.name
    return status?.containerStatuses?.find(isOwn) ?? status?.initContainerStatuses?.find(isOwn)
  }

  /** The startup probe runs until the container has started, and the others from then on. */
  #appliesTo({ started = false }: ContainerStatus): boolean {
    return started !== (this.type === 'startup')
  }

  #arm(delayMs: number): void {
    this.#timer?.cancel()
    if (this.#stopped) return
    this.#tickAt = this.#options.process.clock.now() + delayMs
    this.#timer = this.#options.process.clock.afterUncaused(delayMs, () => void this.#tick())
  }

  async #tick(): Promise<void> {
    if (this.#busy || this.#stopped) return
    this.#busy = true
    const nextAt = this.#options.process.clock.now() + this.#periodMs
    let goOn = true
    try {
      goOn = await this.#probeOnce()
    } finally {
      this.#busy = false
    }
    if (!goOn) return this.stop()
    const again = this.#again
    this.#again = false
    this.#arm(again ? 0 : Math.max(0, nextAt - this.#options.process.clock.now()))
  }

  /** Upstream's doProbe. Returns false when the worker should stop. */
  async #probeOnce(): Promise<boolean> {
    const { process, statusOf, podOf, startedAt, events } = this.#options
    const status = statusOf(this.uid)
    const pod = podOf(this.uid)
    if (!pod) return false
    if (!status) return true
    if (status.phase === 'Failed' || status.phase === 'Succeeded') return false
    const own = this.#ownStatus(status)
    if (!own?.containerID) return true
    const id = runtimeIdOf(own.containerID)
    if (id !== this.#containerId) {
      this.#results[this.type].delete(this.#containerId)
      this.#containerId = id
      this.#waitsSince = undefined
      this.#onHold = false
      this.#run = 0
      this.#lastOutcome = undefined
      // After a kubelet restart, a running container keeps its previous result until it is probed again.
      const older =
        timeOr0(own.state?.running?.startedAt) < startedAt - restartGraceMs && own.state?.running !== undefined
      // An older container may have passed its startup probe long ago, so this kubelet cannot tell how long that took.
      if (this.type === 'startup' && older) this.#waitsSince = null
      if (this.type === 'startup' && own.started) this.#set('success', false)
      else if (this.type !== 'startup' && !older) this.#set(this.type === 'liveness' ? 'success' : 'failure', false)
    }
    if (this.#onHold) return true
    if (!own.state?.running) {
      this.#set('failure', this.type === 'readiness')
      return !own.state?.terminated || restartsAfterExit(this.#container, pod.spec!, own.state.terminated.exitCode)
    }
    if (pod.metadata.deletionTimestamp !== undefined && this.type !== 'readiness') {
      this.#set('success', false)
      return false
    }
    if (this.#waitsSince === undefined && this.#appliesTo(own))
      this.#waitsSince = this.type === 'startup' ? timeOr0(own.state.running.startedAt) : process.clock.now()
    if (process.clock.now() - timeOr0(own.state.running.startedAt) < this.#initialDelayMs) return true
    if (!this.#appliesTo(own)) return true

    const attempt = await this.#runWithRetries(pod, {
      container: this.#container,
      containerId: id,
      podIp: status.podIP ?? '',
    })
    if (this.#stopped || id !== this.#containerId) return true
    this.#reportFailure(pod, attempt, status.podIP ?? '')
    this.#lastResult = attempt
    this.#lastAt = process.clock.now()
    this.#recordEvent(pod, attempt)
    // A probe that could not be run does not change the result.
    if (attempt.outcome === 'errored') return true
    const outcome: ProbeOutcome = attempt.outcome === 'warning' ? 'success' : attempt.outcome
    if (this.#lastOutcome === outcome) this.#run++
    else {
      this.#lastOutcome = outcome
      this.#run = 1
      this.#options.onOutcome(this.uid)
    }
    this.#addToStreaks(outcome === 'success', this.#lastAt)
    process.changed('probes')
    const threshold = outcome === 'failure' ? (this.#probe.failureThreshold ?? 3) : (this.#probe.successThreshold ?? 1)
    if (this.#run < threshold) return true
    if (this.type !== 'readiness' && outcome === 'failure')
      events.decided(pod, killDecision(this.type, this.#container, attempt.failure ?? { reason: 'other' }, threshold))
    else if (this.type === 'startup' && this.#run === threshold && this.#waitsSince)
      events.decided(pod, hasStarted(this.#container, this.#lastAt - timeOr0(own.state.running.startedAt)))
    if (this.type !== 'liveness' && outcome === 'success' && this.#waitsSince) {
      events.waited(pod, `for the ${this.type} probe`, this.#waitsSince)
      this.#waitsSince = null
    }
    this.#set(outcome, true)
    if ((this.type === 'liveness' || this.type === 'startup') && outcome === 'failure') {
      // The container is about to be restarted, so pause probing until there is a new one.
      this.#onHold = true
      this.#run = 0
    }
    return true
  }

  #addToStreaks(passed: boolean, now: number): void {
    const last = this.#streaks.at(-1)
    if (last && this.#run > 1) {
      last.until = now
      last.count++
    } else if (this.#streaks.push({ from: now, until: now, count: 1, passed }) > streaksMax) this.#streaks.shift()
  }

  async #runWithRetries(
    pod: Pod,
    target: { container: Container; containerId: string; podIp: string },
  ): Promise<ProbeResult> {
    const { process, runtime, stack } = this.#options
    // A finding needs the reason that the server gave for a failure, also in a lab that keeps no history.
    const isTraced = process.kernel.trace.keepsHistory || this.#lastResult?.outcome === 'failure'
    const trace = isTraced ? probeTracer(stack, pod, target.container.name, this.type) : undefined
    let probeResult: ProbeResult = { outcome: 'errored', output: '' }
    for (let attempt = 0; attempt < errorRetries; attempt++) {
      probeResult = await runProbe(this.#probe, target, { process, runtime, stack, trace })
      if (probeResult.outcome !== 'errored') break
    }
    return probeResult
  }

  #reportFailure(pod: Pod, { outcome, failure = { reason: 'other' } }: ProbeResult, podIp: string): void {
    if (outcome === 'success' || outcome === 'warning') return
    // A healthy container often fails its first probe, which has no effect unless it kills the container.
    const kills = this.type !== 'readiness' && this.#probe.failureThreshold === 1
    if (outcome !== this.#lastResult?.outcome && !kills) return
    const { stack, events } = this.#options
    const sockets = pod.spec?.hostNetwork ? undefined : stack.network.stackAt(podIp, stack)?.listening()
    const listening = sockets
      ?.filter(({ protocol }) => protocol === 'tcp')
      .slice(0, socketsMax)
      .map(({ address, port }) => ({ address, port }))
    events.failure(pod, this.type, { ...failure, listening }, this.#container.name)
    const isUnready = this.type === 'readiness' && this.#results.readiness.get(this.#containerId) === 'failure'
    if (isUnready && !pod.metadata.deletionTimestamp) events.decided(pod, unreadyDecision(this.#container, failure))
  }

  #recordEvent(pod: Pod, attempt: ProbeResult): void {
    if (attempt.outcome === 'failure') this.#failed++
    else if (attempt.outcome === 'errored') this.#unknown++
    else this.#successful++
    const hasPassed = attempt.outcome === 'success' || attempt.outcome === 'warning'
    this.#options.metrics.probed(pod, this.#container.name, this.type, hasPassed)
    if (attempt.outcome === 'failure')
      this.#options.events.container(
        pod,
        this.#container,
        'Warning',
        'Unhealthy',
        `${title[this.type]} probe failed: ${attempt.output}`,
      )
    else if (attempt.outcome === 'warning')
      this.#options.events.container(
        pod,
        this.#container,
        'Warning',
        'ProbeWarning',
        `${title[this.type]} probe warning: ${attempt.output}`,
      )
    else if (attempt.outcome === 'errored')
      this.#options.events.container(
        pod,
        this.#container,
        'Warning',
        'Unhealthy',
        `${title[this.type]} probe errored and resulted in unknown state: ${attempt.output}`,
      )
  }

  #set(outcome: ProbeOutcome, recordEvent: boolean): void {
    const results = this.#results[this.type]
    if (results.get(this.#containerId) === outcome) return
    results.set(this.#containerId, outcome)
    if (recordEvent) this.#options.onResult(this.uid)
  }
}
