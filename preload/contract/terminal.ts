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

export interface TerminalCalls {
  'terminal.open': {
    readonly argument: { readonly target: TerminalTarget; readonly columns: number; readonly rows: number }
    readonly result: TerminalSession
  }
  'terminal.list': { readonly argument: null; readonly result: readonly TerminalSession[] }
  /** With `isCommand`, it fails with `unavailable` while an editor or a pager has the screen. */
  'terminal.write': {
    readonly argument: { readonly id: string; readonly data: string; readonly isCommand?: boolean }
    readonly result: null
  }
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
