import { isDeepStrictEqual } from 'node:util'
import { BridgeError } from '../../../preload/contract/bridge.ts'
import type { ButtonCommand, EnteredCommand, TerminalSession } from '../../../preload/contract/terminal.ts'
import type { ShellPlace, ShellPlaces } from '../../cluster/console/console-services.ts'
import { entersContainer, isAmong, isEndless, namesUsedBy, needsKubeconfig } from './command-text.ts'
import type { ScreenMode } from './screen-mode.ts'
import { interruptKey, type ShellState } from './shell-state.ts'

/** Most commands end this soon, so the next click waits for them and keeps its order and its terminal. */
export const settleMs = 2_000
/** How long a command waits for a login's first prompt, as in a lab that starts, or for a lesson's previous command. */
export const waitMs = 60_000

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
  places(): Promise<ShellPlaces>
  open(machine: string, command: ButtonCommand, place: ShellPlace | undefined): Promise<TerminalSession>
  send(id: string, keys: string): void
  close(id: string): void
}

/** Where a command belongs. */
interface Destination {
  readonly machine: string
  /** That of the shell which the user works in, so that a command means the same in another terminal. */
  readonly place: ShellPlace | undefined
  /** The variables, aliases and functions that the command uses, and that a new terminal would lack. */
  readonly needs: readonly string[]
}

const unavailable = (message: string): BridgeError => new BridgeError({ code: 'unavailable', message })

/** Whether one of a login's shells, by default the innermost, runs a line of the lesson, clicked or typed. */
function runsLessons({ shells, lessonCommands }: ShellState, { lesson }: ButtonCommand, depth = -1): boolean {
  const running = shells.at(depth)?.running
  return lesson !== undefined && running !== undefined && isAmong([...lessonCommands, ...lesson.shown], running)
}

const hasName = ({ shell }: Login, name: string, machine: string, places: ShellPlaces): boolean =>
  shell.shells.some((each) => each.machine === machine && places[each.id]?.names.includes(name))

/** Gives a button's command to a free prompt on the right node: the active terminal's, another one's, or a new one's. */
export class ButtonCommands {
  readonly #logins: Logins
  readonly #waiters = new Set<() => void>()
  /** For a login that took a lesson's command in place of another, that other one. */
  readonly #origins = new WeakMap<ShellState, ShellState>()

  constructor(logins: Logins) {
    this.#logins = logins
  }

