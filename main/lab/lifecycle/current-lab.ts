import type { LabState } from '../../../preload/contract/lab.ts'

/** What the window can switch to. It need not be stored or simulated. */
export interface Switchable {
  readonly state: LabState
  onChange(listener: (state: LabState) => void): () => void
  /** Takes exclusive resources, or throws. Called before the previous lab is closed. */
  acquire(): void
  /** Reports a failure through `state` as well. */
  start(): Promise<unknown>
  dispose(): Promise<void>
}

interface Temporary<T> {
  readonly lab: T
  readonly release: () => Promise<void>
  readonly unsubscribe: () => void
}

/** The lab that the window shows, with one state stream across switches. */
export class CurrentLab<T extends Switchable> {
  readonly #listeners = new Set<(state: LabState) => void>()
  readonly #ownListeners = new Set<(state: LabState) => void>()
  readonly #onLeave: (lab: T) => Promise<void> | void
  #lab: T
  #temporary: Temporary<T> | undefined
  #branch: T | undefined
  #branchShown = false
  #replay: T | undefined
  #replayShown = false
  #generation = 0
  #unsubscribe: () => void
  #queue: Promise<unknown> = Promise.resolve()
  #closed = false
  #deferred: { readonly start: () => Promise<unknown>; started?: Promise<unknown> } | undefined

  /** `onLeave` closes whatever depends on the outgoing lab. */
  constructor(lab: T, onLeave: (lab: T) => Promise<void> | void) {
    this.#lab = lab
    this.#onLeave = onLeave
    this.#unsubscribe = lab.onChange(() => this.#ownChanged())
  }

  get lab(): T {
    return (
      this.#temporary?.lab ?? ((this.#branchShown && this.#branch) || (this.#replayShown && this.#replay) || this.#lab)
    )
  }

  /** Whether the window shows a lesson's or an exam's lab. */
  get isTemporaryShown(): boolean {
    return this.#temporary !== undefined
  }

  /** A rehearsal's replay. Like a branch, it runs beside the user's lab. */
  get replay(): T | undefined {
    return this.#replay
  }

  /** Runs beside the user's lab, whichever of the two is shown. */
  get branch(): T | undefined {
    return this.#branch
  }

  /** The user's lab, even while a temporary one is shown. */
  get own(): T {
    return this.#lab
  }

