/**
 * Formats JSON values as YAML exactly like go-yaml 2 in Kubernetes: key order, quoting, folding at 80 columns, literal
 * blocks, and unindented lists.
 */
import type { Span, SpanMeaning } from '../../../../preload/contract/terminal-marks.ts'
import { floatText } from '../go-template/values.ts'
import { isObject } from '../json-value.ts'
import { isPlainString } from './yaml-scalar.ts'

/** The result ends in a newline. Undefined fields are omitted. */
export function formatYaml(value: unknown): string {
  return format(value, 2)
}

/** Formats like go-yaml 3: lists are indented, lines are not folded, and only a bigint is an integer. */
export function formatIndentedYaml(value: unknown): string {
  return format(value, 3)
}

/** The keys and literals in the text of `formatYaml`. A string has no span, whatever its lines look like. */
export function yamlSpans(value: unknown): Span[] {
  const spans: Span[] = []
  new Emitter(2, spans).root(value)
  return spans
}

const keyMeaning: SpanMeaning = { type: 'tone', tone: 'key' }
const literalMeaning: SpanMeaning = { type: 'tone', tone: 'literal' }

function format(value: unknown, goYaml: 2 | 3): string {
  const emitter = new Emitter(goYaml)
  emitter.root(value)
  return emitter.text()
}

const indentStep = 2

class Emitter {
  readonly #parts: string[] = []
  readonly #goYaml: 2 | 3
  readonly #widthMax: number
  readonly #spans: Span[] | undefined
  #column = 0
  #length = 0

  constructor(goYaml: 2 | 3, spans?: Span[]) {
    this.#spans = spans
    this.#goYaml = goYaml
    this.#widthMax = goYaml === 2 ? 80 : Infinity
  }

  text(): string {
    return this.#parts.join('')
  }

  root(value: unknown): void {
    if (isObject(value) && hasFields(value)) this.#map(value, 0, false)
    else if (Array.isArray(value) && value.length > 0) this.#list(value, 0, false)
    else {
      this.#scalar(value, indentStep, false)
      this.#endLine()
    }
  }

