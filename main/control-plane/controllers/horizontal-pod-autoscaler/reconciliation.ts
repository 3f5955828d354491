import type { ScalingDecision } from '../../../../preload/contract/topics/scaling.ts'
import type {
  V2HorizontalPodAutoscaler,
  V2HorizontalPodAutoscalerStatus,
  V2MetricStatus,
} from '../../../api/generated/types.ts'
import { hasCondition, withCondition } from '../../../api/machinery/conditions.ts'
import { isEnabled } from '../../../api/machinery/feature-gates/gates.ts'
import type { Release } from '../../../api/machinery/releases.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import { tolerancesOf } from './metric-proposals.ts'

/** One reconcile of an HPA, and the status that it builds. */
export class Reconciliation {
  readonly autoscaler: V2HorizontalPodAutoscaler
  readonly now: number
  readonly decision: ScalingDecision
  /** The change in the target's replicas. */
  change = 0
  #status: V2HorizontalPodAutoscalerStatus
  readonly #scalesToZero: boolean
  readonly #observed: { readonly observedGeneration?: number }

  constructor(autoscaler: V2HorizontalPodAutoscaler, now: number, release: Release, tolerance: number) {
    const { generation } = autoscaler.metadata
    this.#scalesToZero = isEnabled('HPAScaleToZero', release)
    this.#observed = generation && isEnabled('HPAGeneration', release) ? { observedGeneration: generation } : {}
    this.autoscaler = autoscaler
    this.now = now
    const { minReplicas: min = 1, maxReplicas: max } = autoscaler.spec
    this.decision = { time: now, min, max, tolerances: tolerancesOf(autoscaler, tolerance), metrics: [] }
    this.#status = { desiredReplicas: 0, ...autoscaler.status, ...this.#observed }
  }

  get status(): V2HorizontalPodAutoscalerStatus {
    return this.#status
  }

  /** Whether the target is at zero because this HPA put it there. A target that a user scaled to zero stays there. */
  get mayWake(): boolean {
    const { spec, status } = this.autoscaler
    const needsNoPods = spec.metrics?.some(({ type }) => type === 'Object' || type === 'External') ?? false
    return (
      this.#scalesToZero && hasCondition(status?.conditions, 'ScaledToZero') && (needsNoPods || spec.minReplicas !== 0)
    )
  }

  scaledToZero(is: boolean): void {
    if (!this.#scalesToZero) return
    if (is) this.setCondition('ScaledToZero', true, 'ScaledToZero', 'the HPA controller scaled the workload to zero')
    else
      this.setCondition(
        'ScaledToZero',
        false,
        'NotScaledToZero',
        'the HPA controller did not scale the workload to zero',
      )
  }

  setCondition(
    type: 'AbleToScale' | 'ScalingActive' | 'ScalingLimited' | 'ScaledToZero',
    is: boolean,
    reason: string,
    message: string,
  ): void {
    const time = formatTime(this.now)
    this.#status = {
      ...this.#status,
      conditions: withCondition(
        this.#status.conditions,
        { type, status: is ? 'True' : 'False', reason, message, lastTransitionTime: time, ...this.#observed },
        time,
      ),
    }
  }

  counts(currentReplicas: number, desiredReplicas: number): void {
    this.#status = { ...this.#status, currentReplicas, desiredReplicas }
  }

  metrics(currentMetrics: readonly V2MetricStatus[]): void {
    const { currentMetrics: _, ...rest } = this.#status
    this.#status = currentMetrics.length > 0 ? { ...rest, currentMetrics: [...currentMetrics] } : rest
  }

  scaled(change: number): void {
    this.change = change
    this.#status = { ...this.#status, lastScaleTime: formatTime(this.now) }
  }
}
