/** JSONPath, custom columns and sort keys that name fields which the schema does not have. */
import { isObject } from '../../../api/machinery/json-value.ts'
import { CliError } from '../../../cli/common/cli-error.ts'
import { compileJsonPath, relaxedPath, type JsonPathTemplate } from '../../../cli/kubectl/printing/json-path.ts'
import { code, didYouMean, listOf, only, state, syntax, withArticle, type Advice } from '../base/advice.ts'
import { anyShape, pathsTo, type Shape } from '../base/shape.ts'
import type { SyntaxRepairs } from '../syntax/diagnosis.ts'
import { useOf, withFlag, type FlagUse } from '../../../api/machinery/flags/reading.ts'
import { resourceIn, type KubectlRun } from './run.ts'
import type { ConfigMap } from '../../../api/generated/types.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { objectOf } from '../base/resource-objects.ts'

type Nodes = JsonPathTemplate['nodes']
type Steps = Extract<Nodes[number], { type: 'path' }>['steps']

/** A field that cannot follow what comes before it. */
interface DeadEnd {
  readonly field: string
  /** The path so far, from the start of its expression. */
  readonly before: string
  readonly shape: Shape
  /** The field before it, if that is a key of a map. */
  readonly key: string | undefined
}

function fieldShape(shape: Shape, name: string): Shape {
  if (shape.is === 'map') return shape.values
  return (shape.is === 'object' && shape.fields.get(name)?.()) || anyShape
}

/** Follows a path through a schema, and returns the shape at its end. Adds each field that cannot exist to `found`. */
function follow(steps: Steps, start: Shape, found: DeadEnd[]): Shape {
  let [shape, before, key]: [Shape, string, string | undefined] = [start, '', undefined]
  for (const step of steps) {
    if (step.type === 'field') {
      const isKnown = shape.is === 'any' || shape.is === 'map' || (shape.is === 'object' && shape.fields.has(step.name))
      if (!isKnown) found.push({ field: step.name, before, shape, key })
      key = shape.is === 'map' ? step.name : undefined
      before += `.${step.name}`
      shape = fieldShape(shape, step.name)
    } else {
      shape = shape.is === 'list' && ['slice', 'wildcard', 'filter'].includes(step.type) ? shape.items : anyShape
      if (step.type === 'filter') follow(step.left, shape, found)
      before += '[]'
    }
  }
  return shape
}

function deadEnds(nodes: Nodes, shape: Shape, found: DeadEnd[] = []): DeadEnd[] {
  for (const node of nodes) {
    if (node.type === 'text') continue
    const reached = follow(node.steps, shape, found)
    if (node.type === 'range') deadEnds(node.body, reached, found)
  }
  return found
}

