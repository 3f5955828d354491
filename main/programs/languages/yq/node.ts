import { checkTextLength } from '../../../node/runtime/processes/budget/limits.ts'
import { spend } from '../../../node/runtime/processes/budget/operation.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

export function yqLimit(feature: string, remedy: string): NotSimulatedError {
  return new NotSimulatedError(`yq ${feature}`, `the command fails; ${remedy}`, { manual: 'differences.md#yq-limits' })
}

/** Ends yq with `Error: message` and status 1. */
export class YqError extends Error {}

export type Kind = 'scalar' | 'map' | 'seq' | 'alias'
export type Style = '' | 'double' | 'single' | 'literal' | 'folded' | 'flow' | 'tagged'

export interface Origin {
  readonly document: number
  readonly fileIndex: number
  readonly filename: string
}

const nodeMs = 0.0005

/** A YAML node with its presentation, so that an edit keeps comments, quotes and anchors. */
export class YamlNode {
  kind: Kind
  tag: string
  /** A scalar's text, or an alias's name. */
  value: string
  style: Style = ''
  /** A sequence's items or a map's values. Each has its `key`. */
  items: YamlNode[] = []
  key: YamlNode | undefined
  parent: YamlNode | undefined
  isKey = false
  anchor = ''
  /** The node that an alias refers to. */
  target: YamlNode | undefined
  headComment = ''
  lineComment = ''
  footComment = ''
  /** Comments, blank lines and `---` before a file's first document. */
  leading = ''
  line = 0
  column = 0
  /** The source of the document. Set only on root nodes. */
  origin: Origin | undefined
  /** Set on the roots in `eval-all` mode, where operators receive all documents at once. */
  together = false

  constructor(kind: Kind, tag: string, value = '') {
    spend(nodeMs + value.length / 1e6)
    checkTextLength(value.length)
    this.kind = kind
    this.tag = tag
    this.value = value
  }

  get isNull(): boolean {
    return this.tag === '!!null'
  }

  get isTruthy(): boolean {
    return !this.isNull && (this.tag !== '!!bool' || /^(y|yes|on|true)$/i.test(this.value))
  }

  get resolved(): YamlNode {
    return this.kind === 'alias' && this.target?.kind !== 'alias' ? (this.target ?? this) : this
  }

  get source(): Origin {
    return this.parent?.source ?? this.origin ?? { document: 0, fileIndex: 0, filename: '' }
  }

  get path(): YamlNode[] {
    const key = this.isKey ? this : this.key
    return this.parent && key ? [...this.parent.path, key] : []
  }

  /** The node's path for error messages, such as `spec.ports[0]`. */
  get pathText(): string {
    return this.path.map(({ tag, value }, at) => (tag === '!!int' ? `[${value}]` : at ? `.${value}` : value)).join('')
  }

  get(name: string): YamlNode | undefined {
    spend(this.items.length / 1e5)
    return this.items.find((item) => item.key?.value === name)
  }

  /** Appends `item` without copying it, and becomes its parent. In a sequence, the key defaults to the item's index. */
  adopt(item: YamlNode, key?: YamlNode): YamlNode {
    item.parent = this
    item.isKey = false
    item.key = key ?? integer(this.items.length)
    item.key.parent = this
    item.key.isKey = true
    item.key.key = undefined
    this.items.push(item)
    return item
  }

  /** Appends a copy of `item`. */
  add(item: YamlNode, key = item.key): YamlNode {
    return this.adopt(item.copy(), this.kind === 'map' ? key?.copy() : undefined)
  }

  /** Replaces the items with copies of `items`. */
  fill(items: readonly YamlNode[]): this {
    const copies = items.map((item) => [item.copy(), this.kind === 'map' ? item.key?.copy() : undefined] as const)
    this.items = []
    for (const [item, key] of copies) this.adopt(item, key)
    return this
  }

  copy(items: readonly YamlNode[] = this.items): YamlNode {
    const copy = Object.assign(new YamlNode(this.kind, this.tag), this, { items: [] })
    spend(this.value.length / 1e6)
    return items.length > 0 ? copy.fill(items) : copy
  }

  /** Gives a computed result this node's parent, key and origin. */
  derive(result: YamlNode): YamlNode {
    result.parent = this.parent
    result.key = this.isKey ? this : this.key
    result.origin = this.origin
    return result
  }

  /** Assigns `other`'s value to this node, keeping this node's style and comments where they still apply. */
  assign(other: YamlNode): void {
    if (other === this) return
    if ((this.kind !== 'scalar' && this.items.length === 0) || this.tag !== other.tag || this.style === '')
      this.style = other.style
    // Copied first, because `other` may contain this node.
    const { kind, value, items } = other.copy()
    Object.assign(this, { kind, value, items })
    for (const item of items) item.parent = item.key!.parent = this
    this.assignAttributes(other)
  }

  assignAttributes(other: YamlNode): void {
    if (this.tag === '' || this.tag.startsWith('!!')) this.tag = other.tag
    this.target = other.target
    this.style ||= other.style
    this.headComment = other.headComment || this.headComment
    this.lineComment = other.lineComment || this.lineComment
    this.footComment = other.footComment || this.footComment
  }
}

