import { byteCharacter } from '../../kernel/byte-text.ts'
import { MeteredRegExp } from './regexp/metered-regexp.ts'

export const characterClasses: Readonly<Record<string, string>> = {
  alpha: 'a-zA-Z',
  digit: '0-9',
  alnum: 'a-zA-Z0-9',
  upper: 'A-Z',
  lower: 'a-z',
  space: '\\s',
  blank: ' \\t',
  punct: '!-\\/:-@\\[-`{-~',
  xdigit: '0-9a-fA-F',
  print: ' -~',
  graph: '!-~',
  cntrl: '\\x00-\\x1f\\x7f',
}

/** Compiles a basic or extended POSIX regular expression to a MeteredRegExp. Throws SyntaxError if it is invalid. */
export function posixPattern(pattern: string, extended: boolean, flags = ''): RegExp {
  return new MeteredRegExp(translate(pattern, extended), flags)
}

function translate(pattern: string, extended: boolean): string {
  let result = ''
  for (let index = 0; index < pattern.length; index++) {
    const char = pattern[index]!
    if (char === '[') {
      const end = bracketEnd(pattern, index)
      if (end < 0) throw new SyntaxError('Unmatched [, [^, [:, [., or [=')
      let inner = pattern.slice(index + 1, end)
      const negated = inner.startsWith('^')
      if (negated) inner = inner.slice(1)
      inner = inner
        .replace(/\\/g, '\\\\')
        .replace(/\[:(\w+):\]/g, (_, name: string) => characterClasses[name] ?? '')
        .replace(/^\]/, '\\]')
        .replace(/\[/g, '\\[')
      result += `[${negated ? '^' : ''}${inner}]`
      index = end
    } else if (char === '\\') {
      const next = pattern[++index] ?? '\\'
      if (!extended && '(){}+?|'.includes(next)) result += next
      else if (next === '<' || next === '>') result += '\\b'
      else if (/[wWsSbBntrdD1-9]/.test(next)) result += `\\${next}`
      else result += /[\w]/.test(next) ? next : `\\${next}`
    } else if (!extended && '(){}+?|'.includes(char)) result += `\\${char}`
    else if (!extended && char === '*' && (result === '' || result === '^' || result.endsWith('('))) result += '\\*'
    else if (char === '^' && !extended && index > 0 && !/(\\\(|\\\||\n)$/.test(pattern.slice(0, index))) result += '\\^'
    else if (
      char === '$' &&
      !extended &&
      index < pattern.length - 1 &&
      !pattern.startsWith('\\)', index + 1) &&
      !pattern.startsWith('\\|', index + 1)
    )
      result += '\\$'
    else if (char === '{' && extended && !/^\{\d*,?\d*\}/.test(pattern.slice(index))) result += '\\{'
    // JavaScript's `.` does not match a carriage return, but POSIX's does.
    else if (char === '.') result += '[\\s\\S]'
    else if (char === '/') result += '\\/'
    else result += char
  }
  return result
}

function bracketEnd(pattern: string, start: number): number {
  let index = start + 1
  if (pattern[index] === '^') index++
  if (pattern[index] === ']') index++
  for (; index < pattern.length; index++) {
    if (pattern.startsWith('[:', index)) index = Math.max(index, pattern.indexOf(':]', index) + 1)
    else if (pattern[index] === ']') return index
  }
  return -1
}

/** The C library's error message for an invalid regular expression. */
export function regexErrorMessage({ message }: Error): string {
  if (/Unterminated group|Unmatched \(/.test(message)) return 'Unmatched ( or \\('
  if (/Unmatched '\)'/.test(message)) return 'Unmatched ) or \\)'
  if (/Nothing to repeat/.test(message)) return 'Invalid preceding regular expression'
  if (/Unmatched \[|Unterminated character class/.test(message)) return 'Invalid regular expression'
  if (/Range out of order/.test(message)) return 'Invalid range end'
  return /^Invalid/.test(message) ? 'Invalid regular expression' : message
}

const controls: Readonly<Record<string, string>> = { a: '\x07', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' }

/**
 * Decodes the extra escapes that sed and awk allow in patterns (`\r`, `\xef`, and `\357` after `octalPrefix`),
 * including inside bracket expressions. Decoded characters listed in `special` are backslash-escaped.
 */
export function withEscapesResolved(text: string, octalPrefix: 'o' | '', special: string): string {
  const escape = new RegExp(`\\\\(?:x([\\da-fA-F]{1,2})|${octalPrefix}([0-7]{1,3})|([\\s\\S]))`, 'g')
  return text.replace(escape, (whole, hex?: string, octal?: string, letter?: string) => {
    if (letter !== undefined) return controls[letter] ?? whole
    const character = byteCharacter((hex === undefined ? parseInt(octal!, 8) : parseInt(hex, 16)) & 0xff)
    return special.includes(character) ? `\\${character}` : character
  })
}
