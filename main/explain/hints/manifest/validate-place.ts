/**
 * Finds the entry that a validation error is about. An error's path is that of the merged and defaulted object, often
 * with upstream's internal names or without an index, so the bad value decides where the path does not.
 */
import type { FieldError } from '../../../api/machinery/field-error.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { parseQuantity } from '../../../api/machinery/quantity.ts'
import { quantitiesEqual } from '../../../api/machinery/equality.ts'
import { sortedJson } from '../../../api/machinery/codec/sorted-json.ts'
import { targetOf } from '../../../api/machinery/codec/yaml-values.ts'
import { only } from '../base/advice.ts'
import { isCollection, valueOf, type Document, type DocumentEntry } from './document.ts'
import { childOf, fieldBelow, stepsOf, valueAt } from './invalid.ts'

export interface EntryPlace {
  /** Undefined for the object as a whole. */
  readonly entry: DocumentEntry | undefined
  /** `missing`: the entry is the parent of a field that the document does not have. */
  readonly part: 'value' | 'key' | 'missing'
  /** The field's path in the document's own terms. For a key, that of its mapping. */
  readonly field: string
}

/** The keys by which a patch merges lists. */
const itemKeys = ['mountPath', 'devicePath', 'containerPort', 'port', 'name', 'ip', 'topologyKey', 'uid']
/** A default is copied from no further away than this, as a request is from its limit. */
const ancestorsMax = 2

/** Upstream's internal CustomResourceDefinition has these in its `spec` if they are the same in every version. */
const hoisted: Readonly<Record<string, readonly string[]>> = {
  validation: ['versions', '0', 'schema'],
  version: ['versions', '0', 'name'],
  subresources: ['versions', '0', 'subresources'],
  additionalPrinterColumns: ['versions', '0', 'additionalPrinterColumns'],
  selectableFields: ['versions', '0', 'selectableFields'],
}

function externalSteps({ kind }: KubeObject, field: string): string[] {
  const steps = stepsOf(field === '<nil>' ? '' : field)
  const [first, second = ''] = steps
  const moved = kind === 'CustomResourceDefinition' && first === 'spec' ? hoisted[second] : undefined
  return moved ? steps.toSpliced(1, 1, ...moved) : steps
}

