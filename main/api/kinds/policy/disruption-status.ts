import type { LabelSelector, Pod, PodDisruptionBudget, PodDisruptionBudgetStatus } from '../../generated/types.ts'
import { conditionOf, withCondition } from '../../machinery/conditions.ts'
import { scaledValue } from '../../machinery/int-or-string.ts'
import { isPodReady, isPodTerminal } from '../../machinery/pod.ts'
import { formatTime, parseTime, timeOr0 } from '../../machinery/time.ts'

/** How long a pod stays in disruptedPods without being deleted. */
const deletionTimeoutMs = 120_000
/** How long a DisruptionTarget condition lasts on a pod that is not deleted. */
const staleDisruptionMs = 120_000

export interface Expectation {
  readonly expectedPods: number
  readonly desiredHealthy: number
}

/** Whether the budget depends on the desired replicas of the pods' controllers. */
export function countsOwners({ spec }: PodDisruptionBudget): boolean {
  return spec?.maxUnavailable !== undefined || typeof spec?.minAvailable === 'string'
}

/** `scale` is the controllers' total desired replicas, used only when `countsOwners` is true. */
export function expectationOf({ spec }: PodDisruptionBudget, podCount: number, scale: number): Expectation {
  if (spec?.maxUnavailable !== undefined)
    return { expectedPods: scale, desiredHealthy: Math.max(0, scale - scaledValue(spec.maxUnavailable, scale, 'up')) }
  if (typeof spec?.minAvailable === 'string')
    return { expectedPods: scale, desiredHealthy: scaledValue(spec.minAvailable, scale, 'up') }
  if (spec?.minAvailable !== undefined) return { expectedPods: podCount, desiredHealthy: spec.minAvailable }
  return { expectedPods: 0, desiredHealthy: 0 }
}

/** Pods whose eviction was granted but which are not deleted yet. */
export interface Disrupted {
  readonly pods: { readonly [name: string]: string }
  /** Pods that were not deleted within the timeout. */
  readonly overdue: readonly Pod[]
  /** When the next pod times out, in virtual ms. */
  readonly recheckAt: number | undefined
}

export function disruptedOf({ status }: PodDisruptionBudget, pods: readonly Pod[], now: number): Disrupted {
  const left: { [name: string]: string } = {}
  const overdue: Pod[] = []
  let recheckAt: number | undefined
  for (const pod of pods) {
    const since = status?.disruptedPods?.[pod.metadata.name]
    if (since === undefined || pod.metadata.deletionTimestamp) continue
    const expectedAt = timeOr0(since) + deletionTimeoutMs
    if (expectedAt < now) {
      overdue.push(pod)
      continue
    }
    left[pod.metadata.name] = since
    recheckAt = Math.min(recheckAt ?? Infinity, expectedAt)
  }
  return { pods: left, overdue, recheckAt }
}

/** Ready, and neither being deleted nor recently disrupted. */
export function isHealthy(pod: Pod, disrupted: Disrupted['pods'], now: number): boolean {
  if (pod.metadata.deletionTimestamp || !isPodReady(pod)) return false
  const since = disrupted[pod.metadata.name]
  return since === undefined || timeOr0(since) + deletionTimeoutMs <= now
}

export function healthyCount(pods: readonly Pod[], disrupted: Disrupted['pods'], now: number): number {
  return pods.filter((pod) => isHealthy(pod, disrupted, now)).length
}

