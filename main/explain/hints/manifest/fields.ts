/** Says what the schema needs at a line. */
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { groupVersionOf } from '../../../cli/common/connection/mapper.ts'
import { code, didYouMean, listOf, only, plain, withArticle } from '../base/advice.ts'
import { namesOf, type ClusterState } from '../base/cluster-state.ts'
import { missingKind } from '../base/not-installed.ts'
import { pathsTo, type Shape } from '../base/shape.ts'
import type { Document, SchemaViolation } from './document.ts'
import type { LineAdvice } from './layout.ts'

const scalarNouns = {
  string: 'a string',
  integer: 'a whole number',
  number: 'a number',
  boolean: '`true` or `false`',
  'string or number': 'a string or a number',
}

/** Explains a document whose `apiVersion` and `kind` do not name a resource type. */
export function typeProblem(cluster: ClusterState, { value, entries }: Document): LineAdvice | undefined {
  const top = entries.filter(({ parent }) => parent === '')
  const lineOf = (key: string): number => top.find((entry) => entry.key === key)?.line ?? 0
  const [kind, apiVersion] = [value['kind'], value['apiVersion']]
  const versions = cluster.resources.filter((each) => each.kind === kind).map(groupVersionOf)
  for (const key of ['apiVersion', 'kind']) {
    if (typeof value[key] === 'string') continue
    const typo = only(
      nearestNames(
        key,
        top.map((entry) => entry.key),
      ),
    )
    if (typo) return { line: lineOf(typo), text: `there is no field ${code(typo)}. ${didYouMean(key)}` }
    if (top.length === 0)
      return { line: 0, text: 'this is not a manifest. A manifest starts with `apiVersion` and `kind`' }
    if (!top.some((entry) => /^(?:apiVersion|kind|metadata|spec)$/i.test(entry.key)))
      return {
        line: top[0]?.line ?? 0,
        text: 'this YAML is not a Kubernetes object. It may be meant for another tool, like the values of a Helm chart',
      }
    const wanted = key === 'apiVersion' && versions[0] ? `apiVersion: ${versions[0]}` : key
    return {
      line: top[0]?.line ?? 0,
      text: `this object has no ${code(key)}. Add ${wanted === key ? 'it' : code(wanted)}`,
    }
  }
  if (typeof kind !== 'string' || kind.endsWith('List')) return undefined
  const missing = missingKind(cluster, String(apiVersion), kind)
  if (missing)
    return {
      line: lineOf('kind'),
      text: `this cluster has no kind ${code(kind)}${versions[0] ? ` in ${code(String(apiVersion))}` : ''}. ${missing}`,
    }
  if (kind === 'Kustomization')
    return { line: lineOf('kind'), text: 'this is a Kustomization, which `-f` cannot read. Use `-k` with its folder' }
  if (versions[0]) {
    const wanted = only(nearestNames(String(apiVersion), versions)) ?? versions[0]
    return {
      line: lineOf('apiVersion'),
      text: `${code(String(apiVersion))} is not the API version of ${withArticle(kind)}. Write ${code(`apiVersion: ${wanted}`)}`,
    }
  }
  const inVersion = cluster.resources.filter((each) => groupVersionOf(each) === apiVersion)
  const isForeign = inVersion.length === 0 && String(apiVersion).includes('.')
  const candidates = isForeign ? [] : cluster.resources
  const named = candidates.find((each) => namesOf(each).includes(kind.toLowerCase()))?.kind
  const meant =
    named ??
    only(
      nearestNames(
        kind,
        candidates.map((each) => each.kind),
      ),
    )
  if (meant) return { line: lineOf('kind'), text: `there is no kind ${code(kind)}. ${didYouMean(meant)}` }
  const remedy =
    inVersion.length > 0
      ? `The kinds in ${code(String(apiVersion))} are ${listOf(inVersion.map((each) => each.kind))}`
      : 'Install its CustomResourceDefinition first'
  return { line: lineOf('kind'), text: `this cluster has no kind ${code(kind)}. ${remedy}` }
}

/** Finds each `a:1` between braces, which YAML reads as a key without a value. In a map, the schema allows such a key. */
export function unspacedKeys({ entries }: Document): (LineAdvice & { readonly key: string })[] {
  return entries
    .filter(({ key, node }) => /^[\w./-]+:\S/.test(key) && node.kind === 'plain' && /^(?:null)?$/.test(node.text))
    .map(({ key, line }) => ({ key, line, text: spaceAfterColon(key) }))
}

const spaceAfterColon = (key: string): string =>
  `YAML needs a space after each colon. Write ${code(key.replace(':', ': '))}`

/** Finds the field that an unknown field is a typo for. */
export function misspelling(problem: SchemaViolation): LineAdvice | undefined {
  if (problem.type !== 'unknown-field') return undefined
  if (/^[\w./-]+:\S/.test(problem.key)) return { line: problem.line, text: spaceAfterColon(problem.key) }
  const meant = only(nearestNames(problem.key, problem.within.fields.keys()))
  const owner = problem.parent ? code(problem.parent) : 'the object'
  return meant
    ? { line: problem.line, text: `${owner} has no field ${code(problem.key)}. ${didYouMean(meant)}` }
    : undefined
}

/** Says what type a field needs. The text follows the field's name. */
function needs(wanted: Shape, { node }: SchemaViolation): string {
  if (wanted.is === 'list') return `must be a list. Start each of its items with ${code('- ')}`
  if (wanted.is !== 'scalar') {
    const example =
      wanted.is === 'object'
        ? `fields such as ${code(wanted.required[0] ?? [...wanted.fields.keys()][0] ?? '')}`
        : `${code('key: value')} pairs`
    return node.kind === 'sequence'
      ? `must not be a list. Give it ${example}, without dashes`
      : `must not be a single value. Give it ${example}`
  }
  if (node.kind === 'plain' && wanted.type === 'string')
    return `must be a string. Put the value in quotes, as in ${code(`"${node.text}"`)}`
  const isQuoted = node.kind === 'string' && /^(?:-?[\d.]+|true|false)$/.test(node.text)
  return `must be ${scalarNouns[wanted.type]}. ${isQuoted ? 'Remove the quotes around the value' : 'Change its value'}`
}

export function schemaProblem({ resource, entries }: Document, problem: SchemaViolation): LineAdvice {
  const { line, key, parent, path } = problem
  if (problem.type === 'wrong-type') return { line, text: `${code(path)} ${needs(problem.wanted, problem)}` }
  if (problem.type === 'repeated')
    return { line, text: `${code(path)} is set twice, and only the last value counts. Remove one of them` }
  const owner = parent ? code(parent) : withArticle(resource?.kind ?? 'object')
  const below = pathsTo(problem.within, key).map((each) => (parent + each).replace(/^\./, ''))
  const anywhere = resource ? pathsTo(resource.shape(), key).map((each) => each.slice(1)) : []
  const has = (home: string): boolean =>
    entries.some((entry) => home.startsWith(`${entry.path.replace(/\[\d+\]/g, '[]')}.${key}`))
  const homes = [below, anywhere].map((paths) => (paths.some(has) ? paths.filter(has) : paths))
  const home = homes.find((paths) => paths.length > 0 && paths.length <= 2)
  if (home) return { line, text: `${owner} has no field ${code(key)}. Move it to ${listOf(home, 'or')}` }
  const explained = plain(`${resource?.singular}.${parent.replace(/\[\d+\]/g, '')}`.replace(/\.$/, ''))
  return {
    line,
    text: `${owner} has no field ${code(key)}. Run ${code(`kubectl explain ${explained}`)} to list its fields`,
  }
}
