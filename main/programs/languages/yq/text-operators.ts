import { RE2JS, RE2JSException, type Matcher } from 're2js'
import { encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import { base64Bytes } from '../../../api/machinery/x509/pem.ts'
import { checkItemCount, checkTextLength } from '../../../node/runtime/processes/budget/limits.ts'
import { spend } from '../../../node/runtime/processes/budget/operation.ts'
import { asText, evaluate, readOnly, valueOf, type Operator, type Scope } from './evaluate.ts'
import type { Expression } from './expression.ts'
import { writeJson, writeProperties, writeTable } from './formats.ts'
import {
  boolean,
  integer,
  isNumber,
  mapping,
  nothing,
  numberOf,
  plainTag,
  sequence,
  text,
  YamlNode,
  YqError,
} from './node.ts'
import { readYaml } from './read-yaml.ts'
import { writeYaml } from './write-yaml.ts'

/**
 * Builds an operator that handles each input separately. `run` returns a computed node, or a list of existing nodes.
 */
export function each(
  arities: readonly number[],
  run: (node: YamlNode, args: readonly Expression[], scope: Scope) => YamlNode | YamlNode[],
): Operator {
  return {
    arities,
    run: (nodes, args, scope) =>
      nodes.flatMap((node) => {
        const result = run(node, args, scope)
        return Array.isArray(result) ? result : node.derive(result)
      }),
  }
}

function stringOf(node: YamlNode): string {
  spend(node.value.length / 200_000)
  if (node.tag === '!!str') return node.value
  throw new YqError(`cannot use ${node.tag} (${node.pathText}) here, can only operate on strings. Hint: use to_string`)
}

const styled = (like: YamlNode, value: string): YamlNode => Object.assign(text(value), { style: like.style })
const converting = (convert: (value: string) => string): Operator =>
  each([0], (node) => styled(node, convert(stringOf(node))))
const chomped = (value: string): YamlNode => text(value.replace(/\n$/, ''))

/** Nodes decoded from text without a trailing newline. They are encoded again without one. */
const oneLiners = new WeakSet<YamlNode>()
let lastPattern: RE2JS | undefined

function* matchesOf(node: YamlNode, pattern: Expression, scope: Scope): Generator<Matcher> {
  const source = valueOf(pattern, node, scope).value
  try {
    if (lastPattern?.pattern() !== source) lastPattern = RE2JS.compile(source)
  } catch (error) {
    throw error instanceof RE2JSException ? new YqError(error.message) : error
  }
  const matcher = lastPattern.matcher(stringOf(node))
  spend(0.005 + node.value.length / 10_000)
  while (matcher.find()) {
    spend(0.002)
    yield matcher
  }
}

/** `match` and `capture`: the first match, or all with the flag "g". */
function matching(describe: (match: Matcher, names: Map<number, string>) => YamlNode): Operator {
  return each([1, 2], (node, [pattern, flags], scope) => {
    const given = flags ? valueOf(flags, node, scope).value : ''
    if (given !== '' && given !== 'g') throw new YqError(`unrecognised match params '${given}'; for i use "(?i)"`)
    const found: YamlNode[] = []
    for (const match of matchesOf(node, pattern!, scope)) {
      const names = Object.entries(match.pattern().namedGroups() as Record<string, number>)
      found.push(node.derive(describe(match, new Map(names.map(([name, group]) => [group, name])))))
      if (given === '') break
    }
    return found
  })
}

const groupText = (match: Matcher, group: number): YamlNode => {
  const value = match.group(group)
  return value === null ? nothing() : text(value)
}

const span = (match: Matcher, group: number): [string, YamlNode][] => [
  ['string', groupText(match, group)],
  ['offset', integer(match.start(group))],
  ['length', integer(match.end(group) - match.start(group))],
]

function substitute(node: YamlNode, [pattern, replacement]: readonly Expression[], scope: Scope): YamlNode {
  const template = valueOf(replacement!, node, scope).value
  let [result, from] = ['', 0]
  for (const match of matchesOf(node, pattern!, scope)) {
    const names = match.pattern().namedGroups() as Record<string, number>
    result += node.value.slice(from, match.start())
    result += template.replace(/\$(?:\$|\{(\w+)\}|(\w+))/g, (_, braced?: string, bare?: string) => {
      const name = braced ?? bare
      if (name === undefined) return '$'
      const group = Object.hasOwn(names, name) ? names[name]! : Number(name)
      return group <= match.groupCount() ? (match.group(group) ?? '') : ''
    })
    checkTextLength(result.length)
    from = match.end()
  }
  return styled(node, result + node.value.slice(from))
}

function parsed(source: string): YamlNode {
  spend(source.length / 2_000)
  const documents = [...readYaml(source, false)]
  return documents.length > 1 ? sequence(documents) : (documents[0] ?? nothing())
}

const variable = (read: (value: string | undefined, name: string) => YamlNode): Operator => ({
  arities: [1],
  run: (_, [argument], scope) => {
    const name = valueOf(argument!, nothing(), scope).value
    return [read(scope.environment.env.get(name), name)]
  },
})

const loading = (read: (source: string) => YamlNode): Operator =>
  each([1], (node, [path], scope) =>
    evaluate(path!, [node], readOnly(scope)).map(({ value }) => read(scope.environment.readFile(value))),
  )

const indentOf = (node: YamlNode, [indent]: readonly Expression[], scope: Scope): number =>
  indent ? Math.min(100, Math.max(0, numberOf(valueOf(indent, node, scope)) || 0)) : 2

function fromBase64(value: string): string {
  const trimmed = value.trim()
  const bytes = base64Bytes(trimmed.padEnd(Math.ceil(trimmed.length / 4) * 4, '='))
  if (!bytes) throw new YqError('illegal base64 data')
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch {
    throw new YqError('@base64d: the result is not UTF-8 text; pipe the value to base64 -d')
  }
}

function fromUri(value: string): string {
  try {
    return decodeURIComponent(value.replaceAll('+', ' '))
  } catch {
    throw new YqError(`invalid URL escape in "${value}"`)
  }
}

const toUri = (value: string): string =>
  new URLSearchParams({ v: value }).toString().slice(2).replaceAll('*', '%2A').replaceAll('%7E', '~')

/** Operators for strings, encodings, the environment and files. */
export const textOperators: Readonly<Record<string, Operator>> = {
  join: each([1], (node, [separator], scope) => {
    if (node.kind !== 'seq') throw new YqError(`cannot join with ${node.tag}, can only join arrays of scalars`)
    const between = valueOf(separator!, node, scope).value
    checkTextLength(between.length * node.items.length)
    return text(node.items.map((item) => (item.isNull ? '' : item.value)).join(between))
  }),
  split: each([1], (node, [separator], scope) => {
    if (node.isNull) return []
    const by = valueOf(separator!, node, scope).value
    const parts = stringOf(node) === '' ? [] : by === '' ? [...node.value] : node.value.split(by)
    checkItemCount(parts.length)
    return sequence(parts.map(text))
  }),
  test: each([1], (node, [pattern], scope) => boolean(!matchesOf(node, pattern!, scope).next().done)),
  match: matching((match, names) => {
    const captures = Array.from({ length: match.groupCount() }, (_, at) => {
      const name = names.get(at + 1)
      return mapping([...span(match, at + 1), ...(name ? [['name', text(name)] as const] : [])])
    })
    return mapping([...span(match, 0), ['captures', sequence(captures)]])
  }),
  capture: matching((match, names) =>
    mapping([...names].sort(([a], [b]) => a - b).map(([group, name]) => [name, groupText(match, group)])),
  ),
  sub: each([2], substitute),
  trim: converting((value) => value.trim()),
  'upcase ascii_upcase': converting((value) => value.toUpperCase()),
  'downcase ascii_downcase': converting((value) => value.toLowerCase()),
  to_string: each([0], (node) =>
    node.tag === '!!str' ? [node] : Object.assign(text(asText(node)), { style: 'double' }),
  ),
  to_number: each([0], (node) => {
    const number = new YamlNode('scalar', plainTag(node.value), node.value)
    if (!isNumber(number))
      throw new YqError(
        `cannot convert node value [${node.value}] at path ${node.pathText} of tag ${node.tag} to number`,
      )
    return number
  }),
  'to_yaml @yaml': each([0, 1], (node, args, scope) =>
    (oneLiners.has(node) ? chomped : text)(
      node.kind === 'scalar' ? `${node.value}\n` : writeYaml(node, { indent: indentOf(node, args, scope) }),
    ),
  ),
  to_json: each([0, 1], (node, args, scope) => {
    const indent = indentOf(node, args, scope)
    return (indent === 0 ? chomped : text)(writeJson(node, { indent }))
  }),
  '@json': each([0], (node) => chomped(writeJson(node, { indent: 0 }))),
  'from_yaml @yamld': each([0], ({ value }) => {
    const node = parsed(value)
    if (!value.endsWith('\n')) oneLiners.add(node)
    return node
  }),
  'from_json @jsond': each([0], (node) => parsed(node.value)),
  'to_props @props': each([0], (node) => text(writeProperties(node))),
  '@csv to_csv': each([0], (node) => chomped(writeTable(node, ','))),
  '@tsv to_tsv': each([0], (node) => chomped(writeTable(node, '\t'))),
  '@base64': each([0], (node) => text(encodeBase64(new TextEncoder().encode(stringOf(node))))),
  '@base64d': each([0], (node) => text(fromBase64(node.value))),
  '@uri': each([0], (node) => text(toUri(stringOf(node)))),
  '@urid': each([0], (node) => text(fromUri(node.value))),
  env: variable((value, name) => {
    if (!value) throw new YqError(`value for env variable '${name}' not provided in env()`)
    return parsed(value)
  }),
  strenv: variable((value) => text(value ?? '')),
  envsubst: each([0], (node, _, { environment }) => {
    const fill = (_: string, braced?: string, colon?: string, fallback?: string, bare?: string): string => {
      const value = environment.env.get(braced ?? bare!)
      return (colon && value === '' ? undefined : value) ?? fallback ?? ''
    }
    return text(stringOf(node).replace(/\$\{(\w+)(?:(:?)[-=]([^}]*))?\}|\$(\w+)/g, fill))
  }),
  load: loading(parsed),
  'load_str str_load': loading(text),
  now: {
    arities: [0],
    run: (_nodes, _args, { environment }) => [
      new YamlNode('scalar', '!!timestamp', `${new Date(environment.now()).toISOString().slice(0, 19)}Z`),
    ],
  },
}
