import type { Mark } from '../../../preload/contract/terminal-marks.ts'

export interface TerminalSize {
  readonly columns: number
  readonly rows: number
}

/** What runs behind a tab: a host pty or a simulated login. */
export interface Backend {
  /** Absent when nothing runs on the host. On Windows it is 0 for the first moments. */
  readonly hostPid?: number
  /** Set while a login waits for its node or its lab to come back. */
  readonly isLost?: boolean
  write(data: string | Buffer): void
  resize(size: TerminalSize): void
  /** While paused, programs that print are blocked. */
  setPaused(paused: boolean): void
  /** Hangs up, and resolves once the program is gone. */
  close(): Promise<void>
}

export interface BackendListener {
  onData(data: string, marks?: readonly Mark[]): void
  onExit(exitCode: number): void
}

/** A line from Orrery itself, set apart from program output. */
export function notice(text: string): string {
  return `\r\n\x1b[0;33m[${text.replace(/\p{Cc}/gu, '?')}]\x1b[0m\r\n`
}
