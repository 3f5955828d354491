import type { Prose } from '../../../main/text/marked-text.ts'
import type { ObjectKey } from './records.ts'

/** Something that a component's timer will do to an object. Only `condition` may name a cause. */
export interface Countdown {
  readonly object: ObjectKey
  /** Lab ms. */
  readonly at: number
  /** The process whose timer it is, as `process@machine`. */
  readonly process: string
  /** For the map, before "in 4:12": `evicted`, `restarts`, `killed`, `runs`. */
  readonly label: string
  /** Completes "Skip to …": `the eviction`. */
  readonly event: string
  /** The whole wait, where it has a name: `300 s of toleration`. */
  readonly wait?: string
  /** Completes "In 4:12, …": `Pod web-7pdk4 is evicted`. */
  readonly sentence: Prose
  /** `unless worker-2 comes back` */
  readonly condition?: Prose
  /** That it counts at all gives a fault away, as with a unit that keeps failing. */
  readonly isDiagnosis?: true
}

export const countdownsMax = 200
/** The furthest that one skip goes, in lab ms. */
export const skipMaxMs = 86_400_000

export interface CountdownStreams {
  /** The soonest `countdownsMax`, soonest first. Sent again on changes, at most twice a second. Empty in an exam. */
  'observe.countdowns': { readonly argument: null; readonly event: readonly Countdown[] }
}
