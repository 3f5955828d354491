import type { Span } from '../../preload/contract/terminal-marks.ts'
import { noteText, type NoteOptions } from '../kernel/not-simulated.ts'
import type { HostPaths } from './host-paths.ts'

/** A command's standard streams. Tests supply their own. */
export interface Streams {
  /** `spans` is called only if a terminal that takes marks shows the text. */
  out(text: string | Uint8Array, spans?: () => readonly Span[]): void
  err(text: string, spans?: () => readonly Span[]): void
  /** Present on a simulated node. Call the function `notSimulated` instead. */
  note?(feature: string, instead: string, options?: NoteOptions): void
  /** Present on a simulated node. Receives the error that ends the command, for a hint. */
  failed?(error: unknown): void
  /** Reads all of standard input. */
  readInput(): Promise<Uint8Array>
  /** Streams standard input, for exec and attach. `end` is called once. Returns a function that stops listening. */
  onInput(data: (bytes: Uint8Array) => void, end: () => void): () => void
  /** Present when standard output is a terminal. */
  readonly terminal?: {
    readonly columns: number
    readonly rows: number
    onResize(listener: (columns: number, rows: number) => void): () => void
    setRaw(raw: boolean): void
  }
  readonly inputIsTerminal: boolean
  /** Calls the handler on SIGINT. Returns a function that restores the default behaviour. */
  onInterrupt(handler: () => void): () => void
  /** Calls the handler on SIGTERM. Present on a simulated node. */
  onTerminate?(handler: () => void): void
}

export type Pace = (characters: number) => Promise<void> | undefined

/** Reports a limit of the simulation, as `ProcessContext.notSimulated` does. On the host, it goes to standard error. */
export function notSimulated(streams: Streams, feature: string, instead: string, options?: NoteOptions): void {
  if (streams.note) streams.note(feature, instead, options)
  else if (!options?.silent) streams.err(`${noteText({ feature, instead })}\n`)
}

/** A command's environment: variables, folders and clock. */
export interface Environment {
  readonly variables: Readonly<Record<string, string | undefined>>
  readonly homeFolder: string
  readonly workingFolder: string
  /** Absent on a simulated node. Read it with `pathsOf`. */
  readonly paths?: HostPaths
  /** Milliseconds since the epoch. On the host this is wall-clock time, since commands run outside the simulation. */
  now(): number
  sleep(delayMs: number): Promise<void>
  /**
   * Present on a simulated node, where the command shares the cluster's thread and its input is limited. Await it
   * after each step of a long job, with the number of characters that the step parsed.
   */
  readonly pace?: Pace
  /** Limits `-o go-template` for a caller that must not hang the cluster's thread. */
  readonly templateStepsMax?: number
  /**
   * Calls `run` once after the delay. Returns a function that cancels the timer, so that it does not keep a finished
   * command alive.
   */
  after(delayMs: number, run: () => void): () => void
}
