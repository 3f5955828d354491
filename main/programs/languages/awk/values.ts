import { byteCharacter } from '../../../kernel/byte-text.ts'
import { formatPrintf } from '../../shell/builtins/printf.ts'

/** A POSIX "numeric string": text from input, which compares as a number if it looks like one. */
export interface Loose {
  readonly loose: string
}
export type Value = number | string | Loose

/** A fatal error of a running program. `message` is mawk's text, and `busybox` is BusyBox's. */
export class AwkError extends Error {
  readonly busybox: string
  constructor(mawk: string, busybox = mawk) {
    super(mawk)
    this.busybox = busybox
  }
}

/** The value of an unset variable, which equals both 0 and the empty string. An empty field equals only the latter. */
export const nothing: Value = { loose: '' }
/** mawk prints larger integers in floating-point format, and `%d` stops here. */
export const mawkIntegerMax = 2 ** 31 - 1
const numberPattern = /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/

/** Converts a value to a string. Numbers use `format`, except integers up to `wholeMax`, which print in full. */
export function textOf(value: Value, format = '%.6g', wholeMax = 2 ** 53): string {
  if (typeof value !== 'number') return typeof value === 'string' ? value : value.loose
  if (Number.isInteger(value) && Math.abs(value) <= wholeMax) return String(value)
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'nan' : value > 0 ? 'inf' : '-inf'
  return formatPrintf(format, [String(value)]).text
}

export function numberOf(value: Value): number {
  if (typeof value === 'number') return value
  return Number(numberPattern.exec(typeof value === 'string' ? value : value.loose)?.[0] ?? 0)
}

export function isNumeric(value: Value): boolean {
  if (typeof value !== 'object') return typeof value === 'number'
  return (
    value === nothing ||
    (numberPattern.exec(value.loose)?.[0].length === value.loose.trimEnd().length && value.loose.trim() !== '')
  )
}

export function isTrue(value: Value): boolean {
  if (typeof value === 'number') return value !== 0
  if (typeof value === 'string') return value !== ''
  return isNumeric(value) && value.loose !== '' ? numberOf(value) !== 0 : value.loose !== ''
}

export function compute(operator: string, a: number, b: number): number {
  switch (operator) {
    case '+':
      return a + b
    case '-':
      return a - b
    case '*':
      return a * b
    case '/':
      return a / b
    case '%':
      return a % b
    default:
      return a ** b
  }
}

/** awk's printf formatting. `%c` with a number prints the character with that code. */
export function formatted(format: string, given: readonly Value[], busybox: boolean): string {
  let at = 0
  return format.replace(
    /%(?:%|([-+ 0#]*)(\*|\d+)?(?:\.(\*|\d+)?)?[hlLqjzt]*([diouxXcseEfFgG]))/g,
    (spec: string, _flags, width: string | undefined, precision: string | undefined, kind: string | undefined) => {
      if (kind === undefined) return '%'
      const words: string[] = []
      if (width === '*') words.push(textOf(given[at++] ?? 0))
      if (precision === '*') words.push(textOf(given[at++] ?? 0))
      if (at >= given.length && !busybox)
        throw new AwkError(`run time error: not enough arguments passed to printf("${format}")`)
      const value = given[at++] ?? nothing
      if (kind === 'c')
        words.push(
          typeof value === 'number' || (typeof value === 'object' && value.loose !== '' && isNumeric(value))
            ? byteCharacter(Math.trunc(numberOf(value)) & 0xff)
            : textOf(value).slice(0, 1),
        )
      else if (kind === 's') words.push(textOf(value, '%.6g', busybox ? 2 ** 53 : mawkIntegerMax))
      else {
        const limit = !busybox && 'di'.includes(kind) ? mawkIntegerMax : Infinity
        const number = Math.max(-limit, Math.min(limit, numberOf(value)))
        words.push(
          'diouxX'.includes(kind)
            ? BigInt(Number.isFinite(number) ? Math.trunc(number) : 0).toString()
            : String(number),
        )
      }
      return formatPrintf(spec, words).text
    },
  )
}
