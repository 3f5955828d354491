/** The Python tokenizer: names, numbers, strings, operators and indentation. */

export interface Token {
  readonly type: 'name' | 'number' | 'string' | 'operator' | 'newline' | 'indent' | 'dedent' | 'end'
  /** The token's text. For a string, the raw text between the quotes. */
  readonly text: string
  readonly line: number
  /** A string's prefix (`r`, `b`, `f`), in lowercase. */
  readonly prefix?: string
}

/** A syntax or indentation error in Python source. */
export class PythonSyntaxError extends Error {
  readonly line: number
  readonly kind: 'SyntaxError' | 'IndentationError'
  constructor(message: string, line: number, kind: PythonSyntaxError['kind'] = 'SyntaxError') {
    super(message)
    this.line = line
    this.kind = kind
  }
}

const operators = [
  '**=',
  '//=',
  '>>=',
  '<<=',
  '...',
  '->',
  ':=',
  '**',
  '//',
  '>>',
  '<<',
  '<=',
  '>=',
  '==',
  '!=',
  '+=',
  '-=',
  '*=',
  '/=',
  '%=',
  '&=',
  '|=',
  '^=',
  '@=',
]
const number =
  /0[xX][\da-fA-F_]+|0[oO][0-7_]+|0[bB][01_]+|(?:\d[\d_]*)?\.\d[\d_]*(?:[eE][+-]?\d+)?|\d[\d_]*\.?(?:[eE][+-]?\d+)?/y
const word = /[\p{L}_][\p{L}\p{N}_]*/uy
const quote = /([rRbBfFuU]{0,2})('''|"""|'|")/y

export function tokenize(source: string): Token[] {
  const tokens: Token[] = []
  const indents = [0]
  let at = 0
  let line = 1
  let depth = 0
  let fresh = true
  const push = (type: Token['type'], text: string, prefix?: string): void =>
    void tokens.push({ type, text, line, ...(prefix === undefined ? {} : { prefix }) })
  const match = (pattern: RegExp): RegExpExecArray | null => {
    pattern.lastIndex = at
    return pattern.exec(source)
  }
  while (at < source.length) {
    if (fresh && depth === 0) {
      const [blank] = match(/[ \t\f]*/y)!
      const next = source[at + blank.length]
      if (next === undefined || next === '\n' || next === '\r' || next === '#') {
        at = endOfLine(source, at + blank.length)
        line++
        continue
      }
      at += blank.length
      const width = blank.replaceAll('\t', '        ').length
      if (width > indents.at(-1)!) {
        indents.push(width)
        push('indent', '')
      }
      while (width < indents.at(-1)!) {
        indents.pop()
        push('dedent', '')
      }
      if (width !== indents.at(-1))
        throw new PythonSyntaxError('unindent does not match any outer indentation level', line, 'IndentationError')
      fresh = false
    }
    const letter = source[at]!
    if (letter === '\n') {
      if (depth === 0) {
        push('newline', '')
        fresh = true
      }
      line++
      at++
      continue
    }
    if (/\s/.test(letter)) {
      at++
      continue
    }
    if (letter === '#') {
      while (at < source.length && source[at] !== '\n') at++
      continue
    }
    if (letter === '\\' && /^\\\r?\n/.test(source.slice(at, at + 3))) {
      at = source.indexOf('\n', at) + 1
      line++
      continue
    }
    const opening = match(quote)
    if (opening) {
      const end = endOfString(source, at + opening[0].length, opening[2]!, line)
      const text = source.slice(at + opening[0].length, end)
      push('string', text, opening[1]!.toLowerCase())
      line += text.split('\n').length - 1
      at = end + opening[2]!.length
      continue
    }
    const found = match(word) ?? match(number)
    if (found && found[0] !== '') {
      push(/^[\d.]/.test(found[0]) ? 'number' : 'name', found[0])
      at += found[0].length
      continue
    }
    const operator = operators.find((each) => source.startsWith(each, at)) ?? letter
    if (!/^[-+*/%@&|^~<>=!()[\]{},:.;]/.test(operator)) throw new PythonSyntaxError('invalid syntax', line)
    if ('([{'.includes(operator)) depth++
    if (')]}'.includes(operator)) depth = Math.max(0, depth - 1)
    push('operator', operator)
    at += operator.length
  }
  if (depth > 0) throw new PythonSyntaxError("'(' was never closed", line)
  if (!fresh) push('newline', '')
  while (indents.pop()! > 0) push('dedent', '')
  push('end', '')
  return tokens
}

function endOfLine(source: string, at: number): number {
  const end = source.indexOf('\n', at)
  return end < 0 ? source.length : end + 1
}

function endOfString(source: string, from: number, quotes: string, line: number): number {
  for (let at = from; at < source.length; at++) {
    if (source[at] === '\\') at++
    else if (source.startsWith(quotes, at)) return at
    else if (source[at] === '\n' && quotes.length === 1) break
  }
  throw new PythonSyntaxError(
    quotes.length === 1 ? 'unterminated string literal' : 'unterminated triple-quoted string literal',
    line,
  )
}

const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  '0': '\0',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
  '\\': '\\',
  "'": "'",
  '"': '"',
  '\n': '',
}

/** Decodes the escape sequences in a string literal. */
export function unescaped(text: string): string {
  return text.replace(/\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|[\s\S])/g, (whole, code: string) => {
    if (/^[xuU]./.test(code)) return String.fromCodePoint(parseInt(code.slice(1), 16))
    return escapes[code] ?? whole
  })
}
