import { yamlDepthMax } from '../../../api/machinery/codec/yaml-depth.ts'
import { descendants, explode, integerOf, mapping, numberOf, sequence, text, YamlNode, YqError } from './node.ts'
import { painted, type Presentation } from './write-yaml.ts'

/** The values of a JSON stream. Unlike JSON.parse, it keeps the order of keys and the digits of numbers. */
export function* readJson(source: string): Generator<YamlNode> {
  const pattern = /\s*("[^"\\]*(?:\\.[^"\\]*)*"|[-+.\w]+|\S|$)/y
  const take = (): string => pattern.exec(source)?.[1] ?? ''
  const invalid = (token: string): YqError =>
    new YqError(
      token
        ? `json: invalid character '${token[0]}' at offset ${pattern.lastIndex}`
        : 'json: unexpected end of JSON input',
    )
  const scalar = (token: string): YamlNode => {
    let value: unknown
    try {
      value = JSON.parse(token)
    } catch {
      throw invalid(token)
    }
    if (typeof value === 'string') return text(value)
    const number = /^-?\d+$/.test(token) ? '!!int' : '!!float'
    return new YamlNode('scalar', value === null ? '!!null' : typeof value === 'boolean' ? '!!bool' : number, token)
  }
  const read = (first: string, depth: number): YamlNode => {
    if (first !== '{' && first !== '[') return scalar(first)
    if (depth > yamlDepthMax) throw new YqError('json: exceeded max depth')
    const [node, close] = first === '{' ? [mapping(), '}'] : [sequence(), ']']
    for (let token = take(); token !== close; token = take()) {
      if (node.items.length > 0) {
        if (token !== ',') throw invalid(token)
        token = take()
      }
      if (node.kind === 'seq') node.adopt(read(token, depth + 1))
      else if (token.startsWith('"') && take() === ':') node.adopt(read(take(), depth + 1), scalar(token))
      else throw invalid(token)
    }
    return node
  }
  for (let token = take(); token !== ''; token = take()) yield read(token, 0)
}

export function writeJson(root: YamlNode, presentation: Presentation): string {
  const step = ' '.repeat(presentation.indent)
  const write = (node: YamlNode, margin: string): string => {
    if (node.kind === 'scalar') return painted(node, jsonScalar(node), presentation)
    const inner = margin + step
    const name = ({ key }: YamlNode): string =>
      node.kind === 'map' ? `${painted(key!, JSON.stringify(key!.value), presentation)}:${step && ' '}` : ''
    const items = node.items.map((item) => inner + name(item) + write(item, inner)).join(',')
    const body = items && items + margin
    return node.kind === 'map' ? `{${body}}` : `[${body}]`
  }
  return `${write(explode(root.copy()), step && '\n')}\n`
}

function jsonScalar(node: YamlNode): string {
  if (node.isNull) return 'null'
  if (node.tag === '!!bool') return String(node.isTruthy)
  if (node.tag === '!!int') return String(integerOf(node))
  if (node.tag !== '!!float') return JSON.stringify(node.value)
  if (!Number.isFinite(numberOf(node))) throw new YqError(`json: unsupported value: ${node.value}`)
  return String(numberOf(node))
}

export function writeProperties(root: YamlNode): string {
  if (root.kind === 'scalar') return `${root.value}\n`
  const top = Object.assign(explode(root.copy()), { parent: undefined })
  const escaped = (value: string): string => JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"')
  return descendants(top, false)
    .filter(({ kind }) => kind === 'scalar')
    .map((node) => {
      const name = escaped(node.path.map(({ value }) => value).join('.')).replace(/[ :=]/g, '\\$&')
      const comment = (node.key?.headComment ?? '') + node.lineComment
      return `${comment && `${comment.trim()}\n`}${name} = ${escaped(node.value)}\n`
    })
    .join('')
}

/** CSV or TSV of one row, a list of rows, or a list of flat maps. */
export function writeTable(root: YamlNode, separator: string): string {
  if (root.kind === 'scalar') return `${root.value}\n`
  if (root.kind !== 'seq') throw new YqError(`csv encoding only works for arrays, got: ${root.tag}`)
  const { items } = explode(root.copy())
  const row = (cells: readonly YamlNode[]): string => {
    const fields = cells.map(({ kind, tag, value }, at) => {
      if (kind !== 'scalar')
        throw new YqError(
          `csv encoding only works for arrays of scalars (string/numbers/booleans), child[${at}] is a ${tag}`,
        )
      return value.includes(separator) || /["\r\n]|^\s/.test(value) ? `"${value.replaceAll('"', '""')}"` : value
    })
    return `${fields.join(separator)}\n`
  }
  if (!items[0]) return ''
  if (items[0].kind === 'scalar') return row(items)
  const odd = items.find(({ kind }) => kind !== items[0]!.kind)
  if (odd) throw new YqError(`csv rows must be all arrays or all objects, got: ${odd.tag}`)
  if (items[0].kind === 'seq') return items.map((item) => row(item.items)).join('')
  const header = items[0].items.map(({ key }) => key!)
  return row(header) + items.map((item) => row(header.map(({ value }) => item.get(value) ?? text('')))).join('')
}
