import { checkTextLength } from '../../../node/runtime/processes/budget/limits.ts'
import { plainTag, type Style, type YamlNode } from './node.ts'

export interface Presentation {
  readonly indent: number
  readonly colors?: boolean
  /** Counts `- ` as part of the indentation, which is how kubectl prints lists. */
  readonly compactSequences?: boolean
}

const colors: Readonly<Record<string, number>> = { '!!str': 32, '!!int': 95, '!!float': 95, '!!bool': 95 }

export function painted(node: YamlNode, shown: string, { colors: on }: Presentation): string {
  const color = node.isKey ? 36 : colors[node.tag]
  return on && color ? `\x1b[${color}m${shown}\x1b[0m` : shown
}

/** One document, laid out as go-yaml's emitter does it. */
export function writeYaml(root: YamlNode, presentation: Presentation): string {
  return new Emitter(presentation).document(root)
}

const commentLines = (comment: string): string[] =>
  comment === '' ? [] : comment.split('\n').map((line) => (line === '' || line.startsWith('#') ? line : `# ${line}`))

const isBlock = (node: YamlNode): boolean => node.items.length > 0 && node.style !== 'flow'
const unprintable = /[^\t\n\x20-\x7e\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd]/u

class Emitter {
  readonly #presentation: Presentation
  readonly #step: number
  #out = ''
  /** Whether the output ends with `- `, so that a nested collection starts on the same line. */
  #afterDash = false
  /** The indentation of the last foot comment. The next entry at this indentation is preceded by a blank line. */
  #footIndent = -1

  constructor(presentation: Presentation) {
    this.#presentation = presentation
    this.#step =
      presentation.indent === 0 ? 4 : presentation.indent < 2 || presentation.indent > 9 ? 2 : presentation.indent
  }

  document(root: YamlNode): string {
    this.#comment(root.headComment, 0)
    if (!isBlock(root)) this.#line(0, this.#inline(root, this.#step, root.lineComment))
    else {
      if (properties(root)) this.#line(0, properties(root).trim())
      this.#block(root, 0)
      this.#comment(root.lineComment, 0)
    }
    this.#footIndent = -1
    this.#comment(root.footComment, 0)
    return this.#out
  }

  #line(indent: number, content: string, end = '\n'): void {
    if (this.#footIndent === indent) this.#out += '\n'
    this.#out += (this.#afterDash || content === '' ? '' : ' '.repeat(indent)) + content + end
    this.#footIndent = -1
    this.#afterDash = false
    checkTextLength(this.#out.length)
  }

  #comment(comment: string, indent: number): void {
    for (const line of commentLines(comment)) this.#line(indent, this.#grey(line))
  }

