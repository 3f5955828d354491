/** Says what the schema needs at a key. */
import { resolvePlain } from '../../../api/machinery/codec/yaml-scalar.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, didYouMean, listOf, only, plain, withArticle } from '../base/advice.ts'
import { pathsTo } from '../base/shape.ts'
import type { Document, DocumentEntry, SchemaViolation } from './document.ts'
import { isLongPath, shownField } from './field-names.ts'
import type { Mistake } from './mistake.ts'
import { fewFieldsMax, holderOf, nestingFix, outdentFix, type UnknownField } from './nesting.ts'
import { keyRange, scalarFix } from './ranges.ts'
import { wrongType } from './values.ts'

const atKey = (document: Document, entry: DocumentEntry, text: Prose): Mistake => ({
  type: 'unknown-field',
  line: entry.line,
  ...keyRange(document, entry),
  text,
})

const isUnspaced = ({ key, node }: DocumentEntry): boolean =>
  /^[\w./-]+:\S/.test(key) && node.kind === 'plain' && /^(?:null)?$/.test(node.text)

function spaceAfterColon(document: Document, entry: DocumentEntry): Mistake {
  const { key, keyNode } = entry
  const mistake = atKey(
    document,
    entry,
    prose`YAML needs a space after each colon. Write ${code(key.replace(':', ': '))}`,
  )
  const from = mistake.from + key.indexOf(':') + 1
  const fix = keyNode?.kind === 'plain' ? { title: 'Add a space', edits: [{ from, to: from, insert: ' ' }] } : undefined
  return { ...mistake, type: 'syntax', level: 'warning', fix }
}

/** Finds each `a:1` between braces, which YAML reads as a key without a value. In a map, the schema allows such a key. */
export function unspacedKeys(document: Document): (Mistake & { readonly key: string })[] {
  return document.entries.filter(isUnspaced).map((entry) => ({ ...spaceAfterColon(document, entry), key: entry.key }))
}

/** Finds the field that an unknown field is a typo for. */
export function misspelling(document: Document, problem: SchemaViolation): Mistake | undefined {
  if (problem.type !== 'unknown-field') return undefined
  const { key, keyNode, parent, within } = problem
  if (isUnspaced(problem)) return spaceAfterColon(document, problem)
  const meant = within.absent?.includes(key) ? undefined : only(nearestNames(key, within.fields.keys()))
  if (!meant) return undefined
  const text = prose`${parent ? shownField(parent) : 'the object'} has no field ${code(key)}. ${didYouMean(meant)}`
  const isTaken = document.entries.some((entry) => entry.parent === parent && entry.key === meant)
  return {
    ...atKey(document, problem, text),
    fix: keyNode && !isTaken ? scalarFix(document, keyNode, meant) : undefined,
  }
}

/** Finds where the kind has a field of this name, if that is in one or two places. */
export function homesOf({ resource, entries }: Document, problem: UnknownField): string[] | undefined {
  const { key, parent, within } = problem
  const holder = holderOf(problem)
  if (holder) return [[parent, holder, key].filter(Boolean).join('.')]
  const below = pathsTo(within, key).map((each) => (parent + each).replace(/^\./, ''))
  const anywhere = resource ? pathsTo(resource.shape(), key).map((each) => each.slice(1)) : []
  const has = (home: string): boolean =>
    entries.some((entry) => home.startsWith(`${entry.path.replace(/\[\d+\]/g, '[]')}.${key}`))
  const homes = [below, anywhere].map((paths) => (paths.some(has) ? paths.filter(has) : paths))
  return homes.find((paths) => paths.length > 0 && paths.length <= 2)
}

