import { kubeletWork } from '../../../../preload/contract/topics/node-work.ts'
import type { Pod } from '../../../api/generated/types.ts'
import { compareBytes } from '../../../api/machinery/go-text.ts'
import { MetricSet, type Counter, type HistogramFamily } from '../../../api/machinery/metrics/metric-set.ts'
import { keyOf } from '../../../api/machinery/object.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { TallyOf, Total } from '../../../kernel/tally.ts'

const defaultBounds = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10]
const podStartBounds = [
  0.5, 1, 2, 3, 4, 5, 6, 8, 10, 20, 30, 45, 60, 120, 180, 240, 300, 360, 480, 600, 900, 1200, 1800, 2700, 3600,
]
const pullBounds = [1, 5, 10, 20, 30, 60, 120, 180, 240, 300, 360, 480, 600, 900, 1200, 1800, 2700, 3600]
const workWithPullTimes = { ...kubeletWork, bounds: pullBounds }
/** Exponential buckets: from 5 ms, with a factor of 2.5. */
const operationBounds = Array.from({ length: 14 }, (_, index) => 0.005 * 2.5 ** index)

const mebibyte = 1024 ** 2
/** Image size buckets, largest first: the lower bound in bytes, and the label. */
const sizes: readonly (readonly [number, string])[] = [
  [102_400 * mebibyte, 'GT100GB'],
  [61_440 * mebibyte, '60GB-100GB'],
  [40_960 * mebibyte, '40GB-60GB'],
  [30_720 * mebibyte, '30GB-40GB'],
  [20_480 * mebibyte, '20GB-30GB'],
  [10_240 * mebibyte, '10GB-20GB'],
  [5_120 * mebibyte, '5GB-10GB'],
  [1_024 * mebibyte, '1GB-5GB'],
  [500 * mebibyte, '500MB-1GB'],
  [100 * mebibyte, '100MB-500MB'],
  [10 * mebibyte, '10MB-100MB'],
  [0, '0-10MB'],
]

export type ContainerType = 'container' | 'init_container' | 'ephemeral_container'

/**
 * The kubelet's metrics, under upstream's names. Omitted: PLEG relists (the PLEG is evented) and node startup
 * durations.
 */
export class KubeletMetrics {
  readonly set = new MetricSet()
  readonly #work: TallyOf<typeof kubeletWork>
  readonly #operations: Counter
  readonly #operationErrors: Counter
  readonly #operationDurations: HistogramFamily
  readonly #failedContainers: Counter
  readonly #endedContainers: Counter
  readonly #startedPods: Counter
  readonly #podErrors: Counter
  readonly #podStarts: HistogramFamily
  readonly #syncs: HistogramFamily
  readonly #evictions: Counter
  readonly #requests: Counter

