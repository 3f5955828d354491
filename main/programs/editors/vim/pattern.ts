import { MeteredRegExp } from '../../lib/regexp/metered-regexp.ts'
import { characterClasses } from '../../lib/regexp/nodes.ts'
import { fail, notSimulated } from './errors.ts'

const classes: Readonly<Record<string, string>> = {
  s: ' \\t',
  d: '0-9',
  w: '0-9A-Za-z_',
  a: 'A-Za-z',
  l: 'a-z',
  u: 'A-Z',
  x: '0-9A-Fa-f',
  o: '0-7',
  h: 'A-Za-z_',
}
const controls: Readonly<Record<string, string>> = { t: '\\t', e: '\\x1b', r: '\\r', n: '\\n' }
const keyword = '[\\w\\xc0-\\u024f]'
/** The characters that are special without a backslash, after `\v`, `\m`, `\M` and `\V`. */
const bare: Readonly<Record<string, string>> = { v: '^$.*[()|+?={<>%@&', m: '^$.*[', M: '^$', V: '' }
const literal = (char: string): string => char.replace(/[\\^$.*+?()[\]{}|/]/, '\\$&')

/** Compiles a vim pattern. It matches within a line, or across lines where it has `\n`. */
export function compilePattern(text: string, ignoreCase: boolean): RegExp {
  const switches: string[] = text.match(/\\./g) ?? []
  const ignore = switches.includes('\\c') || (ignoreCase && !switches.includes('\\C'))
  try {
    return new MeteredRegExp(translate(text), ignore ? 'gi' : 'g')
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    return fail(`E383: Invalid search string: ${text}`)
  }
}

export const spansLines = (text: string): boolean => text.match(/\\./g)?.includes('\\n') ?? false

function translate(text: string): string {
  let result = ''
  let suffix = ''
  let magic = 'm'
  let atStart = true
  for (let at = 0; at < text.length;) {
    const escaped = text[at] === '\\' && at + 1 < text.length
    const char = text[at + Number(escaped)]!
    at += escaped ? 2 : 1
    const rest = text.slice(at)
    const take = (pattern: RegExp): RegExpExecArray | null => {
      const found = pattern.exec(rest)
      at += found?.[0].length ?? 0
      return found
    }
    if (escaped && /[vmMVcC]/.test(char)) {
      if (char in bare) magic = char
      continue
    }
    const special = bare.v!.includes(char) && bare[magic]!.includes(char) !== escaped
    let piece: string
    if (escaped && char === 'z') {
      const edge = take(/^[se]/)?.[0] ?? notSimulated(`\\z${rest[0] ?? ''} in a pattern`)
      if (edge === 's') result = `(?<=${result})`
      else suffix = ')'
      piece = edge === 's' ? '' : '(?='
    } else if (escaped && /\w/.test(char)) piece = letter(char)
    else if (!special) piece = literal(char)
    else if (char === '^') piece = atStart || magic === 'v' ? '(?<![^\\n])' : '\\^'
    else if (char === '$') piece = magic === 'v' || /^($|\\[|)ncC])/.test(rest) ? '(?![^\\n])' : '\\$'
    else if (char === '*') piece = atStart ? '\\*' : '*'
    else if (char === '[') piece = collection(take(/^(\^?)(\]?(?:\[:\w+:\]|\\.|[^\]])*)\]/))
    else if (char === '{') piece = repetition(take(/^(-?)(\d*)(,?)(\d*)\\?\}/))
    else if (char === '%') piece = percent(take(/^(?:\(|d\d+|[xu][\da-fA-F]+)/)?.[0], rest)
    else if (char === '@' || char === '&') piece = notSimulated(`\\${char} in a pattern`)
    else {
      const boundaries = { '<': `(?<!${keyword})(?=${keyword})`, '>': `(?<=${keyword})(?!${keyword})` }
      piece = { ...boundaries, '=': '?', '.': '[^\\n]' }[char] ?? char
    }
    result += piece
    atStart = ['(', '(?:', '|', '\\n', '(?<![^\\n])'].includes(piece)
  }
  return result + suffix
}

function letter(char: string): string {
  const members = classes[char.toLowerCase()]
  if (members) return char in classes ? `[${members}]` : `[^${members}\\n]`
  if (/[1-9]/.test(char)) return `\\${char}`
  return char === 'k' ? keyword : (controls[char] ?? notSimulated(`\\${char} in a pattern`))
}

function collection(found: RegExpExecArray | null): string {
  if (!found) return '\\['
  const members = found[2]!.replace(/\[:(\w+):\]|\\(.)|[[\]]/g, (whole, name?: string, escaped?: string) => {
    if (name !== undefined) return characterClasses[name] ?? notSimulated(`${whole} in a pattern`)
    if (escaped === undefined) return `\\${whole}`
    return controls[escaped] ?? (/[\\\]^-]/.test(escaped) ? whole : `\\\\${escaped}`)
  })
  return found[1] ? `[^\\n${members}]` : `[${members}]`
}

function repetition(found: RegExpExecArray | null): string {
  const [, lazy, min, comma, max] = found ?? fail('E554: Syntax error in \\{...}')
  return (min && !comma ? `{${min}}` : `{${min || 0},${max}}`) + (lazy ? '?' : '')
}

function percent(item: string | undefined, rest: string): string {
  if (item === undefined) notSimulated(`\\%${rest[0] ?? ''} in a pattern`)
  return item === '(' ? '(?:' : literal(String.fromCharCode(parseInt(item.slice(1), item[0] === 'd' ? 10 : 16)))
}

/** Splits text at the first unescaped delimiter. The second part is undefined if there is no delimiter. */
export function untilDelimiter(text: string, delimiter: string, isPattern = true): [string, string | undefined] {
  let head = ''
  for (let at = 0; at < text.length;) {
    if (text[at] === delimiter) return [head, text.slice(at + 1)]
    const piece = (isPattern ? /^(?:\[\^?\]?(?:\\.|[^\]])*\]|\\?.)/s : /^\\?./s).exec(text.slice(at))![0]
    head += piece === `\\${delimiter}` && !/[/.*]/.test(delimiter) ? delimiter : piece
    at += piece.length
  }
  return [head, undefined]
}

/** Expands the replacement string of `:s` for one match. `\r` inserts a line break. */
export function expandReplacement(template: string, match: RegExpMatchArray): string {
  let result = ''
  let once = ''
  let lasting = ''
  const cased = (text: string, how: string): string =>
    how === '' ? text : /u/i.test(how) ? text.toUpperCase() : text.toLowerCase()
  for (const [piece] of template.matchAll(/\\?./gs)) {
    const code = piece.length === 2 ? piece[1]! : ''
    if (/[ul]/.test(code)) once = code
    else if (/[ULeE]/.test(code)) lasting = /e/i.test(code) ? '' : code
    else {
      const group = piece === '&' ? 0 : /\d/.test(code) ? Number(code) : undefined
      const plain = piece === '\r' ? '\n' : ({ r: '\n', n: '\0', t: '\t' }[code] ?? piece.at(-1)!)
      const text = cased(group === undefined ? plain : (match[group] ?? ''), lasting)
      result += cased(text.slice(0, 1), once) + text.slice(1)
      if (text !== '') once = ''
    }
  }
  return result
}
