import type { Program } from '../../../node/runtime/processes/program.ts'
import { ShellError } from '../../shell/shell-error.ts'
import { testArguments } from '../../shell/builtins/test-expression.ts'
import { isBusybox } from '../../lib/distribution.ts'
import { printError, nameOf } from '../../lib/text-input.ts'

export const test: Program = async (context) => {
  const words = context.argv.slice(1)
  if (nameOf(context) === '[' && words.pop() !== ']') {
    await printError(context, isBusybox(context) ? 'missing ]' : "missing ']'")
    return 2
  }
  try {
    return testArguments(context, words) ? 0 : 1
  } catch (error) {
    if (!(error instanceof ShellError)) throw error
    await printError(
      context,
      isBusybox(context) ? error.message : error.message.replace(/^(.*): bad number$/, "invalid integer '$1'"),
    )
    return 2
  }
}
