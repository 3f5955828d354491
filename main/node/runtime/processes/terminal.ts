import type { ShellKubeconfig } from '../../../../preload/contract/shell-kubeconfig.ts'
import type { Mark, Moment } from '../../../../preload/contract/terminal-marks.ts'
import type { OpenFile, Reader } from './open-file.ts'
import type { Signal } from './signals.ts'

const erase = 0x7f
const backspace = 0x08
const killLine = 0x15
const eraseWord = 0x17
const signalKeys: Readonly<Record<number, Signal>> = { 0x03: 'INT', 0x1a: 'TSTP', 0x1c: 'QUIT' }
const endOfFile = 0x04

/** The offsets of `marks` count in the text as it was written, before CR was put in front of each LF. */
type TerminalOutput = (bytes: Uint8Array, marks?: readonly Mark[]) => void

export type KubeconfigReader = (variables: ReadonlyMap<string, string>, cwd: string) => ShellKubeconfig | undefined

/**
 * A pseudo-terminal and its line discipline. Cooked mode has echo, line editing and signal keys. Raw mode has none of
 * them.
 */
export class Terminal {
  columns = 80
  rows = 24
  /** Set by line editors while they read. Disables echo, line buffering and signal keys. */
  raw = false
  /** Set if the window shows it. Bash then colours its prompt and brackets pastes, which a script would trip over. */
  isInWindow = false
  /** Set if the window draws marks, and Tab's list. It is a recorded input, because it changes what keys do. */
  takesMarks = false
  /** False while a secret is typed. */
  echo = true
  /** The process group that receives keyboard signals and SIGHUP. */
  foreground = 0
  /** How many times the user has typed. */
  inputs = 0
  /** The user's attach sessions, if this is a container's own terminal. */
  readonly attachedUsers = new Set<object>()
  /** The line that a shell on this terminal ran last. */
  commandLine: { readonly text: string } | undefined
  /** Called by a shell before it runs a command line. */
  onCommandLine: ((text: string) => void) | undefined
  /** Called by a shell after it has run a command line. */
  onCommandLineEnd: ((status: number, cwd: string) => void) | undefined
  /** The exported variables that its login took over from another shell. */
  inherited: Readonly<Record<string, string>> = {}
  /** Tells a shell, for its prompt's mark, what kubectl would find. */
  kubeconfigOf: KubeconfigReader | undefined
  readonly file: OpenFile
  readonly #output: TerminalOutput
  readonly #signalGroup: (group: number, signal: Signal) => void
  readonly #ready: (Uint8Array | undefined)[] = []
  #line: number[] = []
  #waiting: (() => void)[] = []
  #blocked: Promise<void> | undefined
  #unblock: (() => void) | undefined
  #hungUp = false
  #references = 0

