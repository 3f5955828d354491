import { spend } from '../../../node/runtime/processes/budget/operation.ts'
import { arithmetic, compare, equals } from './arithmetic.ts'
import type { Binary, Expression } from './expression.ts'
import {
  boolean,
  descendants,
  mapping,
  nothing,
  numberOf,
  sequence,
  text,
  YamlNode,
  YqError,
  type Style,
} from './node.ts'
import { child, children } from './traverse.ts'
import { writeYaml } from './write-yaml.ts'

/** The dependencies of operators: environment variables, other operators and file access. */
export interface Environment {
  readonly env: ReadonlyMap<string, string>
  readonly operators: ReadonlyMap<string, Operator>
  readFile(path: string): string
  now(): number
}

export interface Scope {
  readonly environment: Environment
  readonly variables: ReadonlyMap<string, readonly YamlNode[]>
  /** Whether traversing a missing key creates it. */
  readonly creates: boolean
}

type Nodes = readonly YamlNode[]

export interface Operator {
  readonly arities: readonly number[]
  run(nodes: Nodes, args: readonly Expression[], scope: Scope): Nodes
}

export const readOnly = (scope: Scope): Scope => ({ ...scope, creates: false })

/** Evaluates an expression on one node, and returns its first result or a null node. */
export const valueOf = (expression: Expression, node: YamlNode, scope: Scope): YamlNode =>
  evaluate(expression, [node], readOnly(scope))[0] ?? nothing()

export const asText = (node: YamlNode): string =>
  node.kind === 'scalar' ? node.value : writeYaml(node, { indent: 2 }).replace(/\n$/, '')

/** Operators run once per input, except on the documents of `eval-all`. */
function perInput(nodes: Nodes, run: (inputs: Nodes) => Nodes): Nodes {
  return nodes.every((node) => node.together) ? run(nodes) : nodes.flatMap((node) => run([node]))
}

export function evaluate(expression: Expression, nodes: Nodes, scope: Scope): Nodes {
  spend(0.0003 + nodes.length / 20_000)
  switch (expression.type) {
    case 'self':
      return nodes
    case 'descend':
      return nodes.flatMap((node) => descendants(node, expression.withKeys))
    case 'literal':
      return Array.from({ length: nodes.length || 1 }, () => new YamlNode('scalar', expression.tag, expression.value))
    case 'template':
      return nodes.map((node) => {
        const part = (each: string | Expression): string =>
          typeof each === 'string' ? each : asText(evaluate(each, [node], scope)[0] ?? text(''))
        return node.derive(text(expression.parts.map(part).join('')))
      })
    case 'variable':
      return scope.variables.get(expression.name) ?? []
    case 'field':
      return evaluate(expression.of, nodes, scope).flatMap((node) =>
        child(node, text(expression.name), scope.creates, expression.optional),
      )
    case 'index': {
      const { of, index, optional } = expression
      if (!index) return evaluate(of, nodes, scope).flatMap(children)
      return perInput(nodes, (inputs) => {
        const keys = evaluate(index, inputs.slice(0, 1), readOnly(scope))
        return evaluate(of, inputs, scope).flatMap((node) =>
          keys.flatMap((key) => child(node, key, scope.creates, optional)),
        )
      })
    }
    case 'slice':
      return evaluate(expression.of, nodes, scope).map((node) => {
        const [from, to] = [expression.from, expression.to].map(
          (bound) => bound && numberOf(valueOf(bound, node, scope)),
        )
        const isText = node.tag === '!!str'
        return node.derive(
          isText ? text([...node.value].slice(from, to).join('')) : sequence(node.items.slice(from, to)),
        )
      })
    case 'array':
      return perInput(nodes, (inputs) => {
        const inner = inputs[0]?.together ? readOnly(scope) : scope
        const list = sequence(
          inputs.flatMap((node) => (expression.body ? evaluate(expression.body, [node], inner) : [])),
        )
        return [inputs.length === 1 ? inputs[0]!.derive(list) : list]
      })
    case 'object':
      if (expression.entries.length === 0 && nodes.every((node) => node.together)) return [mapping()]
      return nodes.flatMap((node) =>
        objects(expression.entries, node, scope).map((map) => Object.assign(map, { origin: node.source })),
      )
    case 'call':
      return scope.environment.operators.get(expression.name)!.run(nodes, expression.args, scope)
    case 'binary':
      return binary(expression, nodes, scope)
  }
}

/** Evaluates an object constructor. Returns one map for each combination of the entries' results. */
function objects(entries: readonly (readonly [Expression, Expression])[], node: YamlNode, scope: Scope): Nodes {
  let maps = [mapping()]
  for (const [key, value] of entries) {
    const pairs = evaluate(key, [node], scope).flatMap((name) =>
      evaluate(value, [node], scope).map((item) => [name, item] as const),
    )
    maps = maps.flatMap((map) =>
      pairs.map(([name, item]) => {
        const grown = map.copy(map.items.filter((old) => old.key!.value !== name.value))
        grown.add(item, name)
        return grown
      }),
    )
  }
  return maps
}

type Combine = (left: YamlNode | undefined, right: YamlNode | undefined) => YamlNode | undefined

