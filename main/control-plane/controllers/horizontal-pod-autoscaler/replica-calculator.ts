import type { ReplicaCalculation } from '../../../../preload/contract/topics/scaling.ts'
import type { Pod } from '../../../api/generated/types.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import { isPodReady, isSidecar } from '../../../api/machinery/pod.ts'
import { milliValueOf, mustParseQuantity } from '../../../api/machinery/quantity.ts'
import { parseTime, timeOr0 } from '../../../api/machinery/time.ts'
import type { PodMetric, PodMetrics } from './metrics-client.ts'
import { defaultAutoscalerSettings, type AutoscalerSettings } from './settings.ts'

const noPods = 'no pods returned by selector while calculating replica count'

/** How far the usage ratio may differ from 1 without scaling. */
export interface Tolerances {
  readonly up: number
  readonly down: number
}

function within({ up, down }: Tolerances, ratio: number): boolean {
  return 1 - down <= ratio && ratio <= 1 + up
}

export interface PodGroups {
  readonly ready: number
  readonly unready: readonly string[]
  readonly missing: readonly string[]
  readonly ignored: readonly string[]
}

/**
 * Pods being deleted are ignored. Pending pods, and for CPU those still starting, are unready. Running pods without
 * metrics are missing.
 */
function groupPods(
  pods: readonly Pod[],
  metrics: PodMetrics,
  resource: string | undefined,
  now: number,
  settings: AutoscalerSettings,
): PodGroups {
  let ready = 0
  const unready: string[] = []
  const missing: string[] = []
  const ignored: string[] = []
  for (const pod of pods) {
    const { name, deletionTimestamp } = pod.metadata
    const metric = metrics.get(name)
    if (deletionTimestamp || pod.status?.phase === 'Failed') ignored.push(name)
    else if (pod.status?.phase === 'Pending') unready.push(name)
    else if (!metric) missing.push(name)
    else if (resource === 'cpu' && isStarting(pod, metric, now, settings)) unready.push(name)
    else ready++
  }
  return { ready, unready, missing, ignored }
}

function isStarting(
  { status }: Pod,
  metric: PodMetric,
  now: number,
  { cpuInitializationMs, initialReadinessMs }: AutoscalerSettings,
): boolean {
  const condition = conditionOf(status?.conditions, 'Ready')
  const startTime = parseTime(status?.startTime)
  if (!condition || startTime === undefined) return true
  const changed = timeOr0(condition.lastTransitionTime)
  if (startTime + cpuInitializationMs > now)
    return condition.status === 'False' || metric.timestamp < changed + metric.windowMs
  // The pod has never been ready.
  return condition.status === 'False' && startTime + initialReadinessMs > changed
}

export interface Proposal {
  readonly replicas: number
  readonly calculation: ReplicaCalculation
  /** In milli-units. */
  readonly usage: number
  /** As a percentage of the request. */
  readonly utilization?: number
}

/** The usage and its ratio to the target. */
interface Ratio {
  readonly ratio: number
  readonly usage: number
  readonly utilization?: number
}

/** The replicas at which pods use `targetPercent` of their resource requests. */
export function byUtilization(
  replicas: number,
  targetPercent: number,
  resource: string,
  container: string | undefined,
  pods: readonly Pod[],
  metrics: PodMetrics,
  tolerances: Tolerances,
  now: number,
  settings = defaultAutoscalerSettings,
): Proposal {
  if (pods.length === 0) throw new Error(noPods)
  const groups = groupPods(pods, metrics, resource, now, settings)
  const measured = measuredOf(metrics, groups)
  const requests = requestsOf(pods, resource, container)
  const fallback = Math.max(100, targetPercent)
  return propose(
    replicas,
    groups,
    measured,
    tolerances,
    (name) => Math.trunc(((requests.get(name) ?? 0) * fallback) / 100),
    (values) => {
      let used = 0
      let requested = 0
      let count = 0
      for (const [name, value] of values) {
        const request = requests.get(name)
        if (request === undefined) continue
        used += value
        requested += request
        count++
      }
      if (requested === 0) throw new Error('no metrics returned matched known pods')
      const utilization = Math.trunc((used * 100) / requested)
      return { ratio: utilization / targetPercent, usage: Math.trunc(used / count), utilization }
    },
  )
}

/** The replicas at which the average per pod is `target` milli-units. */
export function byAverage(
  replicas: number,
  target: number,
  resource: string | undefined,
  pods: readonly Pod[],
  metrics: PodMetrics,
  tolerances: Tolerances,
  now: number,
  settings = defaultAutoscalerSettings,
): Proposal {
  if (pods.length === 0) throw new Error(noPods)
  const groups = groupPods(pods, metrics, resource, now, settings)
  return propose(
    replicas,
    groups,
    measuredOf(metrics, groups),
    tolerances,
    () => target,
    (values) => {
      let used = 0
      for (const value of values.values()) used += value
      const usage = Math.trunc(used / values.size)
      return { ratio: usage / target, usage }
    },
  )
}

