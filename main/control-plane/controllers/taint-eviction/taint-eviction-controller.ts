import { defineController, type ControllerContext, type Outcome } from '../../../api/client/controller.ts'
import type { Informer } from '../../../api/client/contract.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type { Node, Pod } from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { semanticEqual } from '../../../api/machinery/equality.ts'
import type { Counter, HistogramFamily } from '../../../api/machinery/metrics/metric-set.ts'
import { keyOf, splitKey } from '../../../api/machinery/object.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { tolerationTimeMs, untoleratedTaint } from '../../../api/machinery/taints.ts'
import { disruptPod, evictionCountdown } from '../framework/disrupt-pod.ts'
import { indexByNode, podsOnNode } from '../framework/pods-by-node.ts'
import { seconds } from '../../../api/client/loop/wording.ts'
import { emitWait, objectKeyOf, type OwnDecision } from '../../../api/machinery/component-record.ts'
import type { Reason } from '../../../api/client/reconcile-record.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

/**
 * Evicts pods from nodes with NoExecute taints that they do not tolerate, or whose toleration has expired. Follows
 * pkg/controller/tainteviction.
 */
export const taintEvictionController = defineController({
  name: 'taint-eviction-controller',
  noun: 'pod',
  queueName: 'noexec_taint_pod',
  workers: 8,
  setUp: (context, queue) => {
    const controller = new TaintEvictionController(context, queue)
    return (key) => controller.sync(key)
  },
})

class TaintEvictionController {
  readonly #context: ControllerContext
  readonly #queue: WorkQueue
  readonly #nodes: Informer<Node>
  readonly #pods: Informer<Pod>
  /** As upstream, an eviction can be cancelled, but another tolerationSeconds does not move it. */
  readonly #scheduled = new Map<string, { readonly at: number; readonly stayMs: number; readonly reason: Reason }>()
  readonly #deletions: Counter
  readonly #deletionSeconds: HistogramFamily

