import {
  defineController,
  type ControllerContext,
  type ControllerDefinition,
  type Outcome,
} from '../../../api/client/controller.ts'
import type { Informer } from '../../../api/client/contract.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type { Node, Pod } from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import { compareBytes } from '../../../api/machinery/go-text.ts'
import type { Counter } from '../../../api/machinery/metrics/metric-set.ts'
import { keyOf, splitKey } from '../../../api/machinery/object.ts'
import { isPodTerminal } from '../../../api/machinery/pod.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { timeOr0 } from '../../../api/machinery/time.ts'
import { disruptPod } from '../framework/disrupt-pod.ts'
import { indexByNode, podsOnNode } from '../framework/pods-by-node.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

/** How long to wait before a missing node counts as deleted, because the cache may not have seen it yet. */
const quarantineMs = 40_000
const checkPeriodMs = 20_000
const outOfServiceKey = 'node.kubernetes.io/out-of-service'

/**
 * Force-deletes pods on deleted or out-of-service nodes, unscheduled terminating pods, and the oldest terminated pods
 * beyond `terminatedPodsMax`. Follows pkg/controller/podgc, driven by watch events instead of a scan every 20 s.
 */
export function podGarbageCollector(terminatedPodsMax = 12_500): ControllerDefinition {
  return defineController({
    name: 'pod-garbage-collector-controller',
    noun: 'pod',
    queueName: 'orphaned_pods_nodes',
    workers: 1,
    setUp: (context, queue) => {
      const collector = new PodGarbageCollector(context, queue, terminatedPodsMax)
      return (key) => collector.sync(key)
    },
  })
}

/** The queue key that checks the terminated pod threshold. */
const terminatedKey = 'terminated'

class PodGarbageCollector {
  readonly #context: ControllerContext
  readonly #queue: WorkQueue
  readonly #terminatedPodsMax: number
  readonly #pods: Informer<Pod>
  readonly #nodes: Informer<Node>
  readonly #terminated = new Set<string>()
  readonly #deletions: Counter
  readonly #failures: Counter

