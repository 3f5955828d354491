import type { Informer } from '../../../api/client/contract.ts'
import {
  defineController,
  unhandled,
  type ControllerContext,
  type ControllerDefinition,
  type Outcome,
} from '../../../api/client/controller.ts'
import type {
  Pod,
  V2HorizontalPodAutoscaler,
  V2HorizontalPodAutoscalerStatus,
  V2MetricStatus,
} from '../../../api/generated/types.ts'
import { horizontalPodAutoscalerKind } from '../../../api/kinds/autoscaling/horizontal-pod-autoscaler.ts'
import { metricReading } from '../../../api/kinds/autoscaling/metric-targets.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { semanticEqual } from '../../../api/machinery/equality.ts'
import { listText } from '../../../api/machinery/go-text.ts'
import { matchesSelector, parseSelector, type Selector } from '../../../api/machinery/labels.ts'
import { keyOf, splitKey } from '../../../api/machinery/object.ts'
import { isConflict, isNotFound } from '../../../api/machinery/status-error.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import { KindMapper } from '../framework/kind-mapper.ts'
import { getScale, updateScale, type Scale } from '../framework/scale.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { DecisionLog } from './decision-log.ts'
import {
  limit,
  periodMs,
  stabilizationOf,
  stabilize,
  windowMs,
  type Behavior,
  type Recommendation,
  type ScaleEvent,
} from './limits.ts'
import { MetricFailure, proposalOf, type MetricProposal } from './metric-proposals.ts'
import { MetricsClient } from './metrics-client.ts'
import { Monitor } from './monitor.ts'
import { Reconciliation } from './reconciliation.ts'
import { defaultAutoscalerSettings, type AutoscalerSettings } from './settings.ts'
import { runningRelease } from '../../../api/machinery/kubernetes-version.ts'
import { existsIn } from '../../../api/machinery/releases.ts'
import { scalingReason } from './reason.ts'
import { restingDecision, windowDecision } from './resting-decision.ts'

const rescaleTriesMax = 5
/** Earlier releases make a new or edited HPA wait for a sync period. */
const reconcilesAtOnce = { since: '1.37' } as const

/** Scales workloads by resource, custom and external metrics. Follows pkg/controller/podautoscaler. */
export const horizontalPodAutoscalerController = (
  settings: AutoscalerSettings = defaultAutoscalerSettings,
): ControllerDefinition =>
  defineController({
    name: 'horizontal-pod-autoscaler-controller',
    eventSource: 'horizontal-pod-autoscaler',
    noun: 'horizontalpodautoscaler',
    workers: 5,
    failureLog: (_, error) => unhandled(error),
    // Reconciles at a fixed interval, after success and failure alike.
    queue: { baseDelayMs: settings.syncMs, maxDelayMs: settings.syncMs, polls: true },
    setUp: (context, queue) => {
      const autoscalers = context.informers.of(horizontalPodAutoscalerKind)
      const controller = new Autoscaler(context, autoscalers, settings)
      const soon = (autoscaler: V2HorizontalPodAutoscaler): void => queue.addAfter(keyOf(autoscaler), settings.syncMs)
      const first = existsIn(reconcilesAtOnce, runningRelease(context.process))
        ? (autoscaler: V2HorizontalPodAutoscaler): void => queue.add(keyOf(autoscaler))
        : soon
      autoscalers.onChange({
        added: first,
        updated: (autoscaler, old) =>
          autoscaler.metadata.generation === old.metadata.generation ? soon(autoscaler) : first(autoscaler),
        deleted: (autoscaler) => controller.forget(keyOf(autoscaler)),
      })
      return (key) => controller.sync(key)
    },
  })

interface AutoscalerState {
  recommendations: Recommendation[]
  ups: ScaleEvent[]
  downs: ScaleEvent[]
  selector: Selector | undefined
}

class Autoscaler {
  readonly #context: ControllerContext
  readonly #autoscalers: Informer<V2HorizontalPodAutoscaler>
  readonly #pods: Informer<Pod>
  readonly #mapper: KindMapper
  readonly #metrics: MetricsClient
  readonly #monitor: Monitor
  readonly #decisions: DecisionLog
  readonly #settings: AutoscalerSettings
  readonly #states = new Map<string, AutoscalerState>()

