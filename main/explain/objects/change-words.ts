/** What a write changed, with the values before and after. A field has words written for it, or is quoted. */
import type { LabelSelector, Toleration } from '../../api/generated/types.ts'
import { isObject } from '../../api/machinery/json-value.ts'
import { formatLabelSelector } from '../../api/machinery/labels.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import {
  byIndex,
  changesBetween,
  pairItems,
  type FieldDifference,
  type Pairing,
} from '../../api/machinery/object-changes.ts'
import { proseList } from '../../api/machinery/prose-list.ts'
import { code, prose, type Prose } from '../../text/marked-text.ts'
import { leavesOf, overlaps, pathText, type FieldPath } from './field-path.ts'

/** A longer value is left out and never cut, so that no part of a secret escapes its mask. */
export const valueMax = 60
const changesShown = 3
const restartPath = 'spec.template.metadata.annotations["kubectl.kubernetes.io/restartedAt"]'
const sensitiveName = /pass|secret|token|credential|private|(^|[_.-])key$/i

function taintText({ key = '*', value, effect, tolerationSeconds: seconds }: Toleration): string {
  return `${key}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}${seconds === undefined ? '' : ` for ${seconds} s`}`
}

function sourceText({ secretRef, configMapRef }: Record<string, { name?: string } | undefined>): string {
  return secretRef ? `Secret ${secretRef.name ?? '""'}` : `ConfigMap ${configMapRef?.name ?? '""'}`
}

/** These lists' items have no name, and are known by what they say. */
const itemNames = new Map<unknown, (item: never) => string>([
  ['taints', taintText],
  ['tolerations', taintText],
  ['envFrom', sourceText],
])

const isSelector = (path: FieldPath): boolean => /^(selector|nodeSelector|podSelector)$/.test(String(path.at(-1)))

const pairing: Pairing = (before, after, path) => {
  if (isSelector(path) || itemNames.has(path.at(-2))) return undefined
  if (!Array.isArray(before ?? after)) {
    const isFields = /^(resources|limits|requests|metadata|template|hard|spec|status)$/.test(String(path.at(-1)))
    return isFields ? byIndex(before ?? {}, after ?? {}, path) : byIndex(before, after, path)
  }
  const lists = [before, after].map((list): unknown[] => (Array.isArray(list) ? list : []))
  if (!lists.flat().every(isObject)) return undefined
  const nameOf = itemNames.get(path.at(-1))
  if (!nameOf) return pairItems(lists[0], lists[1], ['name', 'key']) ?? byIndex(before, after, path)
  const [old, next] = lists.map((list) => Object.fromEntries(list.map((item) => [nameOf(item as never), item])))
  return byIndex(old, next, path)
}

/** With `within`, only the changes of those fields. */
export const changesOf = (before: unknown, after: unknown, within?: readonly FieldPath[]): FieldDifference[] =>
  changesBetween(before, after, { pairing }).filter(
    ({ path }) => within?.some((field) => overlaps(field, path)) ?? true,
  )

export function valueText(value: unknown, path: FieldPath): string {
  if (typeof value !== 'object' || value === null) return value === '' ? '""' : String(value)
  const leaves = leavesOf(value)
  if (isSelector(path) && isObject(value)) {
    const text = formatLabelSelector(value as LabelSelector)
    if (!text.startsWith('<')) return text
    if (leaves.every((leaf) => leaf.path.length === 1))
      return leaves.map((leaf) => `${leaf.path[0]}=${leaf.value}`).join(',')
  }
  if (Array.isArray(value) && !value.some(isObject))
    return value.join(/^(command|args)$/.test(String(path.at(-1))) ? ' ' : ', ')
  const keyOf = (leaf: FieldPath): string => leaf.filter((key) => typeof key === 'string').join('.')
  return leaves.map((leaf) => `${keyOf(leaf.path)}: ${leaf.value}`).join(', ')
}

/** How a field is told. */
interface Field {
  /** Without an article. */
  readonly noun: string
  /** Follows `noun`. A sentence marks it as code. */
  readonly name?: string
  /** It has no words of its own, so `noun` is its path. */
  readonly isQuoted?: true
  /** The noun says it all: `taint a=b:NoSchedule`. */
  readonly isBare?: true
  /** Its name decides whether its value may be a secret. */
  readonly isNamed?: true
}

