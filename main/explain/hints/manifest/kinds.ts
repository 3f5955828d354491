import type { ManifestFix } from '../../../../preload/contract/manifest-check.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { groupVersionOf } from '../../../cli/common/connection/mapper.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, didYouMean, listOf, only, withArticle } from '../base/advice.ts'
import { namesOf, type ClusterState } from '../base/cluster-state.ts'
import { missingKind } from '../base/not-installed.ts'
import type { Shape } from '../base/shape.ts'
import { entryNear, type Document, type DocumentEntry } from './document.ts'
import type { Mistake } from './mistake.ts'
import { isContent } from './outline.ts'
import { keyRange, lineRange, lineStart, rangeOf, scalarFix, valueFix } from './ranges.ts'

/** Adds a line above a key of a block mapping. */
function lineAbove(document: Document, entry: DocumentEntry | undefined, line: string): ManifestFix | undefined {
  if (!entry) return undefined
  const { from } = keyRange(document, entry)
  const column = from - lineStart(document, entry.line)
  if (!/^[ -]*kind: +\w+ *(?:#.*)?$/.test(document.lines[entry.line] ?? '')) return undefined
  return { title: prose`Add ${code(line)}`, edits: [{ from, to: from, insert: `${line}\n${' '.repeat(column)}` }] }
}

function shapeAt(shape: Shape | undefined, step: string): Shape | undefined {
  if (shape?.is === 'object') return shape.fields.get(step)?.()
  return shape?.is === 'list' ? shape.items : shape?.is === 'map' ? shape.values : undefined
}

/** Finds the missing `apiVersion` or `kind` deeper in the object, where the type that it names has no such field. */
export function strayed({ entries, value, kinds }: Document, key: string): DocumentEntry | undefined {
  return entries.find((entry) => {
    if (entry.key !== key || entry.parent === '') return false
    const { apiVersion, kind }: Document['value'] = { ...value, [key]: entry.node.text }
    const resource = kinds.resources.find((each) => each.kind === kind && groupVersionOf(each) === apiVersion)
    const parent = entry.parent.split(/[.[]/).reduce(shapeAt, resource?.shape())
    return parent?.is === 'map' || (parent?.is === 'object' && !parent.fields.has(key))
  })
}

function missingField(document: Document, key: string, versions: readonly string[]): Mistake {
  const top = document.entries.filter(({ parent, keyNode }) => parent === '' && keyNode)
  const at = (entry: DocumentEntry, text: Prose): Mistake => ({
    type: 'invalid',
    line: entry.line,
    ...keyRange(document, entry),
    text,
  })
  const named = (name: string | undefined): DocumentEntry | undefined => top.find((entry) => entry.key === name)
  const keys = top.map((entry) => entry.key)
  const typo = named(only(nearestNames(key, keys)))
  if (typo?.keyNode && !named(key)) {
    const mistake = at(typo, prose`there is no field ${code(typo.key)}. ${didYouMean(key)}`)
    return { ...mistake, type: 'unknown-field', fix: scalarFix(document, typo.keyNode, key) }
  }
  const stray = named(key) ? undefined : strayed(document, key)
  if (stray)
    return at(stray, prose`${code(key)} is inside ${code(stray.parent)}. Move it to the top level of the object`)
  const [first] = top
  if (!first) {
    const line = document.entries[0]?.line ?? Math.max(0, document.lines.findIndex(isContent))
    const text = 'this is not a manifest. A manifest starts with `apiVersion` and `kind`'
    return { type: 'invalid', line, ...lineRange(document, line), text }
  }
  if (!keys.some((each) => /^(?:apiVersion|kind|metadata|spec)$/i.test(each)))
    return at(
      first,
      'this YAML is not a Kubernetes object. It may be meant for another tool, like the values of a Helm chart',
    )
  const wanted = key === 'apiVersion' && versions[0] ? `apiVersion: ${versions[0]}` : undefined
  const own = named(key)
  if (own && document.value[key] !== null && document.value[key] !== '') {
    const example = wanted ?? (key === 'kind' ? 'kind: Pod' : 'apiVersion: v1')
    const text = prose`${code(key)} must be a name. Write it like ${code(example)}`
    return { ...at(own, text), ...rangeOf(document, key), type: 'wrong-type' }
  }
  const mistake = at(own ?? first, prose`this object has no ${code(key)}. Add ${wanted ? code(wanted) : 'it'}`)
  return wanted && !own && only(versions) ? { ...mistake, fix: lineAbove(document, named('kind'), wanted) } : mistake
}

/** Explains an object whose `apiVersion` and `kind` do not name a resource type. */
export function typeProblem(cluster: ClusterState, document: Document): Mistake | undefined {
  const { resources } = document.kinds
  const { kind, apiVersion } = document.value
  const served = resources.filter((each) => each.kind === kind)
  const versions = served.map(groupVersionOf)
  if (typeof apiVersion !== 'string' || apiVersion === '') return missingField(document, 'apiVersion', versions)
  if (typeof kind !== 'string' || kind === '') return missingField(document, 'kind', versions)
  if (kind.endsWith('List')) return undefined
  const at = (field: string, text: Prose, meant?: string): Mistake => ({
    type: 'invalid',
    line: entryNear(document, field)?.line ?? 0,
    ...rangeOf(document, field),
    text,
    fix: meant === undefined ? undefined : valueFix(document, field, meant),
  })
  const missing = missingKind(cluster, apiVersion, kind)
  if (missing)
    return at(
      'kind',
      prose`this cluster has no kind ${code(kind)}${versions[0] ? prose` in ${code(apiVersion)}` : ''}. ${missing}`,
    )
  if (kind === 'Kustomization')
    return at('kind', 'this is a Kustomization, which `-f` cannot read. Use `-k` with its folder')
  if (versions[0]) {
    const nearest = only(nearestNames(apiVersion, versions))
    const wanted = nearest ?? versions[0]
    const text = prose`${code(apiVersion)} is not the API version of ${withArticle(kind)}. Write ${code(`apiVersion: ${wanted}`)}`
    return at('apiVersion', text, nearest ?? only(versions))
  }
  const inVersion = resources.filter((each) => groupVersionOf(each) === apiVersion)
  const isForeign = inVersion.length === 0 && apiVersion.includes('.')
  const candidates = isForeign ? [] : resources
  const named = candidates.find((each) => namesOf(each).includes(kind.toLowerCase()))?.kind
  const names = candidates.map((each) => each.kind)
  const meant = named ?? only(nearestNames(kind, names))
  if (meant) return at('kind', prose`there is no kind ${code(kind)}. ${didYouMean(meant)}`, meant)
  const remedy =
    inVersion.length > 0
      ? prose`The kinds in ${code(apiVersion)} are ${listOf(inVersion.map((each) => each.kind))}`
      : 'Install its CustomResourceDefinition first'
  return at('kind', prose`this cluster has no kind ${code(kind)}. ${remedy}`)
}
