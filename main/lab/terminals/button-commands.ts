import { isDeepStrictEqual } from 'node:util'
import { BridgeError } from '../../../preload/contract/bridge.ts'
import type { ShellPlace } from '../../../preload/contract/shell-place.ts'
import type { ButtonCommand, EnteredCommand, TerminalSession } from '../../../preload/contract/terminal.ts'
import type { ScreenMode } from './screen-mode.ts'
import { interruptKey, type OpenShell, type ShellState } from './shell-state.ts'

/** Most commands end this soon, so the next click waits for them and keeps its order and its terminal. */
export const settleMs = 2_000
/** How long a command waits for a login's first prompt, as in a lab that starts. */
export const loginMs = 60_000
const needsKubeconfig = /^\s*(?:kubectl|k|helm)\s/

/** A terminal on a node. */
export interface Login {
  readonly facts: TerminalSession
  readonly shell: ShellState
  readonly screen: ScreenMode
  readonly backend: { readonly isLost?: boolean }
}

export interface Logins {
  readonly takeMarks: boolean
  list(): readonly Login[]
  /** The name of the machine that '' stands for. */
  defaultMachine(): string
  open(machine: string, command: ButtonCommand, place: ShellPlace | undefined): Promise<TerminalSession>
  send(id: string, keys: string): void
  close(id: string): void
}

/** Where a command belongs. */
interface Destination {
  readonly machine: string
  /** That of the shell which the user works in, so that a command means the same in another terminal. */
  readonly place: ShellPlace | undefined
}

const unavailable = (message: string): BridgeError => new BridgeError({ code: 'unavailable', message })

/** Gives a button's command to a free prompt on the right node: the active terminal's, another one's, or a new one's. */
export class ButtonCommands {
  readonly #logins: Logins
  readonly #waiters = new Set<() => void>()
  /** What the lesson's buttons have run. */
  readonly #lessonCommands = new Set<string>()

  constructor(logins: Logins) {
    this.#logins = logins
  }

  /** Call it when a login has printed, got keys or ended. */
  changed(): void {
    for (const wake of this.#waiters) wake()
  }

  async enter(command: ButtonCommand): Promise<EnteredCommand> {
    const deadline = performance.now() + loginMs
    let mayInterrupt = command.lesson?.interrupts === true
    let opened: string | undefined
    for (;;) {
      const logins = this.#logins.list()
      const active = logins.find(({ facts }) => facts.id === command.activeId)
      if (mayInterrupt && active && this.#runsLessons(active, command)) {
        mayInterrupt = false
        active.shell.noteKeys(interruptKey)
        this.#logins.send(active.facts.id, interruptKey)
      }
      const destination = this.#destinationOf(command, active)
      const others = logins.filter((login) => login !== active && !command.staysInActive)
      const candidates = [
        ...(active ? [active] : []),
        ...others.filter((login) => login.facts.id === opened || this.#isLike(login, destination)),
      ]
      const next = this.#choose(candidates, command, destination, deadline)
      if (typeof next === 'object') return this.#give(next, command, destination)
      if (next !== undefined) await this.#change(next)
      else if (command.staysInActive) throw unavailable('The open terminal is not at a node’s empty prompt.')
      else if (opened !== undefined || candidates.some((login) => this.#isLostAt(login, destination))) {
        if (logins.some(({ facts }) => facts.id === opened)) this.#logins.close(opened!)
        throw unavailable(`No terminal could log in to ${destination.machine}. Check that the node is powered on.`)
      } else {
        const machine = destination.machine === this.#logins.defaultMachine() ? '' : destination.machine
        opened = (await this.#logins.open(machine, command, destination.place)).id
      }
    }
  }

  /** Returns the first login that is free, or how many ms to wait for one before it that soon may be. */
  #choose(
    candidates: readonly Login[],
    command: ButtonCommand,
    destination: Destination,
    deadline: number,
  ): Login | number | undefined {
    for (const login of candidates) {
      if (login.backend.isLost) continue
      const isThere = this.#machineOf(login) === destination.machine
      if (isThere && this.#isFree(login, command)) return login
      const { shells, submittedAt = -Infinity, hasTyped } = login.shell
      const isStarting =
        isThere && !hasTyped && (this.#logins.takeMarks ? shells.length === 0 : !login.screen.hasPrompted)
      // A login on another machine may be running `exit`.
      const isSettling = !login.shell.isEmpty
      const until = isStarting ? deadline : isSettling ? Math.min(deadline, submittedAt + settleMs) : 0
      if (until > performance.now()) return until - performance.now()
    }
    return undefined
  }

  #isFree(login: Login, command: ButtonCommand): boolean {
    const { shell, screen } = login
    if (shell.isEmpty || (shell.holdsOffer && !command.staysInActive)) return true
    // An exam's shell sends no marks. Nor does a container's, which only a lesson that has opened it goes on in.
    const isUnmarked = !this.#logins.takeMarks || this.#runsLessons(login, command)
    return isUnmarked && screen.endsInPrompt && !shell.hasTyped
  }

  #destinationOf(command: ButtonCommand, active: Login | undefined): Destination {
    const shells = active?.shell.shells ?? []
    let machine = (command.machine ?? (active && this.#machineOf(active))) || this.#logins.defaultMachine()
    // A lesson goes on in the shell that its own `ssh` has opened, but kubectl does not work on every node.
    for (const [depth, inner] of shells.slice(1).entries()) {
      if (!this.#isLessons(shells[depth]!, command)) break
      if (inner.place?.kubeconfig || !needsKubeconfig.test(command.text)) machine = inner.machine
    }
    return { machine, place: shells.findLast((shell) => shell.machine === machine)?.place }
  }

  #isLike(login: Login, { machine, place }: Destination): boolean {
    if (this.#machineOf(login) !== machine) return false
    const own = login.shell.shells.at(-1)?.place
    return !own || !place || (own.directory === place.directory && isDeepStrictEqual(own.variables, place.variables))
  }

  #isLostAt(login: Login, { machine }: Destination): boolean {
    return login.backend.isLost === true && this.#machineOf(login) === machine
  }

  #machineOf({ facts, shell }: Login): string {
    return shell.shells.at(-1)?.machine ?? facts.title
  }

  #runsLessons({ shell }: Login, command: ButtonCommand): boolean {
    const innermost = shell.shells.at(-1)
    return innermost !== undefined && this.#isLessons(innermost, command)
  }

  /** Whether a shell runs a line of the lesson, clicked or typed, and not one of the user's own. */
  #isLessons({ running }: OpenShell, { lesson }: ButtonCommand): boolean {
    if (!lesson || running === undefined) return false
    const asLines = (text: string): string => `\n${text}\n`.replace(/\s*\n\s*/g, '\n')
    return [...this.#lessonCommands, ...lesson.shown].some((text) => asLines(text).includes(asLines(running)))
  }

  #give({ facts, shell, screen }: Login, command: ButtonCommand, { machine }: Destination): EnteredCommand {
    if (command.lesson) this.#lessonCommands.add(command.text)
    screen.forgetPrompt()
    // A tab would ask for completion.
    this.#logins.send(facts.id, shell.enter(command.text.replace(/[^\P{Cc}\n]/gu, ' '), command.runs))
    return { session: facts, machine }
  }

  #change(limitMs: number): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        clearTimeout(timer)
        this.#waiters.delete(wake)
        resolve()
      }
      const timer = setTimeout(wake, Math.ceil(limitMs)).unref()
      this.#waiters.add(wake)
    })
  }
}
