import { splitBytes } from '../../../kernel/byte-text.ts'
import { FileError } from '../../../node/file-error.ts'
import { readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox } from '../../lib/distribution.ts'
import { printError, keptLinesOf, openInput } from '../../lib/text-input.ts'
import { mergeSort } from '../../lib/merge-sort.ts'
import { sortOptions } from './options.ts'

const months = ['JAN', 'FEB', 'MAR', 'APR', 'MAY', 'JUN', 'JUL', 'AUG', 'SEP', 'OCT', 'NOV', 'DEC']
const suffixes = ' KMGTPE'

/** A position in a sort key: 1-based field and character numbers. Character 0 means the end of the field. */
interface Place {
  readonly field: number
  readonly char: number
}
interface Key {
  readonly from: Place
  readonly to: Place | undefined
  readonly letters: string
}

/** Parses a key definition such as `2`, `2.3n` or `1,1r`. Returns an error message if it is invalid. */
function keyOf(text: string): Key | string {
  const found = /^(\d+)(?:\.(\d+))?([a-zA-Z]*)(?:,(\d+)(?:\.(\d+))?([a-zA-Z]*))?$/.exec(text)
  if (!found) return `invalid number at field start: invalid count at start of '${text}'`
  if (found[1] === '0') return `field number is zero: invalid field specification '${text}'`
  return {
    from: { field: Number(found[1]), char: Number(found[2] ?? 1) },
    to: found[4] === undefined ? undefined : { field: Number(found[4]), char: Number(found[5] ?? 0) },
    letters: found[3]! + (found[6] ?? ''),
  }
}

const isBlank = (character: string | undefined): boolean =>
  character === ' ' || character === '\t' || character === '\n'

/** The index at which a field starts. Without a separator, leading blanks belong to the field. */
function fieldStart(line: string, field: number, separator: string | undefined): number {
  let at = 0
  for (let count = 1; count < field && at < line.length; count++) {
    if (separator !== undefined) {
      const next = line.indexOf(separator, at)
      at = next < 0 ? line.length : next + 1
    } else {
      while (at < line.length && isBlank(line[at])) at++
      while (at < line.length && !isBlank(line[at])) at++
    }
  }
  return at
}

function keyText(line: string, key: Key, separator: string | undefined): string {
  const blanks = (at: number): number => {
    while (at < line.length && isBlank(line[at])) at++
    return at
  }
  let start = fieldStart(line, key.from.field, separator)
  if (key.letters.includes('b')) start = blanks(start)
  start += key.from.char - 1
  let end = line.length
  if (key.to) {
    if (key.to.char === 0) {
      end = fieldStart(line, key.to.field + 1, separator)
      if (separator !== undefined && end < line.length) end--
      else if (separator !== undefined && line.endsWith(separator) && line.split(separator).length > key.to.field) end--
    } else end = fieldStart(line, key.to.field, separator) + key.to.char
  }
  return line.slice(start, Math.max(start, end))
}

const numberOf = (text: string): number => Number(/^[ \t]*(-?(?:\d+\.?\d*|\.\d+))/.exec(text)?.[1] ?? 0)

/** Version sort order: runs of digits compare numerically, and other text compares as strings. */
function versionOrder(a: string, b: string): number {
  const [left, right] = [a.match(/\d+|\D+/g) ?? [], b.match(/\d+|\D+/g) ?? []]
  for (let index = 0; index < Math.max(left.length, right.length); index++) {
    const [one, other] = [left[index], right[index]]
    if (one === undefined || other === undefined) return one === undefined ? -1 : 1
    const order = /^\d/.test(one) && /^\d/.test(other) ? Number(one) - Number(other) : byText(one, other)
    if (order !== 0) return order
  }
  return 0
}

const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

function order(a: string, b: string, letters: string, randomKey: (text: string) => number): number {
  if (letters.includes('n')) return numberOf(a) - numberOf(b)
  if (letters.includes('g')) return (parseFloat(a) || 0) - (parseFloat(b) || 0)
  if (letters.includes('h')) {
    const size = (text: string): number => {
      const found = /^\s*(-?\d+(?:\.\d+)?)([KkMGTPE]?)/.exec(text)
      return found ? Number(found[1]) * 1024 ** Math.max(0, suffixes.indexOf(found[2]!.toUpperCase() || ' ')) : 0
    }
    return size(a) - size(b)
  }
  if (letters.includes('M'))
    return months.indexOf(a.trim().slice(0, 3).toUpperCase()) - months.indexOf(b.trim().slice(0, 3).toUpperCase())
  if (letters.includes('V')) return versionOrder(a, b)
  if (letters.includes('R')) return randomKey(a) - randomKey(b)
  const plain = (text: string): string => {
    let result = letters.includes('b') ? text.replace(/^[ \t]+/, '') : text
    if (letters.includes('d')) result = result.replace(/[^A-Za-z0-9 \t]/g, '')
    if (letters.includes('i')) result = result.replace(/[^ -~]/g, '')
    return letters.includes('f') ? result.toUpperCase() : result
  }
  return byText(plain(a), plain(b))
}

export const sort: Program = async (context) => {
  const options = await readOptions(context, sortOptions)
  const busybox = isBusybox(context)
  const { flags, values } = options
  const separator = values.get('t') === '\\0' ? '\0' : values.get('t')
  if (separator !== undefined && separator.length !== 1)
    return fail(
      context,
      separator === '' ? 'empty tab' : `multi-character tab '${separator}'`,
      'bad -t parameter',
      2,
      2,
    )
  const global = [...flags].join('')
  const keys: Key[] = []
  for (const text of options.all.get('k') ?? []) {
    const key = keyOf(text)
    if (typeof key === 'string') return fail(context, key, 'bad field specification', 2, 2)
    keys.push(key)
  }
  const randomKeys = new Map<string, number>()
  const randomKey = (text: string): number => {
    let value = randomKeys.get(text)
    if (value === undefined) randomKeys.set(text, (value = context.random.float()))
    return value
  }
  const byKeys = (a: string, b: string): number => {
    for (const key of keys) {
      const own = key.letters.replace('b', '') !== ''
      const letters = own ? key.letters : global + key.letters
      const result = order(keyText(a, key, separator), keyText(b, key, separator), letters, randomKey)
      if (result !== 0) return letters.includes('r') ? -result : result
    }
    if (keys.length > 0) return 0
    return order(a, b, global, randomKey) * (flags.has('r') ? -1 : 1)
  }
  const compare = (a: string, b: string): number =>
    byKeys(a, b) || (flags.has('s') || flags.has('u') ? 0 : byText(a, b) * (flags.has('r') ? -1 : 1))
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
