/** The recent decisions for one HorizontalPodAutoscaler. */
export interface ScalingView {
  readonly uid: string
  readonly latest: ScalingDecision
  /** The last decision that changed the replica count. */
  readonly lastRescale: ScalingDecision | undefined
  /** Oldest first. A point holds until the next one. */
  readonly history: readonly ScalingPoint[]
}

export interface ScalingPoint {
  readonly time: number
  readonly replicas: number
  readonly recommended: number | undefined
}

/** One reconcile. The steps that it did not reach are absent. */
export interface ScalingDecision {
  readonly time: number
  readonly min: number
  readonly max: number
  readonly tolerances: { readonly up: number; readonly down: number }
  readonly metrics: MetricResult[]
  current?: number
  /** The highest proposal of the metrics. */
  recommended?: number
  /** `until`: when the recommendations that hold the count leave the window. */
  stabilized?: { readonly replicas: number; readonly windowMs: number; readonly until: number | undefined }
  /** The reason of the ScalingLimited condition. */
  limit?: string
  desired?: number
  error?: string
}

export interface MetricResult {
  readonly name: string
  /** Such as `80%` or `200m`; '' if it could not be read. */
  readonly value: string
  readonly target: string
  readonly replicas?: number
  readonly calculation?: ReplicaCalculation
  readonly error?: string
}

export interface ReplicaCalculation {
  /** The measured value divided by the target. */
  readonly ratio: number
  /** The ratio after assuming a usage for the pods that are unready or have no metrics. */
  readonly adjusted?: { readonly ratio: number; readonly unready: number; readonly missing: number }
  /** The number of pods that the ratio is multiplied by. */
  readonly pods: number
  /** `reversed`: the assumed usage would change the direction of scaling, so the count stays. */
  readonly outcome: 'multiplied' | 'tolerated' | 'reversed'
}
