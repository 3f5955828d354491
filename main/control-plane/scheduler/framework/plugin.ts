import type { PreemptionTrial, ScoreContrast } from '../../../../preload/contract/topics/scheduler.ts'
import type { Pod } from '../../../api/generated/types.ts'
import type { Labels, Selector } from '../../../api/machinery/labels.ts'
import type { EventInterest } from './cluster-event.ts'
import type { CycleState } from './cycle-state.ts'
import type { NodeInfo } from './node-info.ts'
import type { PodInfo } from './pod-info.ts'
import type { Status } from './status.ts'

export const maxNodeScore = 100

/** A pod waiting to be scheduled, as queue-sort plugins see it. */
export interface QueuedPod {
  readonly info: PodInfo
  /** When it was last added to the queue, in ms. */
  readonly timestamp: number
}

/** The cluster as one scheduling cycle sees it. It does not change during the cycle. */
export interface ClusterView {
  readonly nodes: readonly NodeInfo[]
  node(name: string): NodeInfo | undefined
  /** The nodes that have pods with any affinity or anti-affinity. */
  readonly nodesWithAffinity: ReadonlySet<NodeInfo>
  readonly nodesWithRequiredAntiAffinity: ReadonlySet<NodeInfo>
  /** The number of nodes that have the image. */
  imageSpread(name: string): number
  /** Changes whenever `imageSpread` or the number of nodes may have changed. */
  readonly imageEpoch: number
  namespaceLabels(namespace: string): Labels | undefined
  /** The selector of the pod's Services and workload, for default spreading; undefined if it has none. */
  spreadingSelector(pod: Pod): Selector | undefined
}

export interface PreFilterResult {
  readonly status?: Status
  /** Restricts filtering to these nodes. Absent: all nodes. */
  readonly nodeNames?: ReadonlySet<string>
}

export interface PostFilterResult {
  readonly status: Status | undefined
  /** An empty string clears the nomination; absent leaves it unchanged. */
  readonly nominatedNode?: string
  /** The dry runs, for the dashboard. */
  readonly trials?: readonly PreemptionTrial[]
}

/** The framework services available to plugins. */
export interface FrameworkHandle {
  readonly view: ClusterView
  now(): number
  below(bound: number): number
  uuid(): string
  /** Runs all filters on one node, counting its nominated pods of equal or higher priority. */
  filterWithNominated(state: CycleState, pod: PodInfo, node: NodeInfo): Status | undefined
  /** Updates the plugins' cycle state for a pod added to or removed from a node in a dry run. */
  addPodInTrial(state: CycleState, pod: PodInfo, added: PodInfo, node: NodeInfo): void
  removePodInTrial(state: CycleState, pod: PodInfo, removed: PodInfo, node: NodeInfo): void
  /** Pods nominated to a node, by an earlier preemption. */
  nominatedTo(node: string): readonly PodInfo[]
  withdrawNomination(pod: PodInfo): void
  /** Records an event on the pod. */
  event(pod: PodInfo, type: 'Normal' | 'Warning', reason: string, message: string): void
}

/**
 * A scheduling plugin. It implements any of these extension points, which are called in this order. Results may depend
 * only on the pod, the view and the plugin's own state. Only PreBind, Bind and PostBind may be asynchronous.
 *
 * For a `nodeLocal` plugin, Filter and Score must depend only on the pod's signature (see `signatureOf`), the node and
 * the image spread. Their results are cached until the node changes.
 */
export interface Plugin {
  readonly name: string
  readonly nodeLocal?: boolean
  readonly interests?: readonly EventInterest[]
  /** Returning a status keeps the pod out of the active queue. */
  preEnqueue?(pod: PodInfo): Status | undefined
  /** Sorts the active queue. Exactly one plugin implements it. */
  less?(a: QueuedPod, b: QueuedPod): boolean
  preFilter?(state: CycleState, pod: PodInfo, view: ClusterView): PreFilterResult | undefined
  addPod?(state: CycleState, pod: PodInfo, added: PodInfo, node: NodeInfo): void
  removePod?(state: CycleState, pod: PodInfo, removed: PodInfo, node: NodeInfo): void
  filter?(state: CycleState, pod: PodInfo, node: NodeInfo): Status | undefined
  /** Called when no node is feasible, usually to preempt. */
  postFilter?(state: CycleState, pod: PodInfo, nodeToStatus: NodeToStatus): PostFilterResult
  preScore?(state: CycleState, pod: PodInfo, nodes: readonly NodeInfo[], view: ClusterView): Status | undefined
  /** An integer from 0 to 100, or any integer if `normalize` is defined. Must be pure. */
  score?(state: CycleState, pod: PodInfo, node: NodeInfo): number
  /** Scales the scores to 0–100 in place. They are in the order of `nodes`. */
  normalize?(state: CycleState, pod: PodInfo, scores: number[], nodes: readonly NodeInfo[]): void
  /** For display only: what `score` read that puts `better` ahead of `worse`. Every score plugin has it. */
  contrast?(state: CycleState, pod: PodInfo, better: NodeInfo, worse: NodeInfo): ScoreContrast
  reserve?(state: CycleState, pod: PodInfo, node: string): Status | undefined
  /** Undoes `reserve`; also called when it failed. */
  unreserve?(state: CycleState, pod: PodInfo, node: string): void
  /** `Wait` holds the pod for at most `timeoutMs`. */
  permit?(
    state: CycleState,
    pod: PodInfo,
    node: string,
  ): { readonly status: Status | undefined; readonly timeoutMs?: number }
  /** Whether `preBind` has work to do, which may be slow. */
  willPreBind?(state: CycleState): boolean
  preBind?(state: CycleState, pod: PodInfo, node: string): Promise<Status | undefined>
  /** `Skip` passes the pod to the next Bind plugin. */
  bind?(state: CycleState, pod: PodInfo, node: string): Promise<Status | undefined>
  postBind?(state: CycleState, pod: PodInfo, node: string): void
}

/** Why each node was rejected. `absent` applies to nodes that were not evaluated. */
export interface NodeToStatus {
  readonly byNode: ReadonlyMap<string, Status>
  readonly absent: Status
}
