import {
  defineController,
  type ControllerContext,
  type ControllerDefinition,
  type Outcome,
} from '../../../api/client/controller.ts'
import type { Informer } from '../../../api/client/contract.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type { Lease, Node, Pod, Taint } from '../../../api/generated/types.ts'
import { leaseKind } from '../../../api/kinds/coordination/lease.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import type { Outlook, PendingAction } from '../../../api/machinery/countdowns.ts'
import type { Counter } from '../../../api/machinery/metrics/metric-set.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { formatTime, timeOr0 } from '../../../api/machinery/time.ts'
import { indexByNode, podsOnNode } from '../framework/pods-by-node.ts'
import { seconds, goneReason } from '../../../api/client/loop/wording.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { readyStatusOf, unknownConditions } from './health.ts'
import { missingLabels } from './labels.ts'
import {
  conditionReason,
  schedulingReason,
  evictionKeyOf,
  evictionTaintOf,
  schedulingTaints,
  withEvictionTaint,
} from './taints.ts'
import { zoneKeyOf, Zones } from './zones.ts'
import { emitWait, objectKeyOf } from '../../../api/machinery/component-record.ts'

export interface NodeLifecycleOptions {
  /** --node-monitor-grace-period: how long a node may go without a heartbeat; default 50 s. */
  readonly gracePeriodMs?: number | undefined
  /** --node-startup-grace-period: the same for a node that has never posted status; default 60 s. */
  readonly startupGracePeriodMs?: number | undefined
}

const leaseNamespace = 'kube-node-lease'
/** A kubelet renews its Lease after a quarter of its duration, with some jitter. */
const overdueShare = 0.3

/**
 * Marks nodes without heartbeats as Unknown, and taints nodes by their conditions to stop scheduling and evict pods.
 * Follows pkg/controller/nodelifecycle, with a timer per node instead of a scan every 5 s, so a missing heartbeat is
 * noticed exactly when the grace period ends.
 */
export function nodeLifecycleController(options: NodeLifecycleOptions = {}): ControllerDefinition {
  return defineController({
    name: 'node-lifecycle-controller',
    eventSource: 'node-controller',
    noun: 'node',
    queueName: 'node_lifecycle_controller',
    workers: 8,
    queue: { polls: true },
    setUp: (context, queue) => {
      const controller = new NodeLifecycleController(context, queue, options)
      return (key) => controller.sync(key)
    },
  })
}

interface Heartbeat {
  /** When the last heartbeat was observed. */
  at: number
  /**
   * The pending step for a Ready node whose heartbeats stopped: record the event, then mark its pods not ready. Set
   * before the status write, whose response may be lost.
   */
  lost: 'announce' | 'mark' | undefined
}

class NodeLifecycleController {
  readonly #context: ControllerContext
  readonly #queue: WorkQueue
  readonly #graceMs: number
  readonly #startupGraceMs: number
  readonly #nodes: Informer<Node>
  readonly #pods: Informer<Pod>
  readonly #leases: Informer<Lease>
  readonly #heartbeats = new Map<string, Heartbeat>()
  readonly #zones: Zones
  readonly #evictions: Counter
  #allWereDown = false