  constructor(output: TerminalOutput, signalGroup: (group: number, signal: Signal) => void) {
    this.#output = output
    this.#signalGroup = signalGroup
    this.file = {
      terminal: this,
      writeCostMs: 0.02,
      byteCostMs: 1 / 1_000,
      read: (limit, reader) => this.#read(limit, reader),
      write: (bytes, marks) => {
        if (!this.#hungUp) this.#output(withCarriageReturns(bytes), this.takesMarks ? marks : undefined)
        return this.#blocked
      },
      retain: () => {
        this.#references++
      },
      release: () => {
        this.#references--
      },
    }
  }

  /** Marks the present point of the output. It takes no time. */
  mark(moment: Moment): void {
    if (this.takesMarks) void this.file.write(new Uint8Array(0), [[0, 0, moment]])
  }

  /** Handles keyboard input. */
  input(bytes: Uint8Array): void {
    if (this.#hungUp) return
    this.inputs++
    if (this.raw) {
      this.#releaseLine()
      this.#offer(bytes)
      return
    }
    for (const byte of bytes) this.#key(byte === 0x0d ? 0x0a : byte)
  }

  /** Flow control: while blocked, a program that writes waits. */
  setBlocked(blocked: boolean): void {
    if (blocked) this.#blocked ??= new Promise((resolve) => (this.#unblock = resolve))
    else {
      this.#unblock?.()
      this.#blocked = undefined
    }
  }

  resize(columns: number, rows: number): void {
    if (columns === this.columns && rows === this.rows) return
    this.columns = columns
    this.rows = rows
    if (this.foreground !== 0) this.#signalGroup(this.foreground, 'WINCH')
  }

  /** The client disconnected: readers get EOF, and the foreground group gets SIGHUP. */
  hangUp(): void {
    if (this.#hungUp) return
    this.#hungUp = true
    this.setBlocked(false)
    if (this.foreground !== 0) this.#signalGroup(this.foreground, 'HUP')
    this.#wake()
  }

  /** Signals EOF to readers. Output still works. */
  endInput(): void {
    this.#offer(undefined)
  }

  #key(byte: number): void {
    const signal = signalKeys[byte]
    if (signal) {
      this.#line = []
      this.#echo(`^${String.fromCharCode(byte + 0x40)}`)
      if (this.foreground !== 0) this.#signalGroup(this.foreground, signal)
    } else if (byte === endOfFile) {
      this.#offer(this.#line.length > 0 ? Uint8Array.from(this.#line) : undefined)
      this.#line = []
    } else if (byte === erase || byte === backspace) {
      if (this.#eraseOne()) this.#echo('\b \b')
    } else if (byte === killLine) {
      while (this.#eraseOne()) this.#echo('\b \b')
    } else if (byte === eraseWord) {
      while (this.#line.at(-1) === 0x20 && this.#eraseOne()) this.#echo('\b \b')
      while (this.#line.length > 0 && this.#line.at(-1) !== 0x20 && this.#eraseOne()) this.#echo('\b \b')
    } else if (byte === 0x0a) {
      this.#line.push(byte)
      this.#output(Uint8Array.of(0x0d, 0x0a))
      this.#offer(Uint8Array.from(this.#line))
      this.#line = []
    } else {
      this.#line.push(byte)
      if (byte < 0x20 && byte !== 0x09) this.#echo(`^${String.fromCharCode(byte + 0x40)}`)
      else if (this.echo) this.#output(Uint8Array.of(byte))
    }
  }

  /** Erases the last UTF-8 character of the line. */
  #eraseOne(): boolean {
    if (this.#line.length === 0) return false
    while ((this.#line.at(-1)! & 0xc0) === 0x80) this.#line.pop()
    this.#line.pop()
    return true
  }

  #echo(text: string): void {
    if (!this.echo) return
    this.#output(new TextEncoder().encode(text))
  }

  #offer(bytes: Uint8Array | undefined): void {
    this.#ready.push(bytes)
    this.#wake()
  }

  /** Makes a line that was started before the switch to raw mode readable. */
  #releaseLine(): void {
    if (this.#line.length > 0) this.#ready.push(Uint8Array.from(this.#line.splice(0)))
  }

  #wake(): void {
    for (const wake of this.#waiting.splice(0)) wake()
  }

  async #read(limit = Infinity, reader?: Reader): Promise<Uint8Array | undefined> {
    if (this.raw) this.#releaseLine()
    for (;;) {
      // Input typed after a program was interrupted or stopped is left for the next reader.
      if (reader?.ended) return undefined
      const turn = reader?.awaitTerminal?.(this)
      if (turn) await turn
      else if (this.#ready.length > 0) break
      else if (this.#hungUp) return undefined
      else await new Promise<void>((resolve) => this.#waiting.push(resolve))
    }
    const first = this.#ready[0]
    if (first && first.length > limit) {
      this.#ready[0] = first.subarray(limit)
      return first.subarray(0, limit)
    }
    this.#ready.shift()
    return first
  }
}

function withCarriageReturns(bytes: Uint8Array): Uint8Array {
  let count = 0
  for (const byte of bytes) if (byte === 0x0a) count++
  if (count === 0) return bytes
  const result = new Uint8Array(bytes.length + count)
  let at = 0
  for (const byte of bytes) {
    if (byte === 0x0a) result[at++] = 0x0d
    result[at++] = byte
  }
  return result
}
