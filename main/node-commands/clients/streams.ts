import type { Span } from '../../../preload/contract/terminal-marks.ts'
import type { Environment, Pace, Streams } from '../../cli/streams.ts'
import { encodeBytes } from '../../kernel/byte-text.ts'
import { joinBytes } from '../../kernel/bytes.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import type { OpenFile } from '../../node/runtime/processes/open-file.ts'
import { batchedWork } from '../../programs/lib/batched-work.ts'
import { outcomeOf } from '../host/line-reports.ts'

/** Reading more from a pipe fails. */
const pipeMiBMax = 64
/** Estimates of host time. Ordinary input stays below `yieldAfterMs`, and is free. */
const parseCost = { characterMs: 1 / 5_000, stepMs: 0.1, yieldAfterMs: 20 }

/** Adapts a simulated process's standard streams for main/cli. `flushed` resolves when all output has been written. */
export function contextStreams(context: ProcessContext): {
  readonly streams: Streams
  readonly flushed: () => Promise<void>
} {
  let writing: Promise<void> = Promise.resolve()
  const write = (descriptor: number, data: string | Uint8Array, spans?: () => readonly Span[]): void => {
    const file = context.descriptors[descriptor]
    const marks = file?.terminal?.takesMarks ? spans?.() : undefined
    // Write to a terminal directly: the CLI code cannot wait on backpressure, so a queue here would grow without limit.
    if (file?.terminal && !context.stoppedBy)
      void file.write(typeof data === 'string' ? encodeBytes(data) : data, marks)
    else writing = writing.then(() => context.write(descriptor, data, marks))
  }
  const terminal = context.descriptors[1]?.terminal
  const outcome = outcomeOf(context)
  return {
    flushed: () => writing,
    streams: {
      out(text, spans) {
        outcome.hasOutput ||= text.length > 0
        write(1, text, spans)
      },
      failed: (error) => void (outcome.error = error),
      err(text, spans) {
        context.command?.onError?.(text)
        write(2, text, spans)
      },
      note: (feature, instead, options) => context.notSimulated(feature, instead, options),
      readInput: async () => (outcome.input = await readToEnd(context.stdin, 'standard input')),
      onInput(data, end) {
        let over = false
        void (async () => {
          for (let bytes = await context.stdin.read(); !over; bytes = await context.stdin.read()) {
            if (!bytes) return end()
            data(bytes)
          }
        })()
        return () => void (over = true)
      },
      ...(terminal
        ? {
            terminal: {
              get columns() {
                return terminal.columns
              },
              get rows() {
                return terminal.rows
              },
              onResize(listener) {
                context.onSignal('WINCH', () => listener(terminal.columns, terminal.rows))
                return () => context.onSignal('WINCH', 'default')
              },
              setRaw: (raw) => void (terminal.raw = raw),
            },
          }
        : {}),
      inputIsTerminal: context.descriptors[0]?.terminal !== undefined,
      onTerminate: (handler) => context.onSignal('TERM', handler),
      onInterrupt(handler) {
        context.onSignal('INT', handler)
        return () => context.onSignal('INT', 'default')
      },
    },
  }
}

/** Adapts a simulated process's environment and virtual clock for main/cli. */
export function environmentOf(context: ProcessContext): Environment {
  const { clock } = context
  return {
    variables: Object.fromEntries(context.env),
    homeFolder: context.env.get('HOME') ?? '/',
    workingFolder: context.cwd,
    now: () => clock.now(),
    sleep: (delayMs) => clock.sleep(delayMs),
    pace: paceOf(context),
    after(delayMs, run) {
      const timer = clock.after(delayMs, run)
      return () => timer.cancel()
    },
  }
}

function paceOf(context: ProcessContext): Pace {
  const work = batchedWork(context, parseCost.yieldAfterMs)
  return (characters) => work(parseCost.stepMs + characters * parseCost.characterMs)
}

export async function readToEnd(pipe: Pick<OpenFile, 'read'>, name: string): Promise<Uint8Array> {
  const chunks: Uint8Array[] = []
  for (let size = 0, chunk; (chunk = await pipe.read());) {
    if ((size += chunk.length) > pipeMiBMax * 2 ** 20)
      throw new Error(`read ${name}: more than ${pipeMiBMax} MiB, which is Orrery's limit`)
    chunks.push(chunk.slice())
  }
  return joinBytes(chunks)
}
