import type { CauseCode } from './cause-codes.ts'
import type { BoundsByKey } from './story-moment.ts'
import type { MachineryView } from './observe.ts'
import type { Life, LifeQuery } from './life.ts'
import type { Amounts, UsageChart, UsageQuery } from './topics/usage.ts'
import type { WorkloadHistory, WorkloadQuery } from './topics/pod-lives.ts'

/** A lab is idle once only heartbeats have happened for this long. */
export const idleAfterMs = 3_000
/** How often an idle lab's state is read, and what only heartbeats change is redrawn. */
export const idleRefreshMs = 5_000
/** The longest wait for an idle lab's next `time.state`, give or take a second. */
export const idleClockPeriodMs = 10_000

/** The lab's clock. */
export interface TimeState {
  /** Virtual ms since the epoch, when this was sent. */
  readonly now: number
  /** Virtual time at which the lab was created. */
  readonly epoch: number
  readonly paused: boolean
  /** Virtual ms per real ms; `0` means as fast as possible. */
  readonly speed: number
  /** How far the simulation lags behind its target speed, in virtual ms; 0 when it keeps up. */
  readonly behindMs: number
  /** Events run since the start: with the same seed and inputs, event n is the same event. */
  readonly executed: number
  /** Virtual time of the next scheduled event, if any. */
  readonly nextAt?: number
  /** The number of writes from the window and host clients that are waiting for the paused clock. */
  readonly waitingWrites?: number
  /** See `idleAfterMs`. Periodic streams then send once a second. */
  readonly isIdle?: boolean
}

export interface TimelineEntry {
  readonly time: number
  readonly text: string
}

export interface TimelineMark extends TimelineEntry {
  readonly type: 'command' | 'fault'
  /** For a fault that components' findings name. */
  readonly causes?: { readonly code: CauseCode; readonly machines: readonly string[] }
  /** It begins no story, as a hold of the debugger. */
  readonly hasNoStory?: true
}

export interface TimelineState {
  /** The earliest instant that can be read. */
  readonly from: number
  readonly marks: readonly TimelineMark[]
}

/** The range of lab time that the timeline covers. */
export interface TimeRange {
  readonly from: number
  readonly now: number
}

/** The stored objects of one kind, by key. */
export interface KindInventory {
  readonly storagePrefix: string
  readonly group: string
  readonly kind: string
  readonly unchanged: readonly string[]
  /** Written since the given time, or possibly so if the timeline no longer reaches it. */
  readonly changed: readonly string[]
}

export interface PastListQuery {
  readonly at: number
  readonly path: string
  readonly table: boolean
  /** Moves these objects off the instant, for a story's chapter. */
  readonly bounds?: BoundsByKey | undefined
  /** The `versionId` of each item that the caller has from this path. The list then has that id in the item's place. */
  readonly held?: readonly string[] | undefined
}

/** `key` is `namespace/name`, or `name`. */
export const versionId = (key: string, resourceVersion: string | number): string => `${key}@${resourceVersion}`

export interface TimeCalls {
  'time.pause': { readonly argument: null; readonly result: TimeState }
  'time.resume': { readonly argument: null; readonly result: TimeState }
  /**
   * Runs the next `events`, or all events due within `durationMs`, and then resolves. `invalid` unless the clock is
   * paused.
   */
  'time.step': {
    readonly argument: { readonly events: number } | { readonly durationMs: number }
    readonly result: TimeState
  }
  /** Only while paused: runs until an object changes, for at most a minute. Heartbeats and Events do not count. */
  'time.stepToChange': { readonly argument: null; readonly result: readonly TimelineEntry[] }
  /**
   * Runs at full speed to `at`, at most `skipMaxMs` ahead, and leaves the clock running or paused. A pause, a resume or
   * a breakpoint ends it early. `invalid` in an exam.
   */
  'time.skipTo': { readonly argument: { readonly at: number }; readonly result: TimeState }
  /** The nearest recorded change before or after an instant. */
  'time.findChange': {
    readonly argument: { readonly at: number; readonly direction: 'previous' | 'next' }
    readonly result: TimelineEntry | null
  }
  /** The JSON of a list or Table as of `at`, which is clamped to the timeline. `path` may carry selectors. */
  'time.listAt': {
    readonly argument: PastListQuery
    readonly result: string
  }
  'time.range': { readonly argument: null; readonly result: TimeRange }
  /** Every object as of `at`, which is clamped to the timeline. */
  'time.inventory': {
    readonly argument: { readonly since: number; readonly at: number }
    readonly result: readonly KindInventory[]
  }
  /** A JSON array with the stored object, or null, for each key of `time.inventory`. */
  'time.objectsAt': {
    readonly argument: { readonly at: number; readonly storagePrefix: string; readonly keys: readonly string[] }
    readonly result: string
  }
  /** Null if the timeline has no version of the object. */
  'time.life': { readonly argument: LifeQuery; readonly result: Life | null }
  /** Null for a workload with too many pods. */
  'time.workloadHistory': { readonly argument: WorkloadQuery; readonly result: WorkloadHistory | null }
  'time.usageChart': { readonly argument: UsageQuery; readonly result: UsageChart }
  /** What the metrics API reported for each pod's `namespace/name` or node's name. It leaves out those without a reading. */
  'time.usageAt': {
    readonly argument: { readonly keys: readonly string[]; readonly at?: number | undefined }
    readonly result: readonly (readonly [key: string, Amounts])[]
  }
  'time.machineryAt': { readonly argument: { readonly at: number }; readonly result: MachineryView }
  /** Above 0 and at most 1000, or 0 for as fast as possible; anything else is `invalid`. */
  'time.setSpeed': { readonly argument: { readonly speed: number }; readonly result: TimeState }
}

export interface TimeStreams {
  /**
   * Emits immediately, on each change of speed or pause, after each step, and up to twice a second of wall time while
   * the clock runs.
   */
  'time.state': { readonly argument: null; readonly event: TimeState }
  /** Emits immediately, then on changes, at most twice a second. */
  'time.timeline': { readonly argument: null; readonly event: TimelineState }
}