/** Combines every left result with every right one; a side without results counts as one `undefined`. */
function cross({ left, right }: Binary, nodes: Nodes, scope: Scope, combine: Combine, decided?: Combine): Nodes {
  const side = (expression: Expression, inputs: Nodes): readonly (YamlNode | undefined)[] => {
    const results = evaluate(expression, inputs, scope)
    return results.length > 0 || inputs.length === 0 ? results : [undefined]
  }
  return perInput(nodes, (inputs) =>
    side(left, inputs).flatMap(
      (a) => decided?.(a, undefined) ?? side(right, inputs).flatMap((b) => combine(a, b) ?? []),
    ),
  )
}

const booleanResult = (about: YamlNode | undefined, holds: boolean): YamlNode =>
  about?.derive(boolean(holds)) ?? boolean(holds)

function binary(expression: Binary, nodes: Nodes, scope: Scope): Nodes {
  const { operator, modifier, left, right } = expression
  switch (operator) {
    case '|':
      if (left.type !== 'binary' || (left.operator !== 'as' && left.operator !== 'ref'))
        return evaluate(right, evaluate(left, nodes, scope), scope)
      return perInput(nodes, (inputs) => {
        const scopes = bindings(left, inputs, scope)
        return (scopes.length > 0 ? scopes : [scope]).flatMap((inner) => evaluate(right, inputs, inner))
      })
    case ',': {
      const [first, second] = [evaluate(left, nodes, scope), evaluate(right, nodes, scope)]
      // If both sides return the same input, as two assignments do, output it only once.
      return first === second ? first : [...first, ...second]
    }
    case 'as':
    case 'ref':
      throw new YqError('must use variable with a pipe, e.g. `exp as $x | ...`')
    case 'ireduce': {
      if (left.type !== 'binary' || left.operator !== 'as' || right.type !== 'call')
        throw new YqError('reduce must be given a variables assignment, e.g. `.[] as $x ireduce (0; . + $x)`')
      const [start, step] = right.args
      return bindings(left, nodes, scope).reduce(
        (sum, inner) => evaluate(step!, sum, inner),
        evaluate(start!, nodes, scope),
      )
    }
    case '=':
    case '|=':
    case '+=':
    case '-=':
    case '*=':
      assign(expression, nodes, scope)
      return nodes
    case '//':
      return cross(
        expression,
        nodes,
        scope,
        (a, b) => (a?.isTruthy ? a : (b ?? a)),
        (a) => (a?.isTruthy ? a : undefined),
      )
    case 'and':
    case 'or': {
      const shortCircuit: Combine = (a) =>
        (a?.isTruthy ?? false) === (operator === 'or') ? booleanResult(a, operator === 'or') : undefined
      return cross(
        expression,
        nodes,
        readOnly(scope),
        (a, b) => booleanResult(a ?? b, b?.isTruthy ?? false),
        shortCircuit,
      )
    }
    case '==':
      return cross(expression, nodes, scope, (a, b) => booleanResult(a ?? b, equals(a, b)))
    case '!=':
      return cross(expression, nodes, readOnly(scope), (a, b) => booleanResult(a ?? b, !equals(a, b)))
    case '<':
    case '<=':
    case '>':
    case '>=':
      return cross(expression, nodes, scope, (a, b) => booleanResult(a ?? b, compare(operator, a, b)))
    default:
      return cross(expression, nodes, readOnly(scope), (a, b) =>
        a && b ? arithmetic(operator, modifier, a, b) : operator === '+' ? (a ?? b)?.copy() : undefined,
      )
  }
}

function bindings({ operator, left, right }: Binary, nodes: Nodes, scope: Scope): Scope[] {
  if (right.type !== 'variable') throw new YqError("RHS of 'as' operator must be a variable name e.g. $foo")
  return evaluate(left, nodes, readOnly(scope)).map((value) => ({
    ...scope,
    variables: new Map(scope.variables).set(right.name, [operator === 'ref' ? value : value.copy()]),
  }))
}

function assign(expression: Binary, nodes: Nodes, scope: Scope): void {
  const { operator, modifier, left, right } = expression
  const set = (target: YamlNode, value: YamlNode | undefined): undefined => {
    if (value && modifier) setAttribute(target, modifier, value.value)
    else if (value) target.assign(value)
  }
  if (operator === '|=') {
    for (const target of [...evaluate(left, nodes, scope)].reverse()) set(target, evaluate(right, [target], scope)[0])
    return
  }
  perInput(nodes, (inputs) => {
    for (const target of evaluate(left, inputs, scope)) {
      const old = operator === '=' ? target : target.copy()
      for (const value of evaluate(right, inputs, readOnly(scope))) {
        if (operator === '=') set(target, value)
        else target.assign(arithmetic(operator[0]!, modifier, old, value))
      }
    }
    return []
  })
}

const styles: readonly Style[] = ['', 'double', 'single', 'literal', 'folded', 'flow', 'tagged']

function setAttribute(node: YamlNode, attribute: string, value: string): void {
  const sets = (comment: string): boolean => attribute === comment || attribute === 'comments'
  if (sets('linecomment')) node.lineComment = value
  if (sets('headcomment')) Object.assign(node, { headComment: value, leading: '' })
  if (sets('footcomment')) node.footComment = value
  if (attribute === 'tag' || attribute === 'type') node.tag = value
  if (attribute === 'anchor') node.anchor = value
  if (attribute === 'alias' && value !== '') Object.assign(node, { kind: 'alias', value, items: [] })
  if (attribute !== 'style') return
  const style = styles.find((each) => each === value)
  if (style === undefined) throw new YqError(`unknown style ${value}`)
  node.style = style
}
