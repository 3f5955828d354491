import type { Mark } from '../../../preload/contract/terminal-marks.ts'
import type { Terminal } from '../../node/runtime/processes/terminal.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import type { Host } from './host.ts'
import { bridgeInput, withoutCarriageReturns } from './process-bridge.ts'
import type { LoginOptions } from './session.ts'

const unwrittenBytesMax = 2 * 1024

/** Runs a command or shell on the node, from a program in one of its containers. Returns its exit code. */
export async function enterMachine(context: ProcessContext, host: Host, argv: readonly string[]): Promise<number> {
  return (await runSession(context, host, { argv: argv.length > 0 ? argv : ['sh'] }, context.terminal)).code
}

/**
 * Runs a login session for a program, on the given terminal or else on the program's standard streams. Returns the exit
 * code. `lost` is true if the machine or its sshd went down.
 */
export function runSession(
  context: ProcessContext,
  host: Host,
  options: Pick<LoginOptions, 'command' | 'argv' | 'from'>,
  terminal: Terminal | undefined,
): Promise<{ readonly code: number; readonly lost: boolean }> {
  return new Promise((resolve) => {
    let unwritten = 0
    // Backpressure: a remote program must not print faster than the local terminal reads.
    const relay = async (descriptor: number, bytes: Uint8Array, marks?: readonly Mark[]): Promise<void> => {
      if (marks && bytes.length === 0) return context.descriptors[descriptor]?.write(bytes, marks)
      session.terminal?.setBlocked(unwritten > unwrittenBytesMax)
      await context.write(descriptor, bytes, marks)
      unwritten -= bytes.length
      session.terminal?.setBlocked(unwritten > unwrittenBytesMax)
    }
    const session = host.login(
      {
        ...options,
        files: host.filesFor(context),
        tty: terminal !== undefined,
        ...(terminal ? { columns: terminal.columns, rows: terminal.rows, isInWindow: terminal.isInWindow } : {}),
        // With its output in a pipe, the remote shell's list would be drawn nowhere.
        takesMarks: context.descriptors[1]?.terminal?.takesMarks ?? false,
        term: context.env.get('TERM') ?? 'xterm',
        stdin: true,
        actor: context.actor,
      },
      {
        onOutput: (stream, bytes, note, marks) => {
          if (note) return void context.clock.after(0, () => context.relayNote(note))
          const text = terminal ? withoutCarriageReturns(bytes) : bytes
          unwritten += text.length
          context.clock.after(0, () => void relay(stream === 'stdout' ? 1 : 2, text, marks))
        },
        onExit: (code, lost) =>
          context.clock.after(0, () => {
            if (terminal) terminal.raw = false
            resolve({ code, lost })
          }),
      },
    )
    bridgeInput(context, terminal, session)
  })
}
