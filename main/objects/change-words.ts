/** What a write changed, with the values before and after. */
import { isObject } from '../api/machinery/json-value.ts'
import type { KubeObject } from '../api/machinery/object.ts'
import {
  byIndex,
  changesBetween,
  pairItems,
  type FieldDifference,
  type Pairing,
} from '../api/machinery/object-changes.ts'
import { proseList } from '../api/machinery/prose-list.ts'
import { leavesOf, pathText, type FieldPath } from './field-path.ts'

/** A longer value is left out and never cut, so that no part of a secret escapes its mask. */
export const valueMax = 60
const changesShown = 3
const restartPath = 'spec.template.metadata.annotations["kubectl.kubernetes.io/restartedAt"]'
const sensitiveName = /pass|secret|token|credential|private|(^|[_.-])key$/i

/** These are told whole. */
const isWhole = (path: FieldPath): boolean =>
  /^(selector|nodeSelector|command|args)$/.test(String(path.at(-1))) ||
  /^(taints|tolerations)$/.test(String(path.at(-2)))

const pairing: Pairing = (before, after, path) => {
  if (isWhole(path)) return undefined
  const isList = Array.isArray(before ?? after)
  const isFields = /^(resources|limits|requests|metadata|template|hard)$/.test(String(path.at(-1)))
  if (isList) return pairItems(before ?? [], after ?? [], ['name', 'key']) ?? byIndex(before, after, path)
  return isFields ? byIndex(before ?? {}, after ?? {}, path) : byIndex(before, after, path)
}

export const changesOf = (before: unknown, after: unknown): FieldDifference[] =>
  changesBetween(before, after, { pairing })

const pairsText = (map: object): string =>
  Object.entries(map)
    .map(([key, value]) => `${key}=${String(value)}`)
    .join(',')

export function valueText(value: unknown, path: FieldPath): string {
  if (typeof value !== 'object' || value === null) return value === '' ? '""' : String(value)
  if (Array.isArray(value) && value.every((each) => typeof each !== 'object')) return value.join(' ')
  const leaves = leavesOf(value).filter((leaf) => leaf.path.join() !== 'name')
  if (/^(selector|nodeSelector)$/.test(String(path.at(-1))) && isObject(value))
    return pairsText(isObject(value.matchLabels) ? value.matchLabels : value)
  if (/^(taints|tolerations)$/.test(String(path.at(-2))) && isObject(value)) {
    const { key = '', value: text, effect } = value as Readonly<Record<string, string | undefined>>
    return `${key}${text ? `=${text}` : ''}${effect ? `:${effect}` : ''}`
  }
  if (leaves.length === 1 && leaves[0]!.path.join() === 'value') return String(leaves[0]!.value)
  return leaves.map((leaf) => `${leaf.path.findLast((key) => typeof key === 'string')}: ${leaf.value}`).join(', ')
}

/** A field as people call it, and whether it is an item that its value names. */
function fieldText(path: FieldPath): readonly [text: string, isItem?: boolean] {
  const [last, parent, grandparent] = [String(path.at(-1)), path.at(-2), path.at(-3)]
  if (parent === 'labels' || parent === 'annotations') return [`the ${parent.slice(0, -1)} ${last}`]
  if (parent === 'limits' || parent === 'requests')
    return [`the ${last === 'cpu' ? 'CPU' : last} ${parent.slice(0, -1)}`]
  if (parent === 'taints' || parent === 'tolerations') return [`the ${parent.slice(0, -1)}`, true]
  if (parent === 'hard') return [`the limit on ${last}`]
  if (parent === 'data' || parent === 'binaryData') return [`the key ${last}`]
  if (parent === 'env') return [`the variable ${last}`]
  if (grandparent === 'env') return [`the variable ${String(parent)}`]
  if (parent === 'containers' || parent === 'volumes') return [`the ${parent.slice(0, -1)} ${last}`]
  const container = path.findIndex((key) => key === 'containers' || key === 'initContainers')
  const own =
    container >= 0 && container + 2 < path.length ? path.slice(container + 2) : path.slice(path.lastIndexOf('spec') + 1)
  const text = pathText(own.length > 0 ? own : path)
  if (/^(image|selector|command|type|schedule|\w+Probe)$/.test(text)) return [`the ${text}`]
  return [text.length > valueMax ? 'a field' : text]
}

