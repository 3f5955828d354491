import { withEscapesResolved } from '../../lib/posix-pattern.ts'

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

/** Splits a program into tokens. Throws SyntaxError. */
export function tokenize(source: string): Token[] {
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
      tokens.push({ kind: 'string', text: unescape(text[1]!) })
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
        before.text === '$')
    const pattern = mayDivide ? null : /^\/((?:\\.|\[(?:\\.|[^\]\\])*\]|[^/\\\n])*)\//.exec(rest)
    if (pattern) {
      tokens.push({ kind: 'pattern', text: withEscapesResolved(pattern[1]!, '', '\\.*[]^$').replaceAll('\\/', '/') })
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

function unescape(text: string): string {
  return withEscapesResolved(text, '', '\\').replace(
    /\\([\s\S])/g,
    (whole, char: string) =>
      ({ n: '\n', t: '\t', r: '\r', '\\': '\\', '"': '"', '/': '/', a: '\x07', b: '\b', f: '\f', v: '\v' })[char] ??
      whole,
  )
}
