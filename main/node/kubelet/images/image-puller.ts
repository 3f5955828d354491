import type { ImageSource } from '../../../../preload/contract/topics/pod-interior.ts'
import { TokenBucket } from '../../../api/client/token-bucket.ts'
import type { Pod, Secret } from '../../../api/generated/types.ts'
import { formatDuration } from '../../../api/machinery/time.ts'
import type { Process } from '../../../kernel/machine.ts'
import { CriError, type ContainerRuntime } from '../../cri.ts'
import { BackOff } from '../container/back-off.ts'
import { defaultKubeletRateLimits } from '../config/rate-limits.ts'
import { registryCredentials } from './registry-credentials.ts'
import { parseImageName, withDefaultTag } from './image-name.ts'
import type { KubeletMetrics } from '../metrics/kubelet-metrics.ts'
import { PullRecords } from './pull-records.ts'
import { Cancelled, type Cancellation } from '../pod-workers/cancellation.ts'
import { StartError } from '../kuberuntime/start-error.ts'
import { failureIn, withFailure } from '../../../api/machinery/typed-failure.ts'

/** Records an event. */
export type RecordEvent = (type: 'Normal' | 'Warning', reason: string, message: string) => void

/** An image that a pod needs for a container or an image volume. */
export interface WantedImage {
  readonly pod: Pod
  readonly image: string
  readonly policy: string | undefined
  readonly recordEvent: RecordEvent
  readonly cancellation: Cancellation
}

/**
 * Pulls images before containers start, with upstream's events, errors and back-off (10 s to 5 min). Pulls run one at a
 * time, which is the default of serializeImagePulls.
 */
export class ImagePuller {
  readonly #process: Process
  readonly #runtime: ContainerRuntime
  readonly #metrics: KubeletMetrics
  readonly #backOff = new BackOff(10_000, 300_000)
  readonly #previousErrors = new Map<string, string>()
  readonly #records = new PullRecords()
  readonly #limiter: TokenBucket | undefined
  #turn: Promise<unknown> = idle

  constructor(
    process: Process,
    runtime: ContainerRuntime,
    metrics: KubeletMetrics,
    { qps, burst } = defaultKubeletRateLimits.pulls,
  ) {
    this.#limiter = qps > 0 ? new TokenBucket(process.clock, qps, burst) : undefined
    this.#metrics = metrics
    this.#process = process
    this.#runtime = runtime
  }

