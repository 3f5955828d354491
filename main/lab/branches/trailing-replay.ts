import type { BranchProgress } from '../../../preload/contract/moment.ts'
import type { LiveStart } from '../../cluster-thread/thread.ts'
import type { ReplayPlan, TrailPlan } from '../../experiments/replay/recording.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { discardLab, labLike, type BranchIdentity } from './branch-lab.ts'

/** A replay that waits at a recent moment of a running lab. It only moves forward, and can become one branch. */
export class TrailingReplay {
  readonly original: Lab
  readonly lab: Lab
  /** Resolves when it has become a branch, and rejects if it fails. */
  readonly started: Promise<unknown>
  readonly #identity: BranchIdentity
  #plan: ReplayPlan
  #reached = -Infinity
  #onProgress: ((progress: BranchProgress) => void) | undefined

  constructor(original: Lab, identity: BranchIdentity, { plan, memoryMiB }: TrailPlan) {
    this.original = original
    this.#identity = identity
    this.#plan = plan
    this.lab = labLike(original, identity, original.options.speed)
    const onProgress = (progress: BranchProgress): void => {
      this.#reached = progress.time
      this.#onProgress?.(progress)
    }
    this.started = new Promise((resolve) =>
      resolve(this.lab.startAsBranch({ lab: original.state.name, plan, spareMiB: memoryMiB, onProgress })),
    )
  }

  /** The lab time at which it waits, or to which it is on its way. */
  get position(): number {
    return this.#plan.moment.time
  }

  get isWaiting(): boolean {
    return this.#reached >= this.position
  }

  canReach({ moment, files }: ReplayPlan): boolean {
    return moment.time > this.position && files.disks.length === this.#plan.files.disks.length
  }

  advance(plan: ReplayPlan): void {
    this.#plan = plan
    this.lab.continueReplay({ plan })
  }

  goLive(plan: ReplayPlan, live: LiveStart, onProgress?: (progress: BranchProgress) => void): Promise<unknown> {
    this.#onProgress = onProgress
    this.lab.continueReplay({ plan, live })
    return this.started
  }

  discard(): Promise<void> {
    return discardLab(this.lab, this.#identity)
  }
}
