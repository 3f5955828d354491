export type PodStageName = 'admission' | 'volumes' | 'sandbox' | 'pull' | 'init' | 'start' | 'probes'

export interface PodStage {
  readonly name: PodStageName
  /** `skipped`: the pod does not need it. `waiting`: the pod has not reached it. */
  readonly state: 'done' | 'skipped' | 'active' | 'failed' | 'waiting'
  /** A word or two, such as the pod's IP or a failure's reason. */
  readonly label: string
  /** What the kubelet did or is doing, as a clause, or its error message. */
  readonly detail: string
}

/** How far the kubelet has brought one pod. */
export interface PodLane {
  readonly namespace: string
  readonly name: string
  readonly uid: string
  readonly static: boolean
  /** It was running before this kubelet started. */
  readonly adopted: boolean
  readonly stages: readonly PodStage[]
  readonly outcome: 'starting' | 'stuck' | 'ready' | 'completed' | 'failed' | 'terminating' | 'removed'
  /** Why the kubelet itself stopped the pod. */
  readonly termination?: { readonly reason: string; readonly message: string }
  readonly restarts: number
  readonly seenAt: number
  readonly readyAfterMs?: number
  /** When the user last caused it to be added, changed or stopped. */
  readonly userAt?: number
  /** Identifies that action. */
  readonly action?: number
}

export interface HeartbeatView {
  /** The last attempts to renew the node's Lease, oldest first. One that is in flight is not `renewed`. */
  readonly beats: readonly { readonly time: number; readonly renewed: boolean }[]
  /** Why registration or the last renewal failed. */
  readonly apiProblem?: string
  readonly runtimeProblem?: string
  readonly networkProblem?: string
  readonly notReady?: string
}