/** By the path below the nearest spec or container, with spaces between its keys. */
const writtenFields: readonly (readonly [RegExp, (...parts: string[]) => Field])[] = [
  [/^metadata (label|annotation)s (.+)$/, (map, key) => ({ noun: map, name: key })],
  [/^resources (limit|request)s (\S+)$/, (bound, name) => ({ noun: `${name === 'cpu' ? 'CPU' : name} ${bound}` })],
  [/^(taint|toleration)s (.+)$/, (item, text) => ({ noun: item, name: text, isBare: true })],
  [
    /^envFrom (?:(\S+) )?(.+)$/,
    (kind, name) => ({ noun: kind ? `variables of ${kind}` : 'variables of', name, isBare: true }),
  ],
  [/^hard (.+)$/, (name) => ({ noun: 'limit on', name })],
  [/^(?:data|binaryData) (.+)$/, (key) => ({ noun: 'key', name: key, isNamed: true })],
  [/^env (\D\S*)(?: value)?$/, (name) => ({ noun: 'variable', name, isNamed: true })],
  [/^(container|volume)s (\D\S*)$/, (item, name) => ({ noun: item, name, isBare: true })],
  [/^(init|ephemeral)Containers (\D\S*)$/, (type, name) => ({ noun: `${type} container`, name, isBare: true })],
  [/^(liveness|readiness|startup)Probe$/, (type) => ({ noun: `${type} probe`, isBare: true })],
  [/^(node|pod)Selector$/, (type) => ({ noun: `${type} selector` })],
  [/^(image|selector|command|type|schedule)$/, (noun) => ({ noun })],
]

function fieldOf(path: FieldPath): Field {
  const container = path.findIndex((key) => /^(containers|initContainers|ephemeralContainers)$/.test(String(key)))
  const start =
    container >= 0 && container + 2 < path.length
      ? container + 2
      : Math.max(path.lastIndexOf('spec', -2) + 1, path.lastIndexOf('metadata', -2))
  const own = path.slice(start)
  for (const [pattern, field] of writtenFields) {
    const parts = pattern.exec(own.join(' '))
    if (parts) return field(...parts.slice(1))
  }
  return { noun: pathText(own), isQuoted: true, ...(own.includes('env') && { isNamed: true }) }
}

/** Undefined for a value that may be secret, or is too long. */
function shownValue(
  value: unknown,
  path: FieldPath,
  { noun, name = noun, isBare, isNamed }: Field,
  kind: string,
): string | undefined {
  if (value === undefined || isBare || kind === 'Secret' || (isNamed && sensitiveName.test(name))) return undefined
  // A whole variable has its name in the noun.
  const own = isNamed && isObject(value) ? value.value : value
  const text = own === undefined ? '' : valueText(own, path)
  if (text === '' || text.length > valueMax || text.includes('\n')) return undefined
  return text
}

/** Quotes a value with several parts, for a label, which cannot mark it as code. */
const quotedIfList = (text: string | undefined, value: unknown): string | undefined =>
  text !== undefined && typeof value === 'object' && /: |, /.test(text) ? `“${text}”` : text

/** The switches that have a verb: to turn it on, to turn it off, and the state that it leads to. */
const switches = new Map([
  ['spec.paused', { on: 'pause', off: 'resume', state: 'paused' }],
  ['spec.suspend', { on: 'suspend', off: 'resume', state: 'suspended' }],
  ['spec.unschedulable', { on: 'cordon', off: 'uncordon', state: 'cordoned' }],
])