  get state(): LabState {
    return {
      ...this.lab.state,
      generation: this.#generation,
      ...(this.#lab.state.ephemeral && { ownIsEphemeral: true }),
    }
  }

  onChange(listener: (state: LabState) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  onOwnChange(listener: (state: LabState) => void): () => void {
    this.#ownListeners.add(listener)
    return () => this.#ownListeners.delete(listener)
  }

  /** Runs changes one at a time. None may wait for readiness: a broken cluster would block its own reset. */
  exclusive(change: (lab: T) => Promise<void>): Promise<void> {
    if (this.#closed) return Promise.reject(new Error('Orrery is shutting down'))
    const done = this.#queue.then(() => change(this.lab))
    this.#queue = done.catch(() => {})
    return done
  }

  /** Call inside `exclusive`. If `next` cannot be acquired, the current lab keeps running. */
  async switchTo(next: T): Promise<void> {
    next.acquire()
    try {
      await this.leave()
    } finally {
      this.#unsubscribe()
      this.#lab = next
      this.#generation++
      this.#unsubscribe = next.onChange(() => this.#ownChanged())
      this.launch()
    }
  }

  /** Like `showHeld`, but also starts `next`. The user's lab keeps running. Call inside `exclusive`. */
  async showTemporary(next: T, release: () => Promise<void>): Promise<void> {
    const previous = this.#setTemporary(next, release)
    this.launch()
    await previous?.()
  }

  /** Shows one of several labs that the caller starts and stops. `release` is called when none of them is shown any
   *  more. Call inside `exclusive`. */
  async showHeld(next: T, release: () => Promise<void>): Promise<void> {
    const previous = this.#setTemporary(next, release)
    this.#emit()
    if (previous !== release) await previous?.()
  }

  /** Shows the user's lab again, if a lab that was shown with `release` still is. Call inside `exclusive`. */
  async closeHeld(release: () => Promise<void>): Promise<void> {
    if (this.#temporary?.release === release) await this.closeTemporary()
  }

  /** Discards the temporary lab and shows the user's again. Call inside `exclusive`. */
  async closeTemporary(): Promise<void> {
    if (!this.#temporary) return
    void this.startOwn()
    const release = this.#setTemporary()
    this.#emit()
    await release?.()
  }

  /** Shows `next`, which is running, or else the user's lab. Disposes the previous branch. Call inside `exclusive`. */
  async setBranch(next: T | undefined): Promise<void> {
    const previous = this.#branch
    if (previous === next) return
    next?.onChange(() => this.lab === next && this.#emit())
    this.#changeShown(() => {
      this.#branch = next
      this.#branchShown = next !== undefined
    })
    if (previous) await this.dispose(previous)
  }

  /** Shows the branch or its original; both keep running. Call inside `exclusive`. */
  showBranch(shown: boolean, ofReplay = false): void {
    this.#changeShown(() => {
      this.#branchShown = shown
      this.#replayShown = ofReplay
    })
  }

  /** Like `setBranch`, for a replay. */
  async setReplay(next: T | undefined): Promise<void> {
    const previous = this.#replay
    if (previous === next) return
    next?.onChange(() => this.lab === next && this.#emit())
    this.#changeShown(() => {
      this.#replay = next
      this.#replayShown = next !== undefined
      if (next) this.#branchShown = false
    })
    if (previous) await this.dispose(previous)
  }

  /** Shows the replay or the user's lab, and not the branch. Call inside `exclusive`. */
  showReplay(shown: boolean): void {
    this.showBranch(false, shown)
  }

  /** Starts the lab without waiting for it. */
  launch(): void {
    this.lab.start().catch(() => {})
  }

  /** Leaves the user's lab unstarted until `startOwn`, or until a temporary lab in front of it closes. */
  deferOwn(start: () => Promise<unknown>): void {
    this.#deferred = { start }
  }

  /** Whether the user's lab waits for `startOwn`, or is still in the start that this began. */
  get isOwnDeferred(): boolean {
    return this.#deferred !== undefined
  }

  /** Resolves when a deferred start has ended, even in failure; otherwise at once. */
  async startOwn(): Promise<void> {
    const deferred = this.#deferred
    if (!deferred || this.#closed) return
    await (deferred.started ??= deferred.start().catch(() => {}))
    this.#deferred = undefined
  }

  async leave(): Promise<void> {
    this.#deferred = undefined
    await this.closeTemporary()
    await this.setBranch(undefined)
    await this.setReplay(undefined)
    await this.dispose(this.#lab)
  }

  /** Resolves when the lab is ready or degraded; rejects if it fails or is stopped first. */
  ready(): Promise<LabState> {
    return new Promise((resolve, reject) => {
      const check = (state: LabState): void => {
        if (state.phase === 'starting') return
        unsubscribe()
        if (state.phase === 'ready' || state.phase === 'degraded') resolve(state)
        else reject(new Error(state.failure ?? 'the lab was stopped before it was ready'))
      }
      const unsubscribe = this.onChange(check)
      check(this.state)
    })
  }

  async close(): Promise<void> {
    this.#closed = true
    await this.#queue
    await this.leave()
  }

  /** Closes what depends on a lab, and then the lab. */
  async dispose(lab: T): Promise<void> {
    await this.#onLeave(lab)
    await lab.dispose()
  }

  /** Returns how to release the previous one. */
  #setTemporary(lab?: T, release?: () => Promise<void>): (() => Promise<void>) | undefined {
    const previous = this.#temporary
    previous?.unsubscribe()
    this.#temporary = lab && release && { lab, release, unsubscribe: lab.onChange(() => this.#emit()) }
    this.#generation++
    return previous?.release
  }

  #changeShown(change: () => void): void {
    const before = this.lab
    change()
    if (this.lab !== before) this.#generation++
    this.#emit()
  }

  #ownChanged(): void {
    for (const listener of this.#ownListeners) listener(this.#lab.state)
    if (this.lab === this.#lab) this.#emit()
  }

  #emit(): void {
    for (const listener of this.#listeners) listener(this.state)
  }
}
