import type { Prose } from '../../../main/text/marked-text.ts'
import { tallyKind } from '../tally.ts'

/** Finished attempts, with their seconds. `result` is `scheduled`, `unschedulable` or `error`. */
export const schedulingAttempts = tallyKind({
  id: 'scheduling-attempts',
  labels: ['profile', 'result'],
  names: ['pod'],
})

/** Bound pods, with the seconds since each first entered the active queue. */
export const podPlacements = tallyKind({ id: 'pod-placements', labels: ['attempts'], names: ['pod', 'node'] })

export interface PodPlacement {
  /** `namespace/name`. */
  readonly pod: string
  readonly uid: string
  readonly node: string
  /** When the API server confirmed the binding. */
  readonly at: number
  /** Since the pod first entered the active queue. */
  readonly seconds: number
  readonly attempts: number
}

/** The details of one scheduling attempt. */
export interface Decision {
  readonly id: number
  readonly time: number
  readonly pod: string
  readonly uid: string
  readonly attempt: number
  readonly profile: string
  readonly priority: number
  readonly requests: ComputeResources
  /** The first nodes of `scored` and `rejected`, before the pod was placed. */
  readonly loads: readonly NodeLoad[]
  /** The time that the pod waited before this attempt. */
  readonly waitedMs: number
  outcome: 'binding' | 'bound' | 'unschedulable' | 'error' | 'waiting'
  readonly node: string
  message: string
  readonly nodeCount: number
  readonly evaluated: number
  readonly feasible: number
  /** Rejected nodes, each with the first plugin that rejected it (later plugins did not run) and its reasons. */
  readonly rejected: readonly {
    readonly node: string
    readonly plugin: string
    readonly reasons: readonly string[]
    readonly resolvable: boolean
  }[]
  /** Nodes that passed all filters, best first. */
  readonly scored: readonly ScoredNode[]
  /** Why the chosen node beat the next best ones. Absent if no nodes were scored. */
  readonly ranking?: Ranking | undefined
  /** The number of nodes omitted from each list. */
  readonly more: { readonly rejected: number; readonly scored: number }
  readonly nominatedNode: string
  /**
   * Each PreFilter plugin's status (`success`, `skipped` or the reason for rejection), and the nodes that it restricted
   * scheduling to.
   */
  readonly preFilter: readonly {
    readonly plugin: string
    readonly status: string
    readonly nodes?: readonly string[]
  }[]
  /**
   * Every filter plugin's result for each node, with the changes that would make the pod fit; the nodes nearest
   * to fitting first. Empty for successful attempts in large clusters.
   */
  readonly explained: readonly NodeExplanation[]
  /** The rules that narrowed or swayed the choice, as a clause that follows the pod's name. */
  readonly rules?: Prose | undefined
  /** For a pod that fit nowhere: the main obstacles, as such a clause. */
  readonly keptOff?: Prose | undefined
  /** The preemption dry run, if there was one. */
  readonly preemption?: readonly PreemptionTrial[]
  /** The queue that an unscheduled pod moved to. `wakes` lists the cluster events that requeue it. */
  readonly queue?: string
  readonly wakes?: readonly { readonly plugin: string; readonly events: readonly string[] }[]
  /** When the binding succeeded or failed. */
  endedAt: number | undefined
}

export interface ComputeResources {
  readonly milliCpu: number
  readonly memory: number
}

export interface NodeLoad {
  readonly node: string
  readonly requested: ComputeResources
  readonly allocatable: ComputeResources
  /** The taints that kept the pod off the node, as `key=value:effect`. */
  readonly taints?: readonly string[]
  /** What another filter found in the way, as a clause about the pod. */
  readonly obstacle?: string | undefined
}

/** What one score plugin read on two nodes. Each phrase completes "the node had". */
export interface ScoreContrast {
  readonly better: string
  readonly worse: string
  /** A shorter `worse`, for a sentence that has just given `better`. */
  readonly worseBrief?: string
  /** Why the difference counts, where that is not obvious. */
  readonly note?: string
}

/** The plugin that gave the chosen node its largest lead over `node`. */
export interface Lead extends ScoreContrast {
  readonly node: string
  readonly plugin: string
  /** By how many points the chosen node won, with all plugins. */
  readonly gap: number
  /** Whether no other plugin favoured the chosen node. */
  readonly isSole: boolean
}

