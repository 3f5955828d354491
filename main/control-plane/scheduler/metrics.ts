import { podPlacements, schedulingAttempts, type PodPlacement } from '../../../preload/contract/topics/scheduler.ts'
import type { Pod } from '../../api/generated/types.ts'
import { Buckets, exponentialBounds } from '../../api/machinery/metrics/buckets.ts'
import { MetricsPage, type Labels } from '../../api/machinery/metrics/page.ts'
import { isPodTerminal } from '../../api/machinery/pod.ts'
import { podLimits, podRequests } from '../../api/machinery/pod-resources.ts'
import { floatOf, mustParseQuantity, type ResourceList } from '../../api/machinery/quantity.ts'
import type { Process } from '../../kernel/machine.ts'
import type { Tally } from '../../kernel/tally.ts'
import type { Status } from './framework/status.ts'
import type { SchedulingQueue } from './queue/scheduling-queue.ts'

const attemptBounds = exponentialBounds(0.001, 2, 15)
const waitBounds = exponentialBounds(0.01, 2, 20)
const pointBounds = exponentialBounds(0.0001, 2, 12)
const placementsKept = 30

/** A histogram for each set of labels. */
class Histograms {
  readonly #bounds: readonly number[]
  readonly #byLabels = new Map<string, { readonly labels: Labels; readonly buckets: Buckets }>()

  constructor(bounds: readonly number[]) {
    this.#bounds = bounds
  }

  add(labels: Labels, value: number): void {
    const key = Object.values(labels).join('|')
    let entry = this.#byLabels.get(key)
    if (!entry) this.#byLabels.set(key, (entry = { labels, buckets: new Buckets(this.#bounds) }))
    entry.buckets.add(value)
  }

  writeTo(page: MetricsPage, name: string): void {
    for (const { labels, buckets } of this.#byLabels.values()) page.histogram(name, labels, buckets)
  }
}

const histogramsOf = (tally: Pick<Tally, 'totals'>, bounds: readonly number[]): Pick<Histograms, 'writeTo'> => ({
  writeTo(page, name) {
    for (const { labels, buckets, sum, count } of tally.totals())
      page.histogram(name, labels, { bounds, counts: buckets, sum, count })
  },
})

export type AttemptResult = 'scheduled' | 'unschedulable' | 'error'

/** Scheduler metrics. Durations are in simulated time, so synchronous work takes 0 s. */
export class SchedulerMetrics {
  readonly #attempts: Tally<'profile' | 'result', 'pod'>
  readonly #points = new Histograms(pointBounds)
  readonly #algorithm = new Buckets(attemptBounds)
  readonly #sli: Tally<'attempts', 'pod' | 'node'>
  readonly #triesToSchedule = new Buckets(exponentialBounds(1, 2, 5))
  readonly #permitWaits = new Histograms(attemptBounds)
  /** The last ones, oldest first. */
  readonly placements: PodPlacement[] = []
  readonly preemptionVictims = new Buckets(exponentialBounds(1, 2, 7))
  preemptionAttempts = 0

  constructor({ kernel, machine, scope }: Process) {
    this.#attempts = kernel.tallies.open({ ...schedulingAttempts, bounds: attemptBounds }, machine.name, scope)
    this.#sli = kernel.tallies.open({ ...podPlacements, bounds: waitBounds }, machine.name, scope)
  }

