import { readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { formatPrintf } from '../../shell/builtins/printf.ts'
import { isBusybox, usageError } from '../../lib/distribution.ts'
import { seqOptions } from './options.ts'

export const seq: Program = async (context) => {
  const busybox = isBusybox(context)
  const options = await readOptions(context, seqOptions, {
    stop: true,
    words: context.argv.slice(1).map((word) => (/^-[\d.]/.test(word) ? `\0${word}` : word)),
  })
  const numbers = options.operands.map((word) => word.replace('\0', ''))
  if (numbers.length === 0) return usageError(context, 'missing operand')
  if (numbers.length > 3) return usageError(context, `extra operand '${numbers[3]}'`)
  const wrong = numbers.find((word) => word === '' || Number.isNaN(Number(word)))
  if (wrong !== undefined) return usageError(context, `invalid floating point argument: '${wrong}'`)
  const [from, by, to] =
    numbers.length === 1
      ? [1, 1, Number(numbers[0])]
      : numbers.length === 2
        ? [Number(numbers[0]), 1, Number(numbers[1])]
        : [Number(numbers[0]), Number(numbers[1]), Number(numbers[2])]
  if (by === 0 && !busybox) return usageError(context, `invalid Zero increment value: '${numbers[1]}'`)
  const decimals = Math.max(
    ...numbers.slice(0, numbers.length === 1 ? 1 : numbers.length - 1).map((word) => word.split('.')[1]?.length ?? 0),
  )
  const width = options.flags.has('w') ? Math.max(from!.toFixed(decimals).length, to!.toFixed(decimals).length) : 0
  const separator = options.values.get('s') ?? '\n'
  const format = options.values.get('f')
  let buffer = ''
  let wrote = false
  for (let index = 0; ; index++) {
    const value = from! + index * by!
    if (by! >= 0 ? value > to! + 1e-9 : value < to! - 1e-9) break
    const text = value.toFixed(decimals)
    const shown =
      format !== undefined
        ? formatPrintf(format, [text]).text
        : text.startsWith('-')
          ? `-${text.slice(1).padStart(width - 1, '0')}`
          : text.padStart(width, '0')
    buffer += `${wrote ? separator : ''}${shown}`
    wrote = true
    if (buffer.length > 4096) {
      context.charge(0, 0.2)
      await context.stdout.write(buffer)
      buffer = ''
    }
  }
  if (wrote) await context.stdout.write(`${buffer}\n`)
  return 0
}
