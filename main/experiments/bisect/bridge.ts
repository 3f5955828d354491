/** What a search asks a cluster's thread. Only the lab can call these, and none of them changes the run. */
import type { HistoryGap, Undo, UserChange } from '../../../preload/contract/bisect.ts'
import type { InstanceKey } from '../../../preload/contract/component-health.ts'
import type { Finding, ObjectId, ShellCommand } from '../../../preload/contract/finding.ts'
import type { ExactMoment } from '../../../preload/contract/moment.ts'

/** What a problem breaks, by names that hold at every moment of a lab and in its branches. */
export interface Symptom {
  readonly findingId: string
  readonly code: Finding['code']
  readonly isWarning: boolean
  /** A pod stands as its workload. */
  readonly victims: readonly Victim[]
  /** The IDs of the calls that fail. */
  readonly calls: readonly string[]
  readonly instance: InstanceKey | undefined
  /** The IDs of the lab's other problems, which do not count. */
  readonly others: readonly string[]
  /** The user's command that fails, where nothing else would make the call again. */
  readonly retry: string | undefined
  /** When it began, if that is known. */
  readonly since: number | undefined
  /** How long it may look healthy between two failures. */
  readonly periodMs: number
}

export interface Victim extends ObjectId {
  /** Without any of these, nothing is left to fail. The others may be the culprit. */
  readonly isEssential: boolean
  /** It is being deleted, so it is well when it is gone. */
  readonly isLeaving: boolean
}

export interface Reading {
  readonly time: number
  /** `absent`: what would fail does not exist. */
  readonly state: 'works' | 'fails' | 'absent'
  /** It fails as it does in the lab. */
  readonly isSame: boolean
  /** Of the victims' containers. */
  readonly restarts: number
  /** A user's call or write was refused after the time that was asked about. */
  readonly wasRefused: boolean
}

export interface Candidate {
  readonly id: number
  readonly before: ExactMoment
  readonly hasUndo: boolean
  /** It creates an essential one. */
  readonly createsVictim: boolean
}

export interface SearchStart {
  readonly symptom: Symptom
  /** Oldest first. */
  readonly candidates: readonly Candidate[]
  readonly gap: HistoryGap | undefined
  /** When the rules suspect that it broke. */
  readonly guess: number | undefined
  /** The finding's own fix, if it runs unattended. */
  readonly repair: readonly ShellCommand[] | undefined
}

export interface BisectCalls {
  /** Null if Problems does not list the finding. */
  'bisect.symptom'(request: { readonly findingId: string }): Symptom | null
  /** Null likewise. */
  'bisect.start'(request: { readonly findingId: string }): SearchStart | null
  /** Counts the calls that failed after `since`. */
  'bisect.read'(request: { readonly symptom: Symptom; readonly since: number }): Reading
  'bisect.undo'(request: { readonly ids: readonly number[] }): Undo
  /** The commands that make the victims, and what these changes touched, start afresh. */
  'bisect.restart'(request: { readonly symptom: Symptom; readonly ids: readonly number[] }): readonly ShellCommand[]
  /** Null if the log has dropped it. */
  'bisect.describe'(request: { readonly id: number }): UserChange | null
}

export interface BisectBridge {
  call<N extends keyof BisectCalls>(
    name: N,
    request: Parameters<BisectCalls[N]>[0],
  ): Promise<ReturnType<BisectCalls[N]>>
}