  constructor(
    context: ControllerContext,
    autoscalers: Informer<V2HorizontalPodAutoscaler>,
    settings: AutoscalerSettings,
  ) {
    this.#settings = settings
    const { client, process, informers } = context
    this.#context = context
    this.#autoscalers = autoscalers
    this.#pods = informers.of(podKind)
    this.#mapper = new KindMapper(client, process.clock)
    this.#metrics = new MetricsClient(client)
    this.#decisions = new DecisionLog(process)
    this.#monitor = new Monitor(context.metrics, autoscalers)
  }

  forget(key: string): void {
    this.#states.delete(key)
    this.#decisions.forget(key)
  }

  async sync(key: string): Promise<Outcome> {
    const { namespace, name } = splitKey(key)
    const autoscaler = this.#autoscalers.get(namespace, name)
    if (!autoscaler) return undefined
    const { clock } = this.#context.process
    const reconciliation = new Reconciliation(
      autoscaler,
      clock.now(),
      runningRelease(this.#context.process),
      this.#settings.tolerance,
    )
    let failure: unknown
    try {
      await this.#reconcile(reconciliation, key)
    } catch (error) {
      failure = error
      reconciliation.decision.error = errorMessage(error)
    }
    if (this.#autoscalers.get(namespace, name))
      this.#decisions.record(key, autoscaler.metadata.uid!, reconciliation.decision)
    const decided = restingDecision(reconciliation) ?? windowDecision(reconciliation)
    if (decided) this.#context.decided(key, decided)
    this.#context.because(key, 'HorizontalPodAutoscaler', () => scalingReason(reconciliation.decision))
    try {
      await this.#write(autoscaler, reconciliation.status)
    } catch (error) {
      failure = error
    }
    this.#monitor.reconciled(reconciliation.change, failure !== undefined, clock.now() - reconciliation.now)
    if (failure !== undefined) throw failure
    return { requeueAfterMs: this.#settings.syncMs }
  }

  async #reconcile(reconciliation: Reconciliation, key: string): Promise<void> {
    const { events } = this.#context
    const { autoscaler, now } = reconciliation
    const { scaleTargetRef: target, maxReplicas, minReplicas = 1 } = autoscaler.spec
    const namespace = autoscaler.metadata.namespace!
    const { kind, scale } = await this.#scaleOf(reconciliation)
    reconciliation.setCondition(
      'AbleToScale',
      true,
      'SucceededGetScale',
      "the HPA controller was able to get the target's current scale",
    )
    const current = scale.spec?.replicas ?? 0
    reconciliation.decision.current = current
    const state = this.#stateOf(key, current, now)
    let desired = current
    let why = ''
    let failure: unknown
    let metrics: V2MetricStatus[] = []
    reconciliation.counts(current, autoscaler.status?.desiredReplicas ?? 0)
    if (current === 0 && !reconciliation.mayWake) {
      reconciliation.setCondition(
        'ScalingActive',
        false,
        'ScalingDisabled',
        'scaling is disabled since the replica count of the target is zero',
      )
      desired = 0
    } else if (current > maxReplicas) {
      why = 'Current number of replicas above Spec.MaxReplicas'
      desired = maxReplicas
    } else if (current > 0 && current < minReplicas) {
      why = 'Current number of replicas below Spec.MinReplicas'
      desired = minReplicas
    } else {
      const found = await this.#computeReplicasForMetrics(reconciliation, key, state, scale)
      metrics = found.statuses
      reconciliation.metrics(metrics)
      if (found.best === undefined) {
        const text = errorMessage(found.failure)
        events.event(autoscaler, 'Warning', 'FailedComputeMetricsReplicas', text)
        throw new Error(
          `failed to compute desired number of replicas based on listed metrics for ${target.kind}/${namespace}/${target.name}: ${text}`,
        )
      }
      failure = found.failure
      const wanted = found.best.replicas
      why = wanted > current ? `${found.best.name} above target` : wanted < current ? 'All metrics below target' : ''
      desired = this.#normalize(reconciliation, state, current, wanted, minReplicas)
      if (current === 0 && desired < minReplicas) desired = minReplicas
      if (current === 0) why ||= 'Current number of replicas below Spec.MinReplicas'
    }
    reconciliation.metrics(metrics)
    if (desired !== current) {
      this.#context.because(
        key,
        kind.kind,
        () => scalingReason(reconciliation.decision),
        () => prose`scales ${code(target.name)} from ${current} to ${desired}`,
      )
      try {
        await this.#rescale(kind, scale, desired)
      } catch (error) {
        events.event(
          autoscaler,
          'Warning',
          'FailedRescale',
          `New size: ${desired}; reason: ${why}; error: ${errorMessage(error)}`,
        )
        reconciliation.setCondition(
          'AbleToScale',
          false,
          'FailedUpdateScale',
          `the HPA controller was unable to update the target scale: ${errorMessage(error)}`,
        )
        throw new Error(`failed to rescale ${target.kind}/${namespace}/${target.name}: ${errorMessage(error)}`)
      }
      reconciliation.setCondition(
        'AbleToScale',
        true,
        'SucceededRescale',
        `the HPA controller was able to update the target scale to ${desired}`,
      )
      events.event(autoscaler, 'Normal', 'SuccessfulRescale', `New size: ${desired}; reason: ${why}`)
      storeScaleEvent(state, behaviorOf(autoscaler), desired - current, now)
      reconciliation.scaled(desired - current)
      reconciliation.scaledToZero(desired === 0)
    }
    reconciliation.counts(current, desired)
    reconciliation.decision.desired = desired
    if (failure !== undefined) throw failure
  }

  /** Retries on conflict, because the metrics call for this size whatever else changed the scale. */
  async #rescale(kind: Kind, given: Scale, replicas: number): Promise<void> {
    const { client } = this.#context
    for (let scale = given, tries = 1; ; tries++) {
      try {
        await updateScale(client, kind, { ...scale, spec: { ...scale.spec, replicas } })
        return
      } catch (error) {
        if (!isConflict(error) || tries >= rescaleTriesMax) throw error
        scale = await getScale(client, kind, given.metadata.namespace!, given.metadata.name)
      }
    }
  }

