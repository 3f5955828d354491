import type { MarkedOutput } from './terminal-marks.ts'

/**
 * A `shell` is the user's own shell on the host (node-pty) with the lab's commands first on its PATH; `node` is a login
 * on a simulated machine; `container` is `kubectl exec -it`. A session lasts until its program exits or it is closed.
 * It outlives the window, which lists the sessions and subscribes again after a reconnect.
 */
export type TerminalTarget =
  | { readonly kind: 'shell' }
  /** `machine` '' is the first control-plane node. */
  | { readonly kind: 'node'; readonly machine: string }
  | {
      readonly kind: 'container'
      readonly namespace: string
      readonly pod: string
      readonly container?: string
      readonly command?: readonly string[]
    }

export interface TerminalSession {
  readonly id: string
  readonly target: TerminalTarget
  /** For the tab: `shell`, `worker-1`, `default/nginx`. */
  readonly title: string
  /** The shell's process on the host. Absent on Windows, and for node and container sessions. */
  readonly hostPid?: number
  /** Set for a ConPTY, whose line wrapping depends on the Windows build. */
  readonly windowsBuild?: number
}

export type TerminalEvent =
  /** `replay` marks output that was shown before, so terminal queries in it must not be answered again. */
  | ({ readonly type: 'data'; readonly replay?: boolean } & MarkedOutput)
  /** The last event: the program exited. */
  | { readonly type: 'exit'; readonly exitCode: number }

/** A command that the window types for the user, on a node and never on the user's own computer. */
export interface ButtonCommand {
  /** It may have several lines only if it `runs`. */
  readonly text: string
  /** If not, the user presses Enter. */
  readonly runs: boolean
  /** The terminal to try first. Another one must have its directory and exported variables. */
  readonly activeId: string
  /** '' is the first control-plane node. The default is the machine that the active terminal is on. */
  readonly machine?: string
  /** Fails with `unavailable` unless the active terminal's prompt is empty. */
  readonly staysInActive?: boolean
  /** A lesson's command goes on in a shell that another of its commands has opened, as `ssh` does. */
  readonly lesson?: {
    /** The code on its page, which the user may have typed instead of clicking. */
    readonly shown: readonly string[]
    /** Ctrl-C first stops the lesson's own command, if the active terminal runs one. */
    readonly interrupts: boolean
  }
  /** The size of a new terminal. */
  readonly columns: number
  readonly rows: number
}

export interface EnteredCommand {
  readonly session: TerminalSession
  readonly machine: string
}

export interface TerminalCalls {
  'terminal.open': {
    readonly argument: { readonly target: TerminalTarget; readonly columns: number; readonly rows: number }
    readonly result: TerminalSession
  }
  'terminal.list': { readonly argument: null; readonly result: readonly TerminalSession[] }
  'terminal.write': { readonly argument: { readonly id: string; readonly data: string }; readonly result: null }
  /** Resolves once a free prompt has the command. It opens a terminal if none has one. */
  'terminal.enter': { readonly argument: ButtonCommand; readonly result: EnteredCommand }
  /** Each character is one byte, as in the mouse reports of older programs. */
  'terminal.writeBinary': { readonly argument: { readonly id: string; readonly data: string }; readonly result: null }
  /** The programs on this computer that closing the session would end. */
  'terminal.programs': { readonly argument: { readonly id: string }; readonly result: readonly string[] }
  'terminal.resize': {
    readonly argument: { readonly id: string; readonly columns: number; readonly rows: number }
    readonly result: null
  }
  /** Flow control: `viewer` has drawn this many more characters. */
  'terminal.acknowledge': {
    readonly argument: { readonly id: string; readonly viewer: string; readonly characters: number }
    readonly result: null
  }
  /** Hangs up; the program gets SIGHUP. */
  'terminal.close': { readonly argument: { readonly id: string }; readonly result: null }
}

export interface TerminalStreams {
  /** The session's output so far (at most the last 256 KiB), then new output in order. Ends after `exit`. */
  'terminal.output': {
    /** A listener that gives a unique `viewer` name must acknowledge what it receives. */
    readonly argument: { readonly id: string; readonly viewer?: string }
    readonly event: TerminalEvent
  }
}

/** For a question before host shells are closed. */
export function endProgramsText(programs: readonly string[]): string {
  const names = new Intl.ListFormat('en').format(programs.length > 5 ? [...programs.slice(0, 4), 'others'] : programs)
  const [verb, object] = programs.length === 1 ? ['is', 'it'] : ['are', 'them']
  return `${names} ${verb} still running on this computer. This ends ${object}, and unsaved work is lost.`
}
