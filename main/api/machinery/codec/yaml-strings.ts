/** Reads the text of plain, quoted and block scalars. `indent` is the column of the enclosing block collection. */
import { isBreak, type YamlCursor } from './yaml-cursor.ts'

const blanks = /[ \t]+/y
const spaces = / +/y
const blockWord = /[^ \t\n\u2028\u2029:]+/y
const flowWord = /[^ \t\n\u2028\u2029:,?[\]{}]+/y
const singleQuotedWord = /[^ \t\n\u2028\u2029']+/y
const doubleQuotedWord = /[^ \t\n\u2028\u2029"\\]+/y

/** One line break folds to a space, and each further one is kept. */
const folded = (breaks: string): string => (breaks === '\n' ? ' ' : breaks.replace(/^\n/, ''))

/** Consumes line breaks and the indentation after each, and returns the breaks. */
function takeBreaks(cursor: YamlCursor, firstTabColumn = 0): string {
  let breaks = ''
  while (isBreak(cursor.peek())) {
    breaks += cursor.takeBreak()
    cursor.take(spaces)
    if (cursor.peek() !== '\t') continue
    if (cursor.column < firstTabColumn) cursor.fail('found a tab character that violates indentation')
    cursor.take(blanks)
  }
  return breaks
}

/** `endsLine` is true if the cursor has moved to a later line than the scalar's last word. */
export function readPlain(cursor: YamlCursor, indent: number, inFlow: boolean): { text: string; endsLine: boolean } {
  const word = inFlow ? flowWord : blockWord
  let text = ''
  let gap = ''
  let breaks = ''
  while (cursor.peek() !== '#' && !cursor.atDocumentMarker()) {
    const start = cursor.at
    for (cursor.take(word); cursor.peek() === ':' && !cursor.separatedAt(1); cursor.take(word)) cursor.at++
    if (cursor.at === start) break
    text += gap + cursor.text.slice(start, cursor.at)
    gap = cursor.take(blanks)
    breaks = takeBreaks(cursor, indent + 1)
    if (breaks !== '') gap = folded(breaks)
    if (gap === '' || (!inFlow && cursor.column <= indent)) break
  }
  return { text, endsLine: breaks !== '' }
}

const escapes: Readonly<Record<string, string>> = {
  ...{ 0: '\0', a: '\x07', b: '\b', t: '\t', n: '\n', v: '\v', f: '\f', r: '\r', e: '\x1b' },
  ...{ N: '\x85', _: '\xa0', L: '\u2028', P: '\u2029', '\t': '\t', ' ': ' ', '"': '"', "'": "'", '\\': '\\' },
}
const hexDigits: Readonly<Record<string, RegExp>> = { x: /[\da-f]{2}/iy, u: /[\da-f]{4}/iy, U: /[\da-f]{8}/iy }

/** Reads what follows a backslash. */
function readEscape(cursor: YamlCursor): string {
  const letter = cursor.peek()
  if (isBreak(letter)) return takeBreaks(cursor).slice(1)
  const digits = hexDigits[letter]
  const known = digits ? '' : (escapes[letter] ?? cursor.fail('found unknown escape character'))
  cursor.at++
  if (!digits) return known
  const code = Number.parseInt(cursor.take(digits) || cursor.fail('did not find expected hexdecimal number'), 16)
  if ((code >= 0xd800 && code <= 0xdfff) || code > 0x10ffff) cursor.fail('found invalid Unicode character escape code')
  return String.fromCodePoint(code)
}

/** Unlike the YAML specification, go-yaml accepts any indentation on continuation lines. */
export function readQuoted(cursor: YamlCursor): string {
  const start = cursor.at
  const quote = cursor.peek()
  let text = ''
  for (cursor.at++; ;) {
    if (cursor.atDocumentMarker()) cursor.fail('found unexpected document indicator')
    text += cursor.take(quote === '"' ? doubleQuotedWord : singleQuotedWord)
    const char = cursor.peek()
    if (char === '') cursor.fail('found unexpected end of stream', start)
    if (char === quote) {
      cursor.at++
      if (quote === '"' || cursor.peek() !== quote) return text
      text += quote
      cursor.at++
    } else if (char === '\\') {
      cursor.at++
      text += readEscape(cursor)
    } else {
      const gap = cursor.take(blanks)
      text += isBreak(cursor.peek()) ? folded(takeBreaks(cursor)) : gap
    }
  }
}

export function readBlock(cursor: YamlCursor, indent: number): string {
  const header = cursor.take(/[|>](?:[-+]\d?|\d[-+]?)?/y)
  if (header.includes('0')) cursor.fail('found an indentation indicator equal to 0')
  cursor.finishLine()
  const given = Number(/\d/.exec(header)?.[0] ?? 0)
  let margin = given > 0 ? Math.max(indent, 0) + given : Infinity
  let widest = 0
  const takeEmptyLines = (): string => {
    for (let breaks = ''; ; breaks += cursor.takeBreak()) {
      while (cursor.column < margin && cursor.peek() === ' ') cursor.at++
      widest = Math.max(widest, cursor.column)
      if (cursor.column < margin && cursor.peek() === '\t')
        cursor.fail('found a tab character where an indentation space is expected')
      if (!isBreak(cursor.peek())) return breaks
    }
  }
  let emptyLines = takeEmptyLines()
  if (given === 0) margin = Math.max(widest, indent + 1, 1)
  let text = ''
  let lineEnd = ''
  let previousFolds = false
  while (cursor.column === margin && cursor.peek() !== '') {
    const folds = header[0] === '>' && cursor.peek() !== ' ' && cursor.peek() !== '\t'
    text += (folds && previousFolds ? folded(lineEnd + emptyLines) : lineEnd + emptyLines) + cursor.take(/.+/y)
    previousFolds = folds
    lineEnd = cursor.takeBreak()
    emptyLines = takeEmptyLines()
  }
  return header.includes('-') ? text : text + lineEnd + (header.includes('+') ? emptyLines : '')
}
