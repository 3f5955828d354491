import { ExecError, type Program } from '../../../node/runtime/processes/program.ts'
import type { Signal } from '../../../node/runtime/processes/signals.ts'
import { readOptions } from '../../lib/options.ts'
import { dumbInitOptions } from './options.ts'

const passedOn: readonly Signal[] = ['TERM', 'INT', 'HUP', 'QUIT', 'USR1', 'USR2']

/**
 * dumb-init and tini: a container's PID 1, which starts the real program, forwards signals to it, and exits with its
 * status.
 */
export const dumbInit: Program = async (context) => {
  const { operands: words } = await readOptions(context, dumbInitOptions, { stop: true })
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
    await context.stderr.write(`[dumb-init] ${words[0]}: No such file or directory\n`)
    return 2
  }
}
