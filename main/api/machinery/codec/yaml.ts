/**
 * Parses YAML like Kubernetes (sigs.k8s.io/yaml over go-yaml 2): YAML 1.1 scalars (yes, no, on and off are booleans),
 * multiple documents, and go-yaml's error for duplicate keys. Formatting is in yaml-format.ts.
 */
import { isAlias, isMap, isPair, isScalar, isSeq, parseDocument, visit } from 'yaml'
import type { Alias, Document, Node, Scalar } from 'yaml'
import { setOwn } from '../json-value.ts'
import type { JsonObject } from '../json-value.ts'
import { DecodeError, depthMax, parseJson } from './json.ts'
import { checkYamlDepth } from './yaml-depth.ts'
import { resolvePlain } from './yaml-scalar.ts'
import { checkYamlSize } from './yaml-size.ts'

/**
 * Parses one YAML or JSON document. Empty input is null. 'last wins' is how kubectl treats duplicate keys. Throws
 * DecodeError. Only code outside the cluster's thread may turn `limited` off.
 */
export function parseYaml(text: string, repeatedKeys: 'refused' | 'last wins' = 'refused', limited = true): unknown {
  if (looksLikeJson(text)) return parseJson(text)
  // go-yaml treats a lone CR as a line break, and the `yaml` package does not.
  const lines = text.replace(/\r(?!\n)/g, '\n')
  if (limited) checkYamlSize(lines)
  checkYamlDepth(lines)
  return toJson(parseDocument(lines, options), lines, repeatedKeys === 'refused')
}

/** Parses all documents, skipping those that are empty or only comments. Throws DecodeError. */
export function parseYamlDocuments(text: string): unknown[] {
  return splitYamlDocuments(text)
    .map((part) => parseYaml(part))
    .filter((value) => value !== null && value !== undefined)
}

