import { fail, usageError } from '../../lib/distribution.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { readOptions } from '../../lib/options.ts'
import { nameOf } from '../../lib/text-input.ts'
import { sleepOptions } from './options.ts'

const units: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600, d: 86_400 }

/** sleep: waits for the sum of its arguments, or forever with `infinity`. */
export const sleep: Program = async (context) => {
  let totalMs = 0
  const { operands: given } = await readOptions(context, sleepOptions)
  if (given.length === 0) {
    return usageError(context, 'missing operand')
  }
  for (const word of given) {
    if (word === 'infinity' || word === 'inf') return new Promise(() => {})
    const match = /^(\d+(?:\.\d*)?|\.\d+)([smhd]?)$/.exec(word)
    if (!match) {
      return fail(
        context,
        /^-\d/.test(word) ? `invalid option -- '${word[1]}'` : `invalid time interval '${word}'`,
        /^-\d/.test(word) ? `invalid option -- '${word[1]}'` : `invalid number '${word}'`,
      )
    }
    totalMs += Number(match[1]) * units[match[2]!]! * (nameOf(context) === 'usleep' ? 0.001 : 1000)
  }
  await context.sleep(totalMs)
  return 0
}