  #grey(line: string): string {
    return this.#presentation.colors && line !== '' ? `\x1b[90m${line}\x1b[0m` : line
  }

  #trailing(comment: string): string {
    return comment === '' ? '' : ` ${this.#grey(commentLines(comment).join(' '))}`
  }

  #foot(comment: string, indent: number): void {
    if (comment === '') return
    this.#comment(comment, indent)
    this.#footIndent = indent
  }

  #deeper(indent: number): number {
    return this.#step * Math.floor((indent + this.#step) / this.#step)
  }

  #block(node: YamlNode, indent: number): void {
    for (const item of node.items) {
      if (node.kind === 'map') this.#entry(item.key!, item, indent)
      else this.#item(item, indent)
    }
  }

  #entry(key: YamlNode, value: YamlNode, indent: number): void {
    this.#comment(key.headComment, indent)
    const name = `${this.#flow(key, false)}${key.kind === 'alias' ? ' ' : ''}:`
    if (isBlock(value)) {
      this.#line(indent, `${name} ${properties(value)}`.trimEnd() + this.#trailing(key.lineComment))
      const compact = value.kind === 'seq' && this.#presentation.compactSequences
      const inner = this.#deeper(indent) - (compact ? 2 : 0)
      this.#comment(value.headComment, inner)
      this.#block(value, inner)
      this.#comment(value.lineComment, indent)
    } else {
      const shown = this.#inline(value, this.#deeper(indent), value.lineComment || key.lineComment)
      this.#line(indent, name + (shown === '' || shown.startsWith(' ') ? '' : ' ') + shown)
      this.#comment(value.headComment, indent)
    }
    this.#foot(value.footComment, indent)
    this.#foot(key.footComment, indent)
  }

  #item(item: YamlNode, indent: number): void {
    this.#comment(item.headComment, indent)
    if (!isBlock(item)) {
      const shown = this.#inline(item, indent + 2, item.lineComment)
      this.#line(indent, `-${shown === '' || shown.startsWith(' ') ? '' : ' '}${shown}`)
    } else {
      if (properties(item)) this.#line(indent, `- ${properties(item).trim()}`)
      else {
        this.#line(indent, '- ', '')
        this.#afterDash = true
      }
      this.#block(item, indent + 2)
      this.#comment(item.lineComment, indent)
    }
    this.#foot(item.footComment, indent)
  }

  /** Formats a scalar, alias or flow collection with its comment. Continuation lines are indented by `indent`. */
  #inline(node: YamlNode, indent: number, comment: string): string {
    const style = node.kind === 'scalar' ? scalarStyle(node, false, false) : ''
    if (style !== 'literal' && style !== 'folded') return this.#flow(node, false, indent) + this.#trailing(comment)
    const { value } = node
    const chomping = !value.endsWith('\n') ? '-' : value === '\n' || value.endsWith('\n\n') ? '+' : ''
    const header = `${style === 'literal' ? '|' : '>'}${/^\n* /.test(value) ? this.#step : ''}${chomping}`
    // In a folded scalar, one line break between two unindented lines would be read as a space.
    const body = style === 'folded' ? value.replace(/^([^ \t\n].*\n)(?=\n*[^ \t\n])/gm, '$1\n') : value
    const lines = body.replace(/\n$/, '').split('\n')
    if (style === 'folded' && chomping === '' && !/^[ \t]/.test(lines.at(-1)!)) lines.push('')
    const shown = lines.map((line) => line && ' '.repeat(indent) + painted(node, line, this.#presentation))
    return `${properties(node)}${header}${this.#trailing(comment)}\n${shown.join('\n')}`
  }

  #flow(node: YamlNode, inFlow: boolean, indent = 0): string {
    if (node.kind === 'alias') return `*${node.value}`
    if (node.kind === 'scalar') {
      const style = scalarStyle(node, inFlow, node.isKey)
      const shown =
        style === 'double'
          ? doubleQuoted(node.value)
          : style === 'single'
            ? singleQuoted(node.value, indent)
            : node.value
      return (properties(node) + (shown && painted(node, shown, this.#presentation))).trimEnd()
    }
    const margin = `\n${' '.repeat(indent)}`
    let out = ''
    for (const [at, item] of node.items.entries()) {
      const first = node.kind === 'map' ? item.key! : item
      if (at > 0 && !out.endsWith(margin) && !first.headComment) out += ' '
      for (const line of commentLines(first.headComment)) out += `${out.endsWith(margin) ? '' : margin}${line}${margin}`
      if (node.kind === 'map') out += `${this.#flow(first, true, indent)}: `
      out += this.#flow(item, true, this.#deeper(indent))
      const comment = [item.lineComment || first.lineComment, first.footComment].filter(Boolean).join('\n')
      if (at < node.items.length - 1 || comment) out += ','
      if (comment) out += this.#trailing(comment) + margin
    }
    if (out.endsWith(margin)) out = out.slice(0, out.length - Math.min(indent, this.#step))
    return properties(node) + (node.kind === 'map' ? `{${out}}` : `[${out}]`)
  }
}

/** The anchor, and the tag unless a reader would infer it. */
function properties(node: YamlNode): string {
  const inferred = node.kind !== 'scalar' ? `!!${node.kind}` : node.tag === '!!str' ? '!!str' : plainTag(node.value)
  const quotedAway = node.kind === 'scalar' && node.tag === '!!merge'
  const shown = node.tag !== '' && (node.style === 'tagged' || node.tag !== inferred || quotedAway)
  const tag = node.tag.startsWith('!') ? node.tag : `!<${node.tag}>`
  return (node.anchor && `&${node.anchor} `) + (shown ? `${tag} ` : '')
}

/** The node's own style if it can represent the text, and otherwise a fallback style that can. */
function scalarStyle({ value, tag, style: wanted }: YamlNode, inFlow: boolean, isKey: boolean): Style {
  const multiline = value.includes('\n')
  let style: Style = wanted === 'flow' || wanted === 'tagged' ? '' : wanted
  if (style === '' && multiline) style = 'literal'
  if (style === '' && tag === '!!str' && wanted !== 'tagged' && plainTag(value) !== '!!str') style = 'double'
  if (unprintable.test(value) || (isKey && multiline)) return 'double'
  if (style === '') {
    const indicator = /^(---|\.\.\.|[#,[\]{}&*!|>'"%@`]|[-?:]( |$)| )|: |:$| #| $|\t/.test(value)
    if (indicator || (inFlow && /[,?[\]{}:]/.test(value)) || (value === '' && (inFlow || isKey))) style = 'single'
  }
  if (style === 'single') return /\t| \n|\n /.test(value) ? 'double' : style
  if (style === 'literal' || style === 'folded')
    return value === '' || / \n| $/.test(value) || inFlow || isKey ? 'double' : style
  return style
}

const singleQuoted = (value: string, indent: number): string =>
  `'${value.replaceAll("'", "''").replace(/\n+/g, (breaks) => `\n${breaks}${' '.repeat(indent)}`)}'`

const escapes = new Map(
  [...'\0\x07\b\t\n\v\f\r\x1b"\\\x85\u2028\u2029'].map((char, at) => [char, '0abtnvfre"\\NLP'[at]]),
)

function doubleQuoted(value: string): string {
  const escape = (char: string): string => {
    if (escapes.has(char)) return `\\${escapes.get(char)}`
    if (!unprintable.test(char)) return char
    const code = char.codePointAt(0)!
    const [letter, digits] = code < 0x100 ? ['x', 2] : code < 0x10000 ? ['u', 4] : ['U', 8]
    return `\\${letter}${code.toString(16).toUpperCase().padStart(digits, '0')}`
  }
  return `"${value.replace(/[^ !#-[\]-~]/gu, escape)}"`
}