  constructor(context: ControllerContext, queue: WorkQueue) {
    this.#context = context
    this.#queue = queue
    this.#nodes = context.informers.of(nodeKind)
    this.#pods = context.informers.of(podKind)
    indexByNode(this.#pods)
    this.#deletions = context.metrics.counter(
      'taint_eviction_controller_pod_deletions_total',
      'ALPHA',
      'Pods evicted for node taints',
      false,
    )
    this.#deletionSeconds = context.metrics.histogram(
      'taint_eviction_controller_pod_deletion_duration_seconds',
      'ALPHA',
      'Seconds from a taint taking effect to the eviction',
      [0.005, 0.025, 0.1, 0.5, 1, 2.5, 10, 30, 60, 120, 180, 240],
      false,
    )
    this.#pods.onChange({
      added: (pod) => this.#enqueuePod(pod),
      updated: (pod, old) => {
        if (pod.spec?.nodeName !== old.spec?.nodeName || !semanticEqual(pod.spec?.tolerations, old.spec?.tolerations))
          this.#enqueuePod(pod)
      },
      deleted: (pod) => this.#scheduled.delete(keyOf(pod)),
    })
    this.#nodes.onChange({
      added: (node) => this.#enqueuePodsOn(node),
      updated: (node, old) => {
        if (!semanticEqual(evicting(node), evicting(old))) this.#enqueuePodsOn(node)
      },
    })
  }

  async sync(key: string): Promise<Outcome> {
    const { namespace, name } = splitKey(key)
    const pod = this.#pods.get(namespace, name)
    const node = pod?.spec?.nodeName ? this.#nodes.get(undefined, pod.spec.nodeName) : undefined
    if (!pod || pod.metadata.deletionTimestamp || !node) {
      this.#scheduled.delete(key)
      return undefined
    }
    const stayMs = tolerationTimeMs(evicting(node), pod.spec?.tolerations)
    // A pending eviction keeps its time, whatever the tolerations say now.
    const decision = stayMs !== undefined && this.#scheduled.has(key) ? undefined : toleratesDecision(pod, node, stayMs)
    if (decision) this.#context.decided(key, decision)
    const isTolerated = !untoleratedTaint(evicting(node), pod.spec?.tolerations)
    const now = this.#context.process.clock.now()
    const isCancelled = stayMs === undefined || (!isTolerated && (this.#scheduled.get(key)?.at ?? now) > now)
    if (isCancelled && this.#scheduled.delete(key)) {
      this.#queue.cancelDelayed(key)
      this.#context.events.event(pod, 'Normal', 'TaintManagerEviction', `Cancelling deletion of Pod ${key}`)
    }
    if (stayMs === undefined) return undefined
    const eviction = this.#scheduled.get(key) ?? { at: now + stayMs, stayMs, reason: evictionReason(pod, node, stayMs) }
    this.#scheduled.set(key, eviction)
    if (eviction.at > now) {
      this.#context.countDown(key, podKind, pod, () => ({
        ...evictionCountdown(pod, eviction.at, conditionOn(node)),
        wait: `${eviction.stayMs / 1000} s of toleration`,
      }))
      return { requeueAfterMs: eviction.at - now }
    }
    this.#context.events.event(pod, 'Normal', 'TaintManagerEviction', `Marking for deletion Pod ${key}`)
    const { client, because } = this.#context
    because(key, 'Pod', () => eviction.reason)
    emitWait(
      this.#context.process,
      objectKeyOf('Pod', pod),
      'of toleration',
      eviction.at - eviction.stayMs,
      eviction.at,
    )
    try {
      await disruptPod(client, pod, 'DeletionByTaintManager', 'Taint manager: deleting due to NoExecute taint', now)
      await client.delete(podKind, name, namespace)
      this.#deletions.add()
      this.#deletionSeconds.observe((this.#context.process.clock.now() - eviction.at) / 1000)
    } catch (error) {
      if (!isNotFound(error)) throw error
    }
    this.#scheduled.delete(key)
    return undefined
  }

  #enqueuePod(pod: Pod): void {
    const node = pod.spec?.nodeName ? this.#nodes.get(undefined, pod.spec.nodeName) : undefined
    if (node && (evicting(node).length > 0 || this.#scheduled.has(keyOf(pod)))) this.#queue.add(keyOf(pod))
  }

  #enqueuePodsOn(node: Node): void {
    for (const pod of podsOnNode(this.#pods, node.metadata.name)) this.#enqueuePod(pod)
  }
}

function conditionOn(node: Node): Prose {
  const { name } = node.metadata
  const isDown = evicting(node).every(({ key }) => /^node\.kubernetes\.io\/(unreachable|not-ready)$/.test(key))
  return isDown ? prose`unless ${code(name)} comes back` : prose`unless ${code(name)} loses its NoExecute taint`
}

/** `stayMs` is undefined if the pod may stay for ever. */
function toleratesDecision(pod: Pod, node: Node, stayMs: number | undefined): OwnDecision | undefined {
  const { name, namespace } = pod.metadata
  const taint = evicting(node).find((each) => tolerationTimeMs([each], pod.spec?.tolerations) === stayMs)
  if (!taint || (stayMs === undefined ? namespace === 'kube-system' : stayMs <= 0)) return undefined
  const object = objectKeyOf('Pod', pod)
  const saw = prose`Pod ${code(name)} tolerates the taint ${code(taint.key)} on ${code(node.metadata.name)}`
  if (stayMs === undefined)
    return {
      type: 'keeps',
      object,
      saw: prose`${saw} without a time limit`,
      action: prose`does not evict Pod ${code(name)}`,
    }
  return {
    type: 'waits',
    object,
    saw: prose`${saw} for ${seconds(stayMs)} (${code('tolerationSeconds')})`,
    action: prose`waits ${seconds(stayMs)} before it evicts Pod ${code(name)}`,
    values: { type: 'taint-tolerated', pod: name, node: node.metadata.name, taint: taint.key, toleratedMs: stayMs },
    awaits: [objectKeyOf('Node', node)],
  }
}

function evictionReason({ spec }: Pod, node: Node, stayMs: number): Reason {
  const { key = '' } = evicting(node).find((taint) => tolerationTimeMs([taint], spec?.tolerations) === stayMs) ?? {}
  const taint = prose`the taint ${code(key.replace('node.kubernetes.io/', ''))} on ${code(node.metadata.name)}`
  return {
    clause:
      stayMs > 0
        ? prose`${taint} was tolerated for only ${seconds(stayMs)}`
        : prose`${taint} is NoExecute and not tolerated`,
    values: { type: 'taint-eviction', node: node.metadata.name, taint: key, toleratedMs: Math.max(0, stayMs) },
  }
}

function evicting(node: Node): NonNullable<NonNullable<Node['spec']>['taints']> {
  return node.spec?.taints?.filter((taint) => taint.effect === 'NoExecute') ?? []
}