/** Lists each way to replace one `.field` of a template. */
function edits(template: string, field: string, to: string): string[] {
  const found: string[] = []
  for (let at = template.indexOf(field); at >= 0; at = template.indexOf(field, at + 1)) {
    const rest = template.slice(at + field.length)
    if (/[.{=:]$|^$/.test(template.slice(0, at)) && !/^\w/.test(rest)) found.push(template.slice(0, at) + to + rest)
  }
  return found
}

function explain(
  template: string,
  kind: string,
  root: Shape,
  item: Shape,
  end: DeadEnd,
): { readonly text: Prose; readonly fixed: string[] } {
  const { field, before, shape, key } = end
  if (shape === root && root !== item && item.is === 'object' && item.fields.has(field))
    return {
      text: prose`Without a name, kubectl returns a list of objects. Start the path with ${code('.items[*]')}`,
      fixed: [template.replace(/\{\.?(?=\w)(?!end\b|range\b|items\b)/g, '{.items[*].')],
    }
  if (field === 'items' && shape === item)
    return {
      text: prose`kubectl reads this path from a single ${kind}, which has no ${code('.items')}. Remove ${code('.items')} from the path`,
      fixed: [template.replace(/\.?items(?:\[[^\]]*\])?/g, '')],
    }
  if (shape.is === 'list') {
    const list = before.split('.').at(-1) ?? ''
    return {
      text: prose`${code(before)} is a list. Put ${code('[*]')} or an index after it`,
      fixed: [template.replaceAll(`${list}.`, `${list}[*].`)],
    }
  }
  if (key !== undefined) {
    const escaped = (dotted: string): string => dotted.replaceAll('.', '\\.')
    const whole = /^[^{},\s]*/.exec(template.slice(template.indexOf(`${key}.${field}`)))?.[0] ?? ''
    return {
      text: prose`A dot inside a key needs a backslash before it. Write ${code(escaped(whole))}`,
      fixed: [template.replace(whole, escaped)],
    }
  }
  const problem = prose`${before ? code(before) : withArticle(kind).replace(/^a/, 'A')} has no field ${code(field)}`
  if (shape.is !== 'object') return { text: problem, fixed: [] }
  const meant = only(nearestNames(field, shape.fields.keys()))
  if (meant)
    return {
      text: prose`${problem}. ${didYouMean(meant)}`,
      fixed: [template.replaceAll(`.${field}`, `.${meant}`), ...edits(template, field, meant)],
    }
  const below = pathsTo(shape, field).map((path) => path.replaceAll('[]', '[*]'))
  const usual =
    only(below) ?? only(below.filter((path) => /^\.(?:metadata|spec\.(?:template\.spec\.)?containers)\b/.test(path)))
  if (usual)
    return {
      text: prose`${problem}. Use the path ${code(before + usual)}`,
      fixed: edits(template, field, usual.slice(1)),
    }
  const [home] = pathsTo(item, field).map((path) => path.replaceAll('[]', '[*]'))
  const start = before.replace(/^\.items\[\]/, '')
  if (home && !start.includes('['))
    return { text: prose`${problem}. Use the path ${code(home)}`, fixed: [template.replace(`${start}.${field}`, home)] }
  return { text: prose`${problem}. Its fields are ${listOf([...shape.fields.keys()], 'and', 6)}`, fixed: [] }
}

function compiled(use: FlagUse): { readonly nodes: Nodes; readonly isPerItem: boolean } | undefined {
  const value = use.value ?? ''
  const [, format, argument = ''] = /^([\w-]+)=(.*)$/s.exec(value) ?? []
  try {
    if (use.flag?.name === 'sort-by') return { nodes: relaxedPath(value).nodes, isPerItem: true }
    if (format === 'jsonpath' || format === 'jsonpath-as-json')
      return { nodes: compileJsonPath(argument).nodes, isPerItem: false }
    if (format !== 'custom-columns') return undefined
    return {
      nodes: argument.split(',').flatMap((column) => relaxedPath(column.slice(column.indexOf(':') + 1)).nodes),
      isPerItem: true,
    }
  } catch (error) {
    if (error instanceof CliError) return undefined
    throw error
  }
}

/** Explains a template that the shell has split, or whose braces do not match. */
export function brokenTemplate(run: KubectlRun): SyntaxRepairs | undefined {
  const use = useOf(run, 'output')
  const value = use?.value ?? ''
  if (!use || !value.startsWith('jsonpath') || compiled(use)) return undefined
  const last = use.index + use.length - 1
  const next = run.argv[last + 1] ?? ''
  if (value === 'jsonpath' && next.startsWith('{'))
    return {
      repairs: [
        [
          syntax(
            prose`A space separates the template from ${code('jsonpath')}. Write it directly after ${code('jsonpath=')}`,
            run.argv.toSpliced(last, 2, `${run.argv[last]}=${next}`),
          ),
        ],
      ],
    }
  if (next.includes('}'))
    return {
      repairs: [],
      otherwise: syntax('The shell split the JSONPath template at a space. Put the whole template in single quotes'),
    }
  const count = (character: string): number => value.split(character).length
  if (count('{') > count('}')) {
    const text = prose`A ${code('{')} in the JSONPath template is not closed. Add the missing ${code('}')}`
    return { repairs: [[syntax(text, withFlag(run, 'output', `${value}}`))]], otherwise: syntax(text) }
  }
  if (/\{\\[nt]\}/.test(value)) {
    const text = 'The shell removed the quotes inside the JSONPath template. Put the whole template in single quotes'
    return {
      repairs: [[syntax(text, withFlag(run, 'output', value.replace(/\{(\\[nt])\}/g, '{"$1"}')))]],
      otherwise: syntax(text),
    }
  }
  return {
    repairs: [],
    otherwise: syntax(
      prose`kubectl cannot read the JSONPath template. Write it like ${code(`'{.items[*].metadata.name}'`)}`,
    ),
  }
}

/** Corrects a typo in the key of a label, an annotation or data. */
function wrongKey(run: KubectlRun, object: unknown, nodes: Nodes): Advice[] {
  const template = useOf(run, 'output')?.value ?? ''
  return nodes.flatMap((node) => {
    let value = object
    for (const step of node.type === 'path' ? node.steps : []) {
      if (step.type !== 'field' || !isObject(value)) return []
      const isMap = Object.values(value).every((each) => typeof each === 'string')
      const meant = isMap && !(step.name in value) ? only(nearestNames(step.name, Object.keys(value))) : undefined
      const text = prose`There is no key ${code(step.name)}. ${didYouMean(meant ?? '')}`
      if (meant)
        return edits(template, step.name, meant.replaceAll('.', '\\.')).map((each) => ({
          topic: 'cluster',
          text,
          argv: withFlag(run, 'output', each),
        }))
      value = value[step.name]
    }
    return []
  })
}

export function wrongPath(run: KubectlRun): SyntaxRepairs | undefined {
  const { args, cluster, namespace } = run
  const resource = resourceIn(run)
  if (run.verb !== 'get' || !resource || args[0]?.text.includes(',') || useOf(run, 'subresource')) return undefined
  const isSingle = args.length === (args[0]?.text.includes('/') ? 1 : 2)
  const item = resource.shape()
  const fields = new Map<string, () => Shape>([
    ['items', () => ({ is: 'list', items: item })],
    ['kind', () => anyShape],
    ['apiVersion', () => anyShape],
  ])
  for (const use of run.flags.filter(({ flag }) => flag?.name === 'output' || flag?.name === 'sort-by')) {
    const path = compiled(use)
    if (!path) continue
    const root: Shape = isSingle || path.isPerItem ? item : { is: 'object', fields, required: [] }
    const [end] = deadEnds(path.nodes, root)
    if (end) {
      const { text, fixed } = explain(use.value ?? '', resource.kind, root, item, end)
      return {
        repairs: fixed.map((each) => [syntax(text, withFlag(run, use.flag?.name ?? '', each))]),
        otherwise: syntax(text),
      }
    }
    const object = isSingle
      ? objectOf(cluster.snapshot, resource, namespace, args.at(-1)?.text.split('/').at(-1) ?? '')
      : undefined
    const keys = wrongKey(run, object, path.nodes)
    if (keys.length > 0) return { repairs: [keys] }
    const wanted = /^jsonpath=\{\.data\.([\w-]+)\}$/.exec(use.value ?? '')?.[1]
    const known = Object.keys((object as ConfigMap | undefined)?.data ?? {})
    if (wanted && known.length > 0 && !known.includes(wanted))
      return {
        repairs: [],
        otherwise: state(prose`${code('.data')} has no key ${code(wanted)}. Use ${listOf(known, 'or')}`),
      }
  }
  return undefined
}
