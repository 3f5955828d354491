import type { LineEffect } from '../../../../../preload/contract/anatomy.ts'
import { code } from '../../../../text/marked-text.ts'

export const reads: LineEffect = { kind: 'reads', text: '' }

export const changes = (text: string): LineEffect => ({ kind: 'changes', text: `${text}.` })

export const unknown = (text: string): LineEffect => ({ kind: 'unknown', text: `${text}.` })

export const unknownEffectOf = (name: string): LineEffect =>
  unknown(`Orrery cannot tell what ${code(name)} changes before it runs`)

const namedMax = 4

/** Joins the first few items, and counts the rest. */
export function listed(items: readonly string[]): string {
  const shown =
    items.length > namedMax ? [...items.slice(0, namedMax - 1), `${items.length - namedMax + 1} more`] : items
  return shown.length > 1 ? `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}` : shown.join('')
}

/** Makes a lookup from a table whose keys list several names, with commas between them. */
export function byName<T>(table: Readonly<Record<string, T>>): ReadonlyMap<string, T> {
  return new Map(Object.entries(table).flatMap(([names, value]) => names.split(/,\s+/).map((name) => [name, value])))
}
