import { formatDate } from '../../lib/date-text.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { linesOf } from '../../lib/text-input.ts'
import { readOptions } from '../../lib/options.ts'
import { tsOptions } from './options.ts'

/** ts: prefixes every line with a timestamp. */
export const ts: Program = async (context) => {
  const format = (await readOptions(context, tsOptions)).operands[0] ?? '%b %d %H:%M:%S'
  for await (const { text } of linesOf(context.stdin))
    await context.stdout.write(`${formatDate(format, context.clock.now())} ${text}\n`)
  return 0
}
