import type { Mark } from '../../../preload/contract/terminal-marks.ts'
import type { RunningProcess } from '../../kernel/machine.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import { asOutput, NoteOutput } from '../../node/runtime/processes/note-output.ts'
import { nullFile, type OpenFile } from '../../node/runtime/processes/open-file.ts'
import { PidNamespace } from '../../node/runtime/processes/pid-namespace.ts'
import { Pipe } from '../../node/runtime/processes/pipe.ts'
import { Terminal } from '../../node/runtime/processes/terminal.ts'
import { ExecError } from '../../node/runtime/processes/program.ts'
import { untracedVariable } from '../../node/runtime/processes/actor.ts'
import type { Actor } from '../../kernel/sender.ts'
import { monthNames, dayNames } from '../../programs/lib/date-text.ts'
import type { LineStart } from '../../node/runtime/processes/user-commands.ts'
import { CommandCapture } from './finished-commands.ts'
import { hostNamespace } from './host-namespace.ts'
import type { Host } from './host.ts'
import { ignoredPamFiles, pamEnvironment } from './pam-environment.ts'
import { LineReporter } from './line-reports.ts'
import { watchHostname } from './hostname-edits.ts'

export interface LoginOptions {
  /** A command line for the shell. If absent, the shell is interactive. */
  readonly command?: string
  /** A program and its arguments, to run without a shell. */
  readonly argv?: readonly string[]
  readonly tty: boolean
  readonly columns?: number
  readonly rows?: number
  /** The value of TERM. */
  readonly term?: string
  /** The window shows the terminal. */
  readonly isInWindow?: boolean
  /** See `Terminal.takesMarks`. */
  readonly takesMarks?: boolean
  /** The directory to start in; the home directory if absent or missing. */
  readonly cwd?: string
  /** Exported variables that the login takes over from another shell. */
  readonly variables?: Readonly<Record<string, string>>
  /** Whether standard input is open. */
  readonly stdin: boolean
  /** Address of the machine that the login comes from. */
  readonly from?: string
  /** Who logs in. The default is the user. */
  readonly actor?: Actor
  /** The session's view of the node's files. The default is the user's view. */
  readonly files?: FileSystem
}

/** Receives a session's output and exit code. Called inside events. */
export interface SessionListener {
  /** `note` is set if the bytes are a "not simulated" note. */
  onOutput(stream: 'stdout' | 'stderr', bytes: Uint8Array, note?: string, marks?: readonly Mark[]): void
  /** `lost` is true if the machine or its sshd went down before the program exited. */
  onExit(exitCode: number, lost: boolean): void
}

const encoder = new TextEncoder()

/**
 * A login session: an sshd process that owns the terminal, and its children. Call the input methods inside an event.
 */
export class HostSession {
  readonly process: RunningProcess
  readonly processes: PidNamespace
  readonly terminal: Terminal | undefined
  readonly number: number
  readonly #stdin = new Pipe()
  readonly #listener: SessionListener
  readonly #lines: LineReporter | undefined
  readonly #capture: CommandCapture
  readonly #checkHostname: (() => void) | undefined
  #inputOpen = false
  #over = false