  constructor(context: ControllerContext, queue: WorkQueue, options: NodeLifecycleOptions) {
    const { informers, process } = context
    this.#context = context
    this.#queue = queue
    this.#graceMs = options.gracePeriodMs ?? 50_000
    this.#startupGraceMs = options.startupGracePeriodMs ?? 60_000
    this.#zones = new Zones(process.clock)
    const { metrics } = context
    this.#evictions = metrics.counter('node_collector_evictions_total', 'STABLE', 'Nodes marked for eviction')
    metrics.gauge('node_collector_zone_size', 'ALPHA', 'Nodes in a zone', () => this.#zones.counts((nodes) => nodes))
    metrics.gauge('node_collector_unhealthy_nodes_in_zone', 'ALPHA', 'Nodes of a zone that are not Ready', () =>
      this.#zones.counts((_, notReady) => notReady),
    )
    metrics.gauge('node_collector_zone_health', 'ALPHA', 'Percent of nodes in a zone that are Ready', () =>
      this.#zones.counts((nodes, notReady) => (nodes === 0 ? 100 : (100 * (nodes - notReady)) / nodes)),
    )
    this.#nodes = informers.of(nodeKind)
    this.#pods = informers.of(podKind)
    this.#leases = informers.of(leaseKind, { namespace: leaseNamespace })
    indexByNode(this.#pods)
    this.#nodes.onChange({
      added: (node) => this.#nodeAdded(node),
      updated: (node, old) => this.#nodeUpdated(node, old),
      deleted: (node) => this.#nodeDeleted(node),
    })
    const podSeen = (pod: Pod, old?: Pod): void => {
      if (pod.spec?.nodeName && pod.spec.nodeName !== old?.spec?.nodeName) this.#podBound(pod)
    }
    this.#pods.onChange({ added: (pod) => podSeen(pod), updated: podSeen })
    const renewed = (lease: Lease): void => this.#recordHeartbeat(lease.metadata.name)
    this.#leases.onChange({
      added: renewed,
      updated: (lease, old) => {
        if (lease.spec?.renewTime !== old.spec?.renewTime) renewed(lease)
      },
    })
    process.expose('node-lifecycle', () => this.#view())
  }

  async sync(name: string): Promise<Outcome> {
    let node = this.#nodes.get(undefined, name)
    const heartbeat = this.#heartbeats.get(name)
    if (!node || !heartbeat) return void this.#context.explain(name)?.(goneReason('Node'))
    const dueMs = this.#dueAt(node, heartbeat) - this.#now()
    if (dueMs > 0)
      this.#context.explain(name)?.(
        `The last heartbeat was ${seconds(this.#now() - heartbeat.at)} ago, within the grace period, so the node’s conditions stand.`,
      )
    if (dueMs <= 0) node = await this.#markUnknown(node, heartbeat)
    if (heartbeat.lost) await this.#handleUnreachable(node, heartbeat)
    node = await this.#taintForScheduling(node)
    const labels = missingLabels(node)
    if (labels) {
      this.#context.because(
        name,
        'Node',
        () => prose`node ${code(name)} needs the label ${code(Object.keys(labels)[0])}`,
      )
      node = await this.#context.client.patch(nodeKind, name, undefined, 'strategic', { metadata: { labels } })
    }
    const waitMs = await this.#taintForEviction(node)
    if (dueMs > 0) this.#context.countDown(name, nodeKind, node, (outlook) => this.#graceCountdown(name, outlook))
    const nextMs = Math.min(dueMs > 0 ? dueMs : Infinity, waitMs)
    return nextMs === Infinity ? undefined : { requeueAfterMs: nextMs }
  }

  #graceCountdown(name: string, outlook: Outlook): PendingAction | undefined {
    const node = this.#nodes.get(undefined, name)
    const heartbeat = this.#heartbeats.get(name)
    if (!node || !heartbeat || readyStatusOf(node) === 'Unknown') return undefined
    const { leaseDurationSeconds = 40 } = this.#leases.get(leaseNamespace, name)?.spec ?? {}
    const isOverdue = this.#now() - heartbeat.at > leaseDurationSeconds * 1000 * overdueShare
    if (!isOverdue && !outlook.isSilent(name)) return undefined
    const isReady = readyStatusOf(node) === 'True'
    return {
      at: this.#dueAt(node, heartbeat),
      label: isReady ? 'NotReady' : 'Unknown',
      event: 'the end of the grace period',
      ...(isReady && { wait: `${seconds(this.#graceMs)} without a heartbeat` }),
      sentence: isReady
        ? prose`Node ${code(name)} is marked NotReady`
        : prose`the conditions of Node ${code(name)} become Unknown`,
      condition: 'unless its kubelet sends a heartbeat',
    }
  }

  #dueAt(node: Node, heartbeat: Heartbeat): number {
    if (conditionOf(node.status?.conditions, 'Ready')) return heartbeat.at + this.#graceMs
    return timeOr0(node.metadata.creationTimestamp) + this.#startupGraceMs
  }

  async #markUnknown(node: Node, heartbeat: Heartbeat): Promise<Node> {
    const { name } = node.metadata
    const silentMs = this.#now() - heartbeat.at
    const graceMs = conditionOf(node.status?.conditions, 'Ready') ? this.#graceMs : this.#startupGraceMs
    this.#context.because(
      name,
      'Node',
      () => ({
        clause: `no heartbeat came for ${seconds(silentMs)}, and the grace period is ${seconds(graceMs)}`,
        values: { type: 'heartbeat-missed', silentMs, graceMs },
      }),
      () => 'marks the node’s conditions Unknown',
    )
    const conditions = unknownConditions(node, this.#now())
    if (conditions === node.status?.conditions) return node
    if (readyStatusOf(node) === 'True') heartbeat.lost = 'announce'
    emitWait(this.#context.process, objectKeyOf('Node', node), 'without a heartbeat', heartbeat.at)
    return this.#context.client.update(
      nodeKind,
      { ...node, status: { ...node.status, conditions: [...conditions] } },
      { subresource: 'status' },
    )
  }

  async #handleUnreachable(node: Node, heartbeat: Heartbeat): Promise<void> {
    if (readyStatusOf(node) === 'True') {
      // A heartbeat arrived before the node was marked Unknown.
      heartbeat.lost = undefined
      return
    }
    if (heartbeat.lost === 'announce')
      this.#event(node, 'NodeNotReady', `Node ${node.metadata.name} status is now: NodeNotReady`)
    heartbeat.lost = 'mark'
    this.#context.because(node.metadata.name, 'Pod', () => ({
      clause: conditionReason(node, 'Ready'),
      values: {
        type: 'node-not-ready',
        node: node.metadata.name,
        status: conditionOf(node.status?.conditions, 'Ready')?.status ?? 'absent',
      },
    }))
    const results = await Promise.allSettled(
      podsOnNode(this.#pods, node.metadata.name).map((pod) => this.#markPod(pod)),
    )
    const failed = results.find((result) => result.status === 'rejected')
    if (failed) throw failed.reason as Error
    heartbeat.lost = undefined
  }

  async #markPod(pod: Pod): Promise<void> {
    const ready = conditionOf(pod.status?.conditions, 'Ready')
    if (ready?.status !== 'True') return
    const conditions = pod.status!.conditions!.map((condition) =>
      condition === ready ? { ...ready, status: 'False', lastTransitionTime: formatTime(this.#now()) } : condition,
    )
    this.#context.events.event(pod, 'Warning', 'NodeNotReady', 'Node is not ready')
    try {
      await this.#context.client.update(
        podKind,
        { ...pod, status: { ...pod.status, conditions } },
        { subresource: 'status' },
      )
    } catch (error) {
      if (!isNotFound(error)) throw error
    }
  }

  async #taintForScheduling(node: Node): Promise<Node> {
    const present = node.spec?.taints ?? []
    const wanted = schedulingTaints({ ...node, spec: { ...node.spec, taints: present } }, formatTime(this.#now()))
    if (wanted === present) return node
    this.#context.because(
      node.metadata.name,
      'Node',
      () => schedulingReason(node, wanted),
      () => 'changes its NoSchedule taints',
    )
    return this.#setTaints(node, wanted)
  }

  /** Returns the ms until the next check, or Infinity to wait for a change. */
  async #taintForEviction(node: Node): Promise<number> {
    const wanted = this.#zones.allDown ? undefined : evictionKeyOf(readyStatusOf(node))
    const present = evictionTaintOf(node)
    const { name } = node.metadata
    if (this.#zones.allDown && readyStatusOf(node) === 'Unknown')
      this.#context.decided(name, {
        type: 'keeps',
        object: objectKeyOf('Node', node),
        saw: 'no node at all is Ready, which suggests that the control plane itself is cut off (full disruption)',
        action: prose`evicts no pods from ${code(name)}`,
      })
    if (present?.key === wanted) return Infinity
    // Only a new taint is rate-limited. Changing or removing one is immediate.
    const waitMs = wanted !== undefined && present === undefined ? this.#zones.take(node) : 0
    if (waitMs > 0) {
      this.#context.decided(name, {
        type: 'waits',
        object: objectKeyOf('Node', node),
        saw:
          waitMs === Infinity
            ? 'most nodes of the zone are down (partial disruption)'
            : prose`${code(name)} is not Ready, but the eviction rate allows evictions from only one node of the zone at a time`,
        action: prose`waits before it gives ${code(name)} the NoExecute taint that evicts pods`,
      })
      return waitMs
    }
    const { allDown } = this.#zones
    this.#context.because(
      node.metadata.name,
      'Node',
      () => (allDown ? 'no node is Ready, which suggests a network partition' : conditionReason(node, 'Ready')),
      () => (wanted ? `adds ${wanted}:NoExecute, which starts evictions` : 'removes the NoExecute taint'),
    )
    await this.#setTaints(node, withEvictionTaint(node, wanted, formatTime(this.#now())))
    if (wanted !== undefined && present === undefined) this.#evictions.add({ zone: zoneKeyOf(node.metadata.labels) })
    return Infinity
  }

  #setTaints(node: Node, taints: readonly Taint[]): Promise<Node> {
    const { name, resourceVersion } = node.metadata
    return this.#context.client.patch(nodeKind, name, undefined, 'strategic', {
      metadata: { resourceVersion },
      spec: { taints: taints.length > 0 ? taints : null },
    })
  }

  #nodeAdded(node: Node): void {
    const { name } = node.metadata
    const known = conditionOf(node.status?.conditions, 'Ready')
    this.#heartbeats.set(name, {
      at: known ? this.#now() : timeOr0(node.metadata.creationTimestamp),
      lost: known && known.status !== 'True' ? 'mark' : undefined,
    })
    this.#event(node, 'RegisteredNode', `Node ${name} event: Registered Node ${name} in Controller`)
    this.#evictions.add({ zone: zoneKeyOf(node.metadata.labels) }, 0)
    this.#noteZone(this.#zones.put(node))
    this.#queue.add(name)
  }

  /** Pods observed later on a NotReady node must also be marked not ready. */
  #podBound(pod: Pod): void {
    const node = this.#nodes.get(undefined, pod.spec!.nodeName!)
    const status = node && readyStatusOf(node)
    const heartbeat = this.#heartbeats.get(pod.spec!.nodeName!)
    if (
      !heartbeat ||
      status === undefined ||
      status === 'True' ||
      conditionOf(pod.status?.conditions, 'Ready')?.status !== 'True'
    )
      return
    heartbeat.lost ??= 'mark'
    this.#queue.add(node!.metadata.name)
  }

  #nodeUpdated(node: Node, old: Node): void {
    const heartbeatOf = (each: Node): string | undefined =>
      conditionOf(each.status?.conditions, 'Ready')?.lastHeartbeatTime
    if (heartbeatOf(node) !== heartbeatOf(old)) this.#recordHeartbeat(node.metadata.name)
    // A delayed request from the previous leader may have marked the node Unknown.
    const heartbeat = this.#heartbeats.get(node.metadata.name)
    if (heartbeat && readyStatusOf(node) === 'Unknown' && readyStatusOf(old) === 'True') heartbeat.lost ??= 'mark'
    this.#noteZone(this.#zones.put(node))
    this.#queue.add(node.metadata.name)
  }

  #nodeDeleted(node: Node): void {
    const { name } = node.metadata
    this.#heartbeats.delete(name)
    this.#event(node, 'RemovingNode', `Node ${name} event: Removing Node ${name} from Controller`)
    this.#noteZone(this.#zones.remove(node))
  }

  #recordHeartbeat(name: string): void {
    const heartbeat = this.#heartbeats.get(name)
    if (heartbeat) heartbeat.at = this.#now()
  }

  /**
   * Requeues all nodes when a zone's state changes. After a full disruption, which suggests that the controller itself
   * was partitioned, each node gets a new grace period.
   */
  #noteZone(changed: boolean): void {
    if (!changed) return
    if (this.#allWereDown && !this.#zones.allDown)
      for (const heartbeat of this.#heartbeats.values()) heartbeat.at = this.#now()
    this.#allWereDown = this.#zones.allDown
    for (const { metadata } of this.#nodes.list()) this.#queue.add(metadata.name)
  }

  #event(node: Node, reason: string, message: string): void {
    this.#context.events.event(node, 'Normal', reason, message)
  }

  #now(): number {
    return this.#context.process.clock.now()
  }

  #view(): object {
    return {
      zones: this.#zones.view(),
      nodes: [...this.#heartbeats].slice(0, 500).map(([name, { at }]) => ({ name, lastHeard: at })),
    }
  }
}
