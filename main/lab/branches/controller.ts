import type {
  BranchPoint,
  BranchRequest,
  BranchState,
  QuitOutcome,
  RefusedBranch,
} from '../../../preload/contract/branch.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { Comparison } from '../../../preload/contract/comparison.ts'
import type { Moment, TypedCommand } from '../../../preload/contract/moment.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { BranchError, branchLab, currentMoment, keepBranch, momentBefore, typedCommands } from './branch.ts'
import { compareLabs } from './compare.ts'
import { keepAtQuit, takeQuitOutcome, trashBranch } from './kept-branch.ts'
import type { LessonLabs } from './lesson-labs.ts'
import { TrailKeeper, type TrailSource } from './trail-keeper.ts'

const labelLengthMax = 200

interface Split {
  readonly splitAt: number
  readonly label: string
}

interface Replay {
  readonly abort: AbortController
  readonly lesson: LessonLabs | undefined
  readonly goingBack: boolean
  progress: NonNullable<BranchState['replay']>
  done?: Promise<unknown>
}

/**
 * The window's branch of the user's lab, a replay or a lesson: makes, shows, compares, keeps and discards it. Going back
 * in a lesson is a branch that replaces its source.
 */
export class BranchController {
  readonly trails = new TrailKeeper(() => this.#trailSource)
  readonly #current: CurrentLab<Lab>
  readonly #listeners = new Set<() => void>()
  readonly #splits = new WeakMap<Lab, Split>()
  #shownLesson: () => LessonLabs | undefined = () => undefined
  #replay: Replay | undefined

  constructor(current: CurrentLab<Lab>) {
    this.#current = current
    current.onChange(() => {
      if (this.#replay?.lesson && this.#replay.lesson !== this.#shownLesson()) this.#replay.abort.abort()
      this.#notify()
    })
  }

  get state(): BranchState {
    const { lab, own, isTemporaryShown } = this.#current
    const inLesson = this.#shownLesson() !== undefined
    const branch = this.#openBranch
    const replay = this.#replay
    return {
      allowed: inLesson || !isTemporaryShown,
      ...(inLesson && { inLesson }),
      replay: replay && { ...replay.progress, ...(replay.goingBack && { goingBack: true }) },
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

  /** An incident that can still get a score is open. */
  get isScored(): boolean {
    return this.#shownLesson()?.isScored === true
  }

  /** While `shown` returns a lesson's labs, every call applies to them. */
  followLessons(shown: () => LessonLabs | undefined): void {
    this.#shownLesson = shown
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  create(request: BranchRequest): Promise<RefusedBranch | null> {
    return this.#run(request, false)
  }

  goBack(request: BranchRequest): Promise<RefusedBranch | null> {
    return this.#run(request, true)
  }

  commands(): Promise<readonly TypedCommand[]> {
    this.#refuseInExam()
    return typedCommands(this.#current.lab)
  }

  /** Resolves when the replay has ended and its files are gone. */
  async cancel(): Promise<void> {
    this.#replay?.abort.abort()
    await this.#replay?.done?.catch(() => {})
  }

  show(side: 'branch' | 'original'): Promise<void> {
    if (side !== 'branch' && side !== 'original') throw new LabUsageError('the side must be "branch" or "original"')
    return this.#change((branch, lesson) =>
      lesson ? lesson.show(side) : this.#current.showBranch(side === 'branch', branch.options.replay),
    )
  }

  keep(name: string): Promise<void> {
    return this.#change(async (branch, lesson) => {
      if (lesson) return lesson.keepBranch()
      await keepBranch(branch, name)
      await this.#current.setBranch(undefined)
    })
  }

  async discard(): Promise<void> {
    await this.cancel()
    await this.#change((_, lesson) => this.#setBranch(lesson, undefined))
  }

  /** Saves the branch of the user's lab, before Orrery quits. A lesson stores its own. */
  keepAtQuit(): Promise<void> {
    return this.#current.exclusive(async () => {
      const { branch, own } = this.#current
      if (branch) await keepAtQuit(branch, own)
    })
  }

  /** Returns, once, what became of the branch of the user's lab at the last quit. */
  takeQuitOutcome(): QuitOutcome {
    return takeQuitOutcome(this.#current.own)
  }

  compare(at?: number): Promise<Comparison> {
    const branch = this.#branch()
    const labs = { original: threadOf(this.#originalOf(branch), 'original'), branch: threadOf(branch, 'branch') }
    return compareLabs(labs, this.#splits.get(branch)!.splitAt, at)
  }

  async #run(request: BranchRequest, goingBack: boolean): Promise<RefusedBranch | null> {
    this.#refuseInExam()
    const lesson = this.#shownLesson()
    if (goingBack && !lesson) throw new LabUsageError('no lesson is open')
    if (this.#replay) throw new LabUsageError('a branch is being created; wait for it or cancel it')
    if (!goingBack && this.#openBranch && request.replace !== true)
      throw new LabUsageError('this lab has a branch already; keep or discard it first')
    if (lesson?.isScored && request.unscored !== true)
      throw new LabUsageError('going back or branching leaves this incident unscored; confirm that first')
    const replay: Replay = { abort: new AbortController(), lesson, goingBack, progress: {} }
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

  async #open({ point, label, paused }: BranchRequest, replay: Replay): Promise<void> {
    const { lesson, goingBack } = replay
    const source = this.#current.lab
    const original = this.#originalOf(source)
    const name = this.#nextName
    const { signal } = replay.abort
    const lab = await (lesson ? lesson.replay.bind(lesson) : branchLab)(source, await momentOf(source, point), {
      signal,
      paused: paused === true,
      name,
      trails: this.trails,
      onProgress: (progress) => {
        replay.progress = progress
        this.#notify()
      },
    })
    const split = { splitAt: lab.origin!.moment.time, label: String(label ?? '').slice(0, labelLengthMax) }
    const labs = lesson ?? this.#current
    try {
      await this.#current.exclusive(async () => {
        if (signal.aborted) throw new BranchError('cancelled', 'the replay was cancelled')
        if (!lesson && this.#ownOriginalOf(source) !== original)
          throw new LabUsageError(`lab "${original.state.name}" was closed`)
        // Two labs share their history up to the earliest moment that either was replayed from.
        const { branch } = labs
        const earlier = branch && (goingBack || source === branch) ? this.#splits.get(branch) : undefined
        const shared = earlier && earlier.splitAt < split.splitAt ? earlier : split
        this.#splits.set(goingBack && branch && source !== branch ? branch : lab, shared)
        await (goingBack ? lesson!.replace(lab, split.label) : this.#setBranch(lesson, lab))
      })
    } finally {
      if (labs.branch !== lab && lesson?.original !== lab) await lab.dispose()
    }
  }

  /** The previous branch goes to Recently deleted. If that fails, it keeps running. */
  async #setBranch(lesson: LessonLabs | undefined, next: Lab | undefined): Promise<void> {
    const { branch, own } = this.#current
    if (!lesson && branch) await trashBranch(branch, own)
    await (lesson ?? this.#current).setBranch(next)
  }

  get #nextName(): string {
    const { name } = this.#originalOf(this.#current.lab).state
    return this.#shownLesson() ? name : `${name}-branch`
  }

  get #trailSource(): TrailSource | undefined {
    if (this.#replay || !this.state.allowed) return undefined
    return { lab: this.#current.lab, name: this.#nextName, lesson: this.#shownLesson()?.folders }
  }

  get #openBranch(): Lab | undefined {
    return (this.#shownLesson() ?? this.#current).branch
  }

  #originalOf(lab: Lab): Lab {
    return this.#shownLesson()?.original ?? this.#ownOriginalOf(lab)
  }

  #ownOriginalOf({ options }: Lab): Lab {
    return (options.replay && this.#current.replay) || this.#current.own
  }

  async #change(work: (branch: Lab, lesson: LessonLabs | undefined) => Promise<void> | void): Promise<void> {
    await this.#current.exclusive(async () => work(this.#branch(), this.#shownLesson()))
    this.#notify()
  }

  #branch(): Lab {
    this.#refuseInExam()
    const branch = this.#openBranch
    if (!branch) throw new LabUsageError('this lab has no branch')
    return branch
  }

  #refuseInExam(): void {
    if (!this.state.allowed) throw new LabUsageError('an exam cannot go back or branch')
  }

  #notify(): void {
    for (const listener of this.#listeners) listener()
  }
}

async function momentOf(lab: Lab, point: BranchPoint | undefined): Promise<Moment> {
  if (point?.type === 'now') return currentMoment(lab)
  if (point?.type === 'time' && Number.isFinite(point.time)) return { time: point.time }
  if (point?.type === 'exact' && Number.isFinite(point.time) && Number.isSafeInteger(point.events))
    return { time: point.time, events: point.events }
  if (point?.type === 'command' && Array.isArray(point.rootIds) && point.rootIds.every(Number.isSafeInteger))
    return momentBefore(lab, point.rootIds)
  throw new LabUsageError('a branch starts now, at a time, or before a command')
}

function threadOf({ bridge, state }: Lab, side: string): Bridge {
  if (!bridge || !state.server) throw new LabUsageError(`the ${side} is not running (${state.phase})`)
  return bridge
}