export const isWithin = (path: string, ancestor: string): boolean =>
  ancestor === '' || (path.startsWith(ancestor) && /^(?:$|[.[])/.test(path.slice(ancestor.length)))

export const textOf = ({ node }: DocumentEntry): string | undefined =>
  isCollection(node) ? undefined : targetOf(node).text

const fieldOf = (entry: DocumentEntry | undefined): string =>
  entry?.keyNode ? fieldBelow(entry.parent, entry.key) : (entry?.path ?? '')

const atKey = (entry: DocumentEntry): EntryPlace => ({ entry, part: 'key', field: entry.parent })

function holds(entry: DocumentEntry, value: string | number | boolean): boolean {
  const text = textOf(entry)
  if (text === undefined) return false
  if (text === String(value) || valueOf(entry.node) === value) return true
  return typeof value === 'string' && !!parseQuantity(text) && !!parseQuantity(value) && quantitiesEqual(text, value)
}

export class Places {
  readonly #children = new Map<string, DocumentEntry[]>()
  readonly #byPath = new Map<string, DocumentEntry>()

  constructor({ entries }: Document) {
    // Only the last value of a repeated key counts.
    for (const entry of entries) this.#byPath.set(entry.path, entry)
    for (const entry of this.#byPath.values()) {
      const siblings = this.#children.get(entry.parent)
      if (siblings) siblings.push(entry)
      else this.#children.set(entry.parent, [entry])
    }
  }

  at(path: string): DocumentEntry | undefined {
    return this.#byPath.get(path)
  }

  childrenOf(entry: DocumentEntry | undefined): readonly DocumentEntry[] {
    return entry?.path === '' ? [] : (this.#children.get(entry?.path ?? '') ?? [])
  }

  /** Lists an entry and all that it contains, the shallowest first. */
  within(entry: DocumentEntry): DocumentEntry[] {
    const found = [entry]
    for (const each of found) for (const child of this.childrenOf(each)) found.push(child)
    return found
  }

  /** Finds the document's item for an item of the merged list, whose index may differ. */
  #item(list: DocumentEntry, index: string, merged: unknown): DocumentEntry | undefined {
    const own = this.at(`${list.path}[${index}]`)
    const key = isObject(merged) ? itemKeys.find((each) => merged[each]) : undefined
    if (!key) return own
    const isIt = ({ path }: DocumentEntry): boolean => {
      const entry = this.at(`${path}.${key}`)
      return entry !== undefined && textOf(entry) === String(childOf(merged, key))
    }
    return own && isIt(own) ? own : (this.childrenOf(list).find(isIt) ?? own)
  }

  #child(parent: DocumentEntry | undefined, step: string, merged: unknown): DocumentEntry | undefined {
    if (parent && targetOf(parent.node).kind === 'sequence')
      return /^\d+$/.test(step) ? this.#item(parent, step, merged) : undefined
    const children = this.childrenOf(parent)
    const loose = (name: string): string => name.toLowerCase().replace(/s$/, '')
    return this.at(parent ? `${parent.path}.${step}` : step) ?? children.find(({ key }) => loose(key) === loose(step))
  }

  /** Follows a path as far as the document has it, and returns the steps that are left. */
  #follow(object: KubeObject, field: string): { entry: DocumentEntry | undefined; rest: string[] } {
    const steps = externalSteps(object, field)
    let entry: DocumentEntry | undefined
    let merged: unknown = object
    for (let at = 0; at < steps.length; at++) {
      // A key with dots is not always in brackets.
      const dotted: DocumentEntry | undefined = entry && this.at(`${entry.path}.${steps.slice(at).join('.')}`)
      if (dotted && dotted.parent === entry?.path) return { entry: dotted, rest: [] }
      const step = steps[at] ?? ''
      const child = this.#child(entry, step, childOf(merged, step))
      if (child) [entry, merged] = [child, childOf(merged, child.key || step)]
      // Skip a step that only the internal type has.
      else if (childOf(merged, step) !== undefined || !this.#child(entry, steps[at + 1] ?? '.', undefined))
        return { entry, rest: steps.slice(at) }
    }
    return { entry, rest: [] }
  }

  /** Finds a value, or a key, in or near an entry. `name` is the field that the error names. */
  #holder(start: DocumentEntry, value: string | number | boolean, name: string): EntryPlace | undefined {
    let scope: DocumentEntry | undefined = start
    for (let up = 0; scope && up <= (value === '' ? 0 : ancestorsMax); up++, scope = this.at(scope.parent)) {
      const entries = this.within(scope)
      const holders = entries.filter((each) => holds(each, value))
      const named = holders.find(({ key }) => key.toLowerCase() === name.toLowerCase())
      const keyed = entries.find(({ keyNode, key }) => keyNode && key === value && (up === 0 || key !== name))
      if (!named && keyed) return atKey(keyed)
      const entry = named ?? holders[0]
      if (entry) return { entry, part: 'value', field: fieldOf(entry) }
    }
    return undefined
  }

  ofField(object: KubeObject, field: string): EntryPlace {
    const { entry, rest } = this.#follow(object, field)
    const path = rest.reduce((above, step) => fieldBelow(above, step, /^\d+$/.test(step)), fieldOf(entry))
    return { entry, part: rest.length > 0 ? 'missing' : 'value', field: path }
  }

  ofError(object: KubeObject, { field, type, badValue }: FieldError): EntryPlace {
    const own = this.ofField(object, field)
    const { entry, part } = own
    const value: unknown = Array.isArray(badValue) && badValue.length === 1 ? badValue[0] : badValue
    const isScalar = typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
    // kubectl drops a field without a value, which leaves its parent empty.
    const leaf =
      entry && part === 'value' && !isScalar && only(this.within(entry).filter(({ node }) => !isCollection(node)))
    if (leaf && valueOf(leaf.node) === null) return { ...own, entry: leaf }
    if (!entry || !isScalar || type === 'FieldValueTooMany') return own
    if (part === 'value' && textOf(entry) !== undefined)
      return entry.key === value && value !== '' && !holds(entry, value) ? atKey(entry) : own
    const name = stepsOf(field).findLast((step) => !/^\d+$/.test(step)) ?? ''
    const found = this.#holder(entry, value, name)
    if (value || found?.entry?.key === name) return found ?? own
    // An omitted field has an empty or zero value too, and some types of error never have another.
    const hasValue = part === 'value' && (type === 'FieldValueInvalid' || type === 'FieldValueNotSupported')
    return (hasValue ? found : undefined) ?? own
  }

  /** For a list that has changed as a whole, finds the first item that `old` does not have. */
  ofChange(object: KubeObject, old: KubeObject, field: string): EntryPlace {
    const [before, after] = [valueAt(old, field), valueAt(object, field)]
    if (!Array.isArray(before) || !Array.isArray(after)) return this.ofField(object, field)
    const known = new Set(before.map((item) => sortedJson(item)))
    const added = after.findIndex((item) => !known.has(sortedJson(item)))
    return this.ofField(object, added < 0 ? field : `${field}[${added}]`)
  }
}
