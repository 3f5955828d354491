import type { Comparison } from '../../../preload/contract/topics/controllers.ts'
import type { KubeObject } from '../machinery/object.ts'
import type { WriteValues } from '../../../preload/contract/topics/decision-values.ts'
import type { Prose } from '../../text/marked-text.ts'

/** A span event that is emitted when a reconcile starts. The controller may fill in what it compared, and why it writes. */
export interface ReconcileRecord {
  readonly name: 'reconcile-record'
  readonly spanId: number
  readonly controller: string
  readonly key: string
  /** The kind of the object that the key names, if the controller watches that kind. */
  readonly kind: string | undefined
  /** The debugger ran it as a step. */
  readonly stepped: boolean
  comparison: Comparison | undefined
  /** Oldest first. */
  readonly reasons: WriteReason[]
}

/** Why a controller writes: a marked clause, with its values if stories have a whole sentence for them. */
export type Reason = Prose | ValuedReason

interface ValuedReason {
  readonly clause: Prose
  readonly values: WriteValues
}

export const hasValues = (reason: Reason | undefined): reason is ValuedReason => typeof reason === 'object'

export const clauseOf = (reason: Reason): Prose => (hasValues(reason) ? reason.clause : reason)

export interface WriteReason {
  /** The writes that it explains: `Pod`, `Pod/web-0` or `anyKind`. */
  readonly target: string
  /** A function until a write needs the text. */
  text: Reason | (() => Reason)
}

export const anyKind = '*'

/** The reason that the reconcile last gave for writing an object. */
export function reasonFor({ reasons }: ReconcileRecord, kind: string, name: string): Reason | undefined {
  if (reasons.length === 0) return undefined
  const object = `${kind}/${name}`
  const reason = reasons.findLast(({ target }) => target === kind || target === object || target === anyKind)
  if (typeof reason?.text === 'function') return (reason.text = reason.text())
  return reason?.text
}

const podsNamed = 24

export function podComparison(desired: number, pods: readonly KubeObject[]): Comparison {
  return { unit: 'pod', desired, actual: pods.length, pods: pods.slice(0, podsNamed).map((pod) => pod.metadata.name) }
}
