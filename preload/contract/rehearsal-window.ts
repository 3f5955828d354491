import type {
  Assumptions,
  ClusterShape,
  ObjectId,
  RehearsalProgress,
  RehearsalReport,
  ScenarioName,
} from './rehearsal.ts'
import type { ReplayFile } from './replay-file.ts'

/** What to rehearse, of the lab that the window shows. */
export type RehearsalTarget =
  | { readonly type: 'workload'; readonly kind: string; readonly namespace: string; readonly name: string }
  | { readonly type: 'release'; readonly namespace: string; readonly name: string }
  | { readonly type: 'namespace'; readonly namespace: string }

export interface RehearsalSettings {
  readonly assumptions: Partial<Assumptions>
  readonly scenarios: readonly ScenarioName[]
  /** Runs seeds 1 to this. */
  readonly seedCount: number
  readonly cluster: Partial<ClusterShape>
}

export interface RehearsalRequest extends RehearsalSettings {
  readonly target: RehearsalTarget
}

export interface RehearsalPreview {
  /** What a rehearsal would copy from the lab. */
  readonly objects: readonly ObjectId[]
  readonly workloads: readonly ObjectId[]
  readonly cluster: ClusterShape
}

export interface FinishedRehearsal {
  /** Tells this result from a later one. */
  readonly id: number
  readonly request: RehearsalRequest
  readonly report: RehearsalReport
}

export interface RehearsalState {
  readonly running?: { readonly request: RehearsalRequest; readonly progress?: RehearsalProgress }
  /** Kept until the next rehearsal finishes, whichever lab the window shows. */
  readonly result?: FinishedRehearsal
  /** Why the last rehearsal has no result. */
  readonly failure?: string
}

/** A cell of a result, or with `finding` one of its findings. */
export interface ReplayChoice {
  readonly result: number
  readonly cell: number
  readonly finding?: string
}

/** What the replay's lab is about to do. */
export interface ReplayMoment {
  /** The lab time of the pause. */
  readonly time: number
  readonly text: string
  /** Set if this release's run differs from the file's. */
  readonly difference?: string
}

export interface OpenReplay extends Pick<ReplayFile, 'workload' | 'finding'> {
  /** 1, 2, … in order of opening. */
  readonly id: number
  readonly scenario: ScenarioName
  readonly seed: number
  readonly moment: ReplayMoment
  /** Set if it came from a file whose passwords were replaced, or from an older one that holds Secrets. */
  readonly warning?: string
  /** False while the window shows the user's lab or a branch. */
  readonly shown: boolean
  /** A branch of it is open, and ends with it. */
  readonly branched: boolean
}

export interface ReplayState {
  readonly replay?: OpenReplay
  /** Set while a replay runs up to its moment. `fraction` is absent while that moment is being found. */
  readonly opening?: { readonly fraction?: number }
  /** Why the last replay did not open. */
  readonly failure?: string
}

/** Rehearsals are refused during an exam, and replays also in a lesson. */
export interface RehearsalCalls {
  'rehearsal.preview': { readonly argument: RehearsalTarget; readonly result: RehearsalPreview }
  /** Resolves once the objects are collected and the runs have started. */
  'rehearsal.start': { readonly argument: RehearsalRequest; readonly result: null }
  'rehearsal.cancel': { readonly argument: null; readonly result: null }
  'replay.export': {
    readonly argument: ReplayChoice
    /** `note` says which passwords were replaced. */
    readonly result: { readonly fileName: string; readonly content: string; readonly note?: string }
  }
  /** Resolves with whether the replay is shown. If not, `replay.state` has the reason, unless it was cancelled. */
  'replay.open': { readonly argument: ReplayChoice; readonly result: boolean }
  /** Stops opening a replay, and clears the failure. */
  'replay.cancel': { readonly argument: null; readonly result: null }
  /** Shows the replay or the user's lab. Both keep their state. */
  'replay.show': { readonly argument: { readonly shown: boolean }; readonly result: null }
  /** Discards the replay and its branch. */
  'replay.close': { readonly argument: null; readonly result: null }
}

/** Each emits immediately, then on each change. */
export interface RehearsalStreams {
  'rehearsal.state': { readonly argument: null; readonly event: RehearsalState }
  'replay.state': { readonly argument: null; readonly event: ReplayState }
}