  constructor(host: Host, options: LoginOptions, listener: SessionListener) {
    this.#listener = listener
    const { facts } = host
    this.#capture = new CommandCapture(facts.machine, () => this.processes.nextPid)
    this.number = host.processes.nextSession()
    const firstPid = host.processes.reserve(1_000)
    this.process = facts.machine.start(`sshd-${this.number}`, () => ({}))
    const { actor = 'user' } = options
    const isUsers = !options.argv && actor === 'user' && (options.files ?? host.files) === host.files
    if (isUsers) this.#lines = new LineReporter(host, options.command !== undefined && options.from !== undefined)
    if (options.tty)
      this.terminal = new Terminal(
        (bytes, marks) => {
          this.#capture.add(bytes)
          this.#output('stdout', bytes, undefined, marks)
        },
        (group, signal) => this.processes.signalGroup(group, signal),
      )
    this.processes = new PidNamespace({
      ...hostNamespace(host),
      random: this.process.random.secure,
      noteOutput: new NoteOutput((line) => this.#output(...asOutput(line, options.tty)), this.terminal),
      files: () => options.files ?? host.files,
      firstPid,
      session: { actor },
      isShellLogin: !options.argv,
      watcher: this.#lines,
      beyond: { entries: () => host.processes.entries(this.processes), find: (pid) => host.processes.find(pid) },
      onEnd: (code) => this.#end(code, false),
    })
    if (actor === 'user') this.#checkHostname = watchHostname(host, this.processes.noteOutput)
    host.processes.sessions.add(this)
    this.process.scope.onClose(() => {
      host.processes.sessions.delete(this)
      this.#end(255, true)
      this.#endProcesses(host)
    })
    const env = new Map(
      Object.entries({
        HOME: '/root',
        LANG: 'C.UTF-8',
        LOGNAME: 'root',
        MAIL: '/var/mail/root',
        PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
        SHELL: '/bin/bash',
        USER: 'root',
      }),
    )
    // A program that runs without a shell is no login: it is the lab's own script, or comes from a container.
    if (!options.argv) for (const entry of pamEnvironment(host.files)) env.set(...entry)
    for (const entry of Object.entries(options.variables ?? {})) env.set(...entry)
    if (options.from) env.set('SSH_CLIENT', `${options.from} 50022 22`)
    if (actor === 'script') env.set(untracedVariable, '1')
    let files: OpenFile[]
    if (this.terminal) {
      this.terminal.columns = options.columns ?? 80
      this.terminal.rows = options.rows ?? 24
      this.terminal.isInWindow = options.isInWindow ?? false
      this.terminal.takesMarks = options.takesMarks ?? false
      this.terminal.inherited = options.variables ?? {}
      this.terminal.kubeconfigOf = facts.kubeconfigReader?.(options.files ?? host.files)
      this.terminal.onCommandLine = (text) => {
        const event: LineStart = { name: 'line-start', machine: facts.machine.name, text }
        if (actor === 'user') facts.machine.kernel.trace.emit(0, event)
        this.#lines?.start(text)
        this.#capture.begin(text)
      }
      this.terminal.onCommandLineEnd = (status, cwd) => {
        this.#checkHostname?.()
        this.#lines?.end(status, cwd)
        if (!this.#over) this.#capture.end(status)
      }
      env.set('TERM', options.term ?? 'xterm-256color')
      env.set('SSH_TTY', `/dev/pts/${this.number - 1}`)
      files = [this.terminal.file, this.terminal.file, this.terminal.file]
    } else {
      if (options.stdin) {
        this.#stdin.writer.retain()
        this.#inputOpen = true
      }
      files = [options.stdin ? this.#stdin.reader : nullFile, this.#sink('stdout'), this.#sink('stderr')]
    }
    if (options.tty && !options.command && !options.argv) this.#greet(host, options.from)
    const argv = options.argv ?? (options.command === undefined ? ['-bash'] : ['bash', '-c', options.command])
    if (options.command !== undefined) this.#lines?.start(options.command)
    try {
      // The shell is found whatever PATH is. A login shell's argv[0] starts with a dash.
      const first = this.processes.launch(options.argv ?? ['/usr/bin/bash', ...argv.slice(1)], {
        env,
        cwd: startDirectory(host, options.cwd),
        files,
        // Lessons send their files and scripts as arguments.
        isOfAnySize: true,
      })
      if (!options.argv) {
        first.argv = argv
        for (const { feature, instead, manual } of ignoredPamFiles(host.files))
          first.notSimulated(feature, instead, { manual })
      }
      if (this.terminal) this.terminal.foreground = first.group
    } catch (error) {
      if (!(error instanceof ExecError)) throw error
      this.#output('stderr', encoder.encode(`bash: line 1: ${argv[0]}: command not found\n`))
      this.#end(127, false)
    }
  }

  input(bytes: Uint8Array): void {
    if (this.#over) return
    if (this.terminal) this.terminal.input(bytes)
    else if (this.#inputOpen) this.#stdin.push(bytes)
  }

  endInput(): void {
    if (this.#over) return
    if (this.terminal) this.terminal.endInput()
    else if (this.#inputOpen) {
      this.#inputOpen = false
      this.#stdin.writer.release()
    }
  }

  resize(columns: number, rows: number): void {
    if (!this.#over) this.terminal?.resize(columns, rows)
  }

  /** Handles a client disconnect: sends SIGHUP to the session's processes, and ends them. */
  close(): void {
    if (this.#over) return
    this.#over = true
    this.terminal?.hangUp()
    this.process.scope.close()
  }

  /** Only the jobs that ignore SIGHUP, as under nohup, outlive the session. */
  #endProcesses(host: Host): void {
    const kept = new Set<number>()
    for (const process of [...this.processes.living()]) {
      const isImmune = process.ignores('HUP') || /(?:^|\/)nohup$/.test(process.argv[0] ?? '')
      if (!process.isMain && (isImmune || kept.has(process.parentPid))) kept.add(process.pid)
      else process.kill('KILL')
    }
    if (kept.size > 0) host.processes.adopt(this.processes)
  }

  #greet(host: Host, from = '192.168.64.1'): void {
    const { machine } = host.facts
    const last = host.lastLoginAt
    host.lastLoginAt = machine.kernel.now()
    const before = last === undefined ? '' : `Last login: ${loginTime(last)} from ${from}\r\n`
    this.#output(
      'stdout',
      encoder.encode(
        `Linux ${host.state.hostname} 6.1.0-40-amd64 #1 SMP PREEMPT_DYNAMIC Debian 6.1.153-1 (2025-09-20) x86_64\r\n${before}`,
      ),
    )
  }

  #sink(stream: 'stdout' | 'stderr'): OpenFile {
    return { read: () => undefined, write: (bytes) => this.#output(stream, bytes), retain: () => {}, release: () => {} }
  }

  #output(stream: 'stdout' | 'stderr', bytes: Uint8Array, note?: string, marks?: readonly Mark[]): void {
    if (!this.#over) this.#listener.onOutput(stream, bytes.slice(), note, marks)
  }

  #end(exitCode: number, lost: boolean): void {
    if (this.#over) return
    this.#checkHostname?.()
    this.#over = true
    if (!lost) this.#lines?.end(exitCode)
    this.#listener.onExit(exitCode, lost)
    this.process.scope.close()
  }
}

function startDirectory(host: Host, cwd = '/root'): string {
  try {
    return host.files.get(cwd).kind === 'directory' ? cwd : '/root'
  } catch {
    return '/root'
  }
}

function loginTime(time: number): string {
  const date = new Date(time)
  return `${dayNames[date.getUTCDay()]} ${monthNames[date.getUTCMonth()]} ${String(date.getUTCDate()).padStart(2)} ${date.toISOString().slice(11, 19)} ${date.getUTCFullYear()}`
}
