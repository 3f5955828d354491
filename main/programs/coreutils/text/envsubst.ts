import type { Program } from '../../../node/runtime/processes/program.ts'
import { usageError } from '../../lib/distribution.ts'
import { readOptions } from '../../lib/options.ts'
import { printError, linesOf } from '../../lib/text-input.ts'
import { envsubstOptions } from './options.ts'

const reference = /\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))/g

const help = `Usage: envsubst [OPTION] [SHELL-FORMAT]
Copy standard input, replacing $NAME and \${NAME} with environment variables.
With SHELL-FORMAT, such as '$HOST $PORT', replace only the variables in it.

  -v, --variables   list the variables in SHELL-FORMAT
  -V, --version     show the version
`

export const envsubst: Program = async (context) => {
  const options = await readOptions(context, envsubstOptions)
  const { flags, operands } = options
  if (flags.has('h') || flags.has('V')) {
    await context.stdout.write(flags.has('h') ? help : 'envsubst (GNU gettext-runtime) 0.21\n')
    return 0
  }
  if (operands.length > 1) await printError(context, 'too many arguments')
  const listed = operands[0] === undefined ? undefined : [...operands[0].matchAll(reference)].map((m) => m[1] ?? m[2])
  if (flags.has('v')) {
    if (!listed) return usageError(context, 'missing arguments')
    await context.stdout.write(listed.map((name) => `${name}\n`).join(''))
    return 0
  }
  const fill = (whole: string, braced: string | undefined, bare: string): string =>
    listed?.includes(braced ?? bare) === false ? whole : (context.env.get(braced ?? bare) ?? '')
  let isFirst = true
  for await (const { text, ended } of linesOf(context.stdin)) {
    // The real envsubst finds no variables in UTF-16 input and copies it unchanged, so warn the user.
    if (isFirst && /^(\udcff\udcfe|\udcfe\udcff)/.test(text))
      await printError(context, 'warning: the input is UTF-16, so nothing is replaced; save it as UTF-8')
    isFirst = false
    await context.stdout.write(text.replace(reference, fill) + (ended ? '\n' : ''))
  }
  return 0
}
