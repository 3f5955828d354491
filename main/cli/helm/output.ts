import { oneOf, text, type Helm } from './helm.ts'
import type { Release } from './release/release.ts'
import { withSource } from './release/manifests.ts'
import { formatTime, layouts } from './time.ts'
import { asJson, toYaml } from './values.ts'
import { escapeControls } from '../../kernel/terminal-text.ts'
import type { SpanMeaning } from '../../../preload/contract/terminal-marks.ts'
import { releaseMark } from '../../api/kinds/status-words.ts'
import { joined, toned, type Printed } from '../common/marks/printed.ts'
import { cellSpans, type CellMeaning } from '../common/tab-writer.ts'

export const outputFlag = text('output', 'output format: table, json or yaml', {
  short: 'o',
  default: 'table',
  ...oneOf('table', 'json', 'yaml'),
})

interface TableOptions {
  readonly widthMax?: number
  readonly hasHeadings?: boolean
  /** What the cells mean, by the index of their column. */
  readonly meanings?: Readonly<Record<number, (cell: string) => CellMeaning>>
}

export const statusMeaning = (status: string): SpanMeaning => toned(releaseMark(status))

/** Formats a table as Helm does: every cell is padded, and cells are separated by tabs. */
export function table(
  rows: readonly (readonly string[])[],
  { widthMax = Infinity, hasHeadings = true, meanings = {} }: TableOptions = {},
): Printed {
  const cells = rows.map((row) =>
    row.map(escapeControls).map((cell) => (cell.length > widthMax ? `${cell.slice(0, widthMax - 3)}...` : cell)),
  )
  const widths = cells[0]!.map((_, column) => cells.reduce((most, row) => Math.max(most, row[column]!.length), 0))
  const padded = cells.map((row) =>
    row.map((cell, column) => cell.padEnd(widths[column]!) + (column < row.length - 1 ? '\t' : '')),
  )
  const meaningsOf = (line: number): CellMeaning[] =>
    cells[line]!.map((cell, column) => (line === 0 && hasHeadings ? toned('muted') : meanings[column]?.(cell)))
  return [padded.map((row) => `${row.join('')}\n`).join(''), () => cellSpans(cells, padded, meaningsOf)]
}

/** Prints `data` for -o json or yaml, and the result of `asText` otherwise. */
export function printAs({ flags, streams }: Helm, data: unknown, asText: () => Printed | string): void {
  const format = flags.text('output')
  const printed = format === 'json' ? `${JSON.stringify(asJson(data))}\n` : format === 'yaml' ? toYaml(data) : asText()
  streams.out(...joined([printed]))
}

export function timeText(timestamp: string | undefined, layout: string = layouts.ansic): string {
  if (!timestamp) return '-'
  // The real Helm stores nanoseconds, which a Date would lose, so the fraction is formatted separately.
  const parts = layout.split('.999999999').map((part) => formatTime(Date.parse(timestamp), part))
  return parts.join(/\.\d+/.exec(timestamp)?.[0] ?? '')
}

export const hooksText = ({ hooks = [] }: Release): string =>
  hooks.map(({ path, manifest }) => withSource(path, manifest)).join('')

export interface StatusParts {
  readonly chart?: boolean
  readonly resources?: string
  /** The user-supplied and computed values, already formatted. */
  readonly values?: string
  readonly manifests?: boolean
  readonly hideNotes?: boolean
}

export function statusText(release: Release, parts: StatusParts = {}): string {
  const { info, chart, hooks = [] } = release
  const { name, version, appVersion = '' } = chart.metadata
  const tests = hooks.filter(({ events }) => events.includes('test'))
  const lines = [
    `NAME: ${release.name}`,
    `LAST DEPLOYED: ${timeText(info.last_deployed)}`,
    `NAMESPACE: ${release.namespace}`,
    `STATUS: ${info.status}`,
    `REVISION: ${release.version}`,
    parts.chart && `CHART: ${name}\nVERSION: ${version}\nAPP_VERSION: ${appVersion}`,
    `DESCRIPTION: ${info.description ?? ''}`,
    parts.resources && `RESOURCES:\n${parts.resources}`,
    tests.length === 0 && 'TEST SUITE: None',
    ...tests.map(
      ({ name: test, last_run: run }) =>
        run.started_at &&
        `TEST SUITE:     ${test}\nLast Started:   ${timeText(run.started_at)}\nLast Completed: ${timeText(run.completed_at)}\nPhase:          ${run.phase}`,
    ),
    parts.values,
    parts.manifests && `HOOKS:\n${hooksText(release)}MANIFEST:\n${release.manifest ?? ''}`,
    !parts.hideNotes && info.notes && `NOTES:\n${info.notes.trim()}`,
  ]
  return `${lines.filter(Boolean).join('\n')}\n`
}