  /** Attempts by result. */
  get results(): Record<AttemptResult, number> {
    const results = { scheduled: 0, unschedulable: 0, error: 0 }
    for (const { labels, count } of this.#attempts.totals()) results[labels.result as AttemptResult] += count
    return results
  }

  /** Records a finished attempt. */
  attempted(pod: string, profile: string, result: AttemptResult, seconds: number): void {
    this.#attempts.add({ profile, result, pod }, seconds)
  }

  /** Records one scheduling cycle, from its PreFilter status and number of feasible nodes. */
  searched(profile: string, preFilter: Status | undefined, feasible: number): void {
    this.#algorithm.add(0)
    this.ran('PreFilter', profile, preFilter)
    if (!preFilter) this.ran('Filter', profile, undefined)
    if (feasible < 2) return
    this.ran('PreScore', profile, undefined)
    this.ran('Score', profile, undefined)
  }

  /** Records a bound pod's attempts and its time since it was first queued. */
  scheduled(placement: PodPlacement): void {
    const { pod, node, attempts, seconds } = placement
    if (this.placements.push(placement) > placementsKept) this.placements.shift()
    this.#triesToSchedule.add(attempts)
    this.#sli.add({ attempts: attempts >= 15 ? '15+' : String(attempts), pod, node }, seconds)
  }

  /** Records one run of an extension point. */
  ran(extensionPoint: string, profile: string, status: Status | undefined, seconds = 0): void {
    this.#points.add({ extension_point: extensionPoint, profile, status: status?.code ?? 'Success' }, seconds)
  }

  waitedOnPermit(status: Status | undefined, seconds: number): void {
    this.#permitWaits.add({ result: status?.code ?? 'Success' }, seconds)
  }

  writeTo(page: MetricsPage): void {
    const histogram = (
      name: string,
      stability: 'STABLE' | 'BETA' | 'ALPHA',
      help: string,
      of: Pick<Histograms, 'writeTo'> | Buckets,
    ): void => {
      page.family(name, 'histogram', stability, help)
      if (of instanceof Buckets) page.histogram(name, {}, of)
      else of.writeTo(page, name)
    }
    histogram(
      'scheduler_framework_extension_point_duration_seconds',
      'STABLE',
      'Seconds spent at each extension point',
      this.#points,
    )
    histogram(
      'scheduler_permit_wait_duration_seconds',
      'BETA',
      'Seconds that Permit plugins held a pod',
      this.#permitWaits,
    )
    histogram(
      'scheduler_pod_scheduling_attempts',
      'STABLE',
      'Attempts that a scheduled pod needed',
      this.#triesToSchedule,
    )
    histogram(
      'scheduler_pod_scheduling_sli_duration_seconds',
      'BETA',
      'Seconds from first queueing to binding',
      histogramsOf(this.#sli, waitBounds),
    )
    page.family('scheduler_preemption_attempts_total', 'counter', 'STABLE', 'Times that preemption was tried')
    page.sample('scheduler_preemption_attempts_total', {}, this.preemptionAttempts)
    histogram('scheduler_preemption_victims', 'STABLE', 'Pods evicted per preemption', this.preemptionVictims)
    page.family('scheduler_schedule_attempts_total', 'counter', 'STABLE', 'Scheduling attempts, by outcome')
    for (const { labels, count } of this.#attempts.totals())
      page.sample('scheduler_schedule_attempts_total', labels, count)
    histogram(
      'scheduler_scheduling_algorithm_duration_seconds',
      'ALPHA',
      'Seconds spent choosing a node',
      this.#algorithm,
    )
    histogram(
      'scheduler_scheduling_attempt_duration_seconds',
      'STABLE',
      'Seconds per attempt, binding included',
      histogramsOf(this.#attempts, attemptBounds),
    )
  }
}

/** Writes the queue's metrics. */
export function writeQueue(page: MetricsPage, queue: SchedulingQueue): void {
  page.family('scheduler_pending_pods', 'gauge', 'STABLE', 'Pods waiting in each queue')
  for (const [name, value] of Object.entries(queue.counts))
    page.sample('scheduler_pending_pods', { queue: name }, value)
  page.family('scheduler_queue_incoming_pods_total', 'counter', 'STABLE', 'Pods that entered each queue')
  for (const [key, value] of queue.incoming) {
    const [name = '', event = ''] = key.split('|')
    page.sample('scheduler_queue_incoming_pods_total', { event, queue: name }, value)
  }
  const reasons = new Map<string, number>()
  const { active, backoff, unschedulable } = queue.entries()
  for (const { info, unschedulablePlugins, pendingPlugins } of [...active, ...backoff, ...unschedulable]) {
    for (const plugin of new Set([...unschedulablePlugins, ...pendingPlugins])) {
      const key = `${plugin}|${info.pod.spec?.schedulerName ?? ''}`
      reasons.set(key, (reasons.get(key) ?? 0) + 1)
    }
  }
  page.family('scheduler_unschedulable_pods', 'gauge', 'BETA', 'Pending pods that each plugin rejected')
  for (const [key, value] of reasons) {
    const [plugin = '', profile = ''] = key.split('|')
    page.sample('scheduler_unschedulable_pods', { plugin, profile }, value)
  }
}

/** /metrics/resources: the requests and limits of each non-terminal pod. */
export function podResourcesText(pods: readonly Pod[]): string {
  const page = new MetricsPage()
  const family = (name: string, what: string, of: (pod: Pod) => ResourceList): void => {
    page.family(
      name,
      'gauge',
      'STABLE',
      `Resources ${what} workloads on the cluster, broken down by pod. This shows the resource usage the scheduler and kubelet expect per pod for resources along with the unit for the resource if any.`,
    )
    for (const pod of pods) {
      if (isPodTerminal(pod)) continue
      const { metadata, spec } = pod
      for (const [resource, amount] of Object.entries(of(pod))) {
        const value = floatOf(mustParseQuantity(amount))
        if (value !== 0)
          page.sample(
            name,
            {
              namespace: metadata.namespace ?? '',
              node: spec?.nodeName ?? '',
              pod: metadata.name,
              priority: spec?.priority ?? '',
              resource,
              scheduler: spec?.schedulerName ?? '',
              unit: unitOf(resource),
            },
            value,
          )
      }
    }
  }
  family('kube_pod_resource_limit', 'limit for', podLimits)
  family('kube_pod_resource_request', 'requested by', podRequests)
  return page.text
}

function unitOf(resource: string): string {
  if (resource === 'cpu') return 'cores'
  if (['memory', 'storage', 'ephemeral-storage'].includes(resource) || resource.startsWith('hugepages-')) return 'bytes'
  return resource.startsWith('attachable-volumes-') ? 'integer' : ''
}
