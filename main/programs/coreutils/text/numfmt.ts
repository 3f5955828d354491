import { readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail } from '../../lib/distribution.ts'
import { readText } from '../../lib/text-input.ts'
import { checkValue } from '../../lib/option-scan.ts'
import { numfmtOptions } from './options.ts'

/** numfmt: converts numbers to and from suffixed forms such as 1K. */
export const numfmt: Program = async (context) => {
  const options = await readOptions(context, numfmtOptions)
  for (const name of ['from', 'to'])
    await checkValue(context, `--${name}`, options.values.get(name) ?? 'none', {
      simulated: `none si iec iec-i${name === 'from' ? ' auto' : ''}`,
    })
  const letters = ['', 'K', 'M', 'G', 'T', 'P', 'E']
  const convert = async (word: string): Promise<string> => {
    const found = /^(-?\d+(?:\.\d+)?)([KMGTPE]?)(i?)$/.exec(word)
    if (!found) return fail(context, `invalid number: '${word}'`, undefined, 2)
    const from = options.values.get('from')
    if (found[2] !== '' && from === undefined)
      return fail(context, `rejecting suffix in input: '${word}' (consider using --from)`, undefined, 2)
    let value =
      Number(found[1]) *
      (from === 'si' || (from === 'auto' && found[3] === '') ? 1000 : 1024) ** letters.indexOf(found[2]!)
    const to = options.values.get('to')
    if (to === undefined || to === 'none') return String(Math.ceil(value))
    const base = to === 'si' ? 1000 : 1024
    let step = 0
    while (Math.abs(value) >= base) {
      value /= base
      step++
    }
    return step === 0
      ? String(value)
      : `${value < 10 ? (Math.ceil(value * 10) / 10).toFixed(1) : Math.ceil(value)}${letters[step]}${to === 'iec-i' ? 'i' : ''}`
  }
  const words =
    options.operands.length > 0
      ? options.operands
      : (await readText(context.stdin)).split('\n').filter((line) => line !== '')
  for (const word of words) {
    const [first = '', ...rest] = word.trim().split(' ')
    await context.stdout.write(
      `${[(await convert(first)).padStart(Number(options.values.get('padding') ?? 0)) + (options.values.get('suffix') ?? ''), ...rest].join(' ')}\n`,
    )
  }
  return 0
}
