/**
 * The values behind the commonest decisions. Stories write a whole sentence from each, in
 * `main/explain/story/acts/decision-sentences.ts`.
 */
import type { Prose } from '../../../main/text/marked-text.ts'
import type { ProbeFailure } from '../object-failure.ts'
import type { HoldValues } from './hold-values.ts'

export interface NamedObject {
  readonly kind: string
  readonly name: string
}

/** The values behind a controller's writes. The story adds the objects that were written. */
export type WriteValues =
  | {
      readonly type: 'pod-count'
      readonly owner: NamedObject
      readonly desired: number
      readonly actual: number
      /** The Ready pod of a StatefulSet that the new one had to wait for. */
      readonly previous?: string | undefined
      readonly deletionOrder?: DeletionOrder | undefined
    }
  | {
      readonly type: 'job-pod-count'
      readonly job: string
      readonly desired: number
      readonly actual: number
      readonly succeeded: number
      readonly failed: number
      readonly parallelism: number
      readonly completions: number
    }
  | { readonly type: 'job-complete'; readonly job: string; readonly succeeded: number; readonly completions: number }
  | { readonly type: 'no-replica-set'; readonly deployment: string }
  | {
      readonly type: 'replica-count'
      readonly deployment: string
      readonly desired: number
      readonly isPaused: boolean
    }
  | { readonly type: 'surge-room'; readonly maxSurge: number; readonly podsMax: number; readonly pods: number }
  | {
      readonly type: 'spare-pods'
      readonly maxUnavailable: number
      readonly availableMin: number
      readonly available: number
    }
  | { readonly type: 'heartbeat-missed'; readonly silentMs: number; readonly graceMs: number }
  | { readonly type: 'node-not-ready'; readonly node: string; readonly status: string }
  /** `toleratedMs` is 0 for a pod without a toleration. */
  | { readonly type: 'taint-eviction'; readonly node: string; readonly taint: string; readonly toleratedMs: number }
  /** `isAwaited`: the owners are being deleted in the foreground, and wait for their dependents. */
  | { readonly type: 'owner-gone'; readonly owners: readonly NamedObject[]; readonly isAwaited: boolean }

/** The rule by which a ReplicaSet or a StatefulSet chose the pods to delete. */
export type DeletionOrder =
  | 'unscheduled'
  | 'not-running'
  | 'not-ready'
  | 'deletion-cost'
  | 'shared-node'
  | 'restarts'
  | 'newer'
  | 'random'
  | 'ordinal'

/** The values behind a decision that leaves no write. */
export type DecisionValues =
  | HoldValues
  /** Without `restartPolicy`, one of the container's restart rules decided. */
  | {
      readonly type: 'container-exited'
      readonly container: string
      readonly exitCode: number
      readonly isOomKilled: boolean
      readonly memoryLimit: string | undefined
      readonly restartPolicy: string | undefined
      readonly isRestarted: boolean
    }
  | { readonly type: 'readiness-pending'; readonly container: string }
  | { readonly type: 'readiness-failed'; readonly container: string; readonly failure: ProbeResult }
  | {
      readonly type: 'probe-kills'
      readonly probe: 'liveness' | 'startup'
      readonly container: string
      readonly failure: ProbeResult
      readonly threshold: number
    }
  | { readonly type: 'heartbeat-blocked' }
  | {
      readonly type: 'taint-tolerated'
      readonly pod: string
      readonly node: string
      readonly taint: string
      readonly toleratedMs: number
    }
  /** `holder` is the machine of the earlier leader, if its identity names one. */
  | {
      readonly type: 'lease-expired'
      readonly lease: string
      readonly holder: string | undefined
      readonly durationMs: number
    }
  | {
      readonly type: 'rollout-held'
      readonly unavailable: number
      readonly kept: number
      readonly minReadySeconds: number
      readonly maxUnavailable: number
      readonly availableMin: number
      readonly maxSurge: number
      readonly podsMax: number
    }
  /** Each obstacle is the scheduler's own clause about those nodes, as marked text. `hasMore`: some are left out. */
  | {
      readonly type: 'no-node-fits'
      readonly pod: string
      readonly obstacles: readonly { readonly nodes: Prose; readonly clause: Prose }[]
      readonly hasMore: boolean
      readonly mayPreempt: boolean
    }

export type ProbeResult = Pick<ProbeFailure, 'reason' | 'status'>