/** A field before and after a change, as labels for a row: each in a long form and in shorter ones. */
export function sideTexts(change: FieldDifference, kind: string): Record<'before' | 'after', readonly string[]> {
  const { path } = change
  const field = fieldOf(path)
  const { name, isQuoted } = field
  const noun = name ? `${field.noun} ${name}` : field.noun
  const state = switches.get(pathText(path))?.state
  const textsOf = (side: 'before' | 'after', other: 'before' | 'after'): string[] => {
    const age = side === 'before' ? 'old' : 'new'
    if (state) return [change[side] ? state : `not ${state}`]
    if (pathText(path).startsWith('spec.template.metadata.annotations')) return [`${age} pod template`, age]
    if (change[side] === undefined) return [isQuoted ? `${noun}: not set` : `no ${noun}`]
    const value = quotedIfList(shownValue(change[side], path, field, kind), change[side])
    if (value === undefined && change[other] === undefined) return [isQuoted ? `${noun}: set` : noun, 'set']
    if (value === undefined) return [isQuoted ? `${noun}: ${age} value` : `${age} ${noun}`, age]
    if (pathText(path) === 'spec.replicas') return [`wants ${value}`, value]
    return [`${noun}${isQuoted ? ': ' : path.at(-2) === 'labels' ? '=' : ' '}${value}`, value]
  }
  return { before: textsOf('before', 'after'), after: textsOf('after', 'before') }
}

function markedField({ noun, name, isQuoted }: Field): Prose {
  if (isQuoted) return prose`the field ${code(noun)}`
  return name ? prose`the ${noun} ${code(name)}` : `the ${noun}`
}

/** The verb and the rest: `change`, `the image from a to b`. */
function changeText({ path, before, after }: FieldDifference, kind: string): { verb: string; rest: Prose } {
  const field = fieldOf(path)
  const name = markedField(field)
  if (after === undefined) return { verb: 'remove', rest: name }
  const [old, next] = [before, after].map((value) => {
    const text = shownValue(value, path, field, kind)
    return text === undefined || typeof value === 'number' ? text : code(text)
  })
  if (before === undefined)
    return next === undefined ? { verb: 'add', rest: name } : { verb: 'set', rest: prose`${name} to ${next}` }
  if (next === undefined) return { verb: 'change', rest: name }
  return { verb: 'change', rest: prose`${name}${old === undefined ? '' : prose` from ${old}`} to ${next}` }
}

/** Words changes as marked text: "change the image from `a` to `b` and set the label `c` to `d`". */
export function changesText(changes: readonly FieldDifference[], kind: string, isThirdPerson = false): Prose {
  const phrases = changes
    .map((change) => changeText(change, kind))
    .map(({ verb, rest }) => prose`${verb}${isThirdPerson ? 's' : ''} ${rest}`)
  const all = [...new Set(phrases)]
  const rest = all.length - changesShown
  return rest > 0
    ? proseList([
        ...all.slice(0, changesShown),
        `${isThirdPerson ? 'makes' : 'make'} ${rest} more ${rest > 1 ? 'changes' : 'change'}`,
      ])
    : proseList(all)
}

/** As `changesText`, with the object: `… in the pod template of Deployment web`. Undefined if nothing differs. */
export function updateText(
  before: KubeObject,
  after: KubeObject,
  isThirdPerson = false,
  within?: readonly FieldPath[],
): Prose | undefined {
  const kind = after.kind ?? ''
  const object = prose`${kind} ${code(after.metadata.name)}`
  const all = changesOf(before, after, within)
  const content = all.filter(({ path }) => path[0] !== 'metadata' || path[1] !== 'annotations')
  const changes = content.length > 0 ? content : all
  const [first] = changes
  if (!first) return undefined
  const only = changes.length === 1 ? pathText(first.path) : ''
  if (only === restartPath && first.after !== undefined && !isThirdPerson)
    return prose`restart ${object}, by writing the current time into its pod template`
  const verbs = Boolean(first.before) === Boolean(first.after) ? undefined : switches.get(only)
  if (verbs) return prose`${first.after ? verbs.on : verbs.off}${isThirdPerson ? 's' : ''} ${object}`
  const isTemplate = changes.every(({ path }) => path.includes('template'))
  const isMark = !isTemplate && changes.every(({ path }) => /^(labels|annotations|taints)$/.test(String(path.at(-2))))
  const [verb, ...others] = new Set(changes.map((change) => changeText(change, kind).verb))
  const own = others.length === 0 ? { add: 'to', remove: 'from' }[verb!] : undefined
  const place = `${own ?? (isMark ? 'on' : 'in')}${isTemplate ? ' the pod template of' : ''}`
  return prose`${changesText(changes, kind, isThirdPerson)} ${place} ${object}`
}
