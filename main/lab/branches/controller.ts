import type { BranchPoint, BranchRequest, BranchState, RefusedBranch } from '../../../preload/contract/branch.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { Comparison } from '../../../preload/contract/comparison.ts'
import type { Moment } from '../../../preload/contract/moment.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { BranchError, branchLab, currentMoment, keepBranch, momentBefore } from './branch.ts'
import { compareLabs } from './compare.ts'

const labelLengthMax = 200

interface Split {
  readonly splitAt: number
  readonly label: string
}

interface Replay {
  readonly abort: AbortController
  progress: NonNullable<BranchState['replay']>
  done?: Promise<unknown>
}

/** The window's branch of the user's lab or of a replay: makes, shows, compares, keeps and discards it. */
export class BranchController {
  readonly #current: CurrentLab<Lab>
  readonly #listeners = new Set<() => void>()
  readonly #splits = new WeakMap<Lab, Split>()
  #replay: Replay | undefined

  constructor(current: CurrentLab<Lab>) {
    this.#current = current
    current.onChange(() => this.#notify())
  }

  get state(): BranchState {
    const { lab, own, branch } = this.#current
    return {
      allowed: !this.#current.isTemporaryShown,
      replay: this.#replay?.progress,
      branch: branch && {
        ...this.#splits.get(branch)!,
        original: this.#originalOf(branch).state.name,
        ofReplay: branch.options.replay,
        originalIsEphemeral: own.state.ephemeral,
        shown: lab === branch,
        kubeconfigPath: branch.state.kubeconfigPath,
      },
    }
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  async create(request: BranchRequest): Promise<RefusedBranch | null> {
    this.#refuseInLesson()
    if (this.#replay) throw new LabUsageError('a branch is being created; wait for it or cancel it')
    if (this.#current.branch && request.replace !== true)
      throw new LabUsageError('this lab has a branch already; keep or discard it first')
    const replay: Replay = { abort: new AbortController(), progress: {} }
    this.#replay = replay
    this.#notify()
    try {
      await (replay.done = this.#open(request, replay))
      return null
    } catch (error) {
      if (!(error instanceof BranchError)) throw error
      return { reason: error.reason, message: error.message, checkpoint: error.checkpoint }
    } finally {
      this.#replay = undefined
      this.#notify()
    }
  }

  /** Resolves when the replay has ended and its files are gone. */
  async cancel(): Promise<void> {
    this.#replay?.abort.abort()
    await this.#replay?.done?.catch(() => {})
  }

  show(side: 'branch' | 'original'): Promise<void> {
    if (side !== 'branch' && side !== 'original') throw new LabUsageError('the side must be "branch" or "original"')
    return this.#change((branch) => this.#current.showBranch(side === 'branch', branch.options.replay))
  }

  keep(name: string): Promise<void> {
    return this.#change(async (branch) => {
      await keepBranch(branch, name)
      await this.#current.setBranch(undefined)
    })
  }

  async discard(): Promise<void> {
    await this.cancel()
    await this.#change(() => this.#current.setBranch(undefined))
  }

  compare(at?: number): Promise<Comparison> {
    const branch = this.#branch()
    const labs = { original: threadOf(this.#originalOf(branch), 'original'), branch: threadOf(branch, 'branch') }
    return compareLabs(labs, this.#splits.get(branch)!.splitAt, at)
  }

  async #open({ point, label, paused }: BranchRequest, replay: Replay): Promise<void> {
    const source = this.#current.lab
    const original = this.#originalOf(source)
    const { signal } = replay.abort
    const branch = await branchLab(source, await momentOf(source, point), {
      signal,
      paused: paused === true,
      name: `${original.state.name}-branch`,
      onProgress: (progress) => {
        replay.progress = progress
        this.#notify()
      },
    })
    const split = { splitAt: branch.origin!.moment.time, label: String(label ?? '').slice(0, labelLengthMax) }
    // A branch of a branch left the original where the first one did, unless it goes back further.
    const earlier = this.#splits.get(source)
    this.#splits.set(branch, earlier && earlier.splitAt < split.splitAt ? earlier : split)
    try {
      await this.#current.exclusive(async () => {
        if (signal.aborted) return
        if (this.#originalOf(source) !== original) throw new LabUsageError(`lab "${original.state.name}" was closed`)
        await this.#current.setBranch(branch)
      })
    } finally {
      if (this.#current.branch !== branch) await branch.dispose()
    }
  }

  #originalOf({ options }: Lab): Lab {
    return (options.replay && this.#current.replay) || this.#current.own
  }

  #change(work: (branch: Lab) => Promise<void> | void): Promise<void> {
    return this.#current.exclusive(async () => work(this.#branch()))
  }

  #branch(): Lab {
    this.#refuseInLesson()
    const { branch } = this.#current
    if (!branch) throw new LabUsageError('this lab has no branch')
    return branch
  }

  #refuseInLesson(): void {
    if (!this.state.allowed) throw new LabUsageError('branches are not available in a lesson or an exam')
  }

  #notify(): void {
    for (const listener of this.#listeners) listener()
  }
}

async function momentOf(lab: Lab, point: BranchPoint | undefined): Promise<Moment> {
  if (point?.type === 'now') return currentMoment(lab)
  if (point?.type === 'time' && Number.isFinite(point.time)) return { time: point.time }
  if (point?.type === 'command' && Array.isArray(point.rootIds) && point.rootIds.every(Number.isSafeInteger))
    return momentBefore(lab, point.rootIds)
  throw new LabUsageError('a branch starts now, at a time, or before a command')
}

function threadOf({ bridge, state }: Lab, side: string): Bridge {
  if (!bridge || !state.server) throw new LabUsageError(`the ${side} is not running (${state.phase})`)
  return bridge
}
