import type { TallyKind, TallyQuery, TallyView } from '../../../../preload/contract/tally.ts'
import type { SimulatedLab } from '../../support/simulated-lab.ts'

/** One moment of a run. Every tally covers the time from `from` until just before `to`. */
export interface Reading {
  readonly from: number
  readonly to: number
  tally<L extends string, N extends string>(kind: TallyKind<L, N>, query?: Omit<TallyQuery, 'kind'>): TallyView<L | N>
  /** Compares a figure that Now shows with a count made elsewhere. */
  check(figure: string, shown: unknown, counted: unknown): void
}

/** Judges one component's figures. Its own counts must not come from a tally, nor from the code that feeds one. */
export interface NowJudge {
  /** Lines that give its component work, typed on the control plane once the lab is ready. */
  readonly setup?: readonly string[]
  /** Called before the lab boots. The function that it returns judges a moment, and must not run the clock. */
  start(lab: SimulatedLab): (reading: Reading) => void
}
