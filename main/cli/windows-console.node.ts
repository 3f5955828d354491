import { fstatSync, openSync } from 'node:fs'
import { ReadStream, WriteStream } from 'node:tty'

export interface TerminalStreams {
  readonly stdin: NodeJS.ReadStream
  readonly stdout: NodeJS.WriteStream
}

/**
 * The streams for an interactive session. Orrery.exe is a GUI program: it attaches to its parent's console, but its
 * standard input is NUL and its output is no TTY, so the console is opened by name. Undefined if there is none.
 */
export function interactiveStreams(): TerminalStreams | undefined {
  if (process.platform !== 'win32' || process.stdin.isTTY || isRedirected(0)) return process
  try {
    // Changing a console's mode needs write access.
    const stdin = new ReadStream(openSync('\\\\.\\CONIN$', 'r+'))
    return { stdin, stdout: isRedirected(1) ? process.stdout : new WriteStream(openSync('\\\\.\\CONOUT$', 'r+')) }
  } catch {
    return undefined
  }
}

function isRedirected(descriptor: number): boolean {
  try {
    return !fstatSync(descriptor).isCharacterDevice()
  } catch {
    return false
  }
}