export const text = (value: string): YamlNode => new YamlNode('scalar', '!!str', value)
export const integer = (value: number | bigint): YamlNode => new YamlNode('scalar', '!!int', String(value))
export const boolean = (value: boolean): YamlNode => new YamlNode('scalar', '!!bool', String(value))
export const nothing = (): YamlNode => new YamlNode('scalar', '!!null', 'null')
export const sequence = (items: readonly YamlNode[] = []): YamlNode => new YamlNode('seq', '!!seq').fill(items)

export function mapping(entries: Iterable<readonly [string, YamlNode]> = []): YamlNode {
  const map = new YamlNode('map', '!!map')
  for (const [name, value] of entries) map.add(value, text(name))
  return map
}

/** The tag that go-yaml gives an unquoted scalar. */
export function plainTag(value: string): string {
  if (/^(|~|null|Null|NULL)$/.test(value)) return '!!null'
  if (/^(true|True|TRUE|false|False|FALSE)$/.test(value)) return '!!bool'
  if (value === '<<') return '!!merge'
  if (!/^[-+.\d]/.test(value)) return '!!str'
  if (/^\d{4}-\d\d?-\d\d?([Tt]\d\d?:\d\d?:\d\d?(\.\d+)?(Z|[-+]\d\d:\d\d)| \d\d?:\d\d?:\d\d?(\.\d+)?)?$/.test(value))
    return '!!timestamp'
  const digits = value.replaceAll('_', '')
  if (/^[-+]?(0|[1-9]\d{0,18}|0o?[0-7]+|0x[\da-fA-F]+|0b[01]+)$/.test(digits)) return '!!int'
  return /^([-+]?(\.\d+|\d+(\.\d*)?)([eE][-+]?\d+)?|[-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN))$/.test(digits)
    ? '!!float'
    : '!!str'
}

export const isNumber = ({ tag }: YamlNode): boolean => tag === '!!int' || tag === '!!float'

export function integerOf({ value }: YamlNode): bigint {
  const digits = value.replaceAll('_', '')
  if (!/^[-+]?(\d{1,20}|0o[0-7]+|0x[\da-f]+|0b[01]+)$/i.test(digits)) throw new YqError(`'${value}' is not an integer`)
  return (digits.startsWith('-') ? -1n : 1n) * BigInt(digits.replace(/^[-+]/, ''))
}

export const numberOf = (node: YamlNode): number =>
  node.tag === '!!int' ? Number(integerOf(node)) : Number(node.value.replaceAll('_', '').replace(/\.inf/i, 'Infinity'))

/**
 * A map's entries, including those from `<<` merge keys. As in yq, the later of two duplicates wins. With `firstWins`,
 * the earlier one wins within a single merge list.
 */
export function mergedItems(map: YamlNode, firstWins = false): YamlNode[] {
  spend(map.items.length / 1e5)
  if (!map.items.some((item) => item.key?.tag === '!!merge')) return map.items
  const entries = new Map<string | undefined, YamlNode>()
  const add = ({ items }: YamlNode, depth: number): void => {
    spend(items.length / 1e5)
    for (const item of items) {
      if (item.key?.tag !== '!!merge') {
        entries.set(item.key?.value, item)
        continue
      }
      if (depth > 100) throw new YqError('alias cycle detected')
      const sources = item.resolved.kind === 'seq' ? item.resolved.items : [item]
      for (const { resolved } of firstWins ? sources.toReversed() : sources)
        if (resolved.kind === 'map') add(resolved, depth + 1)
    }
  }
  add(map, 0)
  return [...entries.values()]
}

/** Replaces aliases and merge keys with the content that they refer to. */
export function explode(node: YamlNode, depth = 0): YamlNode {
  if (depth > 500) throw new YqError('alias cycle detected')
  if (node.kind === 'alias') {
    const { kind, tag, value, style, items } = node.resolved
    Object.assign(node, { kind, tag, value, style, target: undefined }).fill(items)
  }
  if (node.kind === 'map' && mergedItems(node) !== node.items) node.fill(mergedItems(node, true))
  node.anchor = ''
  for (const item of node.items) {
    explode(item, depth + 1)
    if (node.kind === 'map' && item.key) explode(item.key, depth + 1)
  }
  return node
}

/** The node and all of its descendants. */
export function descendants(node: YamlNode, withKeys: boolean, found: YamlNode[] = []): YamlNode[] {
  spend(nodeMs / 5)
  found.push(node)
  for (const item of node.items) {
    if (withKeys && node.kind === 'map' && item.key) found.push(item.key)
    descendants(item, withKeys, found)
  }
  return found
}

export function deepEquals(a: YamlNode, b: YamlNode): boolean {
  spend(nodeMs / 5)
  if (a.kind !== b.kind || a.items.length !== b.items.length) return false
  if (a.kind === 'seq') return a.items.every((item, at) => deepEquals(item, b.items[at]!))
  if (a.kind !== 'map') return a.tag === b.tag && (a.isNull || a.value === b.value)
  return a.items.every((item) => {
    const other = b.get(item.key!.value)
    return other !== undefined && deepEquals(item, other)
  })
}
