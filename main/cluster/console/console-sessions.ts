import type { Mark } from '../../../preload/contract/terminal-marks.ts'
import type { HostSession } from '../../node-commands/host/session.ts'
import { decodeBase64 } from '../../api/machinery/codec/base64.ts'
import type { Cluster } from '../cluster.ts'
import { applyEditorInput, type EditorInput } from './editor-inputs.ts'
import { jumpHostLogin } from './jump-host-login.ts'
import { jumpHostOf } from './jump-host.ts'

/** The label of the recorded inputs of terminals and the editor. */
export const consoleLabel = 'console'

/** Opens a login shell or runs a command on a machine. `id` is unique within one console. */
export interface ConsoleOpen {
  readonly type: 'open'
  readonly id: number
  /** A machine's name or address. '' is the first control-plane node, where terminals start. */
  readonly machine: string
  /** A shell command line. Without this or `argv`, a login shell starts. */
  readonly command?: string
  /** A program and its arguments, without a shell. */
  readonly argv?: readonly string[]
  readonly tty: boolean
  readonly stdin: boolean
  readonly columns?: number
  readonly rows?: number
  readonly term?: string
  /** The window shows the terminal. */
  readonly isInWindow?: boolean
  /** The window draws marks, and Tab's list. An exam has a plain terminal. */
  readonly takesMarks?: boolean
  /** The directory to start in; the home directory if absent or missing. */
  readonly cwd?: string
  /** Exported variables that the login takes over from another shell. */
  readonly variables?: Readonly<Record<string, string>>
  /** Flow control: programs block while this many bytes of terminal output are unacknowledged. */
  readonly windowBytes?: number
}

/** A console input, as plain JSON so that it can be recorded and replayed. */
export type ConsoleInput =
  | ConsoleOpen
  /** Keystrokes or standard input, in base64. */
  | { readonly type: 'input'; readonly id: number; readonly bytes: string }
  | { readonly type: 'end'; readonly id: number }
  | { readonly type: 'resize'; readonly id: number; readonly columns: number; readonly rows: number }
  | { readonly type: 'acknowledge'; readonly id: number; readonly count: number }
  | { readonly type: 'close'; readonly id: number }

/** Receives a session's output and exit code. Called inside events. */
export interface ConsoleListener {
  onOutput(stream: 'stdout' | 'stderr', bytes: Uint8Array, marks?: readonly Mark[]): void
  onExit(exitCode: number, lost: boolean): void
}

const noopListener: ConsoleListener = { onOutput: () => {}, onExit: () => {} }
const encoder = new TextEncoder()

function entersLine(input: ConsoleInput): boolean {
  if (input.type === 'open') return input.command !== undefined || input.argv !== undefined
  return input.type === 'input' && /[\r\n]/.test(atob(input.bytes))
}

/** A console's running sessions. Call every method inside the event of a recorded input. */
export class ConsoleSessions {
  readonly #cluster: Cluster
  readonly #running = new Map<number, HostSession>()
  /** Bytes that each session may still print. */
  readonly #credit = new Map<number, number>()

  constructor(cluster: Cluster) {
    this.#cluster = cluster
  }

  /** Applies an input. A replay passes no listener. */
  apply(input: ConsoleInput | EditorInput, listener: ConsoleListener = noopListener): void {
    if (!('id' in input)) return void applyEditorInput(this.#cluster, input)
    if (entersLine(input)) this.#cluster.observer.log.lineEntered()
    if (input.type === 'open') return this.#open(input, listener)
    const session = this.#running.get(input.id)
    if (input.type === 'input') session?.input(decodeBase64(input.bytes))
    else if (input.type === 'end') session?.endInput()
    else if (input.type === 'resize') session?.resize(input.columns, input.rows)
    else if (input.type === 'acknowledge') this.#addCredit(input.id, input.count)
    else {
      this.#credit.delete(input.id)
      this.#running.delete(input.id)
      session?.close()
    }
  }

  disconnect(): void {
    for (const id of [...this.#running.keys()]) this.apply({ type: 'close', id })
  }

  #addCredit(id: number, bytes: number): void {
    const credit = this.#credit.get(id)
    if (credit === undefined) return
    this.#credit.set(id, credit + bytes)
    this.#running.get(id)?.terminal?.setBlocked(credit + bytes <= 0)
  }

  #open(open: ConsoleOpen, listener: ConsoleListener): void {
    const host =
      open.machine === jumpHostLogin ? jumpHostOf(this.#cluster) : this.#cluster.resolveSshTarget(open.machine)
    if (typeof host === 'string') {
      listener.onOutput('stderr', encoder.encode(`${host}\n`))
      return listener.onExit(255, false)
    }
    let ended = false
    if (open.windowBytes) this.#credit.set(open.id, open.windowBytes)
    const session = host.login(open, {
      onOutput: (stream, bytes, _, marks) => {
        // Marks stay out of the digest, which hashes even an empty write.
        if (marks && bytes.length === 0) return listener.onOutput(stream, bytes, marks)
        this.#cluster.kernel.digest.addBytes(bytes)
        this.#addCredit(open.id, -bytes.length)
        this.#cluster.reconcileEtcdFiles()
        listener.onOutput(stream, bytes, marks)
      },
      onExit: (exitCode, lost) => {
        ended = true
        this.#credit.delete(open.id)
        this.#running.delete(open.id)
        this.#cluster.reconcileEtcdFiles()
        listener.onExit(exitCode, lost)
      },
    })
    if (!ended) this.#running.set(open.id, session)
  }
}
