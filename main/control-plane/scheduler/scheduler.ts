import type {
  Decision,
  NodeExplanation,
  PodTrial,
  PreemptionTrial,
  TrialRequest,
} from '../../../preload/contract/topics/scheduler.ts'
import type { ApiClient, Informer } from '../../api/client/contract.ts'
import type { Loop } from '../../api/client/loop/loop.ts'
import { nodeKind } from '../../api/kinds/core/cluster/node.ts'
import type { Pod } from '../../api/generated/types.ts'
import { splitKey } from '../../api/machinery/object.ts'
import type { Process } from '../../kernel/machine.ts'
import type { DeviceSources } from './devices/device-sources.ts'
import { SchedulerCache, type ViewSources } from './cache/cache.ts'
import { Rotation, selectNode, type Selection } from './cycle.ts'
import { podKind } from '../../api/kinds/core/pod/pod.ts'
import { rejectedNodes } from '../../api/machinery/node-fit.ts'
import { decisionAnnotations } from './annotations.ts'
import { DecisionHistory } from './decision-history.ts'
import { DecisionLog, previewOf } from './decisions.ts'
import { nodesShown } from './describe-attempt.ts'
import { explainNodes } from './explain.ts'
import { filterRejections, fitErrorMessage, noNodesMessage } from './framework/diagnosis.ts'
import { Framework, type EnabledPlugin } from './framework/framework.ts'
import type { FrameworkHandle } from './framework/plugin.ts'
import { podInfoOf, type PodInfo } from './framework/pod-info.ts'
import { isRejected, messageOf, type Status } from './framework/status.ts'
import { SchedulerMetrics } from './metrics.ts'
import { computeOf, nodeLoads } from './node-loads.ts'
import { WaitingPods } from './waiting-pods.ts'
import { defaultPlugins, type PluginDependencies } from './plugins/default-plugins.ts'
import { PodReports, type PodReportsOptions } from './pod-reports.ts'
import { PreemptionExecutor } from './preemption-executor.ts'
import type { QueueEntry } from './queue/queue-entry.ts'
import { SchedulingQueue } from './queue/scheduling-queue.ts'
import { placementRules, ruledOut } from './placement-rules.ts'
import { deviceShortage } from './plugins/dynamic-resources.ts'
import { rankingOf } from './ranking.ts'
import { placementReason } from './reason.ts'
import { tryDrain, tryPod } from './trial.ts'
import type { VolumeSources } from './volumes/volume-sources.ts'
import { reportFailure } from '../../api/machinery/typed-failure.ts'
import { victimsText } from '../../api/machinery/decision-reason.ts'
import { emitDecision, type OwnDecision } from '../../api/machinery/component-record.ts'
import { unmarked } from '../../text/marked-text.ts'
import { waitsForClaim, waitsForGates, waitsForNode, waitsForVictims } from './wait-decisions.ts'

/** More than one, since a node can be cordoned or tainted before the pod's next attempt. */
const nearestNodesMax = 3

/**
 * How long an attempt that finds no node occupies the scheduler; upstream's benchmarks reach about 1,300 attempts a
 * second. Every deleted pod requeues all the pods that lack room, and only this time limits how often they are retried.
 */
const failedAttemptMs = 1
/** Attempts may run this far ahead of the clock, so that a short queue is handled at one instant. */
const leadMaxMs = 100

/** One scheduler name and the plugins that serve it. */
export interface SchedulerProfile {
  readonly schedulerName: string
  /** Default: the default plugins. */
  readonly plugins?: (dependencies: PluginDependencies) => EnabledPlugin[]
  /** Default: the scheduler's. */
  readonly percentageOfNodesToScore?: number
}

