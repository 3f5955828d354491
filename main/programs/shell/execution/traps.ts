import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { signalNumbers, type Signal } from '../../../node/runtime/processes/signals.ts'
import { ShellExit } from './control-flow.ts'
import type { Interpreter } from './interpreter.ts'

export type Condition = Signal | 'EXIT' | 'ERR'

/** The signals after which bash still runs its EXIT trap. */
const caughtForExit: readonly Signal[] = ['HUP', 'INT', 'TERM', 'USR1', 'USR2', 'ALRM', 'ABRT']

/** A shell's signal handling. Trap actions run between commands. */
export class Traps {
  /** An untrapped signal that ends the shell once its EXIT trap has run. */
  fatal: Signal | undefined
  readonly #shell: Interpreter
  readonly #pending: Signal[] = []
  readonly #waiters = new Set<() => void>()
  #waitsForChild = false
  /** Set when bash receives SIGINT while waiting for a child. It then exits only if the child also dies of SIGINT. */
  #interruptDeferred = false

  constructor(shell: Interpreter) {
    this.#shell = shell
  }

  get hasPending(): boolean {
    return this.#pending.length > 0 || this.fatal !== undefined
  }

  /** Whether any trap has an action. If so, the shell cannot exec its last command. */
  get hasActions(): boolean {
    return [...this.#shell.state.traps.values()].some((action) => action !== '')
  }

  /** The status of a builtin that a signal has interrupted. */
  get interruptedStatus(): number {
    return 128 + signalNumbers[this.fatal ?? this.#pending[0] ?? 'INT']
  }

  /** Sets the process's signal dispositions from the shell's state. Called at startup and after each change. */
  install(): void {
    for (const signal of [...caughtForExit, 'QUIT', 'TSTP'] as const) this.#install(signal)
  }

  /** Sets a trap. An undefined action restores the default. */
  set(condition: Condition, action: string | undefined): void {
    const { state } = this.#shell
    const isSignal = condition !== 'EXIT' && condition !== 'ERR'
    if (isSignal && state.ignoredOnEntry.has(condition) && !state.interactive) return
    state.parentTraps = undefined
    if (action === undefined) state.traps.delete(condition)
    else state.traps.set(condition, action)
    if (!isSignal) return this.install()
    if (action === '') state.ignored.add(condition)
    else state.ignored.delete(condition)
    this.#install(condition)
  }

  #install(signal: Signal): void {
    const { context, state } = this.#shell
    if (state.traps.get(signal)) return context.onSignal(signal, () => this.#receive(signal))
    if (state.ignored.has(signal)) return context.onSignal(signal, 'ignore')
    if (state.interactive && signal === 'INT') return context.onSignal(signal, () => this.#interrupt())
    if (state.interactive && ['TERM', 'QUIT', 'TSTP'].includes(signal)) return context.onSignal(signal, 'ignore')
    const caught =
      state.flavour === 'bash'
        ? (state.traps.has('EXIT') && caughtForExit.includes(signal)) || (signal === 'INT' && this.#waitsForChild)
        : // Catch SIGINT so that Ctrl-C ends `sh -c` even as PID 1.
          signal === 'INT' && state.runsArgument && context.pid === 1
    context.onSignal(signal, caught ? () => this.#terminate(signal) : 'default')
  }

  #receive(signal: Signal): void {
    if (!this.#pending.includes(signal)) this.#pending.push(signal)
    this.#wake()
  }

  #interrupt(): void {
    this.#shell.interrupted = true
    this.#wake()
  }

  #terminate(signal: Signal): void {
    if (signal === 'INT' && this.#waitsForChild && this.#shell.state.flavour === 'bash') this.#interruptDeferred = true
    else {
      this.fatal ??= signal
      this.#wake()
    }
  }

  #wake(): void {
    for (const wake of [...this.#waiters]) wake()
  }

  /** Waits for a promise. Returns undefined if a signal that the shell handles comes first. */
  async interruptible<T>(promise: Promise<T>): Promise<T | undefined> {
    const result = await this.#until(promise, () => this.hasPending || this.#shell.interrupted)
    if (result === undefined && this.#shell.interrupted) await this.#shell.context.stderr.write('\n')
    return result
  }

  #until<T>(promise: Promise<T>, givesUp: () => boolean): Promise<T | undefined> {
    if (givesUp()) return Promise.resolve(undefined)
    return new Promise((resolve, reject) => {
      const wake = (): void => {
        if (givesUp() && this.#waiters.delete(wake)) resolve(undefined)
      }
      this.#waiters.add(wake)
      promise.finally(() => this.#waiters.delete(wake)).then(resolve, reject)
    })
  }

  /** Waits for a foreground process, which trap actions do not interrupt. */
  async waitForChild(child: ProcessContext): Promise<number> {
    this.#waitsForChild = true
    this.#install('INT')
    const status = await this.#until(child.wait(), () => this.fatal !== undefined)
    // Yield, so that a signal sent to both the child and the shell reaches the shell's handler first.
    if (child.endSignal) await this.#shell.context.sleep(0)
    this.#waitsForChild = false
    this.#install('INT')
    if (this.#interruptDeferred && child.endSignal === signalNumbers.INT) this.fatal ??= 'INT'
    this.#interruptDeferred = false
    if (status === undefined || this.fatal) throw new ShellExit(this.interruptedStatus)
    if (this.#shell.state.traps.get('CHLD')) this.#receive('CHLD')
    return status
  }

  async runPending(): Promise<void> {
    if (this.fatal) throw new ShellExit(this.interruptedStatus)
    while (this.#pending.length > 0) {
      const action = this.#shell.state.traps.get(this.#pending.shift()!)
      if (action) await this.#run(action)
    }
  }

  /** Runs the ERR trap after a failed command. Functions inherit the trap only with `set -E`. */
  async runForError(): Promise<void> {
    const { state, position } = this.#shell
    const action = state.traps.get('ERR')
    if (!action || (state.variables.functionDepth > state.errorTrapDepth && !state.options.has('errtrace'))) return
    state.traps.delete('ERR')
    try {
      await this.#run(action, position.line)
    } finally {
      if (!state.traps.has('ERR')) state.traps.set('ERR', action)
    }
  }

  async runForExit(): Promise<void> {
    const { state, trail } = this.#shell
    const action = state.traps.get('EXIT')
    state.traps.delete('EXIT')
    if (!action) return
    const resume = trail.beginExitTrap(state.status)
    await this.#run(action)
    resume()
  }

  async #run(text: string, firstLine = 1): Promise<void> {
    const shell = this.#shell
    const { state, position } = shell
    const { status, pipeStatus, lastArgument } = state
    const outer = state.beforeTrap
    state.beforeTrap = { status, command: outer?.command ?? shell.command }
    try {
      const line = state.flavour === 'ash' ? position.line : firstLine
      await shell.run({ text, kind: 'trap', firstLine: line, file: position.source.file })
      Object.assign(state, { status, pipeStatus, lastArgument })
    } finally {
      state.beforeTrap = outer
    }
  }
}
