import { memoize } from '../../../../api/machinery/memoize.ts'

/** A flag or field, where a file sets it. */
export interface FileField {
  /** `--flag`, or a path such as `spec.volumes[0].name`. */
  readonly name: string
  readonly value: string
  /** Counted from 1. */
  readonly line: number
}

interface Level {
  readonly indent: number
  readonly path: string
  readonly isItem: boolean
  items: number
}

const flagWord = /(?<=^|[\s"'=])(--[\w.-]+)(?:=([^\s"']*))?/g
const assignment = /^["']?([\w./-]+)["']?\s*(?::(?=\s|$)|=)\s*(.*)$/
const unquoted = (value: string): string => value.replace(/,$/, '').replace(/^(["'])(.*)\1$/, '$2')
const joined = (path: string, key: string): string => (path ? `${path}.${key}` : key)

/** What each line of a YAML, TOML, unit or environment file sets. A parser would show nothing of a broken file. */
export const fileFields: (text: string) => readonly FileField[] = memoize((text: string) => {
  const fields: FileField[] = []
  let levels: Level[] = [{ indent: -1, path: '', isItem: false, items: 0 }]
  const parentAt = (indent: number, isItem: boolean): Level => {
    // A list's dashes may be as far left as its key.
    levels = levels.filter((level) => level.indent < indent || (isItem && !level.isItem && level.indent === indent))
    return levels.at(-1)!
  }
  for (const [index, whole] of text.split('\n').entries()) {
    const [, spaces = '', dash = '', rest = ''] = /^(\s*)(- +)?(.*?)\s*$/s.exec(whole) ?? []
    if (rest === '' || rest.startsWith('#')) continue
    const line = index + 1
    const section = dash ? undefined : /^\[+(.*?)\]+$/.exec(rest)?.[1]
    if (section !== undefined) {
      levels = [{ indent: -1, path: section.replace(/["']/g, ''), isItem: false, items: 0 }]
      continue
    }
    if (dash) {
      const list = parentAt(spaces.length, true)
      levels.push({ indent: spaces.length, path: `${list.path}[${list.items++}]`, isItem: true, items: 0 })
    }
    const indent = spaces.length + dash.length
    const { path } = parentAt(indent, false)
    const flags = [...rest.matchAll(flagWord)].map(([, name = '', value = 'true']) => ({ name, value, line }))
    const [, key, value = ''] = rest.startsWith('--') ? [] : (assignment.exec(rest) ?? [])
    if (flags.length > 0) fields.push(...flags)
    else if (key === undefined) fields.push({ name: dash ? path : `line ${line}`, value: unquoted(rest), line })
    else if (value) fields.push({ name: joined(path, key), value: unquoted(value), line })
    else levels.push({ indent, path: joined(path, key), isItem: false, items: 0 })
  }
  return fields
}, 100)

/** Whether the field is `name`, an item of that list, or `name` inside another field. */
export const isField = ({ name: own }: Pick<FileField, 'name'>, name: string): boolean =>
  `.${own.replace(/\[\d+\]/g, '')}`.endsWith(`.${name}`) || own === name