/** Undefined for a value that may be secret, or is too long. */
function shownValue(value: unknown, path: FieldPath, isSecret: boolean): string | undefined {
  const isNamed = /^(data|env)$/.test(String(path.at(-2))) || path.at(-3) === 'env'
  if (value === undefined || isSecret || (isNamed && sensitiveName.test(fieldText(path)[0]))) return undefined
  const text = valueText(value, path)
  return text === '' || text.length > valueMax || text.includes('\n') ? undefined : text
}

/** A field before and after a change, each in a long form and in shorter ones. */
export function sideTexts(change: FieldDifference, kind: string): Record<'before' | 'after', readonly string[]> {
  const { path } = change
  const field = fieldText(path)[0].replace(/^the /, '')
  const textsOf = (side: 'before' | 'after'): string[] => {
    const age = side === 'before' ? 'old' : 'new'
    if (pathText(path).startsWith('spec.template.metadata.annotations')) return [`${age} pod template`, age]
    const value = shownValue(change[side], path, kind === 'Secret')
    if (change[side] === undefined) return [`no ${field}`]
    if (value === undefined) return [`${age} ${field}`, age]
    if (field === 'replicas') return [`wants ${value}`, value]
    return [`${field}${path.at(-2) === 'labels' ? '=' : ' '}${value}`, value]
  }
  return { before: textsOf('before'), after: textsOf('after') }
}

/** The verb and the rest: `change`, `the image from a to b`. */
function changeText(
  { path, before, after }: FieldDifference,
  isSecret: boolean,
): readonly [verb: string, rest: string] {
  const [field, isItem] = fieldText(path)
  const shown = (value: unknown): string | undefined => shownValue(value, path, isSecret)
  if (before === true && !after) return ['turn', `off ${field}`]
  if (after === undefined) return ['remove', isItem ? `${field} ${shown(before) ?? ''}`.trim() : field]
  const [old, next] = [before === undefined ? undefined : shown(before), shown(after)]
  if (before === undefined && (isItem || next === undefined)) return ['add', `${field} ${next ?? ''}`.trim()]
  if (before === undefined) return ['set', `${field} to ${next}`]
  return ['change', `${field}${old === undefined ? '' : ` from ${old}`}${next === undefined ? '' : ` to ${next}`}`]
}

const thirdPerson = (verb: string): string => `${verb}s`

/** `change the image from a to b and set the label c to d`. */
export function changesText(changes: readonly FieldDifference[], kind: string, isThirdPerson = false): string {
  const phrases = changes.map((change) => {
    const [verb, rest] = changeText(change, kind === 'Secret')
    return `${isThirdPerson ? thirdPerson(verb) : verb} ${rest}`
  })
  const all = [...new Set(phrases)]
  const rest = all.length - changesShown
  return rest > 0 ? `${all.slice(0, changesShown).join(', ')} and ${rest} more` : proseList(all)
}

/** As `changesText`, with the object: `… in the pod template of Deployment web`. Undefined if nothing differs. */
export function updateText(before: KubeObject, after: KubeObject, isThirdPerson = false): string | undefined {
  const object = `${after.kind} ${after.metadata.name}`
  const all = changesOf(before, after)
  const content = all.filter(({ path }) => path[0] !== 'metadata' || path[1] !== 'annotations')
  const changes = content.length > 0 ? content : all
  const [first] = changes
  if (!first) return undefined
  if (changes.length === 1 && pathText(first.path) === restartPath && first.after !== undefined && !isThirdPerson)
    return `restart ${object}, by writing the time into its pod template`
  const isTemplate = changes.every(({ path }) => path.includes('template'))
  const isMark = changes.every(({ path }) => /^(labels|annotations|taints)$/.test(String(path.at(-2))))
  const place = isTemplate ? 'in the pod template of' : isMark ? 'on' : 'in'
  return `${changesText(changes, after.kind ?? '', isThirdPerson)} ${place} ${object}`
}
