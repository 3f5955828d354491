import type { FieldChange } from '../../preload/contract/debugger.ts'
import { jsonEqual } from '../api/machinery/equality.ts'
import type { KubeObject } from '../api/machinery/object.ts'
import { shortText } from '../kernel/short-text.ts'

const changesMax = 12
const valueMax = 80
const bookkeeping = /^(managedFields|resourceVersion|last\w+Time|kubectl\.kubernetes\.io\/last-applied-configuration)$/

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
  const changes: FieldChange[] = []
  let level: [path: string, from: unknown, to: unknown][] = [['', before, after]]
  while (level.length > 0 && changes.length < changesMax)
    level = level.flatMap(([path, ...values]): typeof level => {
      const [from, to] = path.endsWith('.conditions') ? values.map(byType) : values
      if (jsonEqual(from, to)) return []
      if (isNested(from) && isNested(to))
        return keysOf(from, to)
          .filter((key) => !bookkeeping.test(key))
          .map((key) => [
            path + (path.endsWith('.conditions') ? `[${key}]` : segment(key, to)),
            child(from, key),
            child(to, key),
          ])
      const isSecret = after.kind === 'Secret' && path.startsWith('.data')
      const text = (value: unknown): string => (isSecret ? '(hidden)' : valueText(value))
      changes.push({
        path: path.replace(/^\./, ''),
        ...(from !== undefined && { before: text(from) }),
        ...(to !== undefined && { after: text(to) }),
      })
      return []
    })
  const rank = ({ path }: FieldChange): number => Number(path.startsWith('metadata'))
  return changes.slice(0, changesMax).sort((a, b) => rank(a) - rank(b))
}

/** Conditions change places, so they are compared by type. */
function byType(conditions: unknown = []): unknown {
  if (!Array.isArray(conditions) || !conditions.every((each) => typeof child(each, 'type') === 'string'))
    return conditions
  return Object.fromEntries((conditions as { type: string }[]).map(({ type, ...rest }) => [type, rest]))
}

function valueText(value: unknown): string {
  const text = JSON.stringify(value, (key, each: unknown) => (bookkeeping.test(key) ? undefined : each))
  return text.length > valueMax ? `${shortText(text, valueMax)}…` : text
}

function segment(key: string, parent: unknown): string {
  if (Array.isArray(parent)) return `[${key}]`
  return /^[\w-]+$/.test(key) ? `.${key}` : `["${key}"]`
}
