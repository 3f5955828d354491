import type { ApiClient, EventRecorder } from '../../../api/client/contract.ts'
import { eventRecorder } from '../../../api/client/event-recorder.ts'
import { InformerSet } from '../../../api/client/informer.ts'
import { leaderElection } from '../../../api/client/leader-election.ts'
import type { RateLimiter } from '../../../api/client/rate-limiter.ts'
import { restClient } from '../../../api/client/rest-client.ts'
import type { ConfigMap, Node, Pod } from '../../../api/generated/types.ts'
import { configMapKind } from '../../../api/kinds/core/config/config-map.ts'
import { namespaceKind } from '../../../api/kinds/core/cluster/namespace.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { podDisruptionBudgetKind } from '../../../api/kinds/policy/pod-disruption-budget.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import { isMirrorPod, isPodTerminal } from '../../../api/machinery/pod.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { HttpClient, textResponse, type HttpTransport } from '../../../kernel/http.ts'
import { serveWeb } from '../../../kernel/web-server.ts'
import type { Process, Program } from '../../../kernel/machine.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import { instanceIdOf, type Instance, type NodeGroup } from '../cloud-api.ts'
import { cloudClient, type Cloud } from '../cloud-client.ts'
import { code, literal, prose } from '../../../text/marked-text.ts'
import { statusText } from './autoscaler-status.ts'
import { keepsNode } from './keep-decision.ts'
import { isOfDaemonSet, unremovableReason } from './scale-down.ts'
import { planScaleUp } from './scale-up.ts'
import { Simulation } from './simulation.ts'
import { templateNode } from './template-node.ts'
import { emitDecision, objectKey, objectKeyOf, type OwnDecision } from '../../../api/machinery/component-record.ts'
import { counted, namesOf, seconds } from '../../../api/client/loop/wording.ts'

export interface ClusterAutoscalerOptions {
  /** From --kube-client-qps and --kube-client-burst. */
  readonly limiter?: RateLimiter
  /** Connects to the API server as the autoscaler's service account. */
  readonly transport: (process: Process) => HttpTransport
  readonly cloud: Endpoint
  /** --scan-interval; default 10 s. */
  readonly scanMs?: number
  /** --scale-down-unneeded-time and --scale-down-delay-after-add; default 10 min. */
  readonly scaleDownMs?: number
}

const name = 'cluster-autoscaler'
const namespace = 'kube-system'
export const toBeDeletedTaint = 'ToBeDeletedByClusterAutoscaler'
/** Taints of nodes that are still starting. The scheduling simulation ignores them. */
const startupTaints = new Set([
  'node.cloudprovider.kubernetes.io/uninitialized',
  'node.kubernetes.io/not-ready',
  'node.kubernetes.io/network-unavailable',
  'node.kubernetes.io/unreachable',
])
/** --max-graceful-termination-sec. */
const drainMsMax = 600_000
const drainPeriodMs = 5_000
const podsNamedMax = 20

/**
 * cluster-autoscaler: scales a node group up when pods are unschedulable, and removes nodes that were unneeded for ten
 * minutes. The scheduler's filters decide whether a pod fits. Scans every ten seconds, as upstream does.
 * Not modelled: expanders other than most-pods, balancing similar groups, backoff of failing groups, soft taints on
 * candidates, the pod priority cutoff.
 */
export function clusterAutoscaler(options: ClusterAutoscalerOptions): (process: Process) => Program {
  return (process) => {
    const transport = options.transport(process)
    const client = restClient(transport, { userAgent: `${name}/v1.36.0`, limiter: options.limiter })
    const events = eventRecorder(process, client, name)
    let run: Autoscaler | undefined
    serveWeb(
      process.stack,
      8_085,
      (exchange) => {
        const known = ['/health-check', '/metrics'].includes(exchange.request.path.split('?')[0]!)
        const text = !known
          ? '404 page not found\n'
          : exchange.request.path.startsWith('/health')
            ? 'OK'
            : (run?.metrics() ?? '')
        exchange.respond(textResponse(known ? 200 : 404, text))
      },
      { scope: process.scope },
    )
    const election = leaderElection(process, client, {
      name,
      identity: `${process.machine.name}_${process.random.uuid()}`,
      events,
      onStarted: () => {
        run = new Autoscaler(
          process,
          client,
          events,
          cloudClient(new HttpClient(process, options.cloud), name),
          options,
        )
        process.expose('autoscaler', () => run?.view() ?? null)
      },
      onStopped: () => process.machine.process(process.name)?.crash(),
    })
    return { stop: () => election.stop() }
  }
}

