import type { Program } from '../../../node/runtime/processes/program.ts'
import { formatPrintf } from '../../shell/builtins/printf.ts'
import { isBusybox, usageError } from '../../lib/distribution.ts'
import { printError } from '../../lib/text-input.ts'

export const printf: Program = async (context) => {
  const [format, ...words] = context.argv.slice(1)
  if (format === undefined) {
    return usageError(context, 'missing operand')
  }
  const busybox = isBusybox(context)
  const { text, errors } = formatPrintf(format, words, busybox ? 'ash' : 'gnu')
  for (const error of errors) await printError(context, error)
  await context.stdout.write(text)
  return errors.length > 0 ? 1 : 0
}