function remedyFor({ resource }: Document, { key, parent, within }: UnknownField, homes: string[] | undefined): Prose {
  if (homes?.every((home) => isLongPath(home) && home.startsWith(`${parent}.`))) {
    const below = homes.map((home) => home.slice(parent.length + 1, -key.length - 1))
    return prose`Put it under ${listOf(below, 'or')}`
  }
  if (homes) return prose`Move it to ${listOf(homes, 'or')}`
  const fields = [...within.fields.keys()]
  if (fields.length === 0) return 'Remove it'
  if (fields.length <= fewFieldsMax)
    return prose`${fields.length > 1 ? 'Its fields are' : 'Its only field is'} ${listOf(fields, 'and', fewFieldsMax)}`
  const explained = plain(
    `${resource?.singular || resource?.plural}.${parent.replace(/\[\d+\]/g, '')}`.replace(/\.$/, ''),
  )
  return prose`Run ${code(`kubectl explain ${explained}`)} to list its fields`
}

function unknownField(document: Document, problem: UnknownField): Mistake {
  const { key, parent, within } = problem
  const lack = prose`${parent ? shownField(parent) : withArticle(document.resource?.kind ?? 'object')} has no field ${code(key)}`
  const saying = (text: Prose): Mistake => atKey(document, problem, text)
  if (within.absent?.includes(key))
    return saying(prose`${lack} in this cluster's release of Kubernetes. Remove it, or use a release that has it`)
  const holder = holderOf(problem)
  if (holder)
    return { ...saying(prose`${lack}. Put it under ${code(holder)}`), fix: nestingFix(document, problem, holder) }
  const homes = homesOf(document, problem)
  const home = homes && only(homes)
  const fix = home === undefined ? undefined : outdentFix(document, problem, home)
  return { ...saying(prose`${lack}. ${remedyFor(document, problem, homes)}`), fix }
}

const keysByParent = new WeakMap<Document['entries'], Map<string, string[]>>()

/** Kept, because each of thousands of repeated keys may ask. */
function keysUnder({ entries }: Document, parent: string): readonly string[] {
  let keys = keysByParent.get(entries)
  if (!keys) {
    keysByParent.set(entries, (keys = new Map<string, string[]>()))
    for (const entry of entries) if (!keys.get(entry.parent)?.push(entry.key)) keys.set(entry.parent, [entry.key])
  }
  return keys.get(parent) ?? []
}

/** Finds a list item's first key again in the same item, where a dash is missing. */
export function missingDash(document: Document, problem: SchemaViolation): Mistake | undefined {
  const { type, key, parent, line } = problem
  if (type !== 'repeated' || !parent.endsWith(']') || !/^ {2,}\w/.test(document.lines[line] ?? '')) return undefined
  const keys = keysUnder(document, parent)
  if (keys[0] !== key) return undefined
  // One repeated key among others may as well be indented wrongly.
  const distinct = new Set(keys).size
  if (distinct > 1 && keys.length - distinct < 2) return undefined
  const text = prose`${code(key)} is set twice in one list item, and only the last value counts. To start a new item, put ${code('- ')} before it`
  const mistake = atKey(document, problem, text)
  const edits = [{ from: mistake.from - 2, to: mistake.from - 1, insert: '-' }]
  return { ...mistake, type: 'syntax', level: 'remark', fix: { title: 'Add a dash', edits } }
}

/** Explains a key such as `on` or `y`, which YAML does not read as text. */
function unquotedKey(document: Document, problem: UnknownField): Mistake {
  const { key, keyNode } = problem
  const text = prose`YAML reads the key ${code(key)} as ${code(String(resolvePlain(key)))}. Put it in quotes`
  return { ...atKey(document, problem, text), fix: keyNode && scalarFix(document, keyNode, key, 'Add quotes') }
}

export function schemaProblem(document: Document, problem: SchemaViolation): Mistake {
  if (problem.type === 'wrong-type') return wrongType(document, problem)
  if (problem.type === 'unknown-field' && problem.within.fields.has(problem.key)) return unquotedKey(document, problem)
  if (problem.type === 'unknown-field') return unknownField(document, problem)
  const text = prose`${shownField(problem.path)} is set twice, and only the last value counts. Remove one of them`
  return { ...atKey(document, problem, text), type: 'syntax', level: 'remark' }
}
