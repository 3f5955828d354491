/** The values behind the work that a workload's controller or an autoscaler leaves undone. */
import type { ObjectKey } from './object-key.ts'

export type HoldValues = PodHold | RunsSkipped | RunForbidden | NeverDue | ScalingHold

/** `warming-up`: the pod is Ready, but has not been for minReadySeconds. */
export type PodUnavailability = 'terminating' | 'not-ready' | 'warming-up'

/** The field that limits how many nodes a DaemonSet updates at once, and its value in pods. */
export interface UpdateLimit {
  readonly field: 'maxUnavailable' | 'maxSurge'
  readonly pods: number
}

/** What a StatefulSet's controller does next, and the pod's name. `recreate` is for a pod that is being deleted. */
export interface PendingStep {
  readonly verb: 'create' | 'recreate' | 'delete' | 'replace'
  readonly pod: string
}

/** The controller waits for one of its pods. */
export type PodHold = {
  readonly pod: string
  readonly state: PodUnavailability
  readonly minReadySeconds: number
} & (
  | { readonly type: 'daemon-set-held'; readonly node: string | undefined; readonly limit: UpdateLimit }
  /** `isOutdated`: the pod has an earlier template, which the controller does not replace while it waits. */
  | { readonly type: 'stateful-set-held'; readonly step: PendingStep; readonly isOutdated: boolean }
)

export interface RunsSkipped {
  readonly type: 'runs-skipped'
  readonly count: number
  /** The controller has stopped counting, so there may be more. */
  readonly hasMore: boolean
  /** When the first of them was due. */
  readonly dueAt: number
  /** Set if they missed the starting deadline. Otherwise a newer run was due before they could start. */
  readonly deadlineSeconds: number | undefined
}

export interface RunForbidden {
  readonly type: 'run-forbidden'
  readonly cronJob: string
  readonly job: string
  readonly deadlineSeconds: number | undefined
}

export interface NeverDue {
  readonly type: 'never-due'
  readonly schedule: string
}

export type ScalingRule =
  | { readonly name: 'maxReplicas' | 'minReplicas' | 'disabled' | 'policies' | 'unmeasured-pods' }
  | { readonly name: 'stabilization'; readonly windowMs: number }
  /** `tolerance` is a fraction of the metric's target. */
  | { readonly name: 'tolerance'; readonly tolerance: number }

/** A metric is off its target, and a rule keeps the autoscaler from following it. */
export interface ScalingHold {
  readonly type: 'scaling-held'
  readonly workload: ObjectKey
  readonly replicas: number
  readonly direction: 'up' | 'down'
  /** Absent if pods that are not Ready make the recommendation go against the metric. */
  readonly metric: { readonly name: string; readonly target: string } | undefined
  readonly rule: ScalingRule
}