/** The scan loop. The constructor starts it. */
export class Autoscaler {
  readonly #process: Process
  readonly #client: ApiClient
  readonly #events: EventRecorder
  readonly #cloud: Cloud
  readonly #scaleDownMs: number
  /** Why each node stayed in the last scan. */
  #unremovable = new Map<string, string>()
  readonly #nodes
  readonly #pods
  readonly #namespaces
  readonly #budgets
  readonly #unneededSince = new Map<string, number>()
  readonly #deleting = new Set<string>()
  /** The last NotTriggerScaleUp reason of each pod, so that the event is repeated only when the reason changes. */
  readonly #noScaleUpReasons = new Map<string, string>()
  #lastScaleUp = -Infinity
  #status = ''
  #scaleUps = 0
  #scaleDowns = 0

  constructor(
    process: Process,
    client: ApiClient,
    events: EventRecorder,
    cloud: Cloud,
    options: Pick<ClusterAutoscalerOptions, 'scanMs' | 'scaleDownMs'> = {},
  ) {
    this.#process = process
    this.#client = client
    this.#events = events
    this.#cloud = cloud
    this.#scaleDownMs = options.scaleDownMs ?? 600_000
    const informers = new InformerSet(process, client)
    this.#nodes = informers.of(nodeKind)
    this.#pods = informers.of(podKind)
    this.#namespaces = informers.of(namespaceKind)
    this.#budgets = informers.of(podDisruptionBudgetKind)
    informers.start()
    const scanMs = options.scanMs ?? 10_000
    const again = (): void => {
      this.#scan()
        .catch((error: unknown) => process.journal.error('Failed to run the main loop', { err: error }))
        .then(
          () => process.clock.afterUncaused(scanMs, again),
          () => {},
        )
    }
    void informers.whenSynced().then(again)
  }