export interface Ranking {
  /** The chosen node's score. */
  readonly total: number
  /** The number of other nodes with the chosen node's score. */
  readonly tiedCount: number
  /** Their names, if they are few. */
  readonly tied: readonly string[]
  /** For the best of the nodes that scored lower, best first. */
  readonly leads: readonly Lead[]
}

export interface ScoredNode {
  readonly node: string
  readonly total: number
  readonly plugins: readonly {
    readonly plugin: string
    readonly weight: number
    readonly raw: number
    readonly normalized: number
    readonly weighted: number
  }[]
}

/** All filter plugins' results for one node, including those after the first rejection. */
export interface NodeExplanation extends NodeTrial {
  readonly verdicts: readonly FilterVerdict[]
}

/** One filter plugin's result for one node. */
export interface FilterVerdict {
  readonly plugin: string
  /** `passed`, `skipped` (nothing to check for this pod) or `rejected`. */
  readonly verdict: 'passed' | 'skipped' | 'rejected'
  readonly reasons: readonly string[]
  /** Whether preemption might help. */
  readonly resolvable: boolean
}

/** The result of a preemption dry run on one node. */
export interface PreemptionTrial {
  readonly node: string
  /** `namespace/name`, most important first; empty if preemption would not help. */
  readonly victims: readonly string[]
  /** Parallel to `victims`. */
  readonly priorities: readonly number[]
  /** The number of victims whose eviction would violate a PodDisruptionBudget. */
  readonly violations: number
  readonly reason: string
}

/** A pod in the scheduling queue. */
export interface QueuedPodView {
  readonly pod: string
  readonly uid: string
  readonly priority: number
  readonly since: number
  readonly attempts: number
  /** In the backoff queue: when the backoff expires. */
  readonly until?: number
  /** The plugins that rejected or gated the pod. */
  readonly plugins: readonly string[]
  readonly gated: boolean
  readonly message: string
  readonly nominatedNode: string
}

export interface QueuesView {
  /** Pods in each queue, and in the binding and Permit phases. The lists below are truncated. */
  readonly counts: Readonly<
    Record<'active' | 'backoff' | 'unschedulable' | 'binding' | 'waitingOnPermit' | 'nominated', number>
  >
  readonly active: readonly QueuedPodView[]
  readonly backoff: readonly QueuedPodView[]
  readonly unschedulable: readonly QueuedPodView[]
  /** Recent moves between queues, newest first. */
  readonly moves: readonly {
    readonly time: number
    readonly pod: string
    readonly to: string
    readonly event: string
  }[]
  readonly cache: { readonly nodes: number; readonly pods: number; readonly assumed: number }
  /** Scheduling attempts by result. */
  readonly attempts: Readonly<Record<string, number>>
  readonly preemption: { readonly attempts: number; readonly victims: number }
}

/** Pods are `namespace/name`. With `drain`, that node is cordoned and their replacements are placed in turn. */
export interface TrialRequest {
  readonly pods: readonly string[]
  readonly drain?: string
}

/** What the filters say of a pod in the scheduler's present view of the cluster. */
export interface PodTrial {
  readonly pod: string
  readonly requests: ComputeResources
  /** The first of the best nodes; '' if none fits. */
  readonly node: string
  /** Why no node was looked at, as with a claim that does not exist. */
  readonly refusal: string
  readonly nodes: readonly NodeTrial[]
  readonly ranking?: Ranking | undefined
  /** For a queued pod: its queue, and the latest time of its next attempt. */
  readonly retry?: { readonly queue: 'active' | 'backoff' | 'unschedulable'; readonly at: number } | undefined
}

export interface NodeTrial extends Partial<Pick<NodeLoad, 'requested' | 'allocatable'>> {
  readonly node: string
  /** Set if the node is feasible. It is 0 for an only one, which is not scored. */
  readonly score?: number
  /** Every filter that rejects the node. A cordon counts once. */
  readonly failures: readonly FilterFailure[]
}

export interface FilterFailure {
  readonly plugin: string
  readonly reasons: readonly string[]
  /** The scarce resources, or which of the plugin's rules failed. */
  readonly details?: readonly string[] | undefined
  /** The change that would satisfy the filter. */
  readonly change: string
}