/** Splits at `---` lines, like upstream's YAML reader. */
export function splitYamlDocuments(text: string): string[] {
  if (looksLikeJson(text)) return [text]
  return text.split(/^---(?:[ \t].*)?\r?$/m).filter((part) => /^[^\S\n\r\u2028\u2029]*[^\s#]/m.test(part))
}

/** Scalars are resolved by yaml-scalar.ts: the package's own YAML 1.1 differs from go-yaml's. */
const options = {
  version: '1.1',
  schema: 'failsafe',
  uniqueKeys: false,
  prettyErrors: false,
  strict: true,
  logLevel: 'silent',
} as const

function looksLikeJson(text: string): boolean {
  return /^\s*[{[]/.test(text) && isJson(text)
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}

function toJson(document: Document.Parsed, text: string, refuseRepeated = true): unknown {
  // Like go-yaml, read the first document and ignore the rest.
  const error = document.errors.find((each) => each.code !== 'MULTIPLE_DOCS')
  if (error) {
    if (error.message.includes('call stack')) throw new DecodeError('exceeded max depth')
    // go-yaml reports the line of the unexpected colon, which may follow a multi-line scalar.
    const colon = error.code === 'BLOCK_AS_IMPLICIT_KEY' ? text.slice(error.pos[0]).search(/:(?=\s|$)/) : 0
    const line = text.slice(0, error.pos[0] + Math.max(colon, 0)).split('\n').length
    const message = goText(error.code, error.message, text.slice(0, error.pos[0]))
    // go-yaml always gives the line of a parser error, but omits line 1 for a scanner error.
    const where = line === 1 && !message.startsWith('did not find') ? '' : `line ${line}: `
    throw new DecodeError(`error converting YAML to JSON: yaml: ${where}${message}`)
  }
  const duplicates: string[] = []
  // The package's `Alias.resolve` walks the whole document for each alias.
  const anchors = new Map<string, Node>()
  const targets = new Map<Alias, Node | undefined>()
  const noteAnchor = (node: Node): void => void (node.anchor && anchors.set(node.anchor, node))
  visit(document, {
    Alias: (_key, alias) => void targets.set(alias, anchors.get(alias.source)),
    Value: (_key, node) => noteAnchor(node),
    Map(_key, map, path) {
      noteAnchor(map)
      if (path.length > depthMax) throw new DecodeError('exceeded max depth')
      const seen = new Set<string>()
      for (const pair of map.items) {
        if (!isScalar(pair.key)) continue
        const key = keyText(pair.key)
        const start = pair.key.range?.[0] ?? 0
        if (refuseRepeated && seen.has(key) && duplicates.length < duplicatesMax)
          duplicates.push(
            `  line ${text.slice(0, start).split('\n').length}: key ${JSON.stringify(key)} already set in map`,
          )
        seen.add(key)
      }
    },
  })
  if (refuseRepeated && duplicates.length > 0)
    throw new DecodeError(`error converting YAML to JSON: yaml: unmarshal errors:\n${duplicates.join('\n')}`)
  return valueOf(document.contents, targets, { aliased: aliasedNodesMax }, 0)
}

function goText(code: string, message: string, before: string): string {
  switch (code) {
    case 'TAB_AS_INDENT':
      // After a plain scalar, go-yaml reads a tab as a possible continuation line.
      return /(?:^|[:-])[ \t]*(?:#[^\n]*)?\s*$/.test(before)
        ? 'found character that cannot start any token'
        : 'found a tab character that violates indentation'
    case 'MISSING_CHAR':
      return message.includes('quote') ? 'found unexpected end of stream' : 'did not find expected key'
    case 'BAD_INDENT':
    case 'BLOCK_IN_FLOW':
    case 'UNEXPECTED_TOKEN':
      return 'did not find expected key'
    case 'MULTILINE_IMPLICIT_KEY':
      return "could not find expected ':'"
    case 'BLOCK_AS_IMPLICIT_KEY':
      return 'mapping values are not allowed in this context'
    default:
      return message
  }
}

/** The number of nodes that aliases can still expand to. */
interface Budget {
  aliased: number
}

const aliasedNodesMax = 100_000
/** An aliased string counts as one more node for each this many characters. */
const charactersPerNode = 256
const duplicatesMax = 100

type AliasTargets = ReadonlyMap<Alias, Node | undefined>

/**
 * Converts nodes to JSON. Keys become strings, timestamps and binaries stay strings, and aliases are expanded within
 * the budget.
 */
function valueOf(node: unknown, targets: AliasTargets, budget: Budget, depth: number, isAliased = false): unknown {
  if (isAliased && (budget.aliased -= weightOf(node)) < 0)
    throw new DecodeError('yaml: document contains excessive aliasing')
  if (depth > depthMax) throw new DecodeError('exceeded max depth')
  if (node === null || node === undefined) return null
  if (isAlias(node)) {
    const target = targets.get(node)
    if (!target) throw new DecodeError(`yaml: unknown anchor '${node.source}' referenced`)
    return valueOf(target, targets, budget, depth + 1, true)
  }
  if (isMap(node)) return mapOf(node.items, targets, budget, depth, isAliased)
  if (isSeq(node))
    return node.items.map((item) => valueOf(isPair(item) ? item.value : item, targets, budget, depth + 1, isAliased))
  if (!isScalar(node)) return null
  const value = scalarOf(node)
  if (typeof value === 'number' && !Number.isFinite(value)) throw new DecodeError(`json: unsupported value: ${value}`)
  return value
}

function weightOf(node: unknown): number {
  if (isMap(node)) return node.items.reduce((sum, { key }) => sum + (isScalar(key) ? weightOf(key) - 1 : 0), 1)
  return 1 + (isScalar(node) ? Math.floor((node.source?.length ?? 0) / charactersPerNode) : 0)
}

/** Resolves a scalar by its tag, or by its content if it is plain. */
function scalarOf(node: Scalar): string | number | boolean | null {
  const text = typeof node.value === 'string' ? node.value : (node.source ?? '')
  switch (node.tag) {
    case undefined:
      return node.type === 'PLAIN' ? resolvePlain(text) : text
    case '!!str':
    case 'tag:yaml.org,2002:str':
    case '!!binary':
    case 'tag:yaml.org,2002:binary':
    case '!':
      return text
    default:
      return resolvePlain(text)
  }
}

function mapOf(
  items: readonly unknown[],
  targets: AliasTargets,
  budget: Budget,
  depth: number,
  isAliased: boolean,
): JsonObject {
  const merged: JsonObject = {}
  const own: JsonObject = {}
  for (const pair of items) {
    if (!isPair(pair)) continue
    const key = pair.key as Node | null
    if (isScalar(key) && isMergeKey(key)) {
      const value = valueOf(pair.value, targets, budget, depth + 1, isAliased)
      for (const source of Array.isArray(value) ? (value as unknown[]).toReversed() : [value]) {
        if (typeof source === 'object' && source !== null)
          for (const name of Object.keys(source)) setOwn(merged, name, (source as JsonObject)[name])
      }
      continue
    }
    const name = keyText(key)
    setOwn(own, name, valueOf(pair.value, targets, budget, depth + 1, isAliased))
  }
  return Object.keys(merged).length > 0 ? { ...merged, ...own } : own
}

function isMergeKey(key: Scalar): boolean {
  return key.value === '<<' && key.type === 'PLAIN'
}

function keyText(key: Node | null): string {
  if (key === null) return 'null'
  if (!isScalar(key)) throw new DecodeError('error converting YAML to JSON: yaml: invalid map key')
  return String(scalarOf(key))
}
