import type { OpenReplay, ReplayState } from '../../../preload/contract/rehearsal-window.ts'
import { passwordsNote, type ReplayFile } from '../../../preload/contract/replay-file.ts'
import type { BranchController } from '../branches/controller.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab } from '../lifecycle/lab.ts'
import type { FoundMoment } from './replay-lab.ts'

/** A replay to open. Without `moment` it comes from a file, and the moment is found first. */
export interface ReplaySource {
  readonly file: ReplayFile
  readonly moment?: FoundMoment
}

interface Opening {
  readonly abort: AbortController
  fraction?: number
  done?: Promise<unknown>
}

/** The window's replay of a rehearsal's run: opens, shows and closes it. */
export class ReplayController {
  readonly #current: CurrentLab<Lab>
  readonly #branches: BranchController
  readonly #listeners = new Set<() => void>()
  readonly #facts = new WeakMap<Lab, Omit<OpenReplay, 'shown' | 'branched'>>()
  #opening: Opening | undefined
  #lastId = 0
  #failure: string | undefined

  constructor(current: CurrentLab<Lab>, branches: BranchController) {
    this.#current = current
    this.#branches = branches
    current.onChange(() => this.#notify())
  }

  get state(): ReplayState {
    const { lab, replay } = this.#current
    return {
      replay: replay && { ...this.#facts.get(replay)!, shown: lab === replay, branched: this.#isBranched },
      opening: this.#opening && { fraction: this.#opening.fraction },
      failure: this.#failure,
    }
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Resolves with whether the replay is shown. It replaces one that is open or opening. A failure goes to `state`. */
  async open(read: () => ReplaySource | Promise<ReplaySource>): Promise<boolean> {
    const previous = this.#opening
    const opening: Opening = { abort: new AbortController() }
    previous?.abort.abort()
    this.#opening = opening
    this.#failure = undefined
    this.#notify()
    try {
      opening.done = (async () => {
        await previous?.done?.catch(() => {})
        this.#refuseUnlessFree()
        await this.#open(await read(), opening)
      })()
      await opening.done
      return true
    } catch (error) {
      if (!opening.abort.signal.aborted) this.#failure = (error as Error).message
      return false
    } finally {
      if (this.#opening === opening) this.#opening = undefined
      this.#notify()
    }
  }

  /** Resolves when the lab that was opening has ended and its files are gone. */
  async cancel(): Promise<void> {
    this.#failure = undefined
    this.#opening?.abort.abort()
    await this.#opening?.done?.catch(() => {})
    this.#notify()
  }

  show(shown: boolean): Promise<void> {
    return this.#change(() => this.#current.showReplay(shown))
  }

  async close(): Promise<void> {
    await this.#branches.cancel()
    await this.#change(async () => {
      const branch = this.#isBranched && this.#current.branch
      if (branch && this.#current.lab === branch) this.#current.showReplay(false)
      if (branch) await this.#current.setBranch(undefined)
      await this.#current.setReplay(undefined)
    })
  }

  get #isBranched(): boolean {
    return this.#current.branch?.options.replay === true
  }

  async #open({ file, moment: known }: ReplaySource, opening: Opening): Promise<void> {
    const { signal } = opening.abort
    const { options, state } = this.#current.own
    const { findMoment, replayLab } = await import('./replay-lab.ts')
    const { pauseAtMs, ...moment } =
      known ?? (await findMoment(file, { product: options.product, release: state.version, signal }))
    signal.throwIfAborted()
    const lab = replayLab(file, options)
    try {
      await new Promise((resolve, reject) => {
        signal.addEventListener('abort', () => reject(new Error('the replay was cancelled')))
        const onProgress = ({ fraction }: { fraction: number }): void => {
          opening.fraction = fraction
          this.#notify()
        }
        lab.startAsReplay({ run: file.run, pauseAtMs }, onProgress).then(resolve, reject)
      })
      this.#facts.set(lab, {
        id: ++this.#lastId,
        workload: file.workload,
        finding: file.finding,
        scenario: file.run.scenario,
        seed: file.run.seed,
        moment: { ...moment, time: lab.origin!.moment.time },
        warning: passwordsNote(file),
      })
      await this.#current.exclusive(async () => {
        signal.throwIfAborted()
        this.#refuseUnlessFree()
        await this.#current.setReplay(lab)
      })
    } finally {
      if (this.#current.replay !== lab) await lab.dispose()
    }
  }

  #change(work: () => Promise<void> | void): Promise<void> {
    return this.#current.exclusive(async () => {
      this.#refuseInLesson()
      if (!this.#current.replay) throw new LabUsageError('no replay is open')
      await work()
    })
  }

  #refuseUnlessFree(): void {
    this.#refuseInLesson()
    if (this.#isBranched) throw new LabUsageError('the open replay has a branch; discard it first')
    if (this.#branches.state.replay) throw new LabUsageError('a branch is being created; wait for it or cancel it')
  }

  #refuseInLesson(): void {
    if (this.#current.isTemporaryShown) throw new LabUsageError('replays are not available in a lesson or an exam')
  }

  #notify(): void {
    for (const listener of this.#listeners) listener()
  }
}
