import { Composer, isAlias, isMap, isScalar, isSeq, LineCounter, Parser, type CST, type ParsedNode } from 'yaml'
import { DecodeError } from '../../../api/machinery/codec/json.ts'
import { pasteHint } from '../../../api/machinery/codec/paste-hint.ts'
import { checkYamlDepth } from '../../../api/machinery/codec/yaml-depth.ts'
import { checkYamlSize } from '../../../api/machinery/codec/yaml-size.ts'
import { attachComments, type Comment, type Layout } from './comments.ts'
import { plainTag, YamlNode, YqError, type Style } from './node.ts'

const styles: Readonly<Record<string, Style>> = {
  QUOTE_DOUBLE: 'double',
  QUOTE_SINGLE: 'single',
  BLOCK_LITERAL: 'literal',
  BLOCK_FOLDED: 'folded',
}

/** Parses the documents of a YAML stream. With `keepsHeader`, the text before the first document is kept verbatim. */
export function* readYaml(input: string, keepsHeader = true): Generator<YamlNode> {
  const lines = input.replace(/\r\n?/g, '\n').split(/(?<=\n)/)
  const headerLines = keepsHeader ? lines.findIndex((line) => !/^\s*(#|%YAML|---\s*$|$)/.test(line)) : 0
  let leading = lines.splice(0, headerLines < 0 ? lines.length : headerLines).join('')
  const skipped = leading.split('\n').length - 1
  const source = lines.join('')
  const control = /[^\t\n\x20-\x7e\x85\xa0-\ufffd\u{10000}-\u{10ffff}]/u
  if (control.test(input.replaceAll('\r', ''))) throw new YqError('yaml: control characters are not allowed')
  try {
    checkYamlSize(input, 'the input')
    checkYamlDepth(source)
  } catch (error) {
    throw error instanceof DecodeError ? new YqError(`yaml: ${error.message}`) : error
  }
  const counter = new LineCounter()
  const comments: Comment[] = []
  const tokens = function* (): Generator<CST.Token> {
    for (const token of new Parser(counter.addNewLine).parse(source)) {
      collectComments(token, comments)
      yield token
    }
  }
  const anchors = new Map<string, YamlNode>()
  let last: YamlNode | undefined
  for (const document of new Composer({ schema: 'failsafe', uniqueKeys: false }).compose(tokens())) {
    const [error] = document.errors
    if (error)
      throw new YqError(
        `yaml: line ${counter.linePos(error.pos[0]).line + skipped}: ${error.message}${pasteHint(input)}`,
      )
    const layout: Layout = { source, entries: [], lineEnds: [] }
    const root = convert(document.contents, { layout, anchors, counter })
    comments.sort((a, b) => a.offset - b.offset)
    const later = comments.findIndex(({ offset }) => offset >= document.range[2])
    attachComments(root, layout, comments.splice(0, later < 0 ? comments.length : later))
    root.leading = leading
    leading = ''
    if (last) yield last
    last = root
  }
  if (!last && leading + source === '') return
  last ??= Object.assign(new YamlNode('scalar', '!!null'), { leading })
  last.footComment = [last.footComment, ...comments.map(({ text }) => text)].filter(Boolean).join('\n')
  yield last
}

function collectComments(token: unknown, found: Comment[]): void {
  if (typeof token !== 'object' || token === null) return
  const { type, offset, source } = token as CST.SourceToken
  if (type === 'comment') found.push({ offset, text: source })
  else for (const part of Object.values(token)) collectComments(part, found)
}

interface Reading {
  readonly layout: Layout
  readonly anchors: Map<string, YamlNode>
  readonly counter: LineCounter
}

function convert(parsed: ParsedNode | null, reading: Reading): YamlNode {
  if (!parsed) return new YamlNode('scalar', '!!null')
  const { layout, anchors, counter } = reading
  const [start, end] = parsed.range
  const node = new YamlNode('scalar', '')
  ;({ line: node.line, col: node.column } = counter.linePos(start))
  if (isAlias(parsed)) {
    Object.assign(node, { kind: 'alias', value: parsed.source, target: anchors.get(parsed.source) })
    if (!node.target) throw new YqError(`yaml: line ${node.line}: unknown anchor '${parsed.source}' referenced`)
    layout.lineEnds.push({ offset: end, node })
    return node
  }
  if (parsed.anchor) anchors.set((node.anchor = parsed.anchor), node)
  if (isScalar(parsed)) {
    node.value = parsed.source
    node.style = styles[parsed.type ?? ''] ?? ''
    node.tag = node.style === '' ? plainTag(node.value) : '!!str'
    const isBlock = node.style === 'literal' || node.style === 'folded'
    if (isBlock && end >= layout.source.length && !layout.source.endsWith('\n'))
      node.value = node.value.replace(/\n$/, '')
    if (end > start) layout.lineEnds.push({ offset: isBlock ? start : end, node })
  } else {
    Object.assign(node, isMap(parsed) ? { kind: 'map', tag: '!!map' } : { kind: 'seq', tag: '!!seq' })
    if (parsed.flow) node.style = 'flow'
    const until = parsed.flow ? end : Infinity
    if (isMap<ParsedNode | null, ParsedNode | null>(parsed))
      for (const pair of parsed.items) {
        const key = convert(pair.key, reading)
        layout.entries.push({ offset: pair.key?.range[0] ?? start, column: key.column - 1, until, node: key })
        node.adopt(convert(pair.value, reading), key)
      }
    else if (isSeq<ParsedNode>(parsed))
      for (const item of parsed.items) {
        const offset = parsed.flow ? item.range[0] : dashBefore(layout.source, item.range[0], node.column - 1)
        const entry = { offset, column: counter.linePos(offset).col - 1, until, node }
        layout.entries.push(entry)
        entry.node = node.adopt(convert(item, reading))
      }
    if (parsed.flow) layout.lineEnds.push({ offset: end, node })
  }
  if (parsed.tag && parsed.tag !== '!') {
    node.tag = parsed.tag.replace('tag:yaml.org,2002:', '!!')
    node.style ||= 'tagged'
  }
  return node
}

/** The offset of the `-` that introduces the item at `offset`. */
function dashBefore(source: string, offset: number, column: number): number {
  for (let from = offset; from > 0;) {
    const lineStart = source.lastIndexOf('\n', from - 1) + 1
    const dash = lineStart + column
    if (dash < offset && source[dash] === '-' && !source.slice(lineStart, dash).includes('#')) return dash
    from = lineStart - 1
  }
  return offset
}
