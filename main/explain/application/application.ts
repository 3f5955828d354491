/** What the Application picture draws. Plain data, so that a worker can lay it out. */
import type { ShownFinding } from '../../../preload/contract/finding.ts'
import type { HealthMark } from '../../api/kinds/kind.ts'
import type { Prose } from '../../text/marked-text.ts'
import type { ObjectReference } from '../objects/object.ts'

export const outsideId = 'outside'

/**
 * - `outside`: the one source of requests from beyond the cluster.
 * - `entry`: an Ingress, or a Gateway with its routes.
 * - `workload`: a top-level controller of pods, an operator's resource that owns some, or a bare pod.
 * - `service`: a Service that selects no workload, or one that is named and does not exist.
 * - `resource`: an operator's resource without pods.
 * - `external`: a host beyond the cluster that a workload calls.
 */
export type CardType = 'outside' | 'entry' | 'workload' | 'service' | 'resource' | 'external'

export interface CardService {
  readonly reference: ObjectReference
  readonly ports: readonly number[]
  readonly type: 'ClusterIP' | 'Headless' | 'NodePort' | 'LoadBalancer' | 'ExternalName'
}

export interface CardPod {
  readonly name: string
  readonly mark: HealthMark
  readonly isPlaceholder?: boolean
}

export interface CardClaim {
  readonly reference: ObjectReference
  /** Undefined if the claim does not exist. */
  readonly bytes: number | undefined
  readonly mark: HealthMark
}

export interface Card {
  /** `NAMESPACE/KIND/NAME`, which is the `workloadKey` of a workload's pods. It outlasts rollouts. */
  readonly id: string
  readonly type: CardType
  readonly name: string
  /** '' for the outside and external hosts. */
  readonly namespace: string
  /** What the inspector opens. Undefined for the outside and external hosts. */
  readonly reference: ObjectReference | undefined
  readonly mark: HealthMark
  /** Two or three words for what is wrong, such as `CrashLoopBackOff` or `no pods`. */
  readonly trouble: string | undefined
  /** What Problems lists for the card's objects. */
  readonly finding?: ShownFinding
  /** What else is worth a line, such as `autoscaled, 2 to 8` or `rolling out, 2 of 3`. */
  readonly note: string | undefined
  /** The one that clients use comes first. */
  readonly services: readonly CardService[]
  readonly pods: readonly CardPod[]
  readonly claims: readonly CardClaim[]
  /** The ConfigMaps and Secrets that its pods use. */
  readonly configuration: readonly ObjectReference[]
  /** An entry's host names. */
  readonly hosts: readonly string[]
}

/** Where a configured call is written. It never holds a Secret's value. */
export interface CallSetting {
  readonly object: ObjectReference
  /** Such as `variable CART_ADDR`, `argument --upstream` or `file nginx.conf`. */
  readonly place: string
}

export interface SeenCalls {
  readonly perSecond: number
  /** From 0 to 1. */
  readonly failedShare: number
  readonly lastAt: number
}

/** Why a call fails, or would fail. */
export interface CallStop {
  /** `caller`: it does not leave, as with an unknown name. `way`: it is dropped. `server`: it arrives and fails. */
  readonly at: 'caller' | 'way' | 'server'
  /** A few words for the line, such as `dropped by default-deny`. Undefined while diagnoses are hidden. */
  readonly label: string | undefined
  /** The judge's sentence, with code in backticks. Undefined while diagnoses are hidden. */
  readonly reason: Prose | undefined
  readonly culprit: ObjectReference | undefined
  /** Absent for a call that only would fail, and if only its last attempt is known. */
  readonly finding?: ShownFinding
  /** The finding's entry in Problems. */
  readonly problemId?: string
}

/** A port that a call dials, and the Service that it goes through. */
export interface CallPort {
  readonly service: ObjectReference | undefined
  /** Undefined if a setting names only the host. */
  readonly port: number | undefined
  readonly protocol: 'TCP' | 'UDP' | 'SCTP'
  /** No setting names it, and a NetworkPolicy drops the calls to it. */
  readonly isDenied?: boolean
}

/**
 * - `scrape`: a scraper collects metrics.
 * - `telemetry`: one of many workloads sends traces, metrics or logs to a collector.
 * - `shared`: workloads share one list of each other's addresses, which does not say who uses which.
 */
export type CallBackground = 'scrape' | 'telemetry' | 'shared'

/** All calls from one card to another. The line is solid if `seen` is set, and else dashed. */
export interface Call {
  /** `FROM>TO`. */
  readonly id: string
  readonly from: string
  readonly to: string
  readonly ports: readonly CallPort[]
  /** An entry's paths, or how the outside gets in, such as `load balancer :80`. */
  readonly routes: readonly string[]
  readonly settings: readonly CallSetting[]
  readonly seen: SeenCalls | undefined
  readonly stop: CallStop | undefined
  /** Set if the call is one of many alike that would hide the application's own, so that it is folded away. */
  readonly background?: CallBackground | undefined
  readonly correction?: 'added' | 'left-out' | undefined
}

export interface Application {
  readonly cards: readonly Card[]
  /** Both ends of each are among `cards`. Calls to DNS and to Kubernetes itself are not here. */
  readonly calls: readonly Call[]
  /** The calls that the user has hidden. Their ends need not be among `cards`. */
  readonly hidden?: readonly Call[]
  /** The pods of the system's namespaces and of proxies that an entry stands for, which get no card. */
  readonly system: { readonly pods: number; readonly ready: number }
}

export const callId = (from: string, to: string): string => `${from}>${to}`

export const externalPrefix = '/External/'

/** A card's name, also if the card has gone. */
export const nameIn = (id: string): string => (id === outsideId ? 'Outside' : id.slice(id.lastIndexOf('/') + 1))