  #put(text: string): void {
    this.#parts.push(text)
    this.#column += text.length
    this.#length += text.length
  }

  /** Ends the line and indents the next. */
  #line(indent: number): void {
    this.#parts.push(indent > 0 ? `\n${' '.repeat(indent)}` : '\n')
    this.#column = indent
    this.#length += indent + 1
  }

  /** `inline`: the first key follows `- ` on the same line. */
  #map(map: { [key: string]: unknown }, indent: number, inline: boolean): void {
    let first = inline
    for (const key of Object.keys(map).sort(keyOrder)) {
      const value = map[key]
      if (value === undefined) continue
      if (!first) this.#put(' '.repeat(indent))
      first = false
      this.#key(key, indent)
      if (isObject(value) && hasFields(value)) {
        this.#line(0)
        this.#map(value, indent + indentStep, false)
      } else if (Array.isArray(value) && value.length > 0) {
        this.#line(0)
        this.#list(value, this.#goYaml === 2 ? indent : indent + indentStep, false)
      } else {
        this.#put(' ')
        this.#scalar(value, indent + indentStep, false)
        this.#endLine()
      }
    }
  }

  #endLine(): void {
    if (this.#column !== 0) this.#line(0)
  }

  #key(key: string, indent: number): void {
    const simple = key.length <= 128 && !/[\r\n\u0085\u2028\u2029]/.test(key)
    if (!simple) this.#put('? ')
    const start = this.#length
    this.#scalar(key, indent + indentStep, true)
    this.#spans?.push([start, this.#length - start, keyMeaning])
    if (!simple) {
      this.#line(indent)
    }
    this.#put(':')
  }

  #list(list: readonly unknown[], indent: number, inline: boolean): void {
    let first = inline
    for (const item of list) {
      if (!first) this.#put(' '.repeat(indent))
      first = false
      this.#put('- ')
      if (isObject(item) && hasFields(item)) this.#map(item, indent + indentStep, true)
      else if (Array.isArray(item) && item.length > 0) this.#list(item, indent + indentStep, true)
      else {
        this.#scalar(item ?? null, indent + indentStep, false)
        this.#endLine()
      }
    }
  }

  #scalar(value: unknown, indent: number, isKey: boolean): void {
    if (typeof value === 'string') this.#string(value, indent, isKey)
    else if (Array.isArray(value)) this.#put('[]')
    else if (isObject(value)) this.#put('{}')
    else {
      const text =
        typeof value === 'number' ? (this.#goYaml === 2 ? numberText(value) : floatText(value)) : String(value ?? null)
      this.#spans?.push([this.#length, text.length, literalMeaning])
      this.#put(text)
    }
  }

  #string(text: string, indent: number, isKey: boolean): void {
    const analysis = analyze(text)
    if (text.includes('\n')) {
      if (analysis.blockAllowed && !isKey) this.#literal(text, indent)
      else this.#double(text, indent, isKey)
    } else if (!isPlainString(text)) this.#double(text, indent, isKey)
    else if (analysis.plainAllowed) this.#plain(text, indent, isKey)
    else if (analysis.singleAllowed) this.#single(text, indent, isKey)
    else this.#double(text, indent, isKey)
  }

  #plain(text: string, indent: number, isKey: boolean): void {
    if (isKey || this.#column + text.length <= this.#widthMax) return this.#put(text)
    this.#folded(text, indent, (at) => text[at + 1] !== ' ')
  }

  #single(text: string, indent: number, isKey: boolean): void {
    this.#put("'")
    const escaped = text.replaceAll("'", "''")
    if (isKey || this.#column + escaped.length <= this.#widthMax) this.#put(escaped)
    else this.#folded(escaped, indent, (at) => at > 0 && at < escaped.length - 1 && escaped[at + 1] !== ' ')
    this.#put("'")
  }

  /** Writes the text, breaking at single spaces once the line is past the width. */
  #folded(text: string, indent: number, mayBreak: (at: number) => boolean): void {
    let spaces = false
    let from = 0
    for (let at = 0; at < text.length; at++) {
      if (text[at] !== ' ') {
        spaces = false
        continue
      }
      if (!spaces && this.#column + (at - from) > this.#widthMax && mayBreak(at)) {
        this.#put(text.slice(from, at))
        this.#line(indent)
        from = at + 1
      }
      spaces = true
    }
    this.#put(text.slice(from))
  }

  #double(text: string, indent: number, isKey: boolean): void {
    this.#put('"')
    const characters = [...text]
    let spaces = false
    characters.forEach((character, at) => {
      if (character === ' ') {
        if (!isKey && !spaces && this.#column > this.#widthMax && at > 0 && at < characters.length - 1) {
          this.#line(indent)
          if (characters[at + 1] === ' ') this.#put('\\')
        } else this.#put(' ')
        spaces = true
      } else {
        this.#put(escapeOf(character))
        spaces = false
      }
    })
    this.#put('"')
  }

  #literal(text: string, indent: number): void {
    let hints = /^[ \r\n\u0085\u2028\u2029]/.test(text) ? String(indentStep) : ''
    if (!text.endsWith('\n')) hints += '-'
    else if (text.length === 1 || text.endsWith('\n\n')) hints += '+'
    this.#put(`|${hints}`)
    this.#line(0)
    const lines = text.split('\n')
    if (lines[lines.length - 1] === '') lines.pop()
    lines.forEach((line, index) => {
      if (index > 0) this.#line(0)
      if (line !== '') this.#put(' '.repeat(indent) + line)
    })
    // A literal block that keeps its trailing line break has already ended the line.
    this.#line(0)
    this.#column = 0
  }
}

function hasFields(map: { [key: string]: unknown }): boolean {
  for (const key in map) if (map[key] !== undefined) return true
  return false
}

function numberText(value: number): string {
  if (Number.isInteger(value) && Math.abs(value) < 1e21) return Object.is(value, -0) ? '-0' : String(value)
  const text = String(value)
  const match = /^(-?[\d.]+)e([+-])(\d+)$/.exec(text)
  return match ? `${match[1]}e${match[2]}${(match[3] as string).padStart(2, '0')}` : text
}

interface ScalarAnalysis {
  readonly plainAllowed: boolean
  readonly singleAllowed: boolean
  readonly blockAllowed: boolean
}

const breaks = '\r\n\u0085\u2028\u2029'

/** Most strings are names, paths or versions, which every style can represent. */
const ordinary = /^[\w/][\w./-]*$/
const unrestricted: ScalarAnalysis = { plainAllowed: true, singleAllowed: true, blockAllowed: true }