/** The replicas for an object or external metric with a Value target. */
export function byValue(
  replicas: number,
  usage: number,
  target: number,
  pods: readonly Pod[],
  tolerances: Tolerances,
): Proposal {
  const ratio = usage / target
  if (replicas === 0)
    return { replicas: Math.ceil(ratio), usage, calculation: { ratio, pods: 1, outcome: 'multiplied' } }
  if (within(tolerances, ratio))
    return { replicas, usage, calculation: { ratio, pods: replicas, outcome: 'tolerated' } }
  if (pods.length === 0) throw new Error(noPods)
  const ready = pods.filter((pod) => pod.status?.phase === 'Running' && isPodReady(pod)).length
  return { replicas: Math.ceil(ratio * ready), usage, calculation: { ratio, pods: ready, outcome: 'multiplied' } }
}

/** The replicas for an object or external metric with an AverageValue target. */
export function byShare(statusReplicas: number, usage: number, target: number, tolerances: Tolerances): Proposal {
  const isTolerated = within(tolerances, usage / (target * statusReplicas))
  const pods = Math.max(1, statusReplicas)
  return {
    replicas: isTolerated ? statusReplicas : Math.ceil(usage / target),
    usage: Math.ceil(usage / pods),
    calculation: { ratio: usage / (target * pods), pods, outcome: isTolerated ? 'tolerated' : 'multiplied' },
  }
}

function measuredOf(metrics: PodMetrics, { ignored, unready }: PodGroups): Map<string, number> {
  const values = new Map([...metrics].map(([name, { value }]) => [name, value]))
  for (const name of [...ignored, ...unready]) values.delete(name)
  if (values.size === 0) throw new Error('did not receive metrics for targeted pods (pods might be unready)')
  return values
}

/**
 * Missing and unready pods are assumed to use whatever changes the result least. They can dampen a scaling but never
 * reverse it.
 */
function propose(
  replicas: number,
  { ready, unready, missing }: PodGroups,
  values: Map<string, number>,
  tolerances: Tolerances,
  fullOf: (pod: string) => number,
  compute: (values: ReadonlyMap<string, number>) => Ratio,
): Proposal {
  const { ratio, usage, utilization } = compute(values)
  const proposalFor = (calculation: ReplicaCalculation, count: number): Proposal => ({
    replicas: calculation.outcome === 'multiplied' ? count : replicas,
    calculation,
    usage,
    ...(utilization === undefined ? {} : { utilization }),
  })
  const upWithUnready = unready.length > 0 && ratio > 1
  if (!upWithUnready && missing.length === 0)
    return proposalFor(
      { ratio, pods: ready, outcome: within(tolerances, ratio) ? 'tolerated' : 'multiplied' },
      Math.ceil(ratio * ready),
    )
  if (ratio < 1) for (const name of missing) values.set(name, fullOf(name))
  else if (ratio > 1) for (const name of missing) values.set(name, 0)
  if (upWithUnready) for (const name of unready) values.set(name, 0)
  const { ratio: next } = compute(values)
  const count = Math.ceil(next * values.size)
  const isReversed = (next > 1 && (ratio < 1 || count < replicas)) || (next < 1 && (ratio > 1 || count > replicas))
  const outcome = within(tolerances, next) ? 'tolerated' : isReversed ? 'reversed' : 'multiplied'
  const adjusted = { ratio: next, unready: upWithUnready ? unready.length : 0, missing: missing.length }
  return proposalFor({ ratio, adjusted, pods: values.size, outcome }, count)
}

/** Each pod's request for a resource, in milli-units, by pod name. */
function requestsOf(pods: readonly Pod[], resource: string, container: string | undefined): Map<string, number> {
  const requests = new Map<string, number>()
  for (const pod of pods) {
    const whole = (pod.spec as { resources?: { requests?: Record<string, string> } } | undefined)?.resources
      ?.requests?.[resource]
    if (container === undefined && whole !== undefined) {
      requests.set(pod.metadata.name, milliValueOf(mustParseQuantity(whole)))
      continue
    }
    let sum = 0
    const chosen = [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? []).filter(isSidecar)].filter(
      ({ name }) => container === undefined || name === container,
    )
    if (container !== undefined && chosen.length === 0)
      throw new Error(`container ${container} not found in Pod ${pod.metadata.name}`)
    for (const each of chosen) {
      const request = each.resources?.requests?.[resource]
      if (request === undefined)
        throw new Error(`missing request for ${resource} in container ${each.name} of Pod ${pod.metadata.name}`)
      sum += milliValueOf(mustParseQuantity(request))
    }
    requests.set(pod.metadata.name, sum)
  }
  return requests
}
