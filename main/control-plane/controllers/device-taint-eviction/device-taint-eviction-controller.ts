import type { Informer } from '../../../api/client/contract.ts'
import { defineController, type ControllerContext, type Outcome } from '../../../api/client/controller.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type { Pod, ResourceClaim, ResourceSlice } from '../../../api/generated/types.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { resourceClaimKind } from '../../../api/kinds/resource/resource-claim.ts'
import { resourceSliceKind } from '../../../api/kinds/resource/resource-slice.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import type { Counter, HistogramFamily } from '../../../api/machinery/metrics/metric-set.ts'
import { keyOf, objectKey, splitKey } from '../../../api/machinery/object.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { disruptPod, evictionCountdown } from '../framework/disrupt-pod.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { evictionTimeOf, poolKey } from './eviction-time.ts'

const byPool = 'device pool'
const byUser = 'user'
const extendedClaimAnnotation = 'resource.kubernetes.io/extended-resource-claim'

/**
 * Evicts pods whose devices have a NoExecute taint that their claims do not tolerate, or whose toleration has expired.
 * Follows pkg/controller/devicetainteviction, without DeviceTaintRules, which upstream disables by default.
 */
export const deviceTaintEvictionController = defineController({
  name: 'device-taint-eviction-controller',
  gate: 'DRADeviceTaints',
  noun: 'pod',
  queueName: 'device-taint-eviction-controller',
  workers: 8,
  failureLog: () => undefined,
  setUp: (context, queue) => {
    const controller = new DeviceTaintEviction(context, queue)
    return (key) => controller.sync(key)
  },
})

class DeviceTaintEviction {
  readonly #context: ControllerContext
  readonly #pods: Informer<Pod>
  readonly #claims: Informer<ResourceClaim>
  readonly #slices: Informer<ResourceSlice>
  /** Pods marked for eviction and not yet deleted. */
  readonly #marked = new Set<string>()
  readonly #deletions: Counter
  readonly #deletionSeconds: HistogramFamily

  constructor(context: ControllerContext, queue: WorkQueue) {
    const { informers, metrics } = context
    this.#context = context
    this.#pods = informers.of(podKind)
    this.#claims = informers.of(resourceClaimKind)
    this.#slices = informers.of(resourceSliceKind)
    this.#deletions = metrics.counter(
      'device_taint_eviction_controller_pod_deletions_total',
      'ALPHA',
      'Pods evicted for device taints',
      false,
    )
    this.#deletionSeconds = metrics.histogram(
      'device_taint_eviction_controller_pod_deletion_duration_seconds',
      'ALPHA',
      "Latency, in seconds, between the time when a device taint effect has been activated and a Pod's deletion via DeviceTaintEvictionController.",
      [0.005, 0.025, 0.1, 0.5, 1, 2.5, 10, 30, 60, 120, 180, 240],
      false,
    )
    this.#slices.addIndex(byPool, ({ spec }) => [poolKey(spec.driver, spec.pool.name)])
    this.#claims.addIndex(byPool, ({ status }) => [
      ...new Set((status?.allocation?.devices?.results ?? []).map(({ driver, pool }) => poolKey(driver, pool))),
    ])
    this.#claims.addIndex(byUser, ({ status }) => (status?.reservedFor ?? []).map(({ uid }) => uid))
    const addUsers = ({ metadata, status }: ResourceClaim): void => {
      for (const { resource, name } of status?.reservedFor ?? [])
        if (resource === 'pods') queue.add(objectKey(metadata.namespace, name))
    }
    const sliceChanged = (slice: ResourceSlice): void =>
      this.#claims.byIndex(byPool, poolKey(slice.spec.driver, slice.spec.pool.name)).forEach(addUsers)
    this.#pods.onChange({
      added: (pod) => {
        if (pod.spec?.resourceClaims?.length) queue.add(keyOf(pod))
      },
      updated: (pod, old) => {
        if (
          pod.spec?.resourceClaims?.length &&
          (pod.spec.nodeName !== old.spec?.nodeName ||
            !jsonEqual(pod.status?.resourceClaimStatuses, old.status?.resourceClaimStatuses))
        )
          queue.add(keyOf(pod))
      },
      deleted: (pod) => void this.#marked.delete(keyOf(pod)),
    })
    this.#claims.onChange({
      added: addUsers,
      updated: (claim, old) => {
        addUsers(old)
        addUsers(claim)
      },
      deleted: addUsers,
    })
    this.#slices.onChange({ added: sliceChanged, updated: sliceChanged, deleted: sliceChanged })
  }

  async sync(key: string): Promise<Outcome> {
    const { client, events, process } = this.#context
    const { namespace, name } = splitKey(key)
    const pod = this.#pods.get(namespace, name)
    if (!pod || pod.metadata.deletionTimestamp) return undefined
    const at = this.#evictionTimeOf(pod)
    if (at === undefined) {
      if (this.#marked.delete(key)) events.event(pod, 'Normal', 'DeviceTaintManagerEviction', 'Cancelling deletion')
      return undefined
    }
    this.#marked.add(key)
    const now = process.clock.now()
    if (at > now) {
      this.#context.countDown(key, podKind, pod, () => evictionCountdown(pod, at, 'unless its device loses its taint'))
      return { requeueAfterMs: at - now }
    }
    events.event(pod, 'Normal', 'DeviceTaintManagerEviction', 'Marking for deletion')
    this.#context.because(
      key,
      'Pod',
      () => prose`a claimed device on ${code(pod.spec?.nodeName)} has a NoExecute taint that is not tolerated now`,
    )
    try {
      await disruptPod(
        client,
        pod,
        'DeletionByDeviceTaintManager',
        'Device Taint manager: deleting due to NoExecute taint',
        now,
      )
      await client.delete(podKind, name, namespace, { preconditions: { uid: pod.metadata.uid! } })
      this.#deletions.add()
      this.#deletionSeconds.observe((process.clock.now() - at) / 1000)
    } catch (error) {
      if (!isNotFound(error)) throw error
    }
    this.#marked.delete(key)
    return undefined
  }

  #evictionTimeOf({ metadata, spec }: Pod): number | undefined {
    if (!spec?.nodeName) return undefined
    const times = this.#claims.byIndex(byUser, metadata.uid!).flatMap((claim) => {
      if (claim.metadata.annotations?.[extendedClaimAnnotation] === 'true') return []
      return evictionTimeOf(claim, (pool) => this.#slices.byIndex(byPool, pool)) ?? []
    })
    return times.length === 0 ? undefined : Math.min(...times)
  }
}
