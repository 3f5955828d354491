/**
 * dumb-init and tini: a container's PID 1, which starts the real program, forwards signals to it, and exits with its
 * status.
 */
import { ExecError, type Program } from '../../../node/runtime/processes/program.ts'
import type { Signal } from '../../../node/runtime/processes/signals.ts'
import type { OptionTable } from '../../lib/option-table.ts'
import { readOptions } from '../../lib/options.ts'
import { dumbInitOptions, tiniOptions } from './options.ts'

const passedOn: readonly Signal[] = ['TERM', 'INT', 'HUP', 'QUIT', 'USR1', 'USR2']

function init(options: OptionTable, notFoundCode: number, notFound: (command: string, pid: number) => string): Program {
  return async (context) => {
    const { operands: words } = await readOptions(context, options, { stop: true })
    if (words.length === 0) {
      await context.stderr.write(`Usage: ${context.argv[0]} [option] program [args]\n`)
      return 1
    }
    try {
      const child = context.spawn(words)
      for (const signal of passedOn) context.onSignal(signal, () => child.kill(signal))
      return await child.wait()
    } catch (error) {
      if (!(error instanceof ExecError)) throw error
      await context.stderr.write(`${notFound(words[0]!, context.pid + 1)}: No such file or directory\n`)
      return notFoundCode
    }
  }
}

export const dumbInit = init(dumbInitOptions, 2, (command) => `[dumb-init] ${command}`)
export const tini = init(tiniOptions, 127, (command, pid) => `[FATAL tini (${pid})] exec ${command} failed`)
