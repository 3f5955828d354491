import { Pipe } from '../../../node/runtime/processes/pipe.ts'
import { ExecError, type ProcessContext } from '../../../node/runtime/processes/program.ts'
import { parseSignal } from '../../../node/runtime/processes/signals.ts'
import { readAll } from '../../lib/text-input.ts'
import type { Callback } from './engine.ts'

export interface Command {
  readonly argv: readonly string[]
  readonly env: Readonly<Record<string, string>>
  readonly cwd?: string
}

/** The host calls that answer in a later turn, other than the network's: timers, signals, input and commands. */
export function loopCalls(context: ProcessContext) {
  const timers = new Map<number, () => void>()
  let last = 0
  const execute = async ({ argv, env, cwd = '.' }: Command): Promise<[code: number, out: Uint8Array[]]> => {
    const pipes = [new Pipe(), new Pipe()]
    for (const pipe of pipes) pipe.reader.retain()
    const files = [undefined, ...pipes.map(({ writer }) => writer)]
    const child = context.spawn(argv, { files, env: new Map(Object.entries(env)), cwd: context.path(cwd) })
    const read = ({ reader }: Pipe) => readAll({ read: async (limit) => reader.read(limit), owner: context }, 'text')
    const output = await Promise.all(pipes.map(read))
    return [await child.wait(), output]
  }
  return {
    startTimer: (delayMs: number, due: Callback) => {
      const id = ++last
      const { calls } = context.stack.network
      const { serving } = calls
      const timer = context.clock.after(delayMs, () => {
        timers.delete(id)
        // What the timer does belongs to the request that set it.
        calls.serving = serving
        due.last()
      })
      timers.set(id, () => timer.cancel())
      return id
    },
    stopTimer: (id: number) => {
      timers.get(id)?.()
      timers.delete(id)
    },
    /** Without a listener, the signal has its default action again. */
    onSignal: (name: string, listener?: Callback) => {
      const signal = parseSignal(name)
      if (signal) context.onSignal(signal, listener ? () => listener.call() : 'default')
    },
    readInput: (answer: Callback<[bytes?: Uint8Array]>) =>
      void context.stdin.read().then(answer.last, () => answer.last()),
    /** The code is that of the command, or the name of the error if it could not start. */
    execute: (command: Command, answer: Callback<[code: number | string, output: Uint8Array[]]>) =>
      void execute(command).then(
        (result) => answer.last(...result),
        (error: unknown) =>
          answer.last(
            error instanceof ExecError ? (error.reason === 'not-found' ? 'ENOENT' : 'EACCES') : 'ENOBUFS',
            [],
          ),
      ),
  }
}
