import { scenarioTitles, type RehearsalCell } from '../../../../preload/contract/rehearsal.ts'
import { acceptedLossOf, isUntested } from '../../../../preload/contract/rehearsal-summary.ts'
import { keyOfId } from '../../../experiments/rehearsal/input/objects.ts'
import { fails } from '../../../experiments/rehearsal/report/ranking.ts'
import { findingLines } from './finding-text.ts'
import { escapeInvisible } from './printable.ts'
import type { PublishedReport } from './report.ts'
import { summaryLines } from './summary-text.ts'
import { contextLines, targetLine } from './text.ts'
import { workloadName } from './wording.ts'

interface Case {
  readonly name: string
  readonly result?: {
    readonly element: 'failure' | 'error' | 'skipped'
    readonly type: string
    readonly message: string
    readonly lines: readonly string[]
  }
  readonly output?: string | undefined
}

interface Suite {
  readonly name: string
  readonly cases: readonly Case[]
  readonly output?: readonly string[]
}

const entities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' }
const escaped = (text: string): string => escapeInvisible(text).replace(/[&<>"]/g, (found) => entities[found]!)
const body = (lines: readonly string[]): string => lines.map(escaped).join('\n')

/** One suite for each workload, and one case for each scenario. A scenario that was not tested is an error. */
export function junitReport(report: PublishedReport): string {
  const output = [...summaryLines(report), ...contextLines(report)]
  const errors = [...report.errors, ...report.targets.filter(({ blocksPass }) => blocksPass).map(targetLine)]
  return document([
    ...(errors.length > 0 ? [inputSuite(errors)] : []),
    ...report.workloads.map((workload, index) => ({
      name: workloadName(workload),
      cases: report.cells
        .filter((cell) => keyOfId(cell.workload) === keyOfId(workload))
        .map((cell) => {
          const loss = acceptedLossOf(cell, report)
          return { ...caseOf(cell, report), output: loss && `Accepted loss, which no manifest can prevent: ${loss}.` }
        }),
      ...(index === 0 && { output }),
    })),
  ])
}

/** For input that could not be rehearsed at all. */
export const junitFailure = (errors: readonly string[]): string => document([inputSuite(errors)])

const inputSuite = (lines: readonly string[]): Suite => ({
  name: 'Input',
  cases: [{ name: 'Manifests', result: { element: 'error', type: 'invalid-input', message: lines[0]!, lines } }],
})

function caseOf(cell: RehearsalCell, report: PublishedReport): Case {
  const { scenario, status, reason = '' } = cell
  const name = scenarioTitles[scenario]
  if (status === 'clear') return { name }
  const all = report.findings.filter(({ id }) => cell.findings.includes(id))
  const findings = all.filter((finding) => fails(finding, report.failOn))
  if (findings.length === 0) {
    if (isUntested(cell)) return { name, result: { element: 'error', type: 'not-tested', message: reason, lines: [] } }
    const accepted = all.map(
      ({ title, waiver }) => `${title} (${waiver ? `waived: ${waiver}` : `below ${report.failOn}`})`,
    )
    return { name, result: { element: 'skipped', type: status, message: accepted.join('; ') || reason, lines: [] } }
  }
  const message = findings.map(({ title }) => title).join('; ')
  const lines = findings.flatMap((finding) => [...findingLines(finding), ''])
  return { name, result: { element: 'failure', type: findings[0]!.kind, message, lines } }
}

function caseLines(suite: string, { name, result, output }: Case): string[] {
  const start = `    <testcase classname="${escaped(suite)}" name="${name}"`
  const children: string[] = []
  if (result) {
    const { element, type, message, lines } = result
    children.push(`      <${element} type="${type}" message="${escaped(message)}">${body(lines)}</${element}>`)
  }
  if (output) children.push(`      <system-out>${escaped(output)}</system-out>`)
  return children.length > 0 ? [`${start}>`, ...children, '    </testcase>'] : [`${start}/>`]
}

function document(suites: readonly Suite[]): string {
  const count = (cases: readonly Case[], element: string): number =>
    cases.filter(({ result }) => result?.element === element).length
  const totals = (cases: readonly Case[]): string =>
    `tests="${cases.length}" failures="${count(cases, 'failure')}" errors="${count(cases, 'error')}"`
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="orrery rehearse" ${totals(suites.flatMap(({ cases }) => cases))}>`,
    ...suites.flatMap(({ name: suite, cases, output }) => [
      `  <testsuite name="${escaped(suite)}" ${totals(cases)} skipped="${count(cases, 'skipped')}">`,
      ...cases.flatMap((each) => caseLines(suite, each)),
      ...(output ? [`    <system-out>${body(output)}</system-out>`] : []),
      '  </testsuite>',
    ]),
    '</testsuites>\n',
  ].join('\n')
}
