import { escapeFieldValue } from '../../../main/api/machinery/fields.ts'

type Fields = Readonly<Record<string, string | undefined>>

/** A selector that matches each field's value exactly. Fields that are `undefined` are left out. */
export function fieldSelector(fields: Fields): string {
  return Object.entries(fields)
    .flatMap(([field, value]) => (value === undefined ? [] : [`${field}=${escapeFieldValue(value)}`]))
    .join(',')
}

export function withFieldSelector(path: string, fields: Fields): string {
  return `${path}?fieldSelector=${encodeURIComponent(fieldSelector(fields))}`
}
