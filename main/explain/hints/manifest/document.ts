/** Checks one YAML document against its kind's schema, and keeps the place of each problem. */
import { DecodeError } from '../../../api/machinery/codec/json.ts'
import { YamlSyntaxError } from '../../../api/machinery/codec/yaml-cursor.ts'
import { parseYamlTree, type YamlNode } from '../../../api/machinery/codec/yaml-tree.ts'
import { isMergeKey, targetOf, yamlValue } from '../../../api/machinery/codec/yaml-values.ts'
import { isObject, type JsonObject } from '../../../api/machinery/json-value.ts'
import { groupVersionOf } from '../../../cli/common/connection/mapper.ts'
import type { ClusterState, DiscoveredResource } from '../base/cluster-state.ts'
import { anyShape, type ObjectShape, type Shape } from '../base/shape.ts'

/** A key or a list item. Lines count from 0. */
export interface DocumentEntry {
  readonly line: number
  /** Such as `spec.containers[0].image`. */
  readonly path: string
  readonly parent: string
  readonly key: string
  /** A list item has none. */
  readonly keyNode?: YamlNode
  readonly node: YamlNode
  /** The schema names this key. */
  readonly isField?: boolean
}

export type SchemaViolation = DocumentEntry &
  (
    | { readonly type: 'unknown-field'; readonly within: ObjectShape }
    | { readonly type: 'wrong-type'; readonly wanted: Shape }
    | { readonly type: 'repeated' }
  )

export interface Document {
  readonly lines: readonly string[]
  /** The lines, each with its line break. Nodes have offsets into this. */
  readonly text: string
  /** The offset of `text` in the whole text. */
  readonly start: number
  /** The resource types that it was examined with. */
  readonly kinds: Kinds
  /** Set if it is not YAML, or has no JSON form. */
  readonly errorLine?: number
  /** `problem` is the parser's message. YAML that parses, but has no JSON form, has none. */
  readonly error?: { readonly offset: number; readonly problem: string | undefined }
  readonly value: JsonObject
  readonly resource: DiscoveredResource | undefined
  readonly entries: readonly DocumentEntry[]
  readonly problems: readonly SchemaViolation[]
  /** The objects of a `List`. They share its text, and their paths start at the item. */
  readonly items?: readonly Document[]
}

type Source = Pick<Document, 'lines' | 'text' | 'start' | 'kinds'>
export type Kinds = Pick<ClusterState, 'resources'>

export const valueOf = (node: YamlNode): unknown => yamlValue(node, { refuseRepeatedKeys: false, goYaml: 2 })
export const isCollection = (node: YamlNode): boolean => /^(?:mapping|sequence)$/.test(targetOf(node).kind)

