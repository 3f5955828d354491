import { release } from 'node:os'
import { BridgeError, type Bridge } from '../../../preload/contract/bridge.ts'
import { jumpHost } from '../../../preload/contract/exam.ts'
import type {
  ButtonCommand,
  EnteredCommand,
  TerminalEvent,
  TerminalSession,
  TerminalTarget,
} from '../../../preload/contract/terminal.ts'
import type { ConsoleBridge, ShellPlace } from '../../cluster/console/console-services.ts'
import { jumpHostLogin } from '../../cluster/console/jump-host-login.ts'
import { processTable } from '../host/process-table.ts'
import { notice, type Backend, type BackendListener, type TerminalSize } from './backend.ts'
import { ButtonCommands } from './button-commands.ts'
import { programsOfShell } from './host-programs.ts'
import { openHostPty } from './host-pty.ts'
import type { TerminalPlace } from './host-shell.ts'
import { TerminalOutput } from './output.ts'
import { ScreenMode } from './screen-mode.ts'
import { ShellState } from './shell-state.ts'
import { SimulatedLogin } from './simulated-login.ts'

export const sessionsMax = 32

export interface TerminalOptions {
  readonly idPrefix?: string
  /** Where node logins start; default: the workspace. */
  readonly directory?: string
  /** Every terminal is a login on the jump host, as in an exam. */
  readonly jumpHost?: boolean
  /** The name of the machine that logins go to by default. */
  readonly loginMachine?: () => string | undefined
}

interface Session {
  readonly facts: TerminalSession
  readonly backend: Backend
  readonly output: TerminalOutput
  readonly screen: ScreenMode
  readonly shell: ShellState
  /** The terminals that list it. */
  owner: Terminals
  /** Until then, a shell runs only its start-up files, which hold no work of the user's. */
  hasInput?: true
  /** Shown as soon as no program has the screen. */
  pendingNotice?: string
}

/** The open terminals. A session lives until its program exits or it is closed, whatever windows come and go. */
export class Terminals {
  readonly #place: () => TerminalPlace
  readonly #thread: () => ConsoleBridge | undefined
  readonly #sessions = new Map<string, Session>()
  /** The latest to end: a login can fail before its window listens. */
  readonly #ended = new Map<string, { readonly output: TerminalOutput; readonly exitCode: number }>()
  readonly #starting = new Set<Promise<Backend>>()
  readonly #options: TerminalOptions
  readonly #buttons: ButtonCommands
  #next = 1