export interface SchedulerOptions {
  readonly process: Process
  readonly loop: Loop
  readonly client: ApiClient
  readonly eventsOf: PodReportsOptions['eventsOf']
  readonly pods: Informer<Pod>
  readonly sources: ViewSources
  readonly volumes: VolumeSources
  readonly devices: DeviceSources
  readonly profiles: readonly SchedulerProfile[]
  readonly percentageOfNodesToScore: number
  /** The backoff for unschedulable pods; defaults 1 s and 10 s. */
  readonly initialBackoffMs?: number
  readonly maxBackoffMs?: number
  /** Write decisions into annotations of pods. */
  readonly annotates?: boolean
  readonly budgetsOf?: PluginDependencies['budgetsOf']
}

/**
 * Pops pods one at a time, selects a node for each, and binds asynchronously. Each attempt is a separate kernel event,
 * traced to whatever enqueued the pod.
 */
export class Scheduler {
  readonly cache: SchedulerCache
  readonly queue: SchedulingQueue
  readonly decisions: DecisionLog
  readonly frameworks: ReadonlyMap<string, Framework>
  readonly preemption: PreemptionExecutor
  readonly waitingPods: WaitingPods
  readonly metrics: SchedulerMetrics
  binding = 0
  readonly #options: SchedulerOptions
  readonly #reports: PodReports
  readonly #rotation = new Rotation()
  #running = false
  #armed = false
  /** When the failed attempts so far would have ended. */
  #busyUntil = 0
  /** A preview draws no random numbers. */
  #isPreview = false

  constructor(options: SchedulerOptions) {
    this.#options = options
    const { process, client, pods, profiles, loop } = options
    const { clock, random, kernel } = process
    this.metrics = new SchedulerMetrics(process)
    const history = new DecisionHistory(process, () => loop.held)
    this.decisions = new DecisionLog((uid) => this.queue.placeOf(uid) !== undefined, history)
    this.cache = new SchedulerCache(options.sources)
    this.waitingPods = new WaitingPods(clock)
    this.queue = new SchedulingQueue({
      clock,
      ...(options.initialBackoffMs !== undefined && { initialBackoffMs: options.initialBackoffMs }),
      ...(options.maxBackoffMs !== undefined && { maxBackoffMs: options.maxBackoffMs }),
      frameworkFor: (pod) => this.#frameworkFor(pod),
      cause: () => kernel.trace.current,
      onReady: () => this.#arm(),
      onMove: (move) => {
        if (move?.to === 'gone' || move?.to === 'unschedulable') loop.forget(move.pod)
        else if (move) loop.woke(move.pod, loop.trigger('retry'))
        if (move?.to === 'unschedulable') {
          const { namespace, name } = splitKey(move.pod)
          const pod = pods.get(namespace, name)
          this.#decided(pod && (waitsForGates(pod) ?? waitsForClaim(pod, options.devices)))
        }
        process.changed('queues')
      },
    })
    this.#reports = new PodReports(options)
    this.preemption = new PreemptionExecutor({
      process,
      client,
      reports: this.#reports,
      podOf: ({ namespace, pod }) => pods.get(namespace, pod.metadata.name),
      waitingPod: (uid) => this.waitingPods.get(uid),
      onFailure: (pod) => this.queue.activate(pod),
      metrics: this.metrics,
    })
    this.frameworks = new Map(
      profiles.map(({ schedulerName, plugins = defaultPlugins }) => {
        const handle: FrameworkHandle = {
          view: this.cache,
          now: () => clock.now(),
          below: (bound) => random.below(bound),
          uuid: () => (this.#isPreview ? 'preview' : random.uuid()),
          filterWithNominated: (state, pod, node) => framework.filterWithNominated(state, pod, node),
          addPodInTrial: (state, pod, added, node) => framework.addPodInTrial(state, pod, added, node),
          removePodInTrial: (state, pod, removed, node) => framework.removePodInTrial(state, pod, removed, node),
          nominatedTo: (node) => this.queue.nominator.on(node),
          withdrawNomination: (pod) => this.#withdrawNomination(pod),
          event: ({ pod }, type, reason, message) => this.#reports.event(pod, type, reason, 'Scheduling', message),
        }
        const framework: Framework = new Framework(
          schedulerName,
          plugins({
            handle,
            client,
            clock,
            volumes: options.volumes,
            devices: options.devices,
            preemption: this.preemption,
            ...(options.budgetsOf && { budgetsOf: options.budgetsOf }),
          }),
          handle,
        )
        return [schedulerName, framework]
      }),
    )
  }

  run(): void {
    this.#running = true
    this.#options.loop.driver = {
      noun: 'pod',
      keys: () => this.queue.poppable().map(({ info }) => named(info)),
      step: (key) => this.#step(key),
      resume: () => this.#arm(),
      preview: (key) => this.#preview(key),
      trial: (request) => this.#trial(request),
    }
    this.#arm()
  }

