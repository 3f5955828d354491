import type { Prose } from '../../../main/text/marked-text.ts'
import type { ObservedReconcile, RequestDetail } from '../dashboards.ts'
import type { CloudAction } from './cloud.ts'
import type { ComponentDecision, Handover } from './decisions.ts'
import type { EtcdWrite } from './etcd.ts'
import type { DnsLookup, RuleChange, ServiceConnection } from './node-network.ts'
import type { CriRecord } from './node.ts'
import type { ObjectKey } from './object-key.ts'
import type { PodLane } from './pod-lanes.ts'
import type { Decision } from './scheduler.ts'

/** What each kind of record in the history holds: plain JSON of bounded size. */
export interface RecordFacts {
  request: RequestDetail

  'etcd-write': EtcdWrite

  decision: Decision

  reconcile: ObservedReconcile

  'cloud-call': CloudAction

  'pod-lane': PodLane

  'cri-call': CriRecord

  'rule-change': RuleChange

  connection: ServiceConnection

  lookup: DnsLookup

  'component-decision': ComponentDecision

  absence: { readonly program: string }

  handover: Handover

  /** A component waits before it goes on with the object. `name` follows a length: `of back-off`. `until` may be ahead. */
  wait: { readonly name: string; readonly from: number; readonly until: number }

  /** A file that the user changed in a pod. */
  'container-edit': { readonly container: string; readonly verb: 'writes' | 'removes'; readonly path: string }

  /** The first object is a pod, and the second the Service that it calls more than all other pods together. 0 once it is gone. */
  load: { readonly callsPerSecond: number }

  /** Work that only the story tells, such as a step of an image build. */
  span: {
    readonly name: string
    readonly attributes: Readonly<Record<string, string | number | boolean>>
    /** For what happens to a machine: what that does at once, what goes on, and a heading. */
    readonly words?: {
      readonly sentence: Prose
      readonly effect?: Prose | undefined
      readonly result?: Prose | undefined
    }
  }
}

export type RecordKind = keyof RecordFacts

export type { ObjectKey }

/** The span event by which a component adds a record to the history. The span decides which command it belongs to. */
export interface RecordEvent<K extends RecordKind = RecordKind> {
  readonly name: 'component-record'
  readonly kind: K
  /** Names one action. A later record of the same kind and key is its next version. */
  readonly key: string
  /** `process@machine`. */
  readonly process: string
  /** The objects that it concerns. Their owners are found by the history. */
  readonly objects: readonly ObjectKey[]
  /** Kept as it is, so it must not change afterwards. A function is called only when the record is read. */
  readonly facts: RecordFacts[K] | (() => RecordFacts[K])
  /** The memory that the facts retain, roughly. */
  readonly bytes: number
  /** If its span belongs to no command, it belongs to the command of the previous version. */
  readonly continues?: boolean
}
