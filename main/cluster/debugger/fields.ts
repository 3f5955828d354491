import type { FieldChange } from '../../../preload/contract/debugger.ts'
import { jsonEqual } from '../../api/machinery/equality.ts'
import {
  byIndex,
  changesBetween,
  pairItems,
  withoutBookkeeping,
  type FieldDifference,
  type Pairing,
} from '../../api/machinery/object-changes.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { shortText } from '../../kernel/short-text.ts'

const changesMax = 12
const valueMax = 80

const isNested = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null
const child = (value: unknown, key: string): unknown =>
  isNested(value) && Object.hasOwn(value, key) ? value[key] : undefined

/** The keys of a path such as `spec.containers[0].image`. Undefined if it is malformed. */
export function parseField(field: string): string[] | undefined {
  const path = /^[.[]/.test(field) ? field : `.${field}`
  const parts = [...path.matchAll(/\.([\w$/-]+)|\[([\w./-]+|\*)\]|\["([^"]+)"\]|\['([^']+)'\]/g)]
  if (parts.map(([text]) => text).join('') !== path) return undefined
  return parts.map((part) => (part[1] ?? part[2] ?? part[3] ?? part[4])!)
}

/** Whether the field differs. `*`, or a list without an index, stands for every item. A condition's index is its type. */
export function fieldDiffers(before: unknown, after: unknown, path: readonly string[]): boolean {
  const [key, ...rest] = path
  if (key === undefined) return !jsonEqual(before, after)
  const [from, to] = [before, after].map((value) => (Array.isArray(value) ? child(byType(value), key) : undefined))
  if (from ?? to) return fieldDiffers(from, to, rest)
  if (key !== '*' && !(Array.isArray(after ?? before) && !/^\d+$/.test(key)))
    return fieldDiffers(child(before, key), child(after, key), rest)
  return keysOf(before, after).some((each) =>
    fieldDiffers(child(before, each), child(after, each), key === '*' ? rest : path),
  )
}

const keysOf = (...values: unknown[]): string[] => [...new Set(values.filter(isNested).flatMap(Object.keys))]

/** The shallowest changes of an update, with those of the metadata last. */
export function fieldChanges(before: KubeObject | undefined, after: KubeObject | undefined): FieldChange[] {
  if (!before || !after) return []
  const pairing: Pairing = (from, to, path) =>
    (path.at(-1) === 'conditions' ? pairItems(from ?? [], to ?? [], ['type']) : undefined) ?? byIndex(from, to, path)
  const isLast = ({ path }: FieldDifference): number => Number(path[0] === 'metadata')
  return changesBetween(before, after, { pairing })
    .sort((a, b) => a.path.length - b.path.length)
    .slice(0, changesMax)
    .sort((a, b) => isLast(a) - isLast(b))
    .map(({ path, before: from, after: to }) => {
      const isSecret = after.kind === 'Secret' && path[0] === 'data'
      const text = (value: unknown): string =>
        isSecret ? '(hidden)' : valueText(withoutBookkeeping(value, 'record', path))
      return {
        path: path
          .map((key, at) => segment(key, path[at - 1]))
          .join('')
          .replace(/^\./, ''),
        ...(from !== undefined && { before: text(from) }),
        ...(to !== undefined && { after: text(to) }),
      }
    })
}

/** Conditions change places, so they are compared by type. */
function byType(conditions: unknown = []): unknown {
  if (!Array.isArray(conditions) || !conditions.every((each) => typeof child(each, 'type') === 'string'))
    return conditions
  return Object.fromEntries((conditions as { type: string }[]).map(({ type, ...rest }) => [type, rest]))
}

function valueText(value: unknown): string {
  const text = JSON.stringify(value)
  return text.length > valueMax ? `${shortText(text, valueMax)}…` : text
}

function segment(key: string | number, parent: string | number | undefined): string {
  if (typeof key === 'number' || parent === 'conditions') return `[${key}]`
  return /^[\w-]+$/.test(key) ? `.${key}` : `["${key}"]`
}
