import type { ProbeView } from './node.ts'
import type { PodShutdown } from './pod-lanes.ts'
import type { ContainerHistory } from './restarts.ts'

/** What a node's kubelet and runtime have of one pod. It holds no value of a Secret. */
export interface PodInterior {
  /** Whether a running kubelet has the pod. Without one, only the runtime's facts are set. */
  readonly hasKubelet: boolean
  readonly containers: readonly ContainerInterior[]
  readonly history: readonly ContainerHistory[]
  /** The kubelet's next sync of the pod, which rewrites outdated volumes. Set only while one is outdated. */
  readonly refreshAt?: number
  /** Why its volumes or its sandbox are not ready. */
  readonly obstacle?: string
  readonly shutdown?: PodShutdown
}

export interface ContainerInterior {
  readonly name: string
  /** `planned`: it has not been created, and its command and variables are those that a start would give it now. */
  readonly basis: 'running' | 'ended' | 'planned'
  readonly image: ImageFacts
  readonly command: CommandFacts
  /** Those that the manifest gives, the stale ones first. */
  readonly variables: readonly Variable[]
  /** Those from the image, the runtime and service links. */
  readonly otherVariables: readonly Variable[]
  readonly variablesLeftOut: number
  /** Why its variables cannot be put together now, which would fail its next start. */
  readonly environmentProblem?: string
  readonly staleMounts: readonly StaleMount[]
  /** `throttledShare` is the share of recent CFS periods in which it used up its CPU quota. */
  readonly usage?: { readonly cpuMillis: number; readonly memoryBytes: number; readonly throttledShare?: number }
  readonly probes: readonly ProbeHistory[]
  readonly stopSignal?: string
  /** The runtime's error, if the last start failed. */
  readonly startError?: string
  /** The end of its crash back-off. */
  readonly restartAt?: number
}

/** `nowhere`: the node has no copy that the pod may use, and the policy forbids a pull. */
export type ImageSource = 'registry' | 'node' | 'nowhere'

export interface ImageFacts {
  /** Absent if the name is invalid. */
  readonly registry?: string
  /** The ID of the image that the node has under this name. */
  readonly storedId?: string
  /** The image of the container's last start. `pulledAt` is absent if the kubelet did not ask the registry. */
  readonly used?: { readonly id: string; readonly pulledAt?: number }
  readonly next?: ImageSource
  /** The end of the back-off after a failed pull. */
  readonly retryAt?: number
  /** Stores that this kubelet does not read, and that have another image or the only one under this name. */
  readonly elsewhere: readonly { readonly machine: string; readonly tool?: string }[]
}

export interface CommandFacts {
  /** Absent while the node lacks the image. */
  readonly entrypoint?: readonly string[]
  readonly cmd?: readonly string[]
  /** The pod's, with `$(VAR)` expanded. A hidden value is replaced by `hiddenValue`. */
  readonly command: readonly string[]
  readonly args: readonly string[]
  readonly references: readonly { readonly name: string; readonly value: string | undefined }[]
  /** A placeholder runs in its place. */
  readonly isPlaceholder?: boolean
}

export interface Variable {
  readonly name: string
  /** Absent if it is hidden, or if the process lacks the variable. */
  readonly value?: string
  /** Such as `ConfigMap settings` or `metadata.name`. Empty for a literal. */
  readonly source: string
  /** The entry of the container's spec that set it. */
  readonly field?: readonly ['env' | 'envFrom', number]
  /** The source of an earlier entry with the same name. */
  readonly overrides?: string
  /** How a start now would differ. `added`: the process lacks the variable. */
  readonly stale?: 'changed' | 'gone' | 'added'
  /** What a start now would give it, unless that is hidden. */
  readonly valueNow?: string
}

export interface StaleMount {
  /** Its place in `volumeMounts`. */
  readonly index: number
  /** `pending`: the next sync rewrites it. `frozen`: a subPath keeps the old file. `gone`: a source or key is missing. */
  readonly state: 'pending' | 'frozen' | 'gone'
}

/** Consecutive attempts of a probe with the same outcome. */
export interface ProbeStreak {
  readonly from: number
  readonly until: number
  readonly count: number
  readonly passed: boolean
}

export interface ProbeHistory extends Omit<ProbeView, 'pod' | 'container'> {
  /** Oldest first. */
  readonly streaks: readonly ProbeStreak[]
}

export interface PodInteriorQuery {
  readonly machine: string
  readonly namespace: string
  readonly name: string
  /** For a mirror pod, that of its static pod. */
  readonly uid: string
}

export interface PodInteriorStreams {
  /** Sent again when it differs, at most twice a second. */
  'observe.pod': { readonly argument: PodInteriorQuery; readonly event: PodInterior }
}

/** A higher share of throttled periods is worth showing, as in the CPUThrottlingHigh alert of kube-prometheus. */
export const throttledShareMax = 0.25
