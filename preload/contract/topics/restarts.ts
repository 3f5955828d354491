/** What a kubelet has seen of one container. A pod's status keeps only the last exit, and Events are rate-limited. */
export interface ContainerHistory {
  /** For a static pod, the UID that the kubelet gave it, not its mirror pod's. */
  readonly uid: string
  /** '' for the events of the pod as a whole. */
  readonly container: string
  /** Oldest first. */
  readonly exits: readonly ContainerExit[]
  readonly events: readonly RepeatedEvent[]
}

/** The API's ContainerStateTerminated. */
export interface ContainerExit {
  readonly containerID?: string
  readonly startedAt?: string | null
  readonly finishedAt?: string | null
  readonly exitCode: number
  readonly reason?: string
  readonly message?: string
}

export interface RepeatedEvent {
  readonly reason: string
  readonly message: string
  /** Its latest occurrences, oldest first. */
  readonly times: readonly number[]
}