  constructor(place: () => TerminalPlace, thread: () => Bridge | undefined, options: TerminalOptions = {}) {
    this.#options = options
    this.#place = place
    this.#thread = thread as unknown as () => ConsoleBridge | undefined
    this.#buttons = new ButtonCommands({
      takeMarks: !options.jumpHost,
      list: () => [...this.#sessions.values()].filter(({ facts }) => facts.target.kind === 'node'),
      defaultMachine: () =>
        options.jumpHost ? jumpHost : titleOf({ kind: 'node', machine: '' }, options.loginMachine?.()),
      // A call fails only if the lab has stopped, which its logins report.
      places: async () =>
        (await this.#thread()
          ?.call('console.places', null)
          .catch(() => undefined)) ?? {},
      open: (machine, { columns, rows }, place) => this.open({ kind: 'node', machine }, columns, rows, place),
      send: (id, keys) => this.#send(id, keys),
      close: (id) => this.close(id),
    })
  }

  /** A node's login starts in `place`, if one is given. */
  async open(target: TerminalTarget, columns: number, rows: number, place?: ShellPlace): Promise<TerminalSession> {
    if (!isTarget(target)) throw invalid('the target must be a shell, a node or a container')
    if (this.#options.jumpHost) {
      if (target.kind !== 'node') throw invalid(`in an exam, terminals open on ${jumpHost}; use ssh from there`)
      target = { kind: 'node', machine: jumpHost }
    }
    if (this.#sessions.size + this.#starting.size >= sessionsMax) {
      throw invalid(`no more than ${sessionsMax} terminals at a time; close one first`)
    }
    const id = `${this.#options.idPrefix ?? 't'}${this.#next++}`
    let session: Session | undefined = undefined
    const output = new TerminalOutput((paused) => session?.backend.setPaused(paused))
    const screen = new ScreenMode()
    const shell = new ShellState()
    const listener: BackendListener = {
      onData: (data, marks) => {
        screen.read(data)
        shell.read(marks)
        output.push(data, marks)
        this.#buttons.changed()
        if (session) showNotice(session)
      },
      onExit: (exitCode) => {
        const owner = session?.owner ?? this
        owner.#sessions.delete(id)
        owner.#ended.set(id, { output, exitCode })
        if (owner.#ended.size > sessionsMax) owner.#ended.delete(owner.#ended.keys().next().value!)
        output.end(exitCode)
        this.#buttons.changed()
      },
    }
    const size = sizeOf(columns, rows)
    let backend: Backend
    if (target.kind === 'shell') {
      const starting = openHostPty(this.#place(), size, listener)
      this.#starting.add(starting)
      try {
        backend = await starting
      } finally {
        this.#starting.delete(starting)
      }
    } else {
      const login = this.#options.jumpHost ? ({ kind: 'node', machine: jumpHostLogin } as const) : target
      backend = new SimulatedLogin(login, this.#thread, size, listener, {
        cwd: place?.directory ?? this.#options.directory,
        variables: place?.variables,
      })
    }
    const facts: TerminalSession = {
      id,
      target,
      title: titleOf(target, this.#options.loginMachine?.()),
      ...hostFacts(backend),
    }
    session = { facts, backend, output, screen, shell, owner: this }
    this.#sessions.set(id, session)
    return facts
  }

  list(): TerminalSession[] {
    return [...this.#sessions.values()].map(({ facts }) => facts)
  }

  write(id: string, data: string): void {
    if (typeof data !== 'string') throw invalid('data must be a string')
    const { shell, screen } = this.#session(id)
    shell.noteKeys(data)
    screen.forgetPrompt()
    this.#send(id, data)
    this.#buttons.changed()
  }

  async enter(command: ButtonCommand): Promise<EnteredCommand> {
    if (!isButtonCommand(command)) throw invalid('a command is text, without control characters unless it runs')
    return this.#buttons.enter(command)
  }

  #send(id: string, data: string): void {
    const session = this.#session(id)
    session.hasInput = true
    session.backend.write(data)
    if (data === '\x03') session.output.interrupt()
  }

  /** Each character of `data` is one byte. */
  writeBinary(id: string, data: string): void {
    if (typeof data !== 'string') throw invalid('data must be a string')
    this.#session(id).backend.write(Buffer.from(data, 'latin1'))
  }

  resize(id: string, columns: number, rows: number): void {
    this.#session(id).backend.resize(sizeOf(columns, rows))
  }

  acknowledge(id: string, viewer: string, characters: number): void {
    if (!Number.isInteger(characters) || characters < 0) throw invalid('characters must be a whole number')
    this.#sessions.get(id)?.output.acknowledge(viewer, characters)
  }

  close(id: string): void {
    void this.#session(id).backend.close()
  }

  /** Emits what was printed so far, then what is printed. */
  listen(id: string, emit: (event: TerminalEvent) => void, end: () => void, viewer?: string): () => void {
    const ended = this.#ended.get(id)
    const stop = (ended ?? this.#session(id)).output.listen((event) => {
      emit(event)
      if (event.type === 'exit') end()
    }, viewer)
    ended?.output.end(ended.exitCode)
    return stop
  }

  /** The programs that closing a "This computer" tab, or all of them, would end, each name once. Never rejects. */
  async hostPrograms(id?: string): Promise<string[]> {
    const sessions = [...this.#sessions.values()].filter(({ facts }) => id === undefined || facts.id === id)
    const shells = sessions.flatMap(({ backend, hasInput }) => (hasInput && backend.hostPid) || [])
    if (shells.length === 0) return []
    const table = await processTable().catch(() => undefined)
    // Without the table, any shell may be busy.
    return table ? [...new Set(shells.flatMap((pid) => programsOfShell(pid, table)))] : ['a shell']
  }

  /**
   * For a change of lab, which a running shell's KUBECONFIG cannot follow. A shell that runs a program stays open, among
   * the terminals of `heir`.
   */
  async closeHostShells(heir: Terminals = this): Promise<void> {
    await Promise.allSettled(this.#starting)
    const shells = [...this.#sessions.values()].filter(({ facts }) => facts.target.kind === 'shell')
    const leave = async (session: Session): Promise<void> => {
      const { id } = session.facts
      const isBusy = (await this.hostPrograms(id)).length > 0
      if (!this.#sessions.has(id)) return
      if (!isBusy) {
        session.output.push(notice('The lab of this shell was closed'))
        return session.backend.close()
      }
      session.pendingNotice = 'The lab of this shell was closed. To use the current lab, open a new tab.'
      showNotice(session)
      this.#sessions.delete(id)
      heir.#sessions.set(id, Object.assign(session, { owner: heir }))
    }
    await Promise.all(shells.map(leave))
  }

  /** Resolves when every pty has exited: quitting earlier can crash node-pty. */
  async closeAll(): Promise<void> {
    await Promise.allSettled(this.#starting)
    await Promise.all([...this.#sessions.values()].map(({ backend }) => backend.close()))
  }

  #session(id: string): Session {
    const session = this.#sessions.get(id)
    if (!session) throw new BridgeError({ code: 'not-found', message: `there is no terminal ${id}` })
    return session
  }
}

function showNotice(session: Session): void {
  if (!session.pendingNotice || session.screen.isTaken) return
  session.output.push(notice(session.pendingNotice))
  delete session.pendingNotice
}

function invalid(message: string): BridgeError {
  return new BridgeError({ code: 'invalid', message })
}

function isButtonCommand({ text, runs, machine = '', lesson }: ButtonCommand): boolean {
  const shown: unknown = lesson ? lesson.shown : []
  const hasTexts =
    Array.isArray(shown) && [text, machine, ...(shown as unknown[])].every((each) => typeof each === 'string')
  return hasTexts && (runs || !/\p{Cc}/u.test(text))
}

function isTarget(target: TerminalTarget | undefined): boolean {
  if (target?.kind === 'node') return typeof target.machine === 'string'
  if (target?.kind !== 'container') return target?.kind === 'shell'
  const words = [target.namespace, target.pod, target.container ?? ''].concat(target.command ?? [])
  return Array.isArray(target.command ?? []) && words.every((word) => typeof word === 'string')
}

function titleOf(target: TerminalTarget, loginMachine = 'controlplane'): string {
  if (target.kind === 'container') return `${target.namespace}/${target.pod}`
  return target.kind === 'node' ? target.machine || loginMachine : 'shell'
}

function hostFacts({ hostPid }: Backend): Pick<TerminalSession, 'hostPid' | 'windowsBuild'> {
  if (hostPid === undefined) return {}
  return process.platform === 'win32' ? { windowsBuild: Number(release().split('.')[2]) } : { hostPid }
}

function sizeOf(columns: number, rows: number): TerminalSize {
  const bounded = (value: number, fallback: number, max: number): number =>
    Number.isInteger(value) && value >= 1 ? Math.min(value, max) : fallback
  return { columns: bounded(columns, 80, 1_000), rows: bounded(rows, 24, 500) }
}
