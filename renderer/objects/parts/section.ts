import { valueAt } from '../../../main/explain/objects/field-path.ts'
import { fromJson, isPresent, type Value } from './value.ts'

export interface Label {
  readonly label: string
  /** The schema path that explains the label, without list indexes: `spec.containers.image`. */
  readonly field?: string | undefined
}

export interface Fact extends Label {
  readonly value: Value
}

export interface Bar extends Label {
  readonly used: number
  readonly total: number
  readonly text: string
  /** A full bar is the goal, as with ready replicas, and no warning. */
  readonly progress?: boolean
}

interface Options {
  /** The schema path of the section's source. Its paths are relative to this, unless they start with `/`. */
  readonly field?: string
  /** Shown when the section has no entries. Without it, an empty section is left out. */
  readonly empty?: string
  readonly note?: string | undefined
  /** Puts each value below its label, for long keys and values. */
  readonly stacked?: boolean
  /** The table's headings are for screen readers only. */
  readonly headless?: boolean
  /** The rows are groups, so their number is not shown. */
  readonly uncounted?: boolean
}

export type Section = Options & { readonly title: string; readonly count: number } & (
    | { readonly type: 'facts'; readonly facts: readonly Fact[] }
    | { readonly type: 'bars'; readonly bars: readonly Bar[] }
    | { readonly type: 'table'; readonly columns: readonly Label[]; readonly rows: (limit: number) => Value[][] }
  )

function within({ field }: Options, path: string): string | undefined {
  if (path.startsWith('/')) return path.slice(1)
  return path ? [field, path].filter(Boolean).join('.') : undefined
}

export function factList(title: string, all: readonly Fact[], options: Options = {}): Section {
  return { type: 'facts', title, facts: all, count: all.filter(({ value }) => isPresent(value)).length, ...options }
}

/** By label: a field's path, or its path ('' for none) and what to show for it. */
export type FactDeclarations = Readonly<Record<string, string | readonly [path: string, value: Value]>>

/** Facts without a value are not shown. */
export function facts(title: string, source: unknown, declared: FactDeclarations, options: Options = {}): Section {
  const all = Object.entries(declared).map(([label, entry]): Fact => {
    const [path, value] = typeof entry === 'string' ? [entry, fromJson(valueAt(source, entry))] : entry
    return { label, field: within(options, path), value }
  })
  return factList(title, all, options)
}

/** Columns are declared like facts. Only the rows on the page are computed, and empty columns are not shown. */
export function table<T>(
  title: string,
  items: readonly T[] | null | undefined,
  declared: Readonly<Record<string, string | readonly [path: string, cell: (item: T) => Value]>>,
  options: Options = {},
): Section {
  const columns = Object.entries(declared).map(([label, entry]) => {
    const [path, cell] = typeof entry === 'string' ? [entry, (item: T) => fromJson(valueAt(item, entry))] : entry
    return { label, field: within(options, path), cell }
  })
  const rows = (limit: number): Value[][] =>
    (items ?? []).slice(0, limit).map((item) => columns.map(({ cell }) => cell(item)))
  return { type: 'table', title, columns, rows, count: items?.length ?? 0, ...options }
}

export function bars(title: string, all: readonly Bar[], options: Options = {}): Section {
  return { type: 'bars', title, bars: all, count: all.length, ...options }
}