/** libyaml's analysis of which scalar styles can represent a string in block context. */
function analyze(text: string): ScalarAnalysis {
  if (text === '') return { plainAllowed: true, singleAllowed: true, blockAllowed: false }
  if (ordinary.test(text)) return unrestricted
  let indicators = text.startsWith('---') || text.startsWith('...')
  let [special, lineBreaks, breakSpace, spaceBreak] = [false, false, false, false]
  let [previousSpace, previousBreak, afterBlank] = [false, false, true]
  for (let at = 0; at < text.length; at++) {
    const character = text[at] as string
    const next = text[at + 1]
    const beforeBlank = next === undefined || next === ' ' || next === '\t' || breaks.includes(next)
    if (at === 0) {
      if ('#,[]{}&*!|>\'"%@`'.includes(character)) indicators = true
      else if ((character === '?' || character === ':' || character === '-') && beforeBlank) indicators = true
    } else if (character === ':' && beforeBlank) indicators = true
    else if (character === '#' && afterBlank) indicators = true
    if (!isPrintable(character)) special = true
    if (character === ' ') {
      if (previousBreak) breakSpace = true
      previousSpace = true
      previousBreak = false
    } else if (breaks.includes(character)) {
      lineBreaks = true
      if (previousSpace) spaceBreak = true
      previousBreak = true
      previousSpace = false
    } else previousSpace = previousBreak = false
    afterBlank = character === ' ' || character === '\t' || breaks.includes(character)
  }
  const [first, last] = [text[0] as string, text[text.length - 1] as string]
  const edges = first === ' ' || last === ' ' || breaks.includes(first) || breaks.includes(last)
  const bad = spaceBreak || special
  return {
    plainAllowed: !edges && !breakSpace && !bad && !lineBreaks && !indicators,
    singleAllowed: !breakSpace && !bad,
    blockAllowed: last !== ' ' && !bad,
  }
}

function isPrintable(character: string): boolean {
  const code = character.charCodeAt(0)
  // libyaml treats characters outside the Basic Multilingual Plane as unprintable.
  return (
    code === 10 ||
    (code >= 0x20 && code <= 0x7e) ||
    (code >= 0xa0 && code < 0xd800) ||
    (code >= 0xe000 && code !== 0xfeff && code < 0xfffe)
  )
}

const escapes: { readonly [character: string]: string } = {
  '\0': '\\0',
  '\x07': '\\a',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\v': '\\v',
  '\f': '\\f',
  '\r': '\\r',
  '\x1b': '\\e',
  '"': '\\"',
  '\\': '\\\\',
  '\u0085': '\\N',
  '\u2028': '\\L',
  '\u2029': '\\P',
}

function escapeOf(character: string): string {
  const known = escapes[character]
  if (known !== undefined) return known
  if (isPrintable(character)) return character
  const code = character.codePointAt(0) as number
  if (code <= 0xff) return `\\x${code.toString(16).toUpperCase().padStart(2, '0')}`
  if (code <= 0xffff) return `\\u${code.toString(16).toUpperCase().padStart(4, '0')}`
  return `\\U${code.toString(16).toUpperCase().padStart(8, '0')}`
}

/** go-yaml 2's key order: non-letters before letters, and digit runs by numeric value. */
function keyOrder(a: string, b: string): number {
  const length = Math.min(a.length, b.length)
  for (let i = 0; i < length; i++) {
    if (a[i] === b[i]) continue
    const [leftLetter, rightLetter] = [isLetter(a[i] as string), isLetter(b[i] as string)]
    if (leftLetter && rightLetter) return (a[i] as string) < (b[i] as string) ? -1 : 1
    if (leftLetter || rightLetter) return leftLetter ? 1 : -1
    return digitOrder(a, b, i)
  }
  return a.length - b.length
}

function digitOrder(a: string, b: string, from: number): number {
  let [x, y] = [0, 0]
  if (a[from] === '0' || b[from] === '0') {
    for (let j = from - 1; j >= 0 && isDigit(a[j]); j--) {
      if (a[j] !== '0') {
        x = y = 1
        break
      }
    }
  }
  let [i, j] = [from, from]
  for (; i < a.length && isDigit(a[i]); i++) x = x * 10 + Number(a[i])
  for (; j < b.length && isDigit(b[j]); j++) y = y * 10 + Number(b[j])
  if (x !== y) return x - y
  if (i !== j) return i - j
  return (a[from] as string) < (b[from] as string) ? -1 : 1
}

function isDigit(character: string | undefined): boolean {
  return character !== undefined && character >= '0' && character <= '9'
}

function isLetter(character: string): boolean {
  return (
    (character >= 'a' && character <= 'z') ||
    (character >= 'A' && character <= 'Z') ||
    (character > '\x7f' && /\p{L}/u.test(character))
  )
}
