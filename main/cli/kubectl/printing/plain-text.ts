import { floatText, isMap, sortedKeys } from '../../../api/machinery/go-template/values.ts'

/** Formats a JSON value like Go's %v. */
export function plainText(value: unknown): string {
  if (value === null || value === undefined) return '<nil>'
  if (Array.isArray(value)) return `[${value.map(plainText).join(' ')}]`
  if (typeof value === 'number' && !Number.isInteger(value)) return floatText(value, 21)
  if (!isMap(value)) return String(value)
  const entries = sortedKeys(value).map((key) => `${key}:${plainText(value[key])}`)
  return `map[${entries.join(' ')}]`
}
