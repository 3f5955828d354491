import type { HealthMark } from '../../../main/api/kinds/kind.ts'

/** A DataTable column. Rows sort by `sort`, or by `text` if it is absent. */
export interface DataColumn<T> {
  readonly title: string
  readonly hint?: string
  readonly text: (row: T) => string
  readonly sort?: (row: T) => string | number
  readonly align?: 'right'
  /** Takes the remaining width. */
  readonly grows?: boolean
  /** The maximum width, in characters. */
  readonly widest?: number
  /** Never truncated. For values such as IP addresses. */
  readonly whole?: boolean
  /** Uses the text font instead of monospace, which is for cluster data. */
  readonly words?: boolean
  readonly mark?: (row: T) => HealthMark | undefined
  readonly tone?: (row: T) => 'failed' | 'quiet' | undefined
}

export interface Sorting {
  readonly column: number
  readonly descending: boolean
}

/** A stable sort. */
export function sorted<T>(
  rows: readonly T[],
  columns: readonly DataColumn<T>[],
  sorting: Sorting | undefined,
): readonly T[] {
  const column = sorting && columns[sorting.column]
  if (!column) return rows
  const value = column.sort ?? column.text
  const sign = sorting.descending ? -1 : 1
  return rows
    .map((row, index) => ({ row, index, value: value(row) }))
    .sort((a, b) => sign * compare(a.value, b.value) || a.index - b.index)
    .map((entry) => entry.row)
}

const collator = new Intl.Collator('en', { numeric: true })

function compare(a: string | number, b: string | number): number {
  return typeof a === 'number' && typeof b === 'number' ? a - b : collator.compare(String(a), String(b))
}

const maxCharacters = 46
/** The maximum width of a growing column. */
const maxGrowingCharacters = 120
/** The minimum width to which a column shrinks. */
const minCharacters = 9
/** A column of long names keeps enough of each to recognise it. */
const minNameCharacters = 15
const longNameCharacters = 17
const minGrowingCharacters = 18
const markCharacters = 3

function minimumOf<T>({ whole, grows, words, mark }: DataColumn<T>, wanted: number): number {
  if (whole) return wanted
  const hasNames = !words && wanted >= longNameCharacters
  const least = grows ? minGrowingCharacters : hasNames ? minNameCharacters : minCharacters
  return Math.min(wanted, least + (mark ? markCharacters : 0))
}

/**
 * Builds a CSS grid template that fits each column's text and gives the rest to a growing column. When space is short,
 * the widest columns shrink first, a growing one less than the others. Below `minWidth` the table scrolls.
 * `availableWidth` is in characters, or 0 if not yet measured.
 */
export function gridTemplate<T>(
  columns: readonly DataColumn<T>[],
  widths: readonly number[],
  availableWidth = 0,
): { readonly template: string; readonly minWidth: string } {
  const wanted = columns.map((_, index) => widths[index] ?? 10)
  const minimums = columns.map((column, index) => minimumOf(column, wanted[index]!))
  const given =
    availableWidth > 0
      ? shrinkToFit(
          wanted,
          minimums,
          columns.map((column) => (column.grows ? growingWeight : 1)),
          availableWidth,
        )
      : wanted
  const tracks = columns.map((column, index) =>
    column.grows ? `minmax(${round(Math.min(given[index]!, wanted[index]!))}ch, 1fr)` : `${round(given[index]!)}ch`,
  )
  const sum = minimums.reduce((all, width) => all + width, 0)
  return { template: tracks.join(' '), minWidth: `calc(${sum}ch + ${gapsOf(columns.length)}px)` }
}

/** The column gap. Must match the CSS in DataTable.vue. */
const gapPx = 16

/** The total width of a row's gaps and padding, in px. */
export function gapsOf(columns: number): number {
  return (columns - 1) * gapPx + 24
}

/** The growing column is the most important one, so it shrinks last. */
const growingWeight = 1.7

/**
 * Caps the widths at a common limit, scaled by each column's weight, so that all fit. No column falls below its
 * minimum.
 */
function shrinkToFit(
  wanted: readonly number[],
  minimums: readonly number[],
  weights: readonly number[],
  availableWidth: number,
): readonly number[] {
  const cutTo = (limit: number): number[] =>
    wanted.map((width, index) => Math.max(minimums[index]!, Math.min(width, limit * weights[index]!)))
  const sumOf = (widths: readonly number[]): number => widths.reduce((all, width) => all + width, 0)
  if (sumOf(wanted) <= availableWidth) return wanted
  let low = 0
  let high = Math.max(...wanted)
  for (let step = 0; step < 20; step++) {
    const middle = (low + high) / 2
    if (sumOf(cutTo(middle)) <= availableWidth) low = middle
    else high = middle
  }
  return cutTo(low)
}

function round(width: number): number {
  return Math.floor(width * 10) / 10
}

/** The width in characters that each column needs. Never less than `before`, so that the layout does not jump. */
export function columnWidths<T>(
  rows: readonly T[],
  columns: readonly DataColumn<T>[],
  before: readonly number[],
): number[] {
  return columns.map((column, index) => {
    let widest = Math.max(column.title.length + 1, before[index] ?? 0)
    for (const row of rows) {
      const length = column.text(row).length + (column.mark ? markCharacters : 0)
      if (length > widest) widest = length
    }
    return Math.min(widest, column.widest ?? (column.grows ? maxGrowingCharacters : maxCharacters))
  })
}
