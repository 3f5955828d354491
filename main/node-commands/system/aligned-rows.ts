/** Formats rows as aligned columns, one space apart. */
export function alignedRows(rows: readonly (readonly string[])[], alignsRight: (column: number) => boolean): string {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]!.length)))
  const aligned = (cell: string, column: number): string =>
    alignsRight(column) ? cell.padStart(widths[column]!) : cell.padEnd(widths[column]!)
  return rows.map((row) => `${row.map(aligned).join(' ').trimEnd()}\n`).join('')
}
