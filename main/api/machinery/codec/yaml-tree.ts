/**
 * Parses YAML as go-yaml does. The `yaml` package follows the specification, so it rejects documents that kubectl and
 * Helm accept, and reports other errors at other lines.
 */
import { DecodeError } from './json.ts'
import { YamlSyntaxError } from './yaml-cursor.ts'
import { yamlDepthMax } from './yaml-depth.ts'
import { YamlTokens, type Token, type TokenType } from './yaml-tokens.ts'

export interface YamlNode {
  kind: 'plain' | 'string' | 'sequence' | 'mapping' | 'alias'
  /** A scalar's text, or an alias's name. */
  text: string
  /** The full tag, or ''. */
  tag: string
  /** Counts from 0. */
  readonly line: number
  /** Where the content starts, after an anchor or tag, in the text with LF line breaks. -1 for an omitted value. */
  from: number
  /** Where a scalar or alias ends, perhaps with the white space that follows. Otherwise -1. */
  to: number
  /** A sequence's items, a mapping's keys and values in turn, or an alias's target. */
  readonly children: YamlNode[]
}

export const standardTagPrefix = 'tag:yaml.org,2002:'

const controlCharacter = /[\0-\x08\v\f\x0e-\x1f\x7f-\x84\x86-\x9f\ufffe\uffff]/

/** Parses the first document, and ignores the rest, as go-yaml does. Throws DecodeError. */
export function parseYamlTree(source: string): YamlNode {
  const text = source.replace(/^\ufeff/, '').replace(/\r\n?|\x85/g, '\n')
  const control = text.search(controlCharacter)
  if (control >= 0) throw new YamlSyntaxError('control characters are not allowed', 0, control)
  return new Parser(new YamlTokens(text)).document()
}

/** go-yaml counts the lines of these errors from 0, so its message names the line before. */
function fail(problem: string, { line, offset }: Token): never {
  throw new YamlSyntaxError(problem, line, offset)
}

const nodeAt = (line: number, kind: YamlNode['kind'] = 'plain', children: YamlNode[] = []): YamlNode => ({
  kind,
  text: '',
  tag: '',
  line,
  from: -1,
  to: -1,
  children,
})

class Parser {
  readonly #tokens: YamlTokens
  readonly #anchors = new Map<string, YamlNode>()
  readonly #tagPrefixes = new Map<string, string>()
  #depth = 0

  constructor(tokens: YamlTokens) {
    this.#tokens = tokens
  }

  document(): YamlNode {
    const tokens = this.#tokens
    if (this.#directives() && tokens.peek().type !== '---')
      fail('did not find expected <document start>', tokens.peek())
    const root = this.#nodeUnless(tokens.accept('---') ? ['%YAML', '%TAG', '---', '...', 'end'] : ['end'])
    tokens.peek()
    return root
  }

  /** Returns whether there are any. */
  #directives(): boolean {
    let hasVersion = false
    for (let token; (token = this.#tokens.accept('%YAML') ?? this.#tokens.accept('%TAG'));) {
      const [first = '', prefix] = token.text.split(' ')
      if (prefix === undefined ? hasVersion : this.#tagPrefixes.has(first))
        fail(`found duplicate ${token.type} directive`, token)
      if (prefix !== undefined) this.#tagPrefixes.set(first, prefix)
      else if (first === '1.1') hasVersion = true
      else fail('found incompatible YAML document', token)
    }
    return hasVersion || this.#tagPrefixes.size > 0
  }

  #fullTag(token: Token): string {
    if (token.text.startsWith('!<')) return token.text.slice(2, -1)
    const handle = /^![\w-]*!/.exec(token.text)?.[0] ?? '!'
    const prefix = this.#tagPrefixes.get(handle) ?? { '!': '!', '!!': standardTagPrefix }[handle]
    return (prefix ?? fail('found undefined tag handle', token)) + token.text.slice(handle.length)
  }

  /** Returns an empty scalar if the next token is one of `ends`. */
  #nodeUnless(ends: readonly TokenType[], inBlockMapping = false): YamlNode {
    const { type, line } = this.#tokens.peek()
    return ends.includes(type) ? nodeAt(line) : this.#node(inBlockMapping)
  }

  #node(inBlockMapping = false): YamlNode {
    const tokens = this.#tokens
    const node = nodeAt(tokens.peek().line)
    const alias = tokens.accept('*')
    if (alias) {
      const target = this.#anchors.get(alias.text)
      if (!target) throw new YamlSyntaxError(`unknown anchor '${alias.text}' referenced`, 0, alias.offset)
      return { ...node, kind: 'alias', text: alias.text, from: alias.offset, to: alias.end ?? -1, children: [target] }
    }
    let anchor = tokens.accept('&')
    const tag = tokens.accept('!')
    anchor ??= tokens.accept('&')
    const token = tokens.peek()
    if (anchor) this.#anchors.set(anchor.text, node)
    if (tag) node.tag = this.#fullTag(tag)
    if (++this.#depth > yamlDepthMax) throw new DecodeError('exceeded max depth')
    const { type } = token
    if (type === 'plain' || type === 'string') {
      node.kind = type
      node.text = tokens.next().text
      node.to = token.end ?? -1
    } else if (type === 'sequence' || (type === '-' && inBlockMapping)) this.#blockSequence(node)
    else if (type === 'mapping') this.#blockMapping(node)
    else if (type === '[' || type === '{') this.#flowCollection(node)
    else if (!anchor && !tag) fail('did not find expected node content', token)
    if (node.kind !== 'plain' || type === 'plain') node.from = token.offset
    this.#depth--
    return node
  }

  /** In a mapping, a sequence need not be indented. */
  #blockSequence(node: YamlNode): void {
    const tokens = this.#tokens
    const isIndented = tokens.accept('sequence') !== undefined
    node.kind = 'sequence'
    while (tokens.accept('-'))
      node.children.push(this.#nodeUnless(isIndented ? ['-', 'dedent'] : ['-', 'dedent', '?', ':']))
    if (isIndented && !tokens.accept('dedent')) fail("did not find expected '-' indicator", tokens.peek())
  }

  #blockMapping(node: YamlNode): void {
    const tokens = this.#tokens
    const part = (): YamlNode => this.#nodeUnless(['?', ':', 'dedent'], true)
    node.kind = 'mapping'
    tokens.next()
    while (tokens.accept('?')) node.children.push(part(), tokens.accept(':') ? part() : nodeAt(tokens.peek().line))
    if (!tokens.accept('dedent')) fail('did not find expected key', tokens.peek())
  }

  #flowCollection(node: YamlNode): void {
    const tokens = this.#tokens
    const close = tokens.next().type === '[' ? ']' : '}'
    node.kind = close === ']' ? 'sequence' : 'mapping'
    while (!tokens.accept(close)) {
      const { line } = tokens.peek()
      if (tokens.accept('?')) {
        const isEmpty = [':', ',', close].includes(tokens.peek().type)
        // In a sequence, go-yaml drops the token after an empty key.
        const key = isEmpty ? nodeAt(close === ']' ? tokens.next().line : line) : this.#node()
        const pair = [key, tokens.accept(':') ? this.#nodeUnless([',', close]) : nodeAt(line)]
        node.children.push(...(close === ']' ? [nodeAt(line, 'mapping', pair)] : pair))
      } else node.children.push(this.#node(), ...(close === ']' ? [] : [nodeAt(line)]))
      if (tokens.peek().type !== close && !tokens.accept(','))
        fail(`did not find expected ',' or '${close}'`, tokens.peek())
    }
  }
}
