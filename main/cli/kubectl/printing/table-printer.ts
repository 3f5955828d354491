import type { Table } from '../../../api/machinery/table.ts'
import { shortHumanDuration } from '../../../api/machinery/time.ts'
import type { Printed } from '../../common/marks/printed.ts'
import { TabWriter, type CellMeaning } from '../../common/tab-writer.ts'
import { cellReader, ownName, type CellReader, type TableSubject } from './cell-meanings.ts'
import { columnMeaning } from './column-descriptions.ts'
import { plainText } from './plain-text.ts'

export interface TablePrintOptions {
  readonly subject: TableSubject
  readonly wide: boolean
  readonly noHeaders: boolean
  readonly showLabels: boolean
  readonly labelColumns: readonly string[]
  readonly withNamespace: boolean
  /** A prefix for names, such as `pod/`, when several types are printed. */
  readonly namePrefix?: string
}

interface RowMetadata {
  readonly namespace?: string
  readonly name?: string
  readonly uid?: string
  readonly labels?: Readonly<Record<string, string>>
  readonly creationTimestamp?: string
}

interface Column {
  readonly heading: string
  readonly description?: string
  readonly isName?: boolean
  /** The label that -L shows here. */
  readonly label?: string
}

/** Prints the server's Table as kubectl does. Rows printed in one call are aligned together. */
export class TablePrinter {
  readonly #options: TablePrintOptions
  readonly #writer = new TabWriter()
  #columns: NonNullable<Table['columnDefinitions']> = []
  #headerPrinted = false

  constructor(options: TablePrintOptions) {
    this.#options = options
  }

  /** Stores the column definitions, which a watch sends only once. */
  remember(table: Table): void {
    if (table.columnDefinitions?.length) this.#columns = table.columnDefinitions
  }

  /** Formats a Table's rows, preceded by the header on the first call. */
  print(table: Table, event?: string): Printed {
    const { subject, wide, noHeaders, showLabels, labelColumns, withNamespace, namePrefix } = this.#options
    this.remember(table)
    const nameIndex = this.#columns.findIndex(({ format }) => format === 'name')
    const shown = this.#columns.flatMap((column, index) => (wide || column.priority === 0 ? [index] : []))
    const columns: Column[] = [
      ...(event ? [{ heading: 'EVENT' }] : []),
      ...(withNamespace ? [{ heading: 'NAMESPACE' }] : []),
      ...shown.map((index) => {
        const { name, description } = this.#columns[index]!
        return { heading: name.toUpperCase(), description, isName: index === nameIndex }
      }),
      ...labelColumns.map((name) => ({ heading: labelHeader(name), label: name })),
      ...(showLabels ? [{ heading: 'LABELS' }] : []),
    ]
    const headings = columns.map(({ heading }) => heading)
    if (!noHeaders && !this.#headerPrinted) {
      this.#writer.row(headings, () =>
        columns.map(({ heading, description, label }) =>
          label === undefined
            ? columnMeaning(subject, heading, description)
            : columnMeaning(subject, '', `The value of the label ${label}.`),
        ),
      )
      this.#headerPrinted = true
    }
    let readers: (CellReader | undefined)[] | undefined
    const meaningsOf = (line: readonly string[], metadata: RowMetadata): CellMeaning[] => {
      readers ??= columns.map(({ heading, isName, label }) =>
        isName ? ownName(subject) : label === undefined ? cellReader(subject, heading, headings) : undefined,
      )
      return readers.map((read, index) => read?.(line[index]!, line, metadata))
    }
    for (const row of table.rows) {
      const metadata = ((row.object as { metadata?: RowMetadata } | undefined)?.metadata ?? {}) as RowMetadata
      const cells = shown.map((index) => cellText(row.cells[index], index === nameIndex ? namePrefix : undefined))
      const labels = metadata.labels ?? {}
      const line = [
        ...(event ? [event.padEnd('MODIFIED'.length)] : []),
        ...(withNamespace ? [metadata.namespace ?? ''] : []),
        ...cells,
        ...labelColumns.map((name) => labels[name] ?? ''),
        ...(showLabels ? [labelsText(labels)] : []),
      ]
      // A tab in a cell starts another column, so the cells no longer belong to their headings.
      if (line.some((cell) => cell.includes('\t'))) this.#writer.row(line.join('\t').split('\t'))
      else this.#writer.row(line, () => meaningsOf(line, metadata))
    }
    return this.#writer.print()
  }
}

function cellText(cell: unknown, prefix: string | undefined): string {
  const text = cell === null || cell === undefined ? '' : plainText(cell)
  const line = text.split(/[\f\n\r]/)[0]!
  return (prefix ?? '') + (line.length < text.length ? `${line}...` : line)
}

function labelHeader(name: string): string {
  return (name.split('/').at(-1) ?? name).toUpperCase()
}

function labelsText(labels: Readonly<Record<string, string>>): string {
  const keys = Object.keys(labels).sort()
  return keys.length === 0 ? '<none>' : keys.map((key) => `${key}=${labels[key]}`).join(',')
}

/** Formats an age like the server's AGE column, for tables that the client builds itself. */
export function ageText(timestamp: string | undefined, now: number): string {
  return timestamp ? shortHumanDuration(now - Date.parse(timestamp)) : '<unknown>'
}
