import { normalizeBytes, splitBytes } from '../../../kernel/byte-text.ts'
import { checkTextLength } from '../../../node/runtime/processes/budget/limits.ts'
import { unescape, unescapeText } from '../expansion/escapes.ts'
import { quoteWithBackslashes } from '../expansion/quoting.ts'
import { refusal } from '../shell-error.ts'

/** Selects the error messages and quirks of a shell's builtin printf or of GNU printf. */
export type PrintfKind = 'bash' | 'dash' | 'ash' | 'gnu'

/** Formats like printf(1), reusing the format while arguments remain. Returns the text and any error messages. */
export function formatPrintf(
  format: string,
  words: readonly string[],
  whose: PrintfKind = 'bash',
  formatTime?: (pattern: string, seconds: number) => string,
): { readonly text: string; readonly errors: readonly string[] } {
  const errors: string[] = []
  let text = ''
  let at = 0
  let stopped = false
  const next = (): string | undefined => words[at++]
  const invalid = (word: string): void => {
    const bash = `${word}: invalid ${/^0\d/.test(word) ? 'octal ' : /^0x/.test(word) ? 'hex ' : ''}number`
    const gnu = /^\s*[-+]?\d/.test(word) ? 'value not completely converted' : 'expected a numeric value'
    const dash = /^\s*[-+]?\d/.test(word) ? 'not completely converted' : 'expected numeric value'
    errors.push({ gnu: `'${word}': ${gnu}`, dash: `${word}: ${dash}`, bash, ash: `invalid number '${word}'` }[whose])
  }
  const integer = (word = ''): bigint => {
    if (/^["']/.test(word))
      return BigInt(/^.[\udc80-\udcff]/.test(word) ? word.charCodeAt(1) & 0xff : (word.codePointAt(1) ?? 0))
    const [whole = '', sign, digits = '0'] =
      /^\s*([-+]?)(0[xX][\da-fA-F]{1,99}|0[0-7]{0,99}|\d{1,999})/.exec(word) ?? []
    if (whole !== word) invalid(word)
    return BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n)
  }
  const number = (word = ''): number => {
    if (/^["']|^\s*[-+]?0[xX]/.test(word)) return Number(integer(word))
    if (/^[-+]?(?:inf(?:inity)?|nan)$/i.test(word))
      return /nan/i.test(word) ? NaN : word.startsWith('-') ? -Infinity : Infinity
    if (Number.isNaN(Number(word))) invalid(word)
    return parseFloat(word) || 0
  }
  const once = (): boolean => {
    let used = false
    for (let index = 0; index < format.length && !stopped; index++) {
      const char = format[index]!
      if (char === '\\') {
        const escape = unescape(format, index, 'format', whose === 'dash')
        if (format[index + 1] === 'c' && (whose === 'gnu' || whose === 'ash')) {
          stopped = true
          break
        }
        text += escape.text
        index = escape.end
        continue
      }
      if (char !== '%') {
        text += char
        continue
      }
      if (format[index + 1] === '%') {
        text += '%'
        index++
        continue
      }
      const spec = /^%([-+ 0#']*)(\*|\d+)?(?:\.(\*|\d+)?)?[hlLjzt]*([diouxXcsbqQeEfFgGaAn]|\([^)]*\)T)/.exec(
        format.slice(index),
      )
      if (!spec) {
        errors.push(invalidFormat(format, index, whose))
        return false
      }
      if (/^[aAnQ]/.test(spec[4]!)) throw refusal(`printf %${spec[4]}`)
      if ((spec[4] === 'q' && (whose === 'ash' || whose === 'dash')) || (spec[4]!.endsWith('T') && !formatTime)) {
        errors.push(invalidFormat(format, index, whose))
        return false
      }
      used = true
      index += spec[0].length - 1
      const flags = spec[1]!
      const width = spec[2] === '*' ? number(next()) : Number(spec[2] ?? 0)
      const hasPrecision = /^[^(]*\./.test(spec[0])
      const digitCount = spec[3] === '*' ? number(next()) : Number(spec[3] ?? 0)
      const precision = hasPrecision && digitCount >= 0 ? digitCount : undefined
      const kind = spec[4]!
      checkTextLength(text.length + Math.abs(width) + (kind === 's' ? 0 : (precision ?? 0)))
      let piece: string
      if (kind === 's') piece = firstBytes(next() ?? '', precision)
      else if (kind.endsWith('T'))
        piece = firstBytes(formatTime!(kind.slice(1, -2), Number(integer(next() ?? '-1'))), precision)
      else if (kind === 'b') {
        const escaped = unescapeText(next() ?? '', 'argument', whose === 'dash')
        if (escaped.stop) stopped = true
        piece = firstBytes(escaped.text, precision)
      } else if (kind === 'q') {
        const word = next() ?? ''
        piece =
          word === ''
            ? "''"
            : whose === 'gnu'
              ? /^[\w@%+=:,./-]+$/.test(word)
                ? word
                : `'${word.replaceAll("'", "'\\''")}'`
              : quoteWithBackslashes(word)
      } else if (kind === 'c') piece = firstBytes(next() || '\0', 1)
      else if ('diouxX'.includes(kind)) {
        const signed = kind === 'd' || kind === 'i'
        const limit = signed ? 2n ** 63n - 1n : 2n ** 64n - 1n
        const given = integer(next())
        const clamped = given > limit ? limit : given >= -limit ? given : signed ? -limit - 1n : limit
        const value = signed ? clamped : BigInt.asUintN(64, clamped)
        let digits = (value < 0n ? -value : value).toString(kind === 'o' ? 8 : /x/i.test(kind) ? 16 : 10)
        if (precision !== undefined) digits = digits.replace(/^0$/, '').padStart(precision, '0')
        if (flags.includes('#') && kind === 'o' && !digits.startsWith('0')) digits = `0${digits}`
        if (kind === 'X') digits = digits.toUpperCase()
        const base = flags.includes('#') && /x/i.test(kind) && value !== 0n ? `0${kind}` : ''
        const sign = !signed ? base : value < 0n ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : ''
        piece =
          flags.includes('0') && !flags.includes('-') && precision === undefined
            ? sign + digits.padStart(width - sign.length, '0')
            : sign + digits
      } else {
        const value = number(next())
        const magnitude = Math.abs(value)
        const lower = kind.toLowerCase()
        let digits = !Number.isFinite(value)
          ? Number.isNaN(value)
            ? 'nan'
            : 'inf'
          : lower === 'f'
            ? fixed(magnitude, precision ?? 6)
            : lower === 'e'
              ? exponent(magnitude, precision ?? 6)
              : general(magnitude, precision ?? 6, flags.includes('#'))
        if (flags.includes('#') && /^\d+$/.test(digits)) digits += '.'
        if (kind !== lower) digits = digits.toUpperCase()
        const sign = value < 0 ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : ''
        piece =
          flags.includes('0') && !flags.includes('-') ? sign + digits.padStart(width - sign.length, '0') : sign + digits
      }
      const padding = width === 0 ? '' : ' '.repeat(Math.max(0, Math.abs(width) - splitBytes(piece).length))
      text += flags.includes('-') || width < 0 ? piece + padding : padding + piece
    }
    return used
  }
  do {
    if (!once()) break
  } while (at < words.length && !stopped)
  return { text: normalizeBytes(text), errors }
}

function firstBytes(text: string, count: number | undefined): string {
  return count === undefined ? text : splitBytes(text).slice(0, count)
}

function invalidFormat(format: string, index: number, whose: PrintfKind): string {
  const letter = format[index + 1] ?? ''
  if (whose === 'ash')
    return `${format.slice(index).replace(/^%[hlLqjzt]*(?=.)/, (start) => (letter === 'q' ? start : '%'))}: invalid format`
  return whose === 'dash'
    ? `%${letter}: invalid directive`
    : whose === 'gnu'
      ? `%${letter}: invalid conversion specification`
      : `\`${letter}': invalid format character`
}

/** C rounds an exact tie to the even digit, and `toFixed` rounds it up. */
function fixed(value: number, precision: number): string {
  if (value >= 1e21) return `${BigInt(value)}${precision > 0 ? '.' : ''}${'0'.repeat(precision)}`
  if (precision > 50)
    return value
      .toFixed(100)
      .padEnd(precision + 30, '0')
      .replace(new RegExp(`(?<=\\.\\d{${precision}})\\d+`), '')
  const exact = value.toFixed(100).replace(/0+$/, '')
  const isTie = exact.length - exact.indexOf('.') === precision + 2 && /[02468]\.?5$/.test(exact)
  return isTie ? exact.replace(/\.?5$/, '') : value.toFixed(precision)
}

function exponent(value: number, precision: number): string {
  return value.toExponential(precision).replace(/e([+-])(\d)$/, 'e$10$2')
}

function general(value: number, precision: number, keepsZeros: boolean): string {
  if (keepsZeros) return value.toPrecision(Math.max(1, precision)).replace(/e([+-])(\d)$/, 'e$10$2')
  if (value === 0) return '0'
  const power = Math.floor(Math.log10(value))
  if (power < -4 || power >= Math.max(1, precision))
    return exponent(value, Math.max(0, precision - 1)).replace(/\.?0+e/, 'e')
  return value
    .toPrecision(Math.max(1, precision))
    .replace(/(\.\d*?)0+$/, '$1')
    .replace(/\.$/, '')
}

/** Decodes backslash escapes as `echo -e` and `printf %b` do. */
export function unescapeAll(text: string): { readonly text: string; readonly stop: boolean } {
  return unescapeText(
    text.replace(/\\(.)/gs, (whole, letter: string) => (`"'`.includes(letter) ? letter : whole)),
    'argument',
  )
}
