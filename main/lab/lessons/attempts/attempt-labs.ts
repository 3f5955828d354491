import type { Moment } from '../../../../preload/contract/moment.ts'
import { branchLab, type BranchOptions } from '../../branches/branch.ts'
import type { LessonFolders } from '../../branches/branch-lab.ts'
import type { LessonLabs } from '../../branches/lesson-labs.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import type { CurrentLab } from '../../lifecycle/current-lab.ts'
import type { Lab } from '../../lifecycle/lab.ts'
import type { Attempt } from './attempt.ts'
import { NextAttempt } from './next-attempt.ts'
import type { ReturnPoint } from './place-history.ts'

/**
 * The labs of one attempt: the original, and perhaps a branch. Each has a session of its own. Only the one that is shown
 * records progress, and it is the one that Continue opens.
 */
export class AttemptLabs implements LessonLabs {
  /** It is dropped with this attempt's labs. */
  readonly next = new NextAttempt()
  readonly #current: CurrentLab<Lab>
  readonly #replayed = new WeakMap<Lab, { readonly source: Attempt; readonly point: ReturnPoint }>()
  #original: Attempt
  #branch: Attempt | undefined
  #shown: Attempt

  constructor(current: CurrentLab<Lab>, first: Attempt) {
    this.#current = current
    this.#original = this.#shown = first
  }

  /** Undefined once the window has left the lesson. */
  get shown(): Attempt | undefined {
    return this.#current.lab === this.#shown.options.lab ? this.#shown : undefined
  }

  get original(): Lab {
    return this.#original.options.lab
  }

  get branch(): Lab | undefined {
    return this.#branch?.options.lab
  }

  get folders(): LessonFolders {
    return this.#original.options.store
  }

  get isScored(): boolean {
    const { incident } = this.#shown.state
    return incident !== undefined && !incident.unscored && !incident.score
  }

  readonly release = async (): Promise<void> => {
    await Promise.all([this.next.drop(), ...this.#sides.map(({ options }) => this.#current.dispose(options.lab))])
    this.#original.options.store.sweep()
  }

  /** Call before the labs stop. */
  leave(isRestart: boolean): void {
    if (!this.#shown.leave(isRestart)) return
    for (const side of this.#sides) if (side !== this.#shown) side.retire('other-side')
  }

  async replay(from: Lab, moment: Moment, options: BranchOptions): Promise<Lab> {
    const source = this.#sides.find(({ options }) => options.lab === from)!
    const point = source.history.at(moment)
    const lab = await branchLab(from, point.moment, { ...options, lesson: this.folders })
    this.#replayed.set(lab, { source, point })
    return lab
  }

  async setBranch(next: Lab | undefined): Promise<void> {
    const previous = this.#branch
    this.#branch = next && (await this.#attemptIn(next))
    await this.#show(this.#branch ?? this.#original, true)
    await this.#drop(previous)
  }

  async replace(next: Lab, label: string): Promise<void> {
    const { source } = this.#replayed.get(next)!
    const attempt = await this.#attemptIn(next, `You went back${label && ` to ${label}`}. The terminals are new.`)
    if (source === this.#branch) this.#branch = attempt
    else this.#original = attempt
    await this.#show(attempt, false)
    await this.#drop(source)
  }

  async keepBranch(): Promise<void> {
    const previous = this.#original
    this.#original = this.#branch!
    this.#branch = undefined
    await this.#show(this.#original, true)
    await this.#drop(previous)
  }

  show(side: 'branch' | 'original'): Promise<void> {
    return this.#show(side === 'branch' ? this.#branch! : this.#original, true)
  }

  get #sides(): Attempt[] {
    return this.#branch ? [this.#original, this.#branch] : [this.#original]
  }

  async #attemptIn(lab: Lab, note?: string): Promise<Attempt> {
    const { source, point } = this.#replayed.get(lab)!
    if (!this.#sides.includes(source)) throw new LabUsageError('the cluster was discarded during its replay')
    const attempt = source.replayedIn(lab, point, note)
    await attempt.begin(Promise.resolve())
    return attempt
  }

  async #show(next: Attempt, keepsPage: boolean): Promise<void> {
    const previous = this.#shown
    if (next === previous) return
    next.takeOver(previous, keepsPage)
    this.#shown = next
    await this.#current.showHeld(next.options.lab, this.release)
  }

  async #drop(attempt: Attempt | undefined): Promise<void> {
    if (!attempt) return
    await this.#current.dispose(attempt.options.lab)
    // Moves it to Recently deleted, unless the shown lab could not be saved and this is all that can be continued.
    attempt.options.store.sweep()
  }
}
