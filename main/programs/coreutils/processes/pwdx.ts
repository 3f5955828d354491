import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail } from '../../lib/distribution.ts'
import { readOptions } from '../../lib/options.ts'
import { pwdxOptions } from './options.ts'

export const pwdx: Program = async (context) => {
  for (const pid of (await readOptions(context, pwdxOptions)).operands) {
    const link = context.files.find(`/proc/${pid}/cwd`, false)
    if (link?.kind !== 'link') return fail(context, `${pid}: No such process`)
    await context.stdout.write(`${pid}: ${link.target}\n`)
  }
  return 0
}