  /** Returns the runtime's image ID. Throws StartError (ErrImagePull, ImagePullBackOff …). */
  async ensure(
    { pod, image: requested, policy = 'IfNotPresent', recordEvent, cancellation }: WantedImage,
    secrets: readonly Secret[],
  ): Promise<string> {
    const name = parseImageName(requested)
    if (typeof name === 'string') {
      const message = `Failed to apply default image tag ${JSON.stringify(requested)}: couldn't parse image name ${JSON.stringify(requested)}: ${name}`
      recordEvent('Warning', 'InspectFailed', message)
      throw new StartError('InvalidImageName', message)
    }
    const image = withDefaultTag(requested, name)
    const present = await this.#runtime.imageStatus(image).catch((error: unknown) => {
      const message = `Failed to inspect image ${JSON.stringify(requested)}: ${rpcText(error)}`
      recordEvent('Warning', 'InspectFailed', message)
      throw new StartError('ImageInspectError', message)
    })
    const source = this.sourceOf(image, policy, present?.id, secrets)
    if (source === 'nowhere') {
      const message = `Container image ${JSON.stringify(requested)} is not present with pull policy of Never`
      recordEvent('Warning', 'ErrImageNeverPull', message)
      throw new StartError('ErrImageNeverPull', message)
    }
    if (present && source === 'node') {
      recordEvent(
        'Normal',
        'Pulled',
        `Container image ${JSON.stringify(requested)} already present on machine and can be accessed by the pod`,
      )
      return present.id
    }
    return this.#pull(pod, requested, image, secrets, recordEvent, cancellation)
  }

  /** Where a start takes its image from. `storedId` is the image that the node has under that name. */
  sourceOf(
    image: string,
    policy: string | undefined,
    storedId: string | undefined,
    secrets: readonly Secret[],
  ): ImageSource {
    if (policy === 'Always') return 'registry'
    if (storedId && this.#records.permits(storedId, image, () => registryCredentials(image, secrets))) return 'node'
    return policy === 'Never' ? 'nowhere' : 'registry'
  }

  /** The end of a pod's back-off after a failed pull. */
  retryAt(podUid: string | undefined, image: string): number | undefined {
    return this.#backOff.waitsUntilSinceUpdate(`${podUid}_${image}`, this.#process.clock.now())
  }

  /** Clears the back-off and errors of a removed pod. */
  forget(podUid: string): void {
    this.#backOff.forget(`${podUid}_`)
    for (const key of this.#previousErrors.keys()) if (key.startsWith(`${podUid}_`)) this.#previousErrors.delete(key)
  }

  /** Resets a pod's pull back-off. Returns false if none of its pulls has failed. */
  resetBackOff(podUid: string): boolean {
    const before = this.#previousErrors.size
    this.forget(podUid)
    return this.#previousErrors.size < before
  }

  async #pull(
    pod: Pod,
    requested: string,
    image: string,
    secrets: readonly Secret[],
    recordEvent: RecordEvent,
    cancellation: Cancellation,
  ): Promise<string> {
    const { clock } = this.#process
    const key = `${pod.metadata.uid}_${image}`
    const until = this.retryAt(pod.metadata.uid, image)
    if (until !== undefined) {
      const message = `Back-off pulling image ${JSON.stringify(requested)}`
      recordEvent('Normal', 'BackOff', message)
      const previous = this.#previousErrors.get(key)
      throw new StartError('ImagePullBackOff', previous === undefined ? message : `${message}: ${previous}`, until)
    }
    this.#previousErrors.delete(key)
    recordEvent('Normal', 'Pulling', `Pulling image ${JSON.stringify(requested)}`)
    const askedAt = clock.now()
    const span = this.#process.span('pull image', { image })
    try {
      const pulled = await this.#serialized(async () => {
        // A queued pull resumes in the trace of the one before it.
        this.#process.kernel.trace.current = span.id
        // Upstream, a deleted pod keeps its place on the node until its pull ends, which bounds this queue. Here it
        // leaves at once, so its pull is dropped unless that would fetch the image.
        if (cancellation.cancelled && (await this.#runtime.imageStatus(image))) throw new Cancelled()
        if (this.#limiter?.tryTake() === false) throw new Error('pull QPS exceeded')
        const startedAt = clock.now()
        const id = await this.#pullWithCredentials(pod, image, secrets)
        return { id, tookMs: clock.now() - startedAt }
      })
      const took = formatDuration(Math.trunc(pulled.tookMs))
      const whole = formatDuration(Math.trunc(clock.now() - askedAt))
      const size = (await this.#runtime.imageStatus(image))?.sizeBytes ?? 0
      this.#metrics.imagePulled(pod, image, size, pulled.tookMs, span.id)
      recordEvent(
        'Normal',
        'Pulled',
        `Successfully pulled image ${JSON.stringify(requested)} in ${took} (${whole} including waiting). Image size: ${size} bytes.`,
      )
      return pulled.id
    } catch (error) {
      if (error instanceof Cancelled) throw error
      this.#metrics.pullFailed(pod, image, span.id)
      const text = rpcText(error)
      recordEvent('Warning', 'Failed', `Failed to pull image ${JSON.stringify(requested)}: ${text}`)
      this.#backOff.next(key, clock.now(), clock.now())
      this.#previousErrors.set(key, `ErrImagePull: ${text}`)
      const failure = { reason: 'other' as const, ...failureIn(error, 'pull'), image: requested }
      throw withFailure(new StartError('ErrImagePull', text, clock.now() + this.#backOff.delayMs(key)), 'pull', failure)
    } finally {
      this.#process.endSpan(span)
    }
  }

  async #pullWithCredentials({ metadata }: Pod, image: string, secrets: readonly Secret[]): Promise<string> {
    const credentials = registryCredentials(image, secrets)
    let failure: unknown
    for (const credential of credentials.length > 0 ? credentials : [undefined]) {
      try {
        const id = await this.#runtime.pullImage(image, credential, `${metadata.namespace}/${metadata.name}`)
        this.#records.add(id, image, credential)
        return id
      } catch (error) {
        failure = error
      }
    }
    throw failure
  }

  #serialized<T>(work: () => Promise<T>): Promise<T> {
    const { clock } = this.#process
    const before = this.#turn
    // The next queued pull resumes in its own kernel event, so that it can take up its own trace.
    const mine = new Promise<void>(
      (resolve) =>
        void before.then(
          () => clock.after(0, resolve),
          () => clock.after(0, resolve),
        ),
    )
    const result = (before === idle ? Promise.resolve() : mine).then(work)
    const settled = result.then(
      () => {
        if (this.#turn === settled) this.#turn = idle
      },
      () => {
        if (this.#turn === settled) this.#turn = idle
      },
    )
    this.#turn = settled
    return result
  }
}

const idle: Promise<unknown> = Promise.resolve()

/** The text of a failed CRI call as gRPC prints it. */
export function rpcText(error: unknown): string {
  if (error instanceof CriError)
    return error.message.startsWith('rpc error:')
      ? error.message
      : `rpc error: code = ${error.code} desc = ${error.message}`
  return error instanceof Error ? error.message : String(error)
}
