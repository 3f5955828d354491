import { awkEscapeAt } from '../../lib/regexp/escapes.ts'

export interface Token {
  /** `function` is a built-in function's name, and `applied` is a user-defined one's. */
  readonly kind: 'applied' | 'number' | 'string' | 'pattern' | 'name' | 'function' | 'operator' | 'newline'
  readonly text: string
}

const functionNames = new Set([
  'length',
  'substr',
  'index',
  'split',
  'sub',
  'gsub',
  'match',
  'sprintf',
  'tolower',
  'toupper',
  'int',
  'sqrt',
  'exp',
  'log',
  'sin',
  'cos',
  'rand',
  'srand',
  'system',
  'systime',
  'strftime',
  'fflush',
  'close',
  'atan2',
  'gensub',
  'mktime',
])
export const keywords = new Set([
  'BEGIN',
  'END',
  'if',
  'else',
  'while',
  'for',
  'do',
  'in',
  'print',
  'printf',
  'next',
  'nextfile',
  'exit',
  'break',
  'continue',
  'delete',
  'return',
  'function',
  'func',
  'getline',
])

/** Only mawk allows a bare slash inside brackets. */
const mawkPattern = /^\/((?:\\.|\[\^?\]?(?:\[:\w+:\]|\\.|(?!\[:\w+:\])[^\]\\\n])*\]|[^[/\\\n])*)\//
const busyboxPattern = /^\/((?:\\.|[^/\\\n])*)\//

/** Splits a program into tokens. Throws SyntaxError. */
export function tokenize(source: string, busybox: boolean): Token[] {
  const tokens: Token[] = []
  let at = 0
  while (at < source.length) {
    const rest = source.slice(at)
    const blank = /^(?:[ \t\r]|\\\n|#[^\n]*)+/.exec(rest)
    if (blank) {
      at += blank[0].length
      continue
    }
    if (rest.startsWith('\n')) {
      const continues = tokens.at(-1)?.kind === 'operator' && tokens.at(-1)!.text === ','
      if (!continues) tokens.push({ kind: 'newline', text: '\n' })
      at++
      continue
    }
    const number = /^(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/.exec(rest)
    if (number) {
      tokens.push({ kind: 'number', text: number[0] })
      at += number[0].length
      continue
    }
    const text = /^"((?:\\[\s\S]|[^"\\])*)"/.exec(rest)
    if (text) {
      tokens.push({ kind: 'string', text: unescape(text[1]!, busybox) })
      at += text[0].length
      continue
    }
    const before = tokens.at(-1)
    const mayDivide =
      before !== undefined &&
      (before.kind === 'number' ||
        before.kind === 'string' ||
        (before.kind === 'name' && !keywords.has(before.text)) ||
        before.text === ')' ||
        before.text === ']' ||
        before.text === '++' ||
        before.text === '--' ||
        before.text === '$')
    const pattern = mayDivide ? null : (busybox ? busyboxPattern : mawkPattern).exec(rest)
    if (pattern) {
      tokens.push({ kind: 'pattern', text: busybox ? decodeEscapes(pattern[1]!, '/', true) : pattern[1]! })
      at += pattern[0].length
      continue
    }
    const name = /^[A-Za-z_]\w*/.exec(rest)
    if (name) {
      // A name followed directly by `(` is a user-defined function.
      tokens.push({
        kind: functionNames.has(name[0])
          ? 'function'
          : !keywords.has(name[0]) && source[at + name[0].length] === '('
            ? 'applied'
            : 'name',
        text: name[0],
      })
      at += name[0].length
      continue
    }
    const operator =
      /^(?:\*\*=|\+\+|--|\+=|-=|\*=|\/=|%=|\^=|==|!=|<=|>=|>>|&&|\|\||!~|\*\*|[-+*/%^<>=!~?:;,(){}[\]$|])/.exec(rest)
    if (!operator) throw new SyntaxError(`Unexpected token: ${rest[0]}`)
    tokens.push({ kind: 'operator', text: operator[0] })
    at += operator[0].length
  }
  return tokens
}

/** Decodes C escapes, and those of the `quoted` characters. Other escapes lose their backslash unless it is kept. */
function decodeEscapes(text: string, quoted: string, keepsUnknown: boolean): string {
  return text.replace(/\\(?:x[\da-fA-F]{1,2}|[0-7]{1,3}|.)/gs, (escape) => {
    const plain = keepsUnknown && !quoted.includes(escape[1]!) ? escape : escape[1]!
    return escape === '\\\n' ? '' : (awkEscapeAt(escape, 0)?.[0] ?? plain)
  })
}

/** The value of a string literal, or of an assignment on the command line. */
export function unescape(text: string, busybox: boolean): string {
  return decodeEscapes(text, '\\"', !busybox)
}
