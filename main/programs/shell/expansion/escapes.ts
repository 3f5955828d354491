import { byteCharacter, normalizeBytes } from '../../../kernel/byte-text.ts'

/** Backslash escapes, which differ between a printf format, `%b`, `echo -e` and `$'…'`. */
export type EscapeStyle = 'format' | 'argument' | 'echo' | 'ansi'

const simple: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
  e: '\x1b',
  E: '\x1b',
  '\\': '\\',
}

const octalForms: Readonly<Record<EscapeStyle, RegExp>> = {
  format: /^[0-7]{1,3}/,
  ansi: /^[0-7]{1,3}/,
  argument: /^0?[0-7]{1,3}/,
  echo: /^0[0-7]{0,3}/,
}

/**
 * Decodes the escape at `index`. `end` is the index of its last character, and `stop` is set by `\c`. With `posix`,
 * as in dash, there are no hexadecimal escapes.
 */
export function unescape(
  text: string,
  index: number,
  style: EscapeStyle,
  posix = false,
): { readonly text: string; readonly end: number; readonly stop?: boolean } {
  const rest = text.slice(index + 1, index + 10)
  const octal = octalForms[style].exec(rest)?.[0]
  if (octal) return { text: byteCharacter(parseInt(octal, 8) & 0xff), end: index + octal.length }
  const hex = posix ? undefined : /^(?:x[\da-fA-F]{1,2}|u[\da-fA-F]{1,4}|U[\da-fA-F]{1,8})/.exec(rest)?.[0]
  if (hex) {
    const code = parseInt(hex.slice(1), 16)
    const character = hex.startsWith('x') ? byteCharacter(code) : code > 0x10ffff ? '' : String.fromCodePoint(code)
    return { text: character, end: index + hex.length }
  }
  const letter = rest.slice(0, 1)
  if (letter === 'c' && style === 'ansi' && rest.length > 1)
    return { text: rest[1] === '?' ? '\x7f' : String.fromCharCode(rest.charCodeAt(1) & 0x1f), end: index + 2 }
  if (letter === 'c' && (style === 'echo' || style === 'argument')) return { text: '', end: text.length, stop: true }
  if (/["'?]/.test(letter) && !posix && (style === 'ansi' || style === 'format'))
    return { text: letter, end: index + 1 }
  const character = simple[letter]
  return character === undefined ? { text: '\\', end: index } : { text: character, end: index + 1 }
}

export function unescapeText(
  text: string,
  style: EscapeStyle,
  posix = false,
): { readonly text: string; readonly stop: boolean } {
  let result = ''
  let from = 0
  for (let at = text.indexOf('\\'); at >= 0; at = text.indexOf('\\', from)) {
    const escape = unescape(text, at, style, posix)
    result += text.slice(from, at) + escape.text
    if (escape.stop) return { text: normalizeBytes(result), stop: true }
    from = escape.end + 1
  }
  return { text: normalizeBytes(result + text.slice(from)), stop: false }
}

/** The value of `$'text'`, which ends at a NUL. */
export function ansiValue(text: string): string {
  return unescapeText(text, 'ansi').text.split('\0', 1)[0]!
}
