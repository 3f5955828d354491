import { escapeInvisible } from '../lab/rehearsal/reports/printable.ts'

/** Aligns columns as kubectl does. */
export function formatTable(header: readonly string[], cells: readonly (readonly string[])[]): string {
  const rows = cells.map((row) => row.map(escapeInvisible))
  const widths = header.map((title, column) => Math.max(title.length, ...rows.map((row) => row[column]!.length)))
  const line = (row: readonly string[]): string =>
    row
      .map((cell, column) => cell.padEnd(widths[column]! + 3))
      .join('')
      .trimEnd()
  return `${[header, ...rows].map(line).join('\n')}\n`
}

export const timeCell = (ms: number): string => new Date(ms).toISOString().replace(/\.\d+/, '')
export const sizeCell = (bytes: number): string => `${(bytes / 1024 ** 2).toFixed(1)} MiB`
