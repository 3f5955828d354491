import type { LineEffect } from '../../../../../preload/contract/anatomy.ts'
import { code, joined, prose, type Prose } from '../../../../text/marked-text.ts'

export const reads: LineEffect = { kind: 'reads', text: '' }

export const changes = (text: Prose): LineEffect => ({ kind: 'changes', text: prose`${text}.` })

export const unknown = (text: Prose): LineEffect => ({ kind: 'unknown', text: prose`${text}.` })

export const unknownEffectOf = (name: string): LineEffect =>
  unknown(prose`Orrery cannot tell what ${code(name)} changes before it runs`)

/** Writes a table's entry, in which `{}` stands for the objects. */
export function filled(entry: string, objects: Prose): Prose {
  const [before = '', after] = entry.split('{}')
  return after === undefined ? entry : prose`${before}${objects}${after}`
}

const namedMax = 4

/** Joins the first few items, and counts the rest. */
export function listed(items: readonly Prose[]): Prose {
  const shown =
    items.length > namedMax ? [...items.slice(0, namedMax - 1), `${items.length - namedMax + 1} more`] : items
  return shown.length > 1 ? prose`${joined(shown.slice(0, -1), ', ')} and ${shown.at(-1)}` : joined(shown, '')
}

/** Makes a lookup from a table whose keys list several names, with commas between them. */
export function byName<T>(table: Readonly<Record<string, T>>): ReadonlyMap<string, T> {
  return new Map(Object.entries(table).flatMap(([names, value]) => names.split(/,\s+/).map((name) => [name, value])))
}
