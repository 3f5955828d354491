import type { Environment, Streams } from '../../cli/streams.ts'
import { encodeBytes } from '../../kernel/byte-text.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/** Adapts a simulated process's standard streams for main/cli. `flushed` resolves when all output has been written. */
export function contextStreams(context: ProcessContext): {
  readonly streams: Streams
  readonly flushed: () => Promise<void>
} {
  let writing: Promise<void> = Promise.resolve()
  const write = (descriptor: number, data: string | Uint8Array): void => {
    const file = context.descriptors[descriptor]
    // Write to a terminal directly: the CLI code cannot wait on backpressure, so a queue here would grow without limit.
    if (file?.terminal && !context.stoppedBy) void file.write(typeof data === 'string' ? encodeBytes(data) : data)
    else writing = writing.then(() => context.write(descriptor, data))
  }
  const terminal = context.descriptors[1]?.terminal
  return {
    flushed: () => writing,
    streams: {
      out: (text) => write(1, text),
      err: (text) => write(2, text),
      async readInput() {
        const parts: number[] = []
        for (let bytes = await context.stdin.read(); bytes; bytes = await context.stdin.read())
          for (const byte of bytes) parts.push(byte)
        return Uint8Array.from(parts)
      },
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
    after(delayMs, run) {
      const timer = clock.after(delayMs, run)
      return () => timer.cancel()
    },
  }
}
