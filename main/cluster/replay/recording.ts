import type { BranchRefusal, ExactMoment, Moment } from '../../../preload/contract/moment.ts'
import type { Pki } from '../../control-plane/apiserver/pki/pki.node.ts'
import type { RecordRange } from './record-file.node.ts'

/** What a run starts from, beside its thread's options and its disks. */
export interface RunStart {
  readonly epoch: number
  readonly pki: Pki
  readonly revisionFloor: number | undefined
}

/** All that a second thread needs to repeat a run up to a moment. */
export interface ReplayPlan {
  readonly start: RunStart
  readonly moment: Moment
  /** The replay runs at most this many events. */
  readonly eventsMax: number
  /** The original's speed; 0 = as fast as it can. */
  readonly speed: number
  readonly files: Readonly<Record<'inputs' | 'readings' | 'digests' | 'workspace' | 'disks', RecordRange>>
}

export interface ReplayRefusal {
  readonly refusal: BranchRefusal
  readonly message: string
}

/** The lab's view of the recording service. Windows cannot call it. */
export interface RecordingBridge {
  call(name: 'recording.now', argument: null): Promise<ExactMoment>
  call(name: 'recording.before', argument: { readonly rootIds: readonly number[] }): Promise<ExactMoment | null>
  call(name: 'recording.plan', argument: Moment): Promise<ReplayPlan | ReplayRefusal>
  /** Only in a branch: writes its disks as a stored lab has them. */
  call(name: 'recording.saveDisks', argument: { readonly to: string }): Promise<{ readonly revisionFloor?: number }>
}

/** What is recorded of the digest before each event. The digest runs on, so the next event shows what this misses. */
export const digestSample = (digest: number): number => (digest ^ (digest >>> 16)) & 0xffff

/** A lab time in messages. */
export const timeText = (time: number): string => `${new Date(time).toISOString().slice(0, 19).replace('T', ' ')} UTC`
