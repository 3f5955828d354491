import type { BranchRefusal, ExactMoment, Moment, TypedCommand } from '../../../preload/contract/moment.ts'
import type { Pki } from '../../control-plane/apiserver/pki/pki.node.ts'
import type { RecordRange } from './record-file.node.ts'

/** A run's initial state, apart from its thread's options and its disks. */
export interface RunStart {
  readonly epoch: number
  readonly pki: Pki
  readonly revisionFloor: number | undefined
  /** Absent if every random value follows from the seed. */
  readonly entropy?: { readonly key: string; readonly isRestart: boolean }
}

/** Everything that a second thread needs to replay a run up to a moment. */
export interface ReplayPlan {
  readonly start: RunStart
  readonly moment: Moment
  /** The replay runs at most this many events. */
  readonly eventsMax: number
  /** The original run's speed. 0 means unlimited. */
  readonly speed: number
  readonly files: Readonly<Record<'inputs' | 'readings' | 'digests' | 'workspace' | 'disks', RecordRange>>
}

export interface TrailRequest {
  /** The lab time at which the trailing replay is. */
  readonly after: number
  readonly branchedAt?: number | undefined
  readonly memoryMiBMax: number
}

/** Where a trailing replay goes next. */
export interface TrailPlan {
  readonly plan: ReplayPlan
  /** What the original's thread uses, and so what the replay will. */
  readonly memoryMiB: number
}

export interface ReplayRefusal {
  readonly refusal: BranchRefusal
  readonly message: string
}

/** The recording service, which only the lab can call, not a window. */
export interface RecordingBridge {
  call(name: 'recording.now', argument: null): Promise<ExactMoment>
  call(name: 'recording.before', argument: { readonly rootIds: readonly number[] }): Promise<ExactMoment | null>
  call(name: 'recording.commands', argument: null): Promise<readonly TypedCommand[]>
  call(name: 'recording.plan', argument: Moment): Promise<ReplayPlan | ReplayRefusal>
  /** Null if the trailing replay has nowhere to go. Unlike `recording.plan`, this adds no input to the run. */
  call(name: 'recording.trail', argument: TrailRequest): Promise<TrailPlan | 'too-large' | null>
  /** Only in a branch: writes its disks in the layout of a stored lab. */
  call(name: 'recording.saveDisks', argument: { readonly to: string }): Promise<{ readonly revisionFloor?: number }>
}

/**
 * The 16 bits of the digest that are recorded before each event. The digest is cumulative, so a later sample catches a
 * difference that this one misses.
 */
export const digestSample = (digest: number): number => (digest ^ (digest >>> 16)) & 0xffff

/** Formats a lab time for messages. */
export const timeText = (time: number): string => `${new Date(time).toISOString().slice(0, 19).replace('T', ' ')} UTC`
