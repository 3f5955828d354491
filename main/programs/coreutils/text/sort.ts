import { splitBytes } from '../../../kernel/byte-text.ts'
import { FileError } from '../../../node/file-error.ts'
import { readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox } from '../../lib/distribution.ts'
import { printError, keptLinesOf, openInput } from '../../lib/text-input.ts'
import { mergeSort } from '../../lib/merge-sort.ts'
import { sortOptions } from './options.ts'
import { keyText, parseKey, type Key } from './sort-keys.ts'
import { busyboxOrders, byText, gnuOrders, type Order } from './sort-orders.ts'

/** The key's ordering options, if they exclude each other. */
function incompatibleOptions({ letters }: Key): string | undefined {
  if ([/n/, /g/, /h/, /M/, /[VRdi]/].filter((kind) => kind.test(letters)).length < 2) return undefined
  return [...'dfghiMnRV']
    .filter((letter) => letters.includes(letter) && !(letter === 'i' && letters.includes('d')))
    .join('')
}

export const sort: Program = async (context) => {
  const options = await readOptions(context, sortOptions)
  const busybox = isBusybox(context)
  const { flags, values } = options
  const separator = values.has('t') ? splitBytes(values.get('t')!).replace(/^\\0$/, '\0') : undefined
  if (separator !== undefined && separator.length !== 1)
    return fail(
      context,
      separator === '' ? 'empty tab' : `multi-character tab '${separator.replaceAll('\\', '\\\\')}'`,
      'bad -t parameter',
      2,
      2,
    )
  const tabs = options.all.get('t') ?? []
  if ((busybox ? tabs.length : new Set(tabs).size) > 1) return fail(context, 'incompatible tabs', 'only one -t', 2, 2)
  const global = [...flags].filter((flag) => /^[bdfghiMnRrV]$/.test(flag)).join('')
  const keys: Key[] = []
  for (const text of options.all.get('k') ?? ['1']) {
    const key = parseKey(text, global)
    if (typeof key === 'string') return fail(context, key, 'bad field specification', 2, 2)
    keys.push(key)
  }
  const clash = busybox ? undefined : keys.map(incompatibleOptions).find((letters) => letters !== undefined)
  if (clash !== undefined) return fail(context, `options '-${clash}' are incompatible`, undefined, 2)
  const randomKeys = new Map<string, number>()
  const randomKey = (text: string): number => {
    let value = randomKeys.get(text)
    if (value === undefined) randomKeys.set(text, (value = context.random.float()))
    return value
  }
  const orders = { ...(busybox ? busyboxOrders : gnuOrders), R: (a: string, b: string) => randomKey(a) - randomKey(b) }
  const comparisons = keys.map((key): Order => {
    const order = Object.entries(orders).findLast(([letter]) => key.letters.includes(letter))?.[1] ?? byText
    const direction = key.letters.includes('r') ? -1 : 1
    return (a, b) => direction * order(keyText(a, key, separator), keyText(b, key, separator))
  })
  const byKeys = (a: string, b: string): number => {
    for (const comparison of comparisons) {
      const result = comparison(a, b)
      if (result !== 0) return result
    }
    return 0
  }
  const compare = (a: string, b: string): number =>
    byKeys(a, b) || (flags.has('s') || (flags.has('u') && !busybox) ? 0 : byText(a, b) * (flags.has('r') ? -1 : 1))
  const end = flags.has('z') ? '\0' : '\n'
  const files: string[][] = []
  for (const path of options.operands.length > 0 ? options.operands : ['-']) {
    const lines: string[] = []
    try {
      for await (const { text } of keptLinesOf(openInput(context, path), end)) lines.push(splitBytes(text))
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      if (busybox && error.code === 'EISDIR') continue
      await printError(
        context,
        busybox
          ? `${path}: ${error.message}`
          : error.code === 'EISDIR'
            ? `read failed: ${path}: ${error.message}`
            : `cannot read: ${path}: ${error.message}`,
      )
      return 2
    }
    files.push(lines)
  }
  if (flags.has('c') || flags.has('C')) {
    const lines = files[0] ?? []
    const wrong = lines.findIndex(
      (line, index) =>
        index > 0 && (flags.has('u') ? byKeys(lines[index - 1]!, line) >= 0 : compare(lines[index - 1]!, line) > 0),
    )
    if (wrong < 0) return 0
    if (flags.has('c') && !/^[qs]/.test(values.get('c') ?? ''))
      await context.stderr.write(
        busybox
          ? `Check line ${wrong}\n`
          : `${context.argv[0]}: ${options.operands[0] ?? '-'}:${wrong + 1}: disorder: ${lines[wrong]}\n`,
      )
    return 1
  }
  let sorted: string[] = []
  if (flags.has('m') && !busybox) {
    for (;;) {
      const heads = files.filter((lines) => lines.length > 0)
      if (heads.length === 0) break
      await context.work(0.002)
      sorted.push(heads.reduce((least, lines) => (compare(lines[0]!, least[0]!) < 0 ? lines : least)).shift()!)
    }
  } else sorted = await mergeSort(context, files.flat(), compare)
  if (flags.has('u')) sorted = sorted.filter((line, index) => index === 0 || byKeys(sorted[index - 1]!, line) !== 0)
  const text = sorted.map((line) => line + end).join('')
  const output = values.get('o')
  if (output === undefined) await context.stdout.write(text)
  else {
    try {
      context.files.write(context.path(output), text)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      return fail(context, `write failed: ${output}: ${error.message}`, `${output}: ${error.message}`, 2, 2)
    }
  }
  return 0
}