/** The status for these counts; undefined if it is unchanged. */
export function statusFor(
  budget: PodDisruptionBudget,
  expectation: Expectation,
  currentHealthy: number,
  disrupted: Disrupted['pods'],
  now: number,
): PodDisruptionBudgetStatus | undefined {
  const { expectedPods, desiredHealthy } = expectation
  // A budget without pods allows no disruption, which protects its first pods until the next sync.
  const disruptionsAllowed = expectedPods <= 0 ? 0 : Math.max(0, currentHealthy - desiredHealthy)
  const observedGeneration = budget.metadata.generation ?? 0
  const old = budget.status ?? {}
  const condition = conditionOf(old.conditions, 'DisruptionAllowed')
  const wanted =
    disruptionsAllowed > 0
      ? { status: 'True', reason: 'SufficientPods' }
      : { status: 'False', reason: 'InsufficientPods' }
  const same =
    old.currentHealthy === currentHealthy &&
    old.desiredHealthy === desiredHealthy &&
    old.expectedPods === expectedPods &&
    old.disruptionsAllowed === disruptionsAllowed &&
    old.observedGeneration === observedGeneration &&
    sameNames(old.disruptedPods, disrupted) &&
    condition?.status === wanted.status &&
    condition.reason === wanted.reason &&
    condition.observedGeneration === observedGeneration
  if (same) return undefined
  return {
    currentHealthy,
    desiredHealthy,
    expectedPods,
    disruptionsAllowed,
    observedGeneration,
    ...(Object.keys(disrupted).length > 0 ? { disruptedPods: { ...disrupted } } : {}),
    conditions: withCondition(
      old.conditions,
      { type: 'DisruptionAllowed', ...wanted, message: '', observedGeneration, lastTransitionTime: formatTime(now) },
      formatTime(now),
    ),
  }
}

/** The fail-safe status after a sync error: no disruptions are allowed. */
export function failedStatus({ status }: PodDisruptionBudget, message: string, now: number): PodDisruptionBudgetStatus {
  const observedGeneration = status?.observedGeneration
  const condition = {
    type: 'DisruptionAllowed',
    status: 'False',
    reason: 'SyncFailed',
    message,
    ...(observedGeneration === undefined ? {} : { observedGeneration }),
    lastTransitionTime: formatTime(now),
  }
  return { ...status, disruptionsAllowed: 0, conditions: withCondition(status?.conditions, condition, formatTime(now)) }
}

/**
 * The ms until the pod's DisruptionTarget condition is stale (0 if it is). Undefined without the condition, or if the
 * kubelet set it, because the kubelet's termination may take longer.
 */
export function staleDisruptionInMs(pod: Pod, now: number): number | undefined {
  if (pod.metadata.deletionTimestamp || isPodTerminal(pod)) return undefined
  const condition = conditionOf(pod.status?.conditions, 'DisruptionTarget')
  if (condition?.status !== 'True' || condition.reason === 'TerminationByKubelet') return undefined
  return Math.max(0, (parseTime(condition.lastTransitionTime) ?? 0) + staleDisruptionMs - now)
}

/** Formats a selector as Go does in the UnmanagedPods event. */
export function selectorText(selector: LabelSelector | undefined): string {
  if (!selector) return '<nil>'
  const labels = Object.keys(selector.matchLabels ?? {})
    .sort()
    .map((key) => `${key}: ${selector.matchLabels![key]},`)
    .join('')
  const expressions = (selector.matchExpressions ?? [])
    .map(
      ({ key, operator, values = [] }) =>
        `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${values.join(' ')}],},`,
    )
    .join('')
  return `&LabelSelector{MatchLabels:map[string]string{${labels}},MatchExpressions:[]LabelSelectorRequirement{${expressions}},}`
}

function sameNames(
  a: { readonly [name: string]: string } | undefined,
  b: { readonly [name: string]: string },
): boolean {
  const names = Object.keys(a ?? {})
  return names.length === Object.keys(b).length && names.every((name) => a![name] === b[name])
}

/** Such as `80% of 3 rounds up to 3`. Undefined unless the budget's limit is a percentage that needs rounding. */
export function roundingText({ spec, status }: PodDisruptionBudget): string | undefined {
  const limit = spec?.maxUnavailable ?? spec?.minAvailable
  const pods = status?.expectedPods ?? 0
  if (typeof limit !== 'string' || !((Number.parseInt(limit) * pods) % 100)) return undefined
  return `${limit} of ${pods} rounds up to ${scaledValue(limit, pods, 'up')}`
}
