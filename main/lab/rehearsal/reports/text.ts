import {
  scenarioTitles,
  targetResultText,
  type AppAssumptions,
  type FindingKind,
  type RehearsalCell,
  type RehearsedTarget,
} from '../../../../preload/contract/rehearsal.ts'
import { acceptedLossOf, counted, figure, isUntested } from '../../../../preload/contract/rehearsal-summary.ts'
import { defaultRelease } from '../../../api/machinery/releases.ts'
import { keyOfId } from '../../../experiments/rehearsal/input/objects.ts'
import { waiverSelectors } from '../../../experiments/rehearsal/input/waivers.ts'
import { findingSections } from './finding-text.ts'
import { escapeInvisible, printable } from './printable.ts'
import type { PublishedReport } from './report.ts'
import { resultLine, summaryLines } from './summary-text.ts'
import { section, seedsText, workloadName } from './wording.ts'

const marks: Readonly<Record<FindingKind, string>> = {
  'lasting-outage': 'outage',
  'no-backend': 'no backend',
  'missing-object': 'missing',
  'undeclared-port': 'port',
  'port-conflict': 'conflict',
  downtime: 'down',
  'lost-requests': 'lost',
  'drain-blocked': 'blocked',
  'rollout-stuck': 'stuck',
  unschedulable: 'pending',
  'single-location': 'one place',
}

/** The report for a terminal or a CI log. */
export function textReport(report: PublishedReport): string {
  return printable([
    `Rehearsed ${counted(report.workloads.length, 'workload')} in ${counted(report.scenarios.length, 'scenario')}, ` +
      `on ${seedsText(report.seeds)}.`,
    ...summaryLines(report),
    '',
    ...grid(report),
    ...section('Refused by the API server', report.errors),
    ...findingSections(report),
    ...section('Not tested', [
      ...reasons(report, 'not-tested'),
      ...(report.unfinishedJobs ?? []).map((job) => `${workloadName(job)}: ${job.reason}`),
    ]),
    ...contextLines(report),
    '',
    resultLine(report),
  ])
}

export const targetLine = (target: RehearsedTarget): string =>
  `${workloadName(target)}${target.part && `, ${target.part}`}: ${targetResultText(target)}`

/** What the results rest on, and what they leave out. */
export function contextLines(report: PublishedReport): string[] {
  const silent = report.workloads.filter((workload) => {
    const ran = report.cells.filter((cell) => cell.runs > 0 && keyOfId(cell.workload) === keyOfId(workload))
    return (
      ran.length > 0 && ran.every(({ requests, downtimeSeconds }) => requests === 0 && downtimeSeconds === undefined)
    )
  })
  return [
    ...section('Service ports and routes', report.targets.map(targetLine)),
    ...section(
      'Waivers',
      report.waivers.map((waiver) => {
        const scope = waiverSelectors.flatMap((field) => (waiver[field] ? `${field} ${waiver[field]}` : [])).join(', ')
        return `${scope} (matches ${waiver.matches || 'nothing'}): ${waiver.reason}`
      }),
    ),
    ...section('Does not apply', reasons(report, 'skipped')),
    ...section(
      'No Service was measured, so only drains, rollouts and placement were tested',
      silent.map((each) => workloadName(each)),
    ),
    ...section(
      'Left out of the input',
      report.omitted.map(({ object, source, reason }) => `${object} (${source}): ${reason}`),
    ),
    ...section(
      'Measured losses that no manifest can prevent (not findings)',
      report.cells.flatMap((cell) => {
        const loss = acceptedLossOf(cell, report)
        return loss ? `${workloadName(cell.workload)}, ${scenarioTitles[cell.scenario].toLowerCase()}: ${loss}` : []
      }),
    ),
    ...section('Assumptions', assumptionLines(report)),
    ...section(
      'Not simulated',
      report.notes.map(({ feature, instead }) => `${feature}: ${instead}`),
    ),
  ]
}

function grid({ workloads, scenarios, cells, findings }: PublishedReport): string[] {
  const hasNamespaces = new Set(workloads.map(({ namespace }) => namespace)).size > 1
  const mark = (cell: RehearsalCell | undefined): string => {
    if (!cell || cell.status === 'skipped') return 'n/a'
    if (cell.status === 'clear') return cell.unavoidable > 0 || cell.downtimeSeconds ? 'measured loss' : 'passed'
    if (cell.status === 'not-tested') return 'NOT TESTED'
    const [first, ...more] = findings.filter(({ id, waiver }) => !waiver && cell.findings.includes(id))
    if (!first) return 'waived'
    const text = first.kind === 'lost-requests' ? `${figure(first.lost)} lost` : marks[first.kind]
    return `${text.toUpperCase()}${more.length > 0 ? ` +${more.length}` : ''}`
  }
  const rows = [
    ['Workload', ...scenarios.map((scenario) => scenarioTitles[scenario])],
    ...workloads.map((workload) => [
      escapeInvisible(hasNamespaces ? keyOfId(workload) : `${workload.kind}/${workload.name}`),
      ...scenarios.map((scenario) =>
        mark(cells.find((cell) => cell.scenario === scenario && keyOfId(cell.workload) === keyOfId(workload))),
      ),
    ]),
  ]
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)) + 2)
  return rows.map((row) =>
    row
      .map((text, column) => text.padEnd(widths[column]!))
      .join('')
      .trimEnd(),
  )
}

/** One line for each workload and reason. */
function reasons({ cells, scenarios }: PublishedReport, status: RehearsalCell['status']): string[] {
  const groups = new Map<string, RehearsalCell[]>()
  for (const cell of cells.filter((each) => (status === 'not-tested' ? isUntested(each) : each.status === status))) {
    const key = `${keyOfId(cell.workload)}\n${cell.reason}`
    groups.set(key, [...(groups.get(key) ?? []), cell])
  }
  return [...groups.values()].map((group) => {
    const names = group.map(({ scenario }) => `, ${scenarioTitles[scenario].toLowerCase()}`)
    return `${workloadName(group[0]!.workload)}${group.length < scenarios.length ? names.join('') : ''}: ${group[0]!.reason}`
  })
}

function appText({ startupSeconds, requestSeconds, sigterm, shutdownSeconds }: AppAssumptions): string {
  const onSigterm = {
    exit: 'exits at once',
    finish: 'stops listening and finishes its requests',
    serve: `serves for another ${shutdownSeconds} s`,
    ignore: 'serves until it is killed',
  }[sigterm]
  return `listens after ${startupSeconds} s, takes ${requestSeconds} s for a request, and on SIGTERM ${onSigterm}.`
}

function assumptionLines({ assumptions, workloads, cluster, assumed }: PublishedReport): string[] {
  const { min, max } = assumptions.propagationSeconds
  const exceptions = workloads.filter((each) => appText(each.assumptions) !== appText(assumptions))
  return [
    'Your images did not run: placeholders stood in for them.',
    ...exceptions.map((each) => `${workloadName(each)} ${appText(each.assumptions)}`),
    ...(exceptions.length < workloads.length
      ? [`Each ${exceptions.length > 0 ? 'other ' : ''}application ${appText(assumptions)}`]
      : []),
    `An endpoint change reaches the proxies after ${min === max ? min : `${min} to ${max}`} s.`,
    `Kubernetes ${cluster.kubernetesVersion?.replace(/^v/, '') ?? defaultRelease} runs on ` +
      `${counted(cluster.nodes, 'worker')} in ${counted(cluster.zones, 'zone')}, ` +
      `each with ${counted(cluster.cpu, 'CPU')} and ${cluster.memoryGiB} GiB.`,
    ...assumed,
  ]
}