  constructor(context: ControllerContext, queue: WorkQueue, terminatedPodsMax: number) {
    this.#context = context
    this.#queue = queue
    this.#terminatedPodsMax = terminatedPodsMax
    this.#pods = context.informers.of(podKind)
    this.#nodes = context.informers.of(nodeKind)
    indexByNode(this.#pods)
    this.#deletions = context.metrics.counter(
      'pod_gc_collector_force_delete_pods_total',
      'ALPHA',
      'Pods that garbage collection force-deleted',
    )
    this.#failures = context.metrics.counter(
      'pod_gc_collector_force_delete_pod_errors_total',
      'ALPHA',
      'Failed force deletions of pods',
    )
    this.#pods.onChange({
      added: (pod) => this.#seen(pod),
      updated: (pod) => this.#seen(pod),
      deleted: (pod) => this.#terminated.delete(keyOf(pod)),
    })
    const nodeChanged = (node: Node): void => {
      for (const pod of podsOnNode(this.#pods, node.metadata.name)) this.#seen(pod)
    }
    this.#nodes.onChange({ updated: nodeChanged, deleted: nodeChanged })
  }

  async sync(key: string): Promise<Outcome> {
    if (key === terminatedKey) return this.#trim()
    const { namespace, name } = splitKey(key)
    const pod = this.#pods.get(namespace, name)
    if (!pod) return undefined
    const nodeName = pod.spec?.nodeName
    if (!nodeName) {
      if (pod.metadata.deletionTimestamp) await this.#remove(pod, 'unscheduled')
      return undefined
    }
    const node = this.#nodes.get(undefined, nodeName)
    if (node) {
      if (isOutOfService(node) && pod.metadata.deletionTimestamp) await this.#remove(pod, 'out-of-service')
      return undefined
    }
    try {
      await this.#context.client.get(nodeKind, nodeName)
    } catch (error) {
      if (!isNotFound(error)) throw error
      await this.#remove(pod, 'orphaned')
    }
    return undefined
  }

  #seen(pod: Pod): void {
    const key = keyOf(pod)
    if (isPodTerminal(pod)) {
      this.#terminated.add(key)
      if (this.#terminated.size > this.#terminatedPodsMax) this.#queue.addAfter(terminatedKey, checkPeriodMs)
    }
    const nodeName = pod.spec?.nodeName
    if (!nodeName) {
      // The API server deletes unscheduled pods immediately, so only one with a finalizer remains that long.
      if (pod.metadata.deletionTimestamp && isPodTerminal(pod) === false) this.#queue.addAfter(key, checkPeriodMs)
      return
    }
    const node = this.#nodes.get(undefined, nodeName)
    if (!node) this.#queue.addAfter(key, quarantineMs)
    else if (isOutOfService(node) && pod.metadata.deletionTimestamp) this.#queue.addAfter(key, checkPeriodMs)
  }

  async #trim(): Promise<Outcome> {
    const surplus = this.#terminated.size - this.#terminatedPodsMax
    if (surplus <= 0) return undefined
    const pods = [...this.#terminated].flatMap((key) => {
      const { namespace, name } = splitKey(key)
      return this.#pods.get(namespace, name) ?? []
    })
    pods.sort(
      (a, b) =>
        Number(isEvicted(b)) - Number(isEvicted(a)) ||
        timeOr0(a.metadata.creationTimestamp) - timeOr0(b.metadata.creationTimestamp) ||
        compareBytes(a.metadata.name, b.metadata.name),
    )
    this.#context.process.journal.info('Garbage collecting pods', { numPods: surplus })
    this.#context.because(
      terminatedKey,
      'Pod',
      () => `the limit for terminated pods is ${this.#terminatedPodsMax} and the cluster has ${pods.length}`,
    )
    for (const pod of pods.slice(0, surplus)) await this.#remove(pod, 'terminated')
    return undefined
  }

  /** Sets phase Failed unless the pod has terminated, then force-deletes it. */
  async #remove(pod: Pod, reason: 'terminated' | 'out-of-service' | 'orphaned' | 'unscheduled'): Promise<void> {
    const { client, process } = this.#context
    const { name, namespace, uid, generation } = pod.metadata
    if (reason !== 'terminated') this.#context.because(keyOf(pod), 'Pod', () => strandedReason(pod, reason))
    process.journal.info('PodGC is force deleting Pod', { pod: keyOf(pod) })
    this.#deletions.add({ namespace: namespace!, reason })
    try {
      if (!isPodTerminal(pod)) {
        if (reason === 'orphaned')
          await disruptPod(client, pod, 'DeletionByPodGC', 'PodGC: node no longer exists', process.clock.now(), true)
        else
          await client.patch(
            podKind,
            name,
            namespace,
            'strategic',
            {
              metadata: { uid },
              status: { phase: 'Failed', ...(generation ? { observedGeneration: generation } : {}) },
            },
            { subresource: 'status' },
          )
      }
      await client.delete(podKind, name, namespace, { gracePeriodSeconds: 0, preconditions: { uid: uid! } })
    } catch (error) {
      if (isNotFound(error)) return
      this.#failures.add({ namespace: namespace!, reason })
      throw error
    }
  }
}

function strandedReason({ spec }: Pod, cause: 'out-of-service' | 'orphaned' | 'unscheduled'): Prose {
  if (cause === 'unscheduled') return 'the pod is terminating and was never scheduled'
  return prose`node ${code(spec?.nodeName)} ${cause === 'orphaned' ? 'no longer exists' : 'is not Ready and is tainted out-of-service'}`
}

function isEvicted({ status }: Pod): boolean {
  return status?.phase === 'Failed' && status.reason === 'Evicted'
}

/** Whether the node has the out-of-service taint and is not Ready. */
function isOutOfService(node: Node): boolean {
  if (conditionOf(node.status?.conditions, 'Ready')?.status === 'True') return false
  return node.spec?.taints?.some((taint) => taint.key === outOfServiceKey) ?? false
}