export const isJson = ({ text }: Document): boolean => /^\s*\{\s*"/.test(text)

/** Lists what kubectl would send: the document itself, or its items. */
export const objectsIn = (document: Document): readonly Document[] => document.items?.flatMap(objectsIn) ?? [document]

export function accepts(shape: Shape, value: unknown): boolean {
  if (value === null || shape.is === 'any') return true
  if (shape.is !== 'scalar') return false
  if (shape.decodes) return shape.decodes(value)
  if (shape.type === 'integer') return Number.isInteger(value)
  return shape.type.split(' or ').includes(typeof value)
}

function fits(node: YamlNode, shape: Shape): boolean {
  if (shape.is === 'any') return true
  if (node.kind === 'mapping') return shape.is === 'object' || shape.is === 'map'
  return node.kind === 'sequence' ? shape.is === 'list' : accepts(shape, valueOf(node))
}

interface Pair {
  readonly key: string
  readonly keyNode: YamlNode
  readonly node: YamlNode
  readonly isMerged: boolean
}

/** Lists a mapping's pairs with those that `<<` merges, in the order in which go-yaml sets them. */
function pairsOf({ kind, children }: YamlNode, isMerged = false): Pair[] {
  const pairs: Pair[] = []
  for (let at = 0; kind === 'mapping' && at < children.length; at += 2) {
    const [keyNode, node] = [children[at]!, children[at + 1]!]
    if (isMergeKey(keyNode))
      for (const source of node.kind === 'sequence' ? node.children.toReversed() : [node])
        for (const pair of pairsOf(targetOf(source), true)) pairs.push(pair)
    else pairs.push({ key: targetOf(keyNode).text, keyNode, node, isMerged })
  }
  return pairs
}

function walk(
  parent: string,
  node: YamlNode,
  shape: Shape,
  entries: DocumentEntry[],
  problems: SchemaViolation[],
): void {
  const visit = (entry: DocumentEntry, declared: Shape): void => {
    entries.push(entry)
    const target = targetOf(entry.node)
    const wanted = (declared.is === 'any' && target.kind === 'mapping' && declared.ifObject?.()) || declared
    const isFit = fits(target, wanted)
    if (!isFit) problems.push({ ...entry, type: 'wrong-type', wanted })
    if (target.children.length > 0) walk(entry.path, target, isFit ? wanted : anyShape, entries, problems)
  }
  if (node.kind === 'sequence')
    for (const [index, item] of node.children.entries()) {
      const entry = { line: item.line, path: `${parent}[${index}]`, parent, key: '', node: item }
      visit(entry, shape.is === 'list' ? shape.items : anyShape)
    }
  const pairs = pairsOf(node)
  const last = new Map(pairs.map((pair) => [pair.key, pair]))
  const seen = new Set<string>()
  for (const pair of pairs) {
    const { key, keyNode, isMerged } = pair
    const field = shape.is === 'object' ? shape.fields.get(String(valueOf(keyNode))) : undefined
    const path = parent ? `${parent}.${key}` : key
    const entry = { line: keyNode.line, path, parent, key, keyNode, node: pair.node, isField: field !== undefined }
    if (!isMerged && seen.has(key)) problems.push({ ...entry, type: 'repeated' })
    if (!isMerged) seen.add(key)
    // Only the last value of a key is sent.
    if (last.get(key) !== pair) {
      if (!isMerged) visit(entry, anyShape)
      continue
    }
    if (shape.is === 'object' && !field && !shape.isOpen)
      problems.push({ ...entry, type: 'unknown-field', within: shape })
    visit(entry, field?.() ?? (shape.is === 'map' ? shape.values : anyShape))
  }
}

function objectAt(source: Source, node: YamlNode, parsed: unknown): Document {
  const value = isObject(parsed) ? parsed : {}
  const { apiVersion, kind, items } = value
  const resource = source.kinds.resources.find((each) => each.kind === kind && groupVersionOf(each) === apiVersion)
  const [entries, problems]: [DocumentEntry[], SchemaViolation[]] = [[], []]
  const isList = Boolean(apiVersion) && typeof kind === 'string' && kind.endsWith('List') && Array.isArray(items)
  walk('', node, (!isList && resource?.shape()) || anyShape, entries, problems)
  const document = { ...source, value, resource, entries, problems }
  const list = isList && entries.findLast(({ path }) => path === 'items')
  if (!list) return document
  // The items of a typed list, such as a PodList, need no type of their own.
  const typed = (item: unknown): unknown =>
    isObject(item) && kind !== 'List' && !item['kind'] && !item['apiVersion']
      ? { ...item, apiVersion, kind: kind.slice(0, -'List'.length) }
      : item
  const { children } = targetOf(list.node)
  return { ...document, items: children.map((item, at) => objectAt(source, targetOf(item), typed(items[at]))) }
}

function converts(node: YamlNode): boolean {
  try {
    valueOf(node)
    return true
  } catch (error) {
    if (error instanceof DecodeError) return false
    throw error
  }
}

const culpritDepthMax = 16

/** Finds the innermost node that has no JSON form. */
function culpritIn(node: YamlNode, depth = 0): YamlNode {
  if (node.kind === 'alias' || depth === culpritDepthMax) return node
  const inner = node.children.find((child) => !converts(child))
  if (inner) return culpritIn(inner, depth + 1)
  const isBadPair = (key: YamlNode, at: number): boolean =>
    at % 2 === 0 && !converts({ ...node, children: [key, node.children[at + 1]!] })
  return (node.kind === 'mapping' && node.children.find(isBadPair)) || node
}

/** Returns undefined for a text that is not a JSON object. */
function jsonIn(text: string): unknown {
  try {
    return /^\s*\{/.test(text) ? JSON.parse(text) : undefined
  } catch {
    return undefined
  }
}

/** Replaces what JSON allows and go-yaml does not, and keeps every offset. */
const asYaml = (json: string): string =>
  json
    .replace(/\\(?:ud[89a-f]..|.)/gi, (escape) => (/^.(?:\/|u.)/.test(escape) ? '/'.repeat(escape.length) : escape))
    .replace(/[\t\x7f-\x9f\u2028\u2029\ufffe\uffff]/g, ' ')

/** Counts a tree's nodes with its aliases expanded, without expanding them. */
function expandedSize(node: YamlNode, sizes = new Map<YamlNode, number>()): number {
  if (node.children.length === 0) return 1
  if (!sizes.has(node)) {
    // An anchor may contain itself.
    sizes.set(node, 1)
    sizes.set(
      node,
      node.children.reduce((sum, child) => sum + expandedSize(child, sizes), 1),
    )
  }
  return sizes.get(node)!
}

/** A check examines a document hundreds of times, so the work must stay in proportion to the text. */
const nodesPerCharacterMax = 4
/** The `problem` of a document that is not examined, although it may be valid. */
export const tooManyAliases = 'too many aliases'

export function examine(kinds: Kinds, lines: readonly string[], start = 0): Document {
  const source = { lines, text: `${lines.join('\n')}\n`, start, kinds }
  const json = jsonIn(source.text)
  const unread = { ...source, value: {}, resource: undefined, entries: [], problems: [] }
  let tree: YamlNode | undefined
  try {
    tree = parseYamlTree(json ? asYaml(source.text) : source.text)
    if (source.text.includes('*') && expandedSize(tree) > nodesPerCharacterMax * source.text.length)
      return { ...unread, errorLine: tree.line, error: { offset: tree.from, problem: tooManyAliases } }
    const value = json ?? valueOf(tree)
    // kubectl skips a document that is null.
    return { ...objectAt(source, tree, value), ...(value === null && { items: [] }) }
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    // Some valid JSON is still not valid YAML, and that is not a mistake.
    if (json) return { ...unread, items: [] }
    const found = error instanceof YamlSyntaxError ? error : undefined
    const offset = found?.offset ?? Math.max(0, tree ? culpritIn(tree).from : 0)
    const errorLine = Math.min(source.text.slice(0, offset).split('\n').length, lines.length) - 1
    return { ...unread, errorLine, error: { offset, problem: tree ? undefined : (found?.problem ?? error.message) } }
  }
}

/** Finds the entry of a field, or else of the closest ancestor that the document has. */
export function entryNear({ entries }: Document, field: string): DocumentEntry | undefined {
  const path = field.replace(/\[(\d*[^\]\d][^\]]*)\]/g, '.$1')
  let nearest: DocumentEntry | undefined
  for (const entry of entries) {
    const isAbove = path.startsWith(entry.path) && /^(?:$|[.[])/.test(path.slice(entry.path.length))
    if (isAbove && entry.path.length >= (nearest?.path.length ?? 0)) nearest = entry
  }
  return nearest
}
