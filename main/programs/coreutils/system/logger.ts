import { readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { readText } from '../../lib/text-input.ts'
import { loggerOptions } from './options.ts'

/** logger: a container has no log daemon, so the message is discarded unless `-s` prints it. */
export const logger: Program = async (context) => {
  const options = await readOptions(context, loggerOptions)
  const lines =
    options.operands.length > 0
      ? [options.operands.join(' ')]
      : (await readText(context.stdin)).split('\n').filter((line) => line !== '')
  if (options.flags.has('s'))
    for (const line of lines) await context.stderr.write(`${options.values.get('t') ?? 'root'}: ${line}\n`)
  return 0
}
