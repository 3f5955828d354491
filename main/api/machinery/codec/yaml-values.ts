import { decodeBase64Text } from './base64.ts'
import { quote } from '../go-text.ts'
import { setOwn, type JsonObject } from '../json-value.ts'
import { DecodeError, depthMax } from './json.ts'
import { isTimestamp, resolvePlain } from './yaml-scalar.ts'
import { standardTagPrefix, type YamlNode } from './yaml-tree.ts'

export interface ValueOptions {
  readonly refuseRepeatedKeys: boolean
  /** In go-yaml 3, only `true` and `false` are booleans, and a mapping's own keys win over those that it merges. */
  readonly goYaml: 2 | 3
  /** Replaces go-yaml's rules for plain scalars. */
  readonly resolve?: (text: string) => Scalar
}

type Scalar = string | number | boolean | null

/** A document whose aliases expand to more values is refused. */
const aliasedNodesMax = 100_000
/** An aliased string counts as one more node for each this many characters. */
const charactersPerNode = 256
const duplicatesMax = 100

function fail(message: string): never {
  throw new DecodeError(`error converting YAML to JSON: ${message}`)
}

export const targetOf = (node: YamlNode): YamlNode => (node.kind === 'alias' ? node.children[0]! : node)
const isCollection = ({ kind }: YamlNode): boolean => kind === 'mapping' || kind === 'sequence'
export const isMergeKey = ({ kind, text, tag }: YamlNode): boolean =>
  text === '<<' && (tag === '' ? kind === 'plain' : tag === '!' || tag === `${standardTagPrefix}merge`)

/** Converts a document to JSON. Keys become strings, and timestamps stay strings. Throws DecodeError. */
export function yamlValue(root: YamlNode, options: ValueOptions): unknown {
  return new Converter(options).document(root)
}

class Converter {
  readonly #options: ValueOptions
  readonly #duplicates: string[] = []
  /** The aliases that are being expanded. */
  readonly #expanding = new Set<YamlNode>()
  #aliasedNodes = 0
  /** Why the value has no JSON form. go-yaml's own errors come first. */
  #jsonProblem: string | undefined

  constructor(options: ValueOptions) {
    this.#options = options
  }

  document(root: YamlNode): unknown {
    const value = this.#value(root, 0)
    if (this.#duplicates.length > 0) fail(`yaml: unmarshal errors:\n${this.#duplicates.join('\n')}`)
    return this.#jsonProblem === undefined ? value : fail(this.#jsonProblem)
  }

  /** A merged mapping is written straight `into` its destination, so that nested merges copy nothing. */
  #value(node: YamlNode, depth: number, isKey = false, into?: JsonObject): unknown {
    if (depth > depthMax) throw new DecodeError('exceeded max depth')
    if (this.#expanding.size > 0) this.#aliasedNodes += 1 + Math.floor(node.text.length / charactersPerNode)
    if (this.#aliasedNodes > aliasedNodesMax) fail('yaml: document contains excessive aliasing')
    if (node.kind === 'sequence') return node.children.map((item) => this.#value(item, depth + 1))
    if (node.kind === 'mapping') return this.#mapping(node, depth, into)
    if (node.kind === 'alias') {
      if (this.#expanding.has(node)) fail(`yaml: anchor '${node.text}' value contains itself`)
      this.#expanding.add(node)
      const value = this.#value(targetOf(node), depth + 1, isKey, into)
      this.#expanding.delete(node)
      return value
    }
    const value = this.#scalar(node)
    if (typeof value === 'number' && !Number.isFinite(value) && !isKey)
      this.#jsonProblem ??= `json: unsupported value: ${Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf'}`
    return value
  }

  #mapping({ children }: YamlNode, depth: number, into: JsonObject | undefined): JsonObject {
    const result = into ?? {}
    const ownKeysWin = this.#options.goYaml === 3
    const added = ownKeysWin && into ? new Set<string>() : undefined
    const seen = this.#options.refuseRepeatedKeys ? new Set<string>() : undefined
    for (let at = 0; at < children.length; at += 2) {
      const keyNode = children[at]!
      const valueNode = children[at + 1]!
      if (isMergeKey(keyNode)) {
        if (!ownKeysWin) this.#merge(valueNode, depth, result)
        continue
      }
      const key = this.#value(keyNode, depth + 1, true)
      if (isCollection(targetOf(keyNode))) fail(`yaml: invalid map key: ${goSyntax(key)}`)
      const value = this.#value(valueNode, depth + 1)
      if (key === null)
        this.#jsonProblem ??= `unsupported map key of type: %!s(<nil>), key: <nil>, value: ${value === null ? '<nil>' : goSyntax(value)}`
      const name = String(key)
      if (seen?.has(name) && this.#duplicates.length < duplicatesMax)
        this.#duplicates.push(`  line ${valueNode.line + 1}: key ${goSyntax(key)} already set in map`)
      seen?.add(name)
      if (added && !added.has(name) && Object.hasOwn(result, name)) continue
      added?.add(name)
      setOwn(result, name, value)
    }
    for (let at = 0; ownKeysWin && at < children.length; at += 2)
      if (isMergeKey(children[at]!)) this.#merge(children[at + 1]!, depth, result)
    return result
  }

  /** In a list of mappings to merge, the first has precedence. */
  #merge(node: YamlNode, depth: number, into: JsonObject): void {
    const sources = node.kind === 'sequence' ? node.children : [node]
    for (const source of this.#options.goYaml === 2 ? sources.toReversed() : sources) {
      if (targetOf(source).kind !== 'mapping') fail('yaml: map merge requires map or sequence of maps as the value')
      this.#value(source, depth + 1, false, into)
    }
  }

  #scalar({ kind, text, tag }: YamlNode): Scalar {
    if (tag === '') {
      const value = kind === 'plain' ? (this.#options.resolve ?? resolvePlain)(text) : text
      return this.#options.goYaml === 3 && typeof value === 'boolean' && !/^[tf]/i.test(text) ? text : value
    }
    const wanted = tag.startsWith(standardTagPrefix) ? tag.slice(standardTagPrefix.length) : ''
    if (wanted === 'binary') return binaryText(text)
    if (!['bool', 'int', 'float', 'null', 'timestamp'].includes(wanted)) return text
    if (wanted === 'timestamp' && isTimestamp(text)) return text
    const value = resolvePlain(text)
    const actual = typeName(value, text)
    if (actual !== wanted && !(actual === 'int' && wanted === 'float'))
      fail(`yaml: cannot decode !!${actual} \`${text}\` as a !!${wanted}`)
    return value
  }
}

function typeName(value: Scalar, text: string): string {
  if (typeof value === 'number') return /^[-+]?(0x.*|[^.e]*)$/i.test(text) ? 'int' : 'float'
  return value === null ? 'null' : typeof value === 'boolean' ? 'bool' : 'str'
}

function binaryText(text: string): string {
  const base64 = text.replace(/[\r\n]/g, '')
  if (base64.length % 4 !== 0 || !/^[A-Za-z\d+/]*={0,2}$/.test(base64))
    fail('yaml: !!binary value contains invalid base64 data')
  return decodeBase64Text(base64)
}

/** Formats a value like Go's %#v. An unrendered `{{ template }}` shows up in errors this way. */
function goSyntax(value: unknown): string {
  if (value === null) return 'interface {}(nil)'
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`
  if (typeof value !== 'object') return typeof value === 'string' ? quote(value) : String(value)
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))
  return `map[interface {}]interface {}{${entries.map(([key, each]) => `${quote(key)}:${goSyntax(each)}`).join(', ')}}`
}
