import { byteLength } from '../go-text.ts'

/** Reads the first record as Go's encoding/csv does. Returns its fields, or Go's error message. */
export function readCsvRecord(source: string): string[] | string {
  const text = source.replaceAll('\r\n', '\n')
  const failure = (at: number, problem: string): string => {
    const lines = text.slice(0, at).split('\n')
    return `parse error on line ${lines.length}, column ${byteLength(lines.at(-1)!) + 1}: ${problem}`
  }
  const fields: string[] = []
  const field = /"([^"]*(?:""[^"]*)*)("?)|[^,\n"]*/y
  for (field.lastIndex = text.search(/[^\n]|$/); ; field.lastIndex++) {
    const [whole, quoted, closing] = field.exec(text)!
    const end = field.lastIndex
    const next = text[end] ?? '\n'
    if (quoted === undefined && next === '"') return failure(end, 'bare " in non-quoted-field')
    if (closing === '' || (next !== ',' && next !== '\n'))
      return failure(closing === '' ? end : end - 1, 'extraneous or missing " in quoted-field')
    fields.push(quoted?.replaceAll('""', '"') ?? whole)
    if (next === '\n') return fields
  }
}