  #arm(): void {
    if (this.#armed || !this.#running || !this.queue.ready) return
    this.#armed = true
    const { clock } = this.#options.process
    clock.after(Math.max(0, this.#busyUntil - leadMaxMs - clock.now()), () => {
      this.#armed = false
      if (this.#options.loop.held) return
      const entry = this.queue.pop()
      if (entry) void this.#scheduleOne(entry)
      this.#arm()
    })
  }

  #step(key: string): Promise<void> | void {
    const { loop, process } = this.#options
    const entry = this.queue.poppable().find(({ info }) => named(info) === key)
    if (!entry) return
    entry.cause = process.kernel.trace.current
    loop.step?.read(podKind, [entry.info.pod])
    loop.step?.read(
      nodeKind,
      this.cache.nodes.map(({ node }) => node),
    )
    return this.#scheduleOne(this.queue.take(entry))
  }

  #preview(key: string): Decision | undefined {
    const entry = Object.values(this.queue.entries())
      .flat()
      .find(({ info, gatedBy }) => named(info) === key && !gatedBy)
    const framework = entry && this.#frameworkFor(entry.info.pod)
    if (!framework) return undefined
    this.#isPreview = true
    try {
      const selection = this.#select(framework, entry.info)
      const { node, error, preFilterMessage } = selection
      const nodeCount = this.cache.nodes.length
      return previewOf({
        time: this.#options.process.clock.now(),
        entry,
        profile: framework.profileName,
        loads: nodeLoads(selection, this.cache, entry.info),
        ranking: rankingOf(framework, entry.info, selection),
        nodeCount,
        selection,
        outcome: node ? 'binding' : error ? 'error' : 'unschedulable',
        message: node
          ? ''
          : error
            ? messageOf(error)
            : fitErrorMessage({ ...selection, nodeCount, postFilterMessage: '' }),
        nominatedNode: '',
        explained: error || preFilterMessage ? [] : this.#explain(framework, entry.info, selection),
      })
    } finally {
      this.#isPreview = false
    }
  }

  #trial({ pods: keys, drain }: TrialRequest): PodTrial[] {
    const pods = keys.flatMap((key) => {
      const { namespace, name } = splitKey(key)
      const pod = this.#options.pods.get(namespace, name)
      const framework = pod && this.#frameworkFor(pod)
      return pod && framework ? [{ pod, framework }] : []
    })
    this.#isPreview = true
    try {
      if (drain !== undefined) return tryDrain(this.cache, drain, pods)
      return pods.map((each) => ({
        ...tryPod(this.cache, each),
        retry: this.queue.retryOf(each.pod.metadata.uid ?? ''),
      }))
    } finally {
      this.#isPreview = false
    }
  }

  #frameworkFor(pod: Pod): Framework | undefined {
    return this.frameworks.get(pod.spec?.schedulerName ?? 'default-scheduler')
  }

  #scheduleOne(entry: QueueEntry): Promise<void> | void {
    const { process, loop } = this.#options
    const { info } = entry
    const framework = this.#frameworkFor(info.pod)
    const deleting = info.pod.metadata.deletionTimestamp !== undefined
    if (deleting)
      this.#reports.event(
        info.pod,
        'Warning',
        'FailedScheduling',
        'Scheduling',
        `skip schedule deleting pod: ${named(info)}`,
      )
    if (!framework || deleting || this.cache.isAssumed(info.uid)) {
      loop.step?.explain(`The pod is ${deleting ? 'being deleted' : 'already placed'}, so it is skipped.`)
      this.queue.done(info.uid)
      return
    }
    const span = process.span(
      `schedule ${info.namespace}/${info.pod.metadata.name}`,
      { attempt: entry.attempts },
      entry.cause,
    )
    const selection = this.#select(framework, info)
    this.metrics.searched(
      framework.profileName,
      selection.preFilterMessage === '' ? undefined : selection.nodeToStatus.absent,
      selection.feasible.length,
    )
    process.endSpan(span, { node: selection.node, feasible: selection.feasible.length, evaluated: selection.evaluated })
    if (selection.node === '') {
      this.#busyUntil = Math.max(this.#busyUntil, process.clock.now()) + failedAttemptMs
      return this.#fail(framework, entry, selection)
    }
    return this.#place(framework, entry, selection)
  }

  #select(framework: Framework, info: PodInfo): Selection {
    const { process, percentageOfNodesToScore, profiles } = this.#options
    const profile = profiles.find(({ schedulerName }) => schedulerName === framework.profileName)
    return selectNode(info, {
      framework,
      view: this.cache,
      rotation: this.#isPreview ? Object.assign(new Rotation(), this.#rotation) : this.#rotation,
      percentageOfNodesToScore: profile?.percentageOfNodesToScore ?? percentageOfNodesToScore,
      below: (bound) => (this.#isPreview ? bound - 1 : process.random.below(bound)),
      nominatedNode: this.queue.nominator.nodeOf(info.uid),
    })
  }

  /** Handles a pod with no feasible node: runs PostFilter, reports the failure and requeues it. */
  #fail(framework: Framework, entry: QueueEntry, selection: Selection): void {
    const { info } = entry
    const nodeCount = this.cache.nodes.length
    if (selection.error)
      return this.#handleFailure(framework, entry, selection, 'error', messageOf(selection.error), '')
    // No plugin rejected the pod, so it is retried after a backoff, as after an error.
    if (nodeCount === 0) return this.#handleFailure(framework, entry, selection, 'unschedulable', noNodesMessage, '')
    entry.unschedulablePlugins = selection.unschedulablePlugins
    entry.pendingPlugins = selection.pendingPlugins
    const post = framework.postFilter(selection.state, info, selection.nodeToStatus)
    this.metrics.ran('PostFilter', framework.profileName, post.status)
    const explained = selection.preFilterMessage === '' ? this.#explain(framework, info, selection) : []
    const message = fitErrorMessage({
      nodeCount,
      nodeToStatus: selection.nodeToStatus,
      preFilterMessage: selection.preFilterMessage,
      postFilterMessage: messageOf(post.status),
    })
    this.#handleFailure(framework, entry, selection, 'unschedulable', message, post.nominatedNode, {
      explained,
      preemption: post.trials,
    })
  }

  /** The results of all filters on the first `nodesShown` nodes, and on a few for each other reason of rejection. */
  #explain(framework: Framework, info: PodInfo, selection: Selection): readonly NodeExplanation[] {
    const { nodeToStatus, feasible } = selection
    const first = [...feasible.map(({ name }) => name), ...nodeToStatus.byNode.keys()].slice(0, nodesShown)
    const others = feasible.length > 0 ? [] : filterRejections(nodeToStatus, 0).flatMap(({ nodes = [] }) => nodes)
    const seen = [...new Set([...first, ...others])].flatMap((name) => this.cache.node(name) ?? [])
    return explainNodes(framework, selection, info, seen)
  }

  #handleFailure(
    framework: Framework,
    entry: QueueEntry,
    selection: Selection,
    outcome: 'unschedulable' | 'error',
    message: string,
    nominatedNode: string | undefined,
    more: {
      readonly explained?: readonly NodeExplanation[]
      readonly preemption?: readonly PreemptionTrial[] | undefined
    } = {},
  ): void {
    const { process } = this.#options
    const { info } = entry
    if (outcome === 'error') {
      process.journal.error('Error scheduling pod; retrying', { pod: named(info), err: message })
    } else {
      process.journal.info('Unable to schedule pod; no fit; waiting', { pod: named(info), err: message })
    }
    if (outcome === 'unschedulable') {
      const rejections = filterRejections(selection.nodeToStatus, this.cache.nodes.length)
      const requests = computeOf(info.requests)
      const nodes = rejectedNodes(more.explained ?? [], requests)
        .slice(0, nearestNodesMax)
        .map(({ verdicts: _, ...node }) => node)
      const devices = deviceShortage(selection.state, selection.nodeToStatus)
      reportFailure(process.kernel.trace, info.uid, 'scheduling', {
        rejections,
        nearest: { requests, nodes },
        ...(devices && { devices }),
      })
      if (nominatedNode) this.#decided(waitsForVictims(info, nominatedNode, more.preemption))
      // A pod that keeps its nomination still waits for the same victims.
      else if (nominatedNode === '' || !this.queue.nominator.nodeOf(info.uid))
        this.#decided(waitsForNode(info, rejections, selection, (name) => this.cache.node(name), devices))
    }
    this.metrics.attempted(named(info), framework.profileName, outcome, 0)
    const isExplained = outcome === 'unschedulable' && process.kernel.trace.keepsHistory
    const setOutcome = this.decisions.add({
      time: process.clock.now(),
      loads: nodeLoads(selection, this.cache, entry.info),
      keptOff: isExplained ? ruledOut(info, selection, (name) => this.cache.node(name)) : undefined,
      entry,
      profile: framework.profileName,
      nodeCount: this.cache.nodes.length,
      selection,
      outcome,
      message,
      nominatedNode: nominatedNode ?? '',
      ...more,
    })
    process.changed('decisions')
    this.#returnToQueue(entry, outcome === 'unschedulable', message, nominatedNode)
    if (nominatedNode)
      this.#options.loop
        .stepOf(named(info))
        ?.explain(
          `With priority ${info.priority}, it preempts ${unmarked(victimsText({ preemption: more.preemption, nominatedNode }) ?? 'pods of lower priority')} on ${nominatedNode}.`,
        )
    setOutcome({
      outcome,
      message,
      endedAt: undefined,
      queue: this.queue.placeOf(info.uid) ?? 'none',
      wakes: framework.wakesFor([...entry.pendingPlugins, ...entry.unschedulablePlugins]),
    })
    this.#annotate(info)
  }

  /** Requeues the pod if it still exists and is unbound, and reports the failure in an event and its status. */
  #returnToQueue(entry: QueueEntry, rejected: boolean, message: string, nominatedNode: string | undefined): void {
    const { pods, loop } = this.#options
    const step = loop.stepOf(named(entry.info))
    if (rejected) step?.explain(`The pod stays Pending: ${message}`)
    else step?.failed(message)
    entry.lastMessage = message
    const { pod } = entry.info
    const current = pods.get(pod.metadata.namespace, pod.metadata.name)
    if (!current || current.metadata.uid !== pod.metadata.uid || current.spec?.nodeName) this.queue.done(entry.info.uid)
    else {
      entry.info = podInfoOf(current)
      this.queue.returnFailed(entry)
      if (nominatedNode !== undefined) this.queue.nominator.set(entry.info, nominatedNode)
    }
    const condition = {
      type: 'PodScheduled',
      status: 'False',
      reason: rejected ? 'Unschedulable' : 'SchedulerError',
      message,
    }
    this.#reports.event(entry.info.pod, 'Warning', 'FailedScheduling', 'Scheduling', message)
    void this.#reports.status(
      entry.info.pod,
      nominatedNode === undefined ? { condition } : { condition, nominatedNode },
    )
  }

  #place(framework: Framework, entry: QueueEntry, selection: Selection): Promise<void> | void {
    const { process } = this.#options
    const { info } = entry
    const { state, node } = selection
    // Only a window, or a step of the debugger, shows why a placement succeeded.
    const isShown = process.kernel.trace.keepsHistory || this.#options.loop.step !== undefined
    // In large clusters, only failures are explained, because running every filter is expensive.
    const explained = isShown && this.cache.nodes.length <= nodesShown ? this.#explain(framework, info, selection) : []
    const loads = isShown ? nodeLoads(selection, this.cache, info) : []
    const ranking = isShown ? rankingOf(framework, info, selection) : undefined
    this.#options.loop.step?.explain(placementReason(selection, ranking))
    const rules = isShown ? placementRules(info, selection, (name) => this.cache.node(name)) : undefined
    const record = (outcome: Decision['outcome'], message: string): ReturnType<DecisionLog['add']> =>
      this.decisions.add({
        explained,
        loads,
        ranking,
        rules,
        time: process.clock.now(),
        entry,
        profile: framework.profileName,
        nodeCount: this.cache.nodes.length,
        selection,
        outcome,
        message,
        nominatedNode: '',
      })
    this.cache.assume(info, node)
    this.queue.nominator.delete(info.uid)
    const refuse = (status: Status): void => {
      framework.unreserve(state, info, node)
      this.cache.forget(info.uid)
      record(isRejected(status) ? 'unschedulable' : 'error', messageOf(status))
      this.#handleBindingCycleError(framework, entry, node, status, 0)
    }
    const reserved = framework.reserve(state, info, node)
    this.metrics.ran('Reserve', framework.profileName, reserved)
    if (reserved) return refuse(reserved)
    const permit = framework.permit(state, info, node)
    this.metrics.ran('Permit', framework.profileName, permit.status)
    if (permit.status) return refuse(permit.status)
    const setOutcome = record(permit.waits.size > 0 ? 'waiting' : 'binding', '')
    process.changed('decisions')
    return this.#bind(framework, entry, selection, permit.waits, setOutcome)
  }

  async #bind(
    framework: Framework,
    entry: QueueEntry,
    selection: Selection,
    waits: ReadonlyMap<string, number>,
    setOutcome: ReturnType<DecisionLog['add']>,
  ): Promise<void> {
    const { process } = this.#options
    const { info } = entry
    const { state, node } = selection
    this.binding++
    const { profileName } = framework
    const startedAt = process.clock.now()
    const since = (time: number): number => (process.clock.now() - time) / 1_000
    const prepares = framework.willPreBind(state)
    // When binding will be slow, publish the node in nominatedNodeName for other components.
    if (prepares || waits.size > 0) await this.#reports.status(info.pod, { nominatedNode: node })
    let status: Status | undefined
    if (waits.size > 0) {
      const waitingSince = process.clock.now()
      status = await this.waitingPods.wait(info.uid, waits)
      this.metrics.waitedOnPermit(status, since(waitingSince))
    }
    if (process.scope.closed) return
    if (!status) {
      // From here on a failure is not a rejection, and the pod is retried after a backoff.
      this.queue.done(info.uid)
      if (prepares) {
        const preparingSince = process.clock.now()
        status = await this.waitingPods.prepare(info.uid, framework.preBind(state, info, node))
        this.metrics.ran('PreBind', profileName, status, since(preparingSince))
      }
      if (!status) {
        const bindingSince = process.clock.now()
        status = await framework.bind(state, info, node)
        this.metrics.ran('Bind', profileName, status, since(bindingSince))
      }
    }
    if (process.scope.closed) return
    this.binding--
    const endedAt = process.clock.now()
    if (!status) {
      this.metrics.attempted(named(info), profileName, 'scheduled', since(startedAt))
      const seconds = since(entry.readySince ?? startedAt)
      this.metrics.scheduled({ pod: named(info), uid: info.uid, node, at: endedAt, seconds, attempts: entry.attempts })
      process.changed('placements')
      setOutcome({ outcome: 'bound', message: '', endedAt })
      process.journal.info('Successfully bound pod to node', {
        pod: named(info),
        node,
        evaluatedNodes: selection.evaluated,
        feasibleNodes: selection.feasible.length,
      })
      this.#reports.event(info.pod, 'Normal', 'Scheduled', 'Binding', `Successfully assigned ${named(info)} to ${node}`)
      framework.postBind(state, info, node)
      this.#annotate(info)
    } else {
      setOutcome({ outcome: isRejected(status) ? 'unschedulable' : 'error', message: messageOf(status), endedAt })
      framework.unreserve(state, info, node)
      this.cache.forget(info.uid)
      // For other pods this is like a pod deletion on the node. The rejected pod itself gains nothing from it.
      const left = (): void =>
        this.queue.moveAll(
          {
            name: 'AssignedPodDelete',
            old: { ...info.pod, spec: { ...info.pod.spec!, nodeName: node } } as Pod,
            next: undefined,
          },
          ({ uid }) => uid !== info.uid,
        )
      if (!isRejected(status)) left()
      this.#handleBindingCycleError(framework, entry, node, status, since(startedAt))
      if (isRejected(status)) left()
    }
    process.changed('decisions')
  }

  /** Handles a failure in Reserve, Permit or binding. */
  #handleBindingCycleError(
    framework: Framework,
    entry: QueueEntry,
    node: string,
    status: Status,
    seconds: number,
  ): void {
    const rejected = isRejected(status)
    if (rejected && status.plugin !== undefined) {
      if (status.code === 'Pending') entry.pendingPlugins = new Set([status.plugin])
      else entry.unschedulablePlugins = new Set([status.plugin])
    }
    const message = rejected
      ? fitErrorMessage({
          nodeCount: 1,
          nodeToStatus: { byNode: new Map([[node, status]]), absent: status },
          preFilterMessage: '',
          postFilterMessage: '',
        })
      : messageOf(status)
    if (!rejected)
      this.#options.process.journal.error('Error scheduling pod; retrying', { pod: named(entry.info), err: message })
    this.metrics.attempted(named(entry.info), framework.profileName, rejected ? 'unschedulable' : 'error', seconds)
    this.#returnToQueue(entry, rejected, message, '')
  }

  /** Writes the latest decision to the pod's annotations, if enabled. */
  #annotate({ pod, uid }: PodInfo): void {
    const { annotates, client, process, pods } = this.#options
    if (!annotates) return
    const decision = this.decisions.newestOf(uid)
    if (!decision) return
    const { name, namespace } = pod.metadata
    const annotations = decisionAnnotations(
      pods.get(namespace, name) ?? pod,
      decision,
      this.#frameworkFor(pod)?.plugins ?? [],
    )
    // The scheduler may only patch pods/status, which also accepts annotations.
    client
      .patch(podKind, name, namespace, 'merge', { metadata: { uid, annotations } }, { subresource: 'status' })
      .catch((error: unknown) => {
        if (!process.scope.closed)
          process.journal.error('Error annotating pod', { pod: `${namespace ?? ''}/${name}`, err: error })
      })
  }

  #decided(decision: OwnDecision | undefined): void {
    const { kernel, id } = this.#options.process
    if (decision) emitDecision(kernel.trace, id, { ...decision, actor: 'kube-scheduler' })
  }

  #withdrawNomination(pod: PodInfo): void {
    this.queue.nominator.delete(pod.uid)
    void this.#reports.status(pod.pod, { nominatedNode: '' })
  }
}

function named(info: PodInfo): string {
  return `${info.namespace}/${info.pod.metadata.name}`
}
