/** Find the change: a search for the user's change that broke something, by experiments in hidden branches. */
import type { FaultCalls } from './faults.ts'
import type { Change, ShellCommand } from './finding.ts'

/** A command, a file edit or an injected fault. */
export interface UserChange {
  readonly time: number
  /** The command line, or a few words. Secret values are masked. */
  readonly title: string
  /** The first few objects and files that it changed. */
  readonly effects: readonly Pick<Change, 'target' | 'verb' | 'fields'>[]
  /** The ID of its story, if the lab keeps that. */
  readonly story?: string | undefined
}

/** The call that ends an injected fault. */
export type Recovery = {
  readonly [N in keyof FaultCalls]: {
    readonly call: N
    readonly argument: FaultCalls[N]['argument']
    readonly title: string
  }
}[keyof FaultCalls]

/** The recoveries come first. */
export interface Undo {
  readonly recoveries: readonly Recovery[]
  readonly commands: readonly ShellCommand[]
}

export interface OtherChange extends UserChange {
  /**
   * `exposed`: it came later, and only made the fault show. `together`: it fails only with both, and undoing either ends
   * it. `also`: it breaks the same thing by itself, so the undo takes back both. `created`: it made what fails.
   */
  readonly role: 'exposed' | 'together' | 'also' | 'created'
}

/** Why the changes before `until` are not known: the lab restarted, or its log has dropped them. */
export interface HistoryGap {
  readonly reason: 'restart' | 'limit'
  readonly until: number
}

export type BisectAnswer =
  /** `undo` ended the problem in a branch, and the problem stayed in a branch without it. */
  | { readonly state: 'found'; readonly change: UserChange; readonly other?: OtherChange; readonly undo: Undo }
  /** It worked before `change` and not after it, but no undo shows that this is the cause. `repair` ended it. */
  | { readonly state: 'unconfirmed'; readonly change: UserChange; readonly repair?: Undo }
  /** It has failed since `change` created it. */
  | { readonly state: 'never-worked'; readonly change: UserChange }
  /** It fails without any of the recorded changes. */
  | { readonly state: 'older'; readonly gap?: HistoryGap | undefined }
  /** It ended in a branch in which nothing was undone. */
  | { readonly state: 'passing' }

export type BisectResult =
  | (BisectAnswer & { readonly changes: number; readonly experiments: number })
  /** Nothing was learned. `message` is a sentence. */
  | { readonly state: 'refused'; readonly message: string }

export interface BisectProgress {
  readonly state: 'searching' | 'confirming'
  readonly changes: number
  /** Those that have ended. */
  readonly experiments: number
}

export const bisectWallMs = 15 * 60_000

export interface BisectStreams {
  /** Searches the shown lab, which does not change. It ends after its result; to cancel it, stop listening. */
  'fix.bisect': {
    readonly argument: { readonly findingId: string }
    readonly event: BisectProgress | BisectResult
  }
}