  constructor({ kernel, machine, scope }: Process) {
    const { set } = this
    this.#work = kernel.tallies.open(workWithPullTimes, machine.name, scope)
    this.#operations = set.counter('kubelet_runtime_operations_total', 'ALPHA', 'CRI calls')
    this.#operationErrors = set.counter('kubelet_runtime_operations_errors_total', 'ALPHA', 'CRI calls that failed')
    this.#operationDurations = set.histogram(
      'kubelet_runtime_operations_duration_seconds',
      'ALPHA',
      'Seconds per CRI call',
      operationBounds,
    )
    set.distribution('kubelet_image_pull_duration_seconds', 'ALPHA', 'Seconds per image pull', () =>
      this.#successes('pull').map(({ labels, buckets, sum, count }) => [
        { image_size_in_bytes: labels.type },
        { bounds: pullBounds, counts: buckets, sum, count },
      ]),
    )
    set.count('kubelet_started_containers_total', 'ALPHA', 'Container starts', () =>
      this.#successes('start').map(({ labels, count }) => [{ container_type: labels.type }, count]),
    )
    this.#failedContainers = set.counter(
      'kubelet_started_containers_errors_total',
      'ALPHA',
      'Containers that failed to start',
    )
    this.#endedContainers = set.counter(
      'kubelet_terminated_containers_total',
      'ALPHA',
      'Cumulative number of container terminations.',
    )
    this.#startedPods = set.counter('kubelet_started_pods_total', 'ALPHA', 'Pod starts', false)
    this.#podErrors = set.counter('kubelet_started_pods_errors_total', 'ALPHA', 'Pods that failed to start')
    this.#podStarts = set.histogram(
      'kubelet_pod_start_duration_seconds',
      'ALPHA',
      'Seconds from first seeing a pod until it runs',
      podStartBounds,
      false,
    )
    this.#syncs = set.histogram('kubelet_pod_worker_duration_seconds', 'ALPHA', 'Seconds per pod sync', defaultBounds)
    this.#evictions = set.counter('kubelet_evictions', 'ALPHA', 'Pods evicted under node pressure')
    this.#requests = set.counter('kubelet_http_requests_total', 'ALPHA', 'Requests to the kubelet API')
  }

  /** Records a CRI call. `type` is upstream's operation name, such as `run_podsandbox`. */
  operation(type: string, tookMs: number, failed: boolean): void {
    const labels = { operation_type: type }
    this.#operations.add(labels)
    if (failed) this.#operationErrors.add(labels)
    this.#operationDurations.observe(tookMs / 1000, labels)
  }

  probed(pod: Pod, container: string, type: string, hasPassed: boolean): void {
    this.#count('probe', pod, container, type, hasPassed)
  }

  pullFailed(pod: Pod, image: string, spanId: number): void {
    this.#count('pull', pod, image, '', false, spanId)
  }

  imagePulled(pod: Pod, image: string, sizeBytes: number, tookMs: number, spanId: number): void {
    const size = sizes.find(([above]) => sizeBytes > above)?.[1] ?? 'N/A'
    this.#count('pull', pod, image, size, true, spanId, tookMs / 1000)
  }

  podSandboxStarted(): void {
    this.#startedPods.add()
  }

  podSandboxFailed(message: string): void {
    this.#podErrors.add({ message })
  }

  containerStarted(pod: Pod, container: string, type: ContainerType): void {
    this.#count('start', pod, container, type)
  }

  /** Records a container's new attempt, which raises its restart count even if it then fails to start. */
  containerRestarted(pod: Pod, container: string): void {
    this.#count('restart', pod, container, '')
  }

  /** `reason` as in the container's status: `ErrImagePull`. */
  containerFailed(type: ContainerType, reason: string): void {
    this.#failedContainers.add({ code: reason, container_type: type })
  }

  containerEnded(type: ContainerType, exitCode: number, reason: string): void {
    this.#endedContainers.add({ container_type: type, exit_code: exitCode, reason })
  }

  /** Records the time from first seeing a pod until it runs. */
  podRuns(afterMs: number): void {
    this.#podStarts.observe(afterMs / 1000)
  }

  podSynced(operation: 'create' | 'sync' | 'terminating', tookMs: number): void {
    this.#syncs.observe(tookMs / 1000, { operation_type: operation })
  }

  evicted(signal: string): void {
    this.#evictions.add({ eviction_signal: signal })
  }

  requested(method: string, path: string, longRunning: boolean): void {
    this.#requests.add({ long_running: String(longRunning), method, path, server_type: 'readwrite' })
  }

  #count(
    action: string,
    pod: Pod,
    subject: string,
    type: string,
    hasSucceeded = true,
    spanId?: number,
    seconds = 0,
  ): void {
    this.#work.add({ action, type, result: hasSucceeded ? 'ok' : 'failed', pod: keyOf(pod), subject }, seconds, spanId)
  }

  /** Returns the totals of an action's successes, sorted by type. */
  #successes(action: string): Total<'type'>[] {
    return [...this.#work.totals()]
      .filter(({ labels }) => labels.action === action && labels.result === 'ok')
      .sort((a, b) => compareBytes(a.labels.type, b.labels.type))
  }
}
