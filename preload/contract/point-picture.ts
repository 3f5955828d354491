/** What an exam's review draws for a lost point. Results store it, so a change must still read the old shape. */
import type { Prose } from '../../main/text/marked-text.ts'
import type { CallPicture } from './call-picture.ts'

export interface PointCall {
  readonly type: 'call'
  readonly title: string
  readonly sentence: Prose
  /** Its parties have no `object`, since their cluster is gone. */
  readonly call: CallPicture
}

export interface PointContainer {
  readonly type: 'container'
  readonly title: string
  readonly sentence: Prose
  /** Absent if the runtime refused it nothing, as when its image cannot be pulled. */
  readonly refusal?: {
    /** A path, a port or a capability. */
    readonly subject: string
    readonly error: string
    readonly caller: readonly [title: string, note: string]
    readonly obstacle: readonly [title: string, note: string]
  }
}

export type PointPicture = PointCall | PointContainer
