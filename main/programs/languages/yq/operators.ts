import { order } from './arithmetic.ts'
import { asText, evaluate, readOnly, valueOf, type Operator, type Scope } from './evaluate.ts'
import { canonical, type Expression } from './expression.ts'
import {
  boolean,
  deepEquals,
  descendants,
  explode,
  integer,
  mapping,
  numberOf,
  sequence,
  text,
  YqError,
  type YamlNode,
} from './node.ts'
import { textOperators, each } from './text-operators.ts'
import { child, children, remove } from './traverse.ts'

const uncommented = (comment: string): YamlNode => text(comment.replace(/^# ?/gm, '').replace(/\n$/, ''))
const holds = (test: Expression, node: YamlNode, scope: Scope): boolean =>
  evaluate(test, [node], readOnly(scope)).some((result) => result.isTruthy)

function itemsOf(node: YamlNode, operator: string, mapsToo = false): YamlNode[] {
  if (node.kind === 'seq' || (mapsToo && node.kind === 'map')) return node.items
  throw new YqError(`${operator} only supports arrays, but [${node.pathText}] is a ${node.tag}`)
}

/** An operator that changes its input and returns it. */
const editing = (
  arity: number,
  edit: (node: YamlNode, args: readonly Expression[], scope: Scope) => void,
): Operator => ({
  arities: [arity],
  run: (nodes, args, scope) => {
    for (const node of nodes) edit(node, args, scope)
    return nodes
  },
})

function sorted(node: YamlNode, by: Expression | undefined, scope: Scope): YamlNode {
  const keyed = itemsOf(node, 'sort', true).map((item) => ({
    item,
    keys: by ? evaluate(by, [item], readOnly(scope)) : [item],
  }))
  const difference = (a: readonly YamlNode[], b: readonly YamlNode[]): number =>
    a.map((key, at) => (b[at] ? order(key, b[at]) : 1)).find(Boolean) ?? a.length - b.length
  return node.copy(keyed.sort((a, b) => difference(a.keys, b.keys)).map(({ item }) => item))
}

function groups(node: YamlNode, operator: string, by: Expression | undefined, scope: Scope): YamlNode[][] {
  const found = new Map<string, YamlNode[]>()
  for (const item of itemsOf(node, operator)) {
    const key = asText(by ? valueOf(by, item, scope) : item)
    if (!found.get(key)?.push(item)) found.set(key, [item])
  }
  return [...found.values()]
}

function toEntries(node: YamlNode): YamlNode[] {
  if (node.kind === 'scalar' && !node.isNull) throw new YqError(`${node.tag} has no keys`)
  return node.items.map((item) => mapping(Object.entries({ key: item.key!, value: item })))
}

function fromEntries(entries: readonly YamlNode[]): YamlNode {
  const map = mapping()
  for (const entry of entries) {
    const [key, value] = [entry.get('key'), entry.get('value')]
    if (!key || !value) throw new YqError(`expected to find one '${key ? 'value' : 'key'}' entry but found 0`)
    map.add(value, key)
  }
  return map
}

function contains(whole: YamlNode, part: YamlNode): boolean {
  if (whole.kind === 'seq')
    return (part.kind === 'seq' ? part.items : [part]).every((wanted) =>
      whole.items.some((item) => contains(item, wanted)),
    )
  if (whole.kind !== part.kind) return false
  if (whole.kind === 'scalar') return whole.tag === '!!str' ? whole.value.includes(part.value) : deepEquals(whole, part)
  return part.items.every((wanted) => {
    const item = whole.get(wanted.key!.value)
    return item !== undefined && contains(item, wanted)
  })
}

const flattened = (items: readonly YamlNode[], depth: number): YamlNode[] =>
  items.flatMap((item) => (item.kind === 'seq' && depth !== 0 ? flattened(item.items, depth - 1) : item))

const atPath = (node: YamlNode, path: YamlNode, creates: boolean): YamlNode[] =>
  itemsOf(path, 'a path').reduce((found, key) => found.flatMap((of) => child(of, key, creates)), [node])

const extreme = (sign: number): Operator =>
  each([0], (node) => [...node.items].sort((a, b) => sign * order(a, b)).slice(0, 1))

/** Named operators. Alternative names are separated by spaces. */
const table: Readonly<Record<string, Operator>> = {
  select: each([1], (node, [test], scope) => (holds(test!, node, scope) ? [node] : [])),
  not: each([0], (node) => boolean(!node.isTruthy)),
  length: each([0], (node) =>
    integer(node.kind !== 'scalar' ? node.items.length : node.isNull ? 0 : [...node.value].length),
  ),
  keys: each([0], (node) => {
    if (node.kind === 'scalar') throw new YqError(`cannot get keys of ${node.tag}, keys only works for maps and arrays`)
    return sequence(node.items.map(({ key }) => key!))
  }),
  key: each([0], ({ key }) => (key ? [key] : [])),
  is_key: each([0], (node) => boolean(node.isKey)),
  has: each([1], (node, [key], scope) => boolean(node.resolved.get(valueOf(key!, node, scope).value) !== undefined)),
  contains: each([1], (node, [part], scope) => boolean(contains(node, valueOf(part!, node, scope)))),
  map: each([1], (node, [change], scope) => {
    if (node.kind === 'scalar' && !node.isNull) return []
    const list = sequence(children(node).flatMap((item) => evaluate(change!, [item], scope)))
    return Object.assign(list, { style: node.style })
  }),
  map_values: editing(1, (node, [change], scope) => {
    for (const item of node.items) item.assign(evaluate(change!, [item], scope)[0] ?? item)
  }),
  filter: each([1], (node, [test], scope) => sequence(children(node).filter((item) => holds(test!, item, scope)))),
  first: each([0, 1], (node, [test], scope) => {
    if (!test) return node.items.slice(0, 1).map((item) => (node.kind === 'map' ? item.key! : item))
    return children(node)
      .filter((item) => holds(test, item, scope))
      .slice(0, 1)
  }),
  del: {
    arities: [1],
    run: (nodes, [path], scope) => {
      const toDelete = evaluate(path!, nodes, readOnly(scope))
      remove(toDelete)
      return nodes.filter((node) => node.parent !== undefined || !toDelete.includes(node))
    },
  },
  with: editing(2, (node, [path, change], scope) => {
    for (const target of evaluate(path!, [node], scope)) evaluate(change!, [target], scope)
  }),
  pick: each([1], (node, [keys], scope) => [
    node.copy(valueOf(keys!, node, scope).items.flatMap(({ value }) => node.get(value) ?? [])),
  ]),
  omit: each([1], (node, [keys], scope) => {
    const omitted = new Set(valueOf(keys!, node, scope).items.map(({ value }) => value))
    return [node.copy(node.items.filter(({ key }) => !omitted.has(key!.value)))]
  }),
  to_entries: each([0], (node) =>
    node.isNull ? [] : Object.assign(sequence(toEntries(node)), { leading: node.leading }),
  ),
  from_entries: each([0], (node) =>
    Object.assign(fromEntries(itemsOf(node, 'from_entries')), { leading: node.leading }),
  ),
  with_entries: each([1], (node, [change], scope) => {
    const { leading, headComment, footComment } = node
    const map = fromEntries(toEntries(node).flatMap((entry) => evaluate(change!, [entry], scope)))
    return node.isNull ? [] : Object.assign(map, { leading, headComment, footComment })
  }),
  sort: each([0], (node, _, scope) => sorted(node, undefined, scope)),
  sort_by: each([1], (node, [by], scope) => sorted(node, by, scope)),
  sort_keys: editing(1, (node, [path], scope) => {
    for (const map of evaluate(path!, [node], readOnly(scope)))
      if (map.kind === 'map') map.items.sort((a, b) => order(text(a.key!.value), text(b.key!.value)))
  }),
  reverse: each([0], (node) => node.copy([...itemsOf(node, 'reverse')].reverse())),
  unique: each([0], (node, _, scope) => node.copy(groups(node, 'unique', undefined, scope).map(([item]) => item!))),
  unique_by: each([1], (node, [by], scope) => node.copy(groups(node, 'unique', by, scope).map(([item]) => item!))),
  group_by: each([1], (node, [by], scope) =>
    sequence(groups(node, 'group_by', by, scope).map((group) => sequence(group))),
  ),
  flatten: each([0, 1], (node, [depth], scope) =>
    node.copy(flattened(itemsOf(node, 'flatten'), depth ? numberOf(valueOf(depth, node, scope)) : -1)),
  ),
  min: extreme(1),
  max: extreme(-1),
  any: each([0], (node) => boolean(itemsOf(node, 'any').some((item) => item.isTruthy))),
  all: each([0], (node) => boolean(itemsOf(node, 'all').every((item) => item.isTruthy))),
  any_c: each([1], (node, [test], scope) => boolean(itemsOf(node, 'any').some((item) => holds(test!, item, scope)))),
  all_c: each([1], (node, [test], scope) => boolean(itemsOf(node, 'all').every((item) => holds(test!, item, scope)))),
  path: each([0], (node) =>
    sequence(node.path.map(({ tag, value }) => (tag === '!!int' ? integer(Number(value)) : text(value)))),
  ),
  setpath: editing(2, (node, [path, value], scope) => {
    for (const target of atPath(node, valueOf(path!, node, scope), true)) target.assign(valueOf(value!, node, scope))
  }),
  delpaths: editing(1, (node, [paths], scope) =>
    remove(valueOf(paths!, node, scope).items.flatMap((path) => atPath(node, path, false))),
  ),
  parent: each([0, 1], (node, [levels], scope) => {
    const line = [node]
    for (let above = node.parent; above; above = above.parent) line.push(above)
    const found = line.at(levels ? numberOf(valueOf(levels, node, scope)) : 1)
    return found ? [found] : []
  }),
  explode: editing(1, (node, [path], scope) => {
    for (const target of evaluate(path!, [node], scope)) explode(target)
  }),
  split_doc: {
    arities: [0],
    run: (nodes) =>
      nodes.map((node, document) =>
        Object.assign(node.copy(), { origin: { ...node.source, document }, parent: undefined }),
      ),
  },
  'tag type': each([0], (node) => text(node.tag)),
  kind: each([0], (node) => text(node.kind)),
  style: each([0], (node) => text(node.style)),
  anchor: each([0], (node) => text(node.anchor)),
  alias: each([0], (node) => text(node.value)),
  line: each([0], (node) => integer(node.line)),
  column: each([0], (node) => integer(node.column)),
  line_comment: each([0], (node) => uncommented(node.lineComment)),
  head_comment: each([0], (node) => uncommented(node.leading.replace(/^---.*\n/gm, '') || node.headComment)),
  foot_comment: each([0], (node) => uncommented(node.footComment)),
  'document_index di': each([0], (node) => integer(node.source.document)),
  'file_index fi': each([0], (node) => integer(node.source.fileIndex)),
  filename: each([0], (node) => text(node.source.filename)),
  error: each([1], (node, [message], scope) => {
    throw new YqError(valueOf(message!, node, scope).value)
  }),
  ...textOperators,
}

export const operatorNames: readonly string[] = Object.keys(table).map((names) => names.split(' ')[0]!)

/** The named operators, keyed by canonical name. */
export const operators: ReadonlyMap<string, Operator> = new Map(
  Object.entries(table).flatMap(([names, operator]) =>
    names.split(' ').map((name) => [canonical(name), operator] as const),
  ),
)

/** `-P`: drops quotes and flow style, except from strings that YAML 1.1 would read as booleans. */
export function prettyPrint(root: YamlNode): void {
  for (const node of descendants(root, true))
    if (node.tag !== '!!str' || !/^(y|yes|n|no|on|off)$/i.test(node.value)) node.style = ''
}