  view(): object {
    return {
      status: this.#status,
      unneeded: [...this.#unneededSince].map(([node, since]) => ({ node, since })),
      leaving: [...this.#deleting],
      scaleUps: this.#scaleUps,
      scaleDowns: this.#scaleDowns,
    }
  }

  metrics(): string {
    return [
      '# HELP cluster_autoscaler_scaled_up_nodes_total [ALPHA] Number of nodes added by CA.',
      '# TYPE cluster_autoscaler_scaled_up_nodes_total counter',
      `cluster_autoscaler_scaled_up_nodes_total ${this.#scaleUps}`,
      '# HELP cluster_autoscaler_scaled_down_nodes_total [ALPHA] Number of nodes removed by CA.',
      '# TYPE cluster_autoscaler_scaled_down_nodes_total counter',
      `cluster_autoscaler_scaled_down_nodes_total ${this.#scaleDowns}`,
      '# HELP cluster_autoscaler_unneeded_nodes_count [ALPHA] Number of nodes currently considered unneeded by CA.',
      '# TYPE cluster_autoscaler_unneeded_nodes_count gauge',
      `cluster_autoscaler_unneeded_nodes_count ${this.#unneededSince.size}`,
      '',
    ].join('\n')
  }

  async #scan(): Promise<void> {
    const groups = await this.#cloud.nodeGroups()
    const instances = await this.#cloud.instances()
    await this.#removeStaleTaints(instances)
    const pending = this.#pods
      .list()
      .filter((pod) => !pod.spec?.nodeName && !pod.metadata.deletionTimestamp && podIsUnschedulable(pod))
      .sort(
        (a, b) =>
          (a.metadata.creationTimestamp ?? '').localeCompare(b.metadata.creationTimestamp ?? '') ||
          a.metadata.name.localeCompare(b.metadata.name, 'en'),
      )
    for (const uid of this.#noScaleUpReasons.keys())
      if (!pending.some((pod) => pod.metadata.uid === uid)) this.#noScaleUpReasons.delete(uid)
    const grew = pending.length > 0 && (await this.#scaleUp(pending, groups, instances))
    if (!grew) await this.#scaleDown(groups, instances, pending.length > 0)
    await this.#writeStatus(await this.#cloud.nodeGroups(), instances)
    this.#process.changed('autoscaler')
  }

  /** A snapshot of the cluster that includes upcoming nodes and excludes nodes being deleted. */
  #simulation(groups: readonly NodeGroup[], instances: readonly Instance[]): Simulation {
    const nodes = this.#nodes
      .list()
      .filter((node) => !this.#deleting.has(node.metadata.name))
      .map(withoutStartupTaints)
    const simulation = new Simulation(
      nodes,
      this.#pods.list().filter((pod) => pod.spec?.nodeName && !isPodTerminal(pod)),
      (each) => this.#namespaces.get(undefined, each)?.metadata.labels,
    )
    for (const instance of instances) {
      const group = groups.find((each) => each.name === instance.group)
      if (group && !this.#nodes.get(undefined, instance.name))
        simulation.addNode(templateNode(group, instance.name, instance.zone, instance.region))
    }
    return simulation
  }

  async #scaleUp(
    pending: readonly Pod[],
    groups: readonly NodeGroup[],
    instances: readonly Instance[],
  ): Promise<boolean> {
    const now = this.#simulation(groups, instances)
    const stuck = pending.filter((pod) => !('node' in now.place(pod)))
    if (stuck.length === 0) return false
    const zones = [...new Set(instances.map(({ zone }) => zone))].sort()
    const plan = planScaleUp(stuck, groups, zones, instances[0]?.region ?? '', () => {
      const simulation = this.#simulation(groups, instances)
      for (const pod of pending) if (!stuck.includes(pod)) simulation.place(pod)
      return simulation
    })
    for (const [pod, why] of plan.unschedulable) {
      if (this.#noScaleUpReasons.get(pod.metadata.uid!) === why) continue
      this.#noScaleUpReasons.set(pod.metadata.uid!, why)
      // While one group grows, a pod may only be waiting for the next scan.
      if (why !== '')
        this.#decided({
          type: 'waits',
          object: objectKeyOf('Pod', pod),
          saw: prose`no node group can add a node that fits Pod ${code(pod.metadata.name)} (${literal(why)})`,
          action: 'adds no node',
        })
      this.#events.event(pod, 'Normal', 'NotTriggerScaleUp', `pod didn't trigger scale-up: ${why}`)
    }
    const { group, by, schedulable } = plan
    if (!group) return false
    const size = group.target + by
    this.#process.journal.info(`Final scale-up plan: [{${group.name} ${group.target}->${size} (max: ${group.max})}]`)
    this.#decided({
      type: 'acts',
      object: objectKeyOf('Pod', schedulable[0]!),
      saw: prose`${schedulable.length === 1 ? 'Pod' : 'Pods'} ${namesOf(schedulable)} ${schedulable.length === 1 ? 'is' : 'are'} Pending and would fit on a new node`,
      action: prose`asks the cloud to grow node group ${code(group.name)} from ${group.target} to ${counted(size, 'node')}`,
      others: schedulable.slice(1, podsNamedMax).map((pod) => objectKeyOf('Pod', pod)),
    })
    await this.#cloud.resizeNodeGroup(group.name, size).catch((error: Error) => {
      this.#events.event(
        statusObject,
        'Warning',
        'FailedToScaleUpGroup',
        `Scale-up failed for group ${group.name}: ${error.message}`,
      )
      throw error
    })
    this.#lastScaleUp = this.#process.clock.now()
    this.#scaleUps += by
    this.#events.event(
      statusObject,
      'Normal',
      'ScaledUpGroup',
      `Scale-up: group ${group.name} size set to ${size} instead of ${group.target} (max: ${group.max})`,
    )
    for (const pod of schedulable)
      this.#events.event(
        pod,
        'Normal',
        'TriggeredScaleUp',
        `pod triggered scale-up: [{${group.name} ${group.target}->${size} (max: ${group.max})}]`,
      )
    return true
  }

  async #scaleDown(groups: readonly NodeGroup[], instances: readonly Instance[], podsWait: boolean): Promise<void> {
    const { clock } = this.#process
    const candidates = this.#nodes.list().flatMap((node) => {
      const id = instanceIdOf(node.spec?.providerID ?? '')
      const instance = instances.find((each) => each.id === id)
      const group = instance && groups.find((each) => each.name === instance.group)
      return group && !this.#deleting.has(node.metadata.name) ? [{ node, group }] : []
    })
    const unneeded = new Set<string>()
    const headroom = new Map(groups.map((group) => [group.name, group.target - group.min]))
    const simulation = this.#simulation(groups, instances)
    const incomingPods = new Map<string, readonly Pod[]>()
    const before = this.#unremovable
    this.#unremovable = new Map()
    for (const { node, group } of candidates) {
      const nodeName = node.metadata.name
      const pods = this.#podsOn(nodeName)
      const budgets = this.#budgets.list()
      const keep = (reason: string): void => {
        this.#unremovable.set(nodeName, reason)
        if (before.get(nodeName) !== reason) this.#decided(keepsNode(reason, node, group, pods, budgets))
      }
      const reason = headroom.get(group.name)! <= 0 ? 'NodeGroupMinSizeReached' : unremovableReason(node, pods, budgets)
      if (reason) {
        keep(reason)
        continue
      }
      // The node's pods, and pods already planned to move to it, must fit elsewhere along with those of the other nodes
      // being removed.
      const moving = [
        ...pods.filter((pod) => !isMirrorPod(pod) && !isOfDaemonSet(pod) && !pod.metadata.deletionTimestamp),
        ...(incomingPods.get(nodeName) ?? []),
      ]
      const others = new Set(
        this.#nodes
          .list()
          .filter(
            (other) =>
              other !== node &&
              !unneeded.has(other.metadata.name) &&
              !this.#deleting.has(other.metadata.name) &&
              isReady(other),
          )
          .map((other) => other.metadata.name),
      )
      const places = simulation.move(moving, nodeName, others)
      if (!places) {
        keep('NoPlaceToMovePods')
        continue
      }
      incomingPods.delete(nodeName)
      for (const [pod, place] of places) incomingPods.set(place, [...(incomingPods.get(place) ?? []), pod])
      unneeded.add(nodeName)
      headroom.set(group.name, headroom.get(group.name)! - 1)
    }
    for (const node of [...this.#unneededSince.keys()]) if (!unneeded.has(node)) this.#unneededSince.delete(node)
    for (const node of unneeded) {
      if (this.#unneededSince.has(node)) continue
      this.#unneededSince.set(node, clock.now())
      this.#decided({
        type: 'waits',
        object: objectKey('Node', node),
        saw: prose`node ${code(node)} is less than half used, and its pods would fit elsewhere`,
        action: `waits ${seconds(this.#scaleDownMs)} before it removes the node`,
      })
    }
    if (podsWait || clock.now() - this.#lastScaleUp < this.#scaleDownMs) return
    for (const { node } of candidates) {
      const since = this.#unneededSince.get(node.metadata.name)
      if (since === undefined || clock.now() - since < this.#scaleDownMs) continue
      this.#unneededSince.delete(node.metadata.name)
      this.#deleting.add(node.metadata.name)
      this.#decided({
        type: 'acts',
        object: objectKeyOf('Node', node),
        saw: prose`node ${code(node.metadata.name)} has not been needed for ${seconds(this.#scaleDownMs)}`,
        action: 'drains the node and asks the cloud to delete its instance',
      })
      void this.#remove(node).finally(() => this.#deleting.delete(node.metadata.name))
    }
  }

  /** Removes the deletion taint from nodes whose scale-down was interrupted, in this process or an earlier one. */
  async #removeStaleTaints(instances: readonly Instance[]): Promise<void> {
    const left = this.#nodes
      .list()
      .filter(
        (node) =>
          node.spec?.taints?.some(({ key }) => key === toBeDeletedTaint) &&
          !this.#deleting.has(node.metadata.name) &&
          instances.some(({ name: each }) => each === node.metadata.name),
      )
    for (const { metadata } of left) {
      this.#process.journal.info('Releasing taint', { taint: toBeDeletedTaint, node: metadata.name })
      await this.#taint(metadata.name, false)
    }
  }

  /** Taints and drains the node, then terminates its instance. Removes the taint again if the drain times out. */
  async #remove(node: Node): Promise<void> {
    const { clock, journal } = this.#process
    const nodeName = node.metadata.name
    try {
      await this.#taint(nodeName, true)
      this.#events.event(node, 'Normal', 'ScaleDown', 'marked the node as toBeDeleted/unschedulable')
      const moving = (): Pod[] => this.#podsOn(nodeName).filter((pod) => !isMirrorPod(pod) && !isOfDaemonSet(pod))
      const drained = moving()
      for (const pod of drained) this.#events.event(pod, 'Normal', 'ScaleDown', 'deleting pod for node scale down')
      const deadline = clock.now() + drainMsMax
      while (moving().length > 0) {
        if (clock.now() > deadline) throw new Error(`Failed to drain node ${nodeName}: pods remaining after timeout`)
        for (const pod of moving()) if (!pod.metadata.deletionTimestamp) await this.#evict(pod)
        await clock.sleep(drainPeriodMs)
      }
      await this.#cloud.terminate(instanceIdOf(node.spec?.providerID ?? '') ?? nodeName)
      this.#scaleDowns++
      this.#events.event(
        statusObject,
        'Normal',
        drained.length === 0 ? 'ScaleDownEmpty' : 'ScaleDown',
        drained.length === 0
          ? `Scale-down: empty node ${nodeName} removed`
          : `Scale-down: node ${nodeName} removed with drain`,
      )
      this.#events.event(node, 'Normal', 'ScaleDown', 'node removed by cluster autoscaler')
    } catch (error) {
      journal.error('Scale-down failed', { node: nodeName, err: error })
      this.#events.event(node, 'Warning', 'ScaleDownFailed', `failed to delete the node: ${(error as Error).message}`)
      await this.#taint(nodeName, false).catch(() => {})
    }
  }

  async #evict(pod: Pod): Promise<void> {
    const { name: podName, namespace: podNamespace } = pod.metadata
    // A disruption budget may reject the eviction, which is retried in the next round.
    await this.#client
      .createSubresource(podKind, podName, podNamespace, 'eviction', {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name: podName, namespace: podNamespace },
      })
      .catch((error: unknown) => {
        if (!isNotFound(error))
          this.#process.journal.warning('Pod could not be evicted yet', {
            pod: `${podNamespace}/${podName}`,
            err: error,
          })
      })
  }

  async #taint(nodeName: string, on: boolean): Promise<void> {
    const node = await this.#client.get<Node>(nodeKind, nodeName)
    const others = (node.spec?.taints ?? []).filter(({ key }) => key !== toBeDeletedTaint)
    const taints = on
      ? [
          ...others,
          { key: toBeDeletedTaint, value: String(Math.floor(this.#process.clock.now() / 1_000)), effect: 'NoSchedule' },
        ]
      : others
    await this.#client.patch(nodeKind, nodeName, undefined, 'merge', {
      metadata: { resourceVersion: node.metadata.resourceVersion },
      spec: { taints: taints.length > 0 ? taints : null },
    })
  }

  #decided(decision: OwnDecision): void {
    emitDecision(this.#process.kernel.trace, this.#process.id, { ...decision, actor: name })
  }

  #podsOn(node: string): Pod[] {
    return this.#pods.list().filter((pod) => pod.spec?.nodeName === node && !isPodTerminal(pod))
  }

  async #writeStatus(groups: readonly NodeGroup[], instances: readonly Instance[]): Promise<void> {
    const nodes = this.#nodes.list()
    const states = groups.map((group) => {
      const members = nodes.filter((node) =>
        instances.some((each) => each.group === group.name && each.name === node.metadata.name),
      )
      return {
        group,
        registered: members.length,
        ready: members.filter(isReady).length,
        candidates: members.filter((node) => this.#unneededSince.has(node.metadata.name)).length,
      }
    })
    const status = statusText(states, { registered: nodes.length, ready: nodes.filter(isReady).length })
    if (status === this.#status) return
    const time = `${new Date(this.#process.clock.now()).toISOString().replace('T', ' ').replace('Z', '')} +0000 UTC`
    const wanted: ConfigMap = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: statusName, namespace, annotations: { 'cluster-autoscaler.kubernetes.io/last-updated': time } },
      data: { status: `time: ${time}\n${status}` },
    }
    try {
      const old = await this.#client.get<ConfigMap>(configMapKind, statusName, namespace)
      await this.#client.update(configMapKind, {
        ...wanted,
        metadata: { ...old.metadata, annotations: wanted.metadata.annotations! },
      })
    } catch (error) {
      if (!isNotFound(error)) throw error
      await this.#client.create(configMapKind, wanted)
    }
    this.#status = status
  }
}

const statusName = 'cluster-autoscaler-status'
const statusObject: ConfigMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: statusName, namespace } }

function podIsUnschedulable(pod: Pod): boolean {
  return (
    pod.status?.conditions?.some(
      ({ type, status, reason }) => type === 'PodScheduled' && status === 'False' && reason === 'Unschedulable',
    ) ?? false
  )
}

function isReady(node: Node): boolean {
  return conditionOf(node.status?.conditions, 'Ready')?.status === 'True'
}

/** Treats a node that is still starting as ready, by removing its startup taints. */
function withoutStartupTaints(node: Node): Node {
  const taints = node.spec?.taints
  if (
    isReady(node) ||
    !taints?.some(({ key }) => startupTaints.has(key)) ||
    conditionOf(node.status?.conditions, 'Ready')?.status === 'Unknown'
  )
    return node
  return { ...node, spec: { ...node.spec, taints: taints.filter(({ key }) => !startupTaints.has(key)) } }
}