  async #scaleOf(reconciliation: Reconciliation): Promise<{ kind: Kind; scale: Scale }> {
    const { client, events } = this.#context
    const { autoscaler } = reconciliation
    const { apiVersion = 'v1', kind: kindName, name } = autoscaler.spec.scaleTargetRef
    const namespace = autoscaler.metadata.namespace!
    let kind: Kind | undefined
    try {
      kind = await this.#mapper.kindOf(apiVersion, kindName)
      return { kind, scale: await getScale(client, kind, namespace, name) }
    } catch (error) {
      events.event(autoscaler, 'Warning', 'FailedGetScale', errorMessage(error))
      reconciliation.setCondition(
        'AbleToScale',
        false,
        'FailedGetScale',
        `the HPA controller was unable to get the target's current scale: ${errorMessage(error)}`,
      )
      throw new Error(
        kind
          ? `failed to query scale subresource for ${kindName}/${namespace}/${name}: ${errorMessage(error)}`
          : `unable to determine resource for scale target reference: ${errorMessage(error)}`,
      )
    }
  }

  /** Computes a proposal for each metric and takes the highest. A failing metric only prevents scaling down. */
  async #computeReplicasForMetrics(
    reconciliation: Reconciliation,
    key: string,
    state: AutoscalerState,
    scale: Scale,
  ): Promise<{ best?: MetricProposal; statuses: V2MetricStatus[]; failure?: unknown }> {
    const { events } = this.#context
    const { autoscaler, now } = reconciliation
    const namespace = autoscaler.metadata.namespace!
    let selector: Selector
    try {
      selector = this.#selectorOf(reconciliation, key, state, scale.status?.selector ?? '', namespace)
    } catch (failure) {
      return { statuses: [], failure }
    }
    const specs = autoscaler.spec.metrics ?? []
    const current = scale.spec?.replicas ?? 0
    let pods: readonly Pod[] | undefined
    const context = {
      metrics: this.#metrics,
      mapper: this.#mapper,
      namespace,
      selector: scale.status!.selector!,
      specReplicas: current,
      statusReplicas: scale.status?.replicas ?? 0,
      tolerances: reconciliation.decision.tolerances,
      settings: this.#settings,
      now,
      pods: () => (pods ??= this.#podsOf(namespace, selector)),
    }
    const statuses: V2MetricStatus[] = []
    const failures: MetricFailure[] = []
    let best: MetricProposal | undefined
    const { clock } = this.#context.process
    for (const spec of specs) {
      const from = clock.now()
      try {
        const proposal = await proposalOf(spec, context)
        this.#monitor.computed(spec.type, proposal.replicas - current, clock.now() - from)
        const { status, replicas, calculation } = proposal
        statuses.push(status)
        reconciliation.decision.metrics.push({ ...metricReading(spec, status), replicas, calculation })
        if (!best || best.replicas === 0 || proposal.replicas > best.replicas) best = proposal
      } catch (error) {
        if (!(error instanceof MetricFailure)) throw error
        this.#monitor.computed(spec.type, undefined, clock.now() - from)
        events.event(autoscaler, 'Warning', error.reason, error.detail)
        failures.push(error)
        reconciliation.decision.metrics.push({ ...metricReading(spec, undefined), error: error.detail })
        statuses.push({ type: '' })
      }
    }
    const [first] = failures
    const failure =
      first &&
      new Error(`invalid metrics (${failures.length} invalid out of ${specs.length}), first error is: ${first.message}`)
    if (!best || (failure && best.replicas < current)) {
      reconciliation.setCondition(
        'ScalingActive',
        false,
        first!.reason,
        `the HPA was unable to compute the replica count: ${first!.detail}`,
      )
      return { statuses, failure }
    }
    reconciliation.setCondition(
      'ScalingActive',
      true,
      'ValidMetricFound',
      `the HPA was able to successfully calculate a replica count from ${best.name}`,
    )
    return { best, statuses, ...(failure ? { failure } : {}) }
  }

  /** The target's selector. Throws if it is invalid or another HPA selects the same pods. */
  #selectorOf(
    reconciliation: Reconciliation,
    key: string,
    state: AutoscalerState,
    text: string,
    namespace: string,
  ): Selector {
    const { events } = this.#context
    const refuse = (reason: string, message: string, condition = message): never => {
      events.event(reconciliation.autoscaler, 'Warning', reason, message)
      reconciliation.setCondition(
        'ScalingActive',
        false,
        reason === 'SelectorRequired' ? 'InvalidSelector' : reason,
        condition,
      )
      throw new Error(message)
    }
    if (text === '')
      return refuse('SelectorRequired', 'selector is required', "the HPA target's scale is missing a selector")
    let selector: Selector
    try {
      selector = parseSelector(text)
    } catch (error) {
      return refuse(
        'InvalidSelector',
        `couldn't convert selector into a corresponding internal selector object: ${errorMessage(error)}`,
      )
    }
    state.selector = selector
    const others = [...this.#states].filter(
      ([other, { selector: theirs }]) => other !== key && theirs && splitKey(other).namespace === namespace,
    )
    if (others.length === 0) return selector
    const pods = this.#podsOf(namespace, selector)
    const sharing = others
      .filter(([, { selector: theirs }]) => pods.some((pod) => matchesSelector(theirs!, pod.metadata.labels)))
      .map(([other]) => other)
    if (sharing.length > 0)
      return refuse(
        'AmbiguousSelector',
        `pods by selector ${text} are controlled by multiple HPAs: ${listText([key, ...sharing].sort())}`,
      )
    return selector
  }

  #normalize(
    reconciliation: Reconciliation,
    state: AutoscalerState,
    current: number,
    wanted: number,
    min: number,
  ): number {
    const { autoscaler, now } = reconciliation
    const behavior = behaviorOf(autoscaler)
    const { downscaleStabilizationMs } = this.#settings
    const stable = stabilize(current, wanted, state, behavior, now, downscaleStabilizationMs)
    state.recommendations = [
      ...state.recommendations.filter(({ at }) => at > now - windowMs(behavior, downscaleStabilizationMs)),
      { replicas: wanted, at: now },
    ]
    reconciliation.setCondition('AbleToScale', true, stable.reason, stable.message)
    const limited = limit(current, stable.replicas, min, autoscaler.spec.maxReplicas, state, behavior, now)
    reconciliation.setCondition('ScalingLimited', limited.replicas !== stable.replicas, limited.reason, limited.message)
    const { decision } = reconciliation
    decision.recommended = wanted
    decision.stabilized = {
      replicas: stable.replicas,
      ...stabilizationOf(current, wanted, stable.replicas, state, behavior, downscaleStabilizationMs),
    }
    decision.limit = limited.reason
    this.#countDownWindow(reconciliation, state, limited.replicas, wanted, min)
    return limited.replicas
  }

  /** Counts down to the first reconcile at which the stabilization window no longer holds `count`. */
  #countDownWindow(
    { autoscaler, now }: Reconciliation,
    state: AutoscalerState,
    count: number,
    wanted: number,
    min: number,
  ): void {
    const { downscaleStabilizationMs, syncMs } = this.#settings
    const { scaleTargetRef: target, maxReplicas } = autoscaler.spec
    const behavior = behaviorOf(autoscaler)
    this.#context.countDown(keyOf(autoscaler), horizontalPodAutoscalerKind, autoscaler, () => {
      const { until } = stabilizationOf(count, wanted, count, state, behavior, downscaleStabilizationMs)
      if (until === undefined) return undefined
      const at = now + Math.ceil((until - now) / syncMs) * syncMs
      if (limit(count, wanted, min, maxReplicas, state, behavior, at).replicas === count) return undefined
      const direction = wanted < count ? 'down' : 'up'
      return {
        at,
        label: `scales ${direction}`,
        event: `the scale-${direction}`,
        sentence: prose`${target.kind} ${code(target.name)} is scaled ${direction} from ${count}`,
        condition: `if its metrics stay ${wanted < count ? 'below' : 'above'} their target`,
      }
    })
  }

  #podsOf(namespace: string, selector: Selector): readonly Pod[] {
    return this.#pods.list(namespace).filter((pod) => matchesSelector(selector, pod.metadata.labels))
  }

  #stateOf(key: string, current: number, now: number): AutoscalerState {
    let state = this.#states.get(key)
    if (!state)
      this.#states.set(
        key,
        (state = { recommendations: [{ replicas: current, at: now }], ups: [], downs: [], selector: undefined }),
      )
    return state
  }

  async #write(autoscaler: V2HorizontalPodAutoscaler, status: V2HorizontalPodAutoscalerStatus): Promise<void> {
    if (semanticEqual(autoscaler.status, status)) return
    try {
      await this.#context.client.update(
        horizontalPodAutoscalerKind,
        { ...autoscaler, status },
        { subresource: 'status' },
      )
    } catch (error) {
      if (isNotFound(error)) return
      this.#context.events.event(autoscaler, 'Warning', 'FailedUpdateStatus', errorMessage(error))
      throw new Error(`failed to update status for ${autoscaler.metadata.name}: ${errorMessage(error)}`)
    }
  }
}

function behaviorOf({ spec: { behavior } }: V2HorizontalPodAutoscaler): Behavior | undefined {
  return behavior && { scaleUp: behavior.scaleUp ?? {}, scaleDown: behavior.scaleDown ?? {} }
}

/** Only `behavior` policies need the history of scale events. */
function storeScaleEvent(state: AutoscalerState, behavior: Behavior | undefined, change: number, now: number): void {
  if (!behavior) return
  const keep = (events: readonly ScaleEvent[], periods: number): ScaleEvent[] =>
    events.filter(({ at }) => at > now - periods)
  const longest = Math.max(periodMs(behavior.scaleUp), periodMs(behavior.scaleDown))
  state.ups = keep(state.ups, longest)
  state.downs = keep(state.downs, longest)
  if (change > 0) state.ups.push({ change, at: now })
  else state.downs.push({ change: -change, at: now })
}