  /** Call it when a login has printed, got keys or ended. */
  changed(): void {
    for (const wake of this.#waiters) wake()
  }

  async enter(command: ButtonCommand): Promise<EnteredCommand> {
    if (command.lesson && !command.lesson.interrupts) await this.#followLesson(command)
    const deadline = performance.now() + waitMs
    let mayInterrupt = command.lesson?.interrupts === true
    let opened: string | undefined
    for (;;) {
      const places = this.#logins.list().some(({ shell }) => shell.shells.length > 0) ? await this.#logins.places() : {}
      const logins = this.#logins.list()
      const active = this.#activeOf(command)
      if (mayInterrupt && active && runsLessons(active.shell, command)) {
        mayInterrupt = false
        active.shell.noteKeys(interruptKey)
        this.#logins.send(active.facts.id, interruptKey)
      }
      const leader = active && this.#leaderOf(active.shell, command)
      const destination = this.#destinationOf(command, leader, places)
      const others = logins.filter((login) => login !== active && !command.staysInActive)
      const candidates = [...(active ? [active] : []), ...others].filter((login) =>
        destination.needs.length > 0
          ? destination.needs.every((name) => hasName(login, name, destination.machine, places))
          : login === active || login.facts.id === opened || this.#isLike(login, destination, places),
      )
      const next = this.#choose(candidates, command, destination, deadline)
      if (typeof next === 'object') return this.#give(next, command, destination, leader)
      if (next !== undefined) await this.#change(next)
      else if (command.staysInActive) throw unavailable('The open terminal is not at a node’s empty prompt.')
      else if (destination.needs.length > 0)
        throw unavailable(
          `The command needs ${destination.needs.join(' and ')} from a terminal that is busy. Return that terminal to an empty prompt, and click again.`,
        )
      else if (opened !== undefined || candidates.some((login) => this.#isLostAt(login, destination))) {
        if (logins.some(({ facts }) => facts.id === opened)) this.#logins.close(opened!)
        throw unavailable(`No terminal could log in to ${destination.machine}. Check that the node is powered on.`)
      } else {
        const machine = destination.machine === this.#logins.defaultMachine() ? '' : destination.machine
        opened = (await this.#logins.open(machine, command, destination.place)).id
      }
    }
  }

  #activeOf({ activeId }: ButtonCommand): Login | undefined {
    return this.#logins.list().find(({ facts }) => facts.id === activeId)
  }

  /** Waits until the lesson's previous command has ended, since the next one builds on it. Any key ends the wait. */
  async #followLesson(command: ButtonCommand): Promise<void> {
    const login = this.#activeOf(command)
    if (!login) return
    const { inputs } = login.shell
    const deadline = performance.now() + waitMs
    while (this.#isBusyWithLesson(login, command)) {
      const leftMs = login.shell.hasTyped ? 0 : deadline - performance.now()
      if (leftMs > 0) await this.#change(leftMs)
      if (leftMs <= 0 || login.shell.inputs !== inputs || !this.#activeOf(command))
        throw unavailable('The lesson’s previous command had not ended. Click again when the prompt is back.')
    }
  }

  #isBusyWithLesson(login: Login, command: ButtonCommand): boolean {
    const { shell, screen } = login
    const running = shell.shells.at(-1)?.running
    if (running === undefined) return shell.hasLinesAhead
    if (!runsLessons(shell, command) || this.#isFree(login, command)) return false
    // No other terminal is in that container.
    return entersContainer(running) || !(screen.isTaken || isEndless(running))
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
    const isUnmarked = !this.#logins.takeMarks || runsLessons(shell, command)
    return isUnmarked && screen.endsInPrompt && !shell.hasTyped
  }

  /** Finds the login whose shells say where a command belongs. A change of tab does not end the `ssh` of a page. */
  #leaderOf(active: ShellState, { lesson }: ButtonCommand): ShellState {
    const origin = this.#origins.get(active)
    if (!lesson || !origin || origin.shells.length < 2 || active.shells.length > 1) return active
    return isAmong(lesson.shown, origin.shells[0]?.running ?? '') ? origin : active
  }

  #destinationOf(command: ButtonCommand, leader: ShellState | undefined, places: ShellPlaces): Destination {
    const active = this.#activeOf(command)
    const shells = leader?.shells ?? []
    let machine = (command.machine ?? (active && this.#machineOf(active))) || this.#logins.defaultMachine()
    // A lesson goes on in the shell that its own `ssh` has opened, but kubectl does not work on every node.
    for (const [depth, inner] of shells.slice(1).entries()) {
      if (!leader || !runsLessons(leader, command, depth)) break
      if (inner.hasKubeconfig || !needsKubeconfig(command.text)) machine = inner.machine
    }
    const place = places[shells.findLast((shell) => shell.machine === machine)?.id ?? '']
    const isExported = (name: string): boolean => name[0] === '$' && place?.variables[name.slice(1)] !== undefined
    const needs = [...new Set(command.staysInActive ? [] : namesUsedBy(command.text))].filter(
      (name) => !isExported(name) && this.#logins.list().some((login) => hasName(login, name, machine, places)),
    )
    return { machine, place, needs }
  }

  #isLike(login: Login, { machine, place }: Destination, places: ShellPlaces): boolean {
    if (this.#machineOf(login) !== machine) return false
    const own = places[login.shell.shells.at(-1)?.id ?? '']
    return !own || !place || (own.directory === place.directory && isDeepStrictEqual(own.variables, place.variables))
  }

  #isLostAt(login: Login, { machine }: Destination): boolean {
    return login.backend.isLost === true && this.#machineOf(login) === machine
  }

  #machineOf({ facts, shell }: Login): string {
    return shell.shells.at(-1)?.machine ?? facts.title
  }

  #give(
    { facts, shell, screen }: Login,
    command: ButtonCommand,
    { machine }: Destination,
    leader: ShellState | undefined,
  ): EnteredCommand {
    if (command.lesson) shell.lessonCommands.add(command.text)
    if (command.lesson && leader && leader !== shell) this.#origins.set(shell, leader)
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
