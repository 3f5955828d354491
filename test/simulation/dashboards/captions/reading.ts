import type { Story, StoryStep } from '../../../../preload/contract/story.ts'
import type { Subject } from '../../../../preload/contract/history.ts'
import type { SimulatedLab } from '../../support/simulated-lab.ts'

/** A change as the API server's watchers got it. The history is not involved. */
export interface ApiChange {
  readonly time: number
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'
  readonly kind: string
  /** `Kind/namespace/name`. */
  readonly key: string
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- of any kind
  readonly object: Record<string, any>
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- of any kind
  readonly previous: Record<string, any> | undefined
}

export interface RanCommand {
  readonly line: string
  readonly startedAt: number
  readonly endedAt: number
  readonly exitCode: number
  readonly output: string
}

/** What the window would show for one subject, step and time, and the truth to hold it against. */
export interface Reading {
  readonly lab: SimulatedLab
  readonly subject: Subject
  /** The subject's story at the viewed time. */
  readonly story: Story & { readonly steps: readonly StoryStep[] }
  /** Set if the subject is a command. */
  readonly command: RanCommand | undefined
  /** A judge gets each subject once without a step, and once for each step. */
  readonly step: StoryStep | undefined
  /** The viewed time, if it is past. */
  readonly at: number | undefined
  /** Since the lab booted, oldest first. */
  readonly changes: readonly ApiChange[]
  /** An object as it was at a time. */
  objectAt(key: string, time: number): ApiChange['object'] | undefined
  /** Counts one claim of a caption. `truth` says what was the case instead. */
  check(caption: string, holds: boolean, truth: string): void
  /**
   * The groups of a claim in a caption. The records say whether it `isDue`, and then a caption without it is a fault, so
   * that no rewording can switch a check off. A claim that is made although it is not due is returned too.
   */
  claim(caption: string, pattern: RegExp, isDue: unknown): string[] | undefined
}

/** Each `*-judge.ts` file exports one as `judge`. */
export type Judge = (reading: Reading) => void
