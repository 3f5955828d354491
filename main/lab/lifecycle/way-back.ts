import type { BroughtBack } from '../../../preload/contract/trash.ts'
import type { CurrentLab } from './current-lab.ts'
import type { Lab } from './lab.ts'

/** An entry of Recently deleted that is being brought back. */
export interface Returning {
  readonly home: string
  /** The folder or file that was put there. Move it or copy it; what is left is removed. */
  readonly content: string
  /** As they were read from the disk, so check them. */
  readonly details: Readonly<Record<string, unknown>>
  /** Absent in `orrery lab`, which has no window. */
  readonly current?: CurrentLab<Lab> | undefined
}

/** Puts an entry's content in its place, and what that replaces into Recently deleted. If it throws, the entry stays. */
export type WayBack = (entry: Returning) => Promise<BroughtBack> | BroughtBack
