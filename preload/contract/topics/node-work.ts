import { tallyKind, type LabelOf, type TallyView } from '../tally.ts'

/**
 * What a kubelet did for its pods. `action` is `probe`, `pull`, `start` or `restart`, and a restart is also a start if
 * it succeeds. `type` is that of the probe or the container, or a pulled image's class of size. `subject` is a container's
 * name, or an image. A pull's amount is its seconds.
 */
export const kubeletWork = tallyKind({
  id: 'kubelet-work',
  labels: ['action', 'type', 'result'],
  names: ['pod', 'subject'],
})
export type KubeletLabel = LabelOf<typeof kubeletWork>

/** The starts and exits of a node's containers. `change` is `started`, `stopped` (on request), `completed` or `failed`. */
export const containerChanges = tallyKind({
  id: 'container-changes',
  labels: ['change'],
  names: ['pod', 'container', 'cause'],
})
export type ChangeLabel = LabelOf<typeof containerChanges>

export interface Use {
  /** The average of the last ten seconds that were measured. */
  readonly cpuMillis: number
  /** The working set. */
  readonly memoryBytes: number
}

export interface ContainerUse extends Use {
  /** `namespace/name`. */
  readonly pod: string
  readonly name: string
  /** 0 = none. */
  readonly cpuLimitMillis: number
  readonly memoryLimitBytes: number
}

/** Its own use includes the operating system's, as in `kubectl top node`. */
export interface NodeUse extends Use {
  readonly name: string
  /** Those that run. */
  readonly containers: readonly ContainerUse[]
  /** A layer that images share counts once. */
  readonly imageBytes: number
  readonly diskBytes: number
}

/** The trend's amounts are the containers' CPU time in ms. */
export interface UseView extends Pick<TallyView, 'trend' | 'trendTo'> {
  /** A machine that is off is missing, which is not a use of zero. */
  readonly nodes: readonly NodeUse[]
}

export interface NodeWorkStreams {
  /** What the containers of one machine, or of all, use. It needs no metrics-server. */
  'observe.use': { readonly argument: { readonly machine?: string | undefined }; readonly event: UseView }
}
