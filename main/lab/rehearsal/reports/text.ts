import {
  scenarioTitles,
  type AppAssumptions,
  type Finding,
  type FindingKind,
  type ObjectId,
  type ObjectPatch,
  type RehearsalCell,
  type RunFigures,
} from '../../../../preload/contract/rehearsal.ts'
import { formatYaml } from '../../../api/machinery/codec/yaml-format.ts'
import { defaultRelease } from '../../../api/machinery/releases.ts'
import { keyOfId } from '../../../rehearsal/input/objects.ts'
import { escapeInvisible, printable } from './printable.ts'
import type { PublishedReport } from './report.ts'

const marks: Readonly<Record<FindingKind, string>> = {
  'lost-requests': 'lost',
  'drain-blocked': 'blocked',
  'rollout-stuck': 'stuck',
  unschedulable: 'pending',
  'single-location': 'one place',
}

/** The host's locale must not change the report. */
const figure = (count: number): string => String(count).replace(/\B(?=(\d{3})+$)/g, ',')
const counted = (count: number, noun: string): string => `${figure(count)} ${noun}${count === 1 ? '' : 's'}`
const indented = (lines: readonly string[], by = '  '): string[] => lines.map((line) => line && by + line)
const section = (title: string, lines: readonly string[]): string[] =>
  lines.length > 0 ? ['', title, ...indented(lines)] : []

export const workloadName = ({ kind, namespace, name }: ObjectId): string => `${kind} ${namespace}/${name}`

/** The report for a terminal or a CI log. */
export function textReport(report: PublishedReport): string {
  const shownFixes = new Map<string, number>()
  return printable([
    `Rehearsed ${counted(report.workloads.length, 'workload')} in ${counted(report.scenarios.length, 'scenario')}, ` +
      `on ${seedsText(report.seeds)}.`,
    '',
    ...grid(report),
    ...section('Refused by the API server', report.errors),
    ...report.findings.flatMap((finding, index) => {
      const patches = JSON.stringify(finding.fix?.patches)
      const earlier = shownFixes.get(patches)
      if (finding.fix && !earlier) shownFixes.set(patches, index + 1)
      const source = report.workloads.find((each) => keyOfId(each) === keyOfId(finding.workload))?.source
      const place = `${workloadName(finding.workload)}${source ? ` (${source})` : ''}`
      const title = `Finding ${index + 1}: ${place}, ${scenarioTitles[finding.scenario].toLowerCase()}`
      return section(title, findingLines(finding, earlier))
    }),
    ...section('Not tested', reasons(report, 'not-tested')),
    ...contextLines(report),
    '',
    verdict(report),
  ])
}

/** What the results rest on, and what they leave out. */
export function contextLines(report: PublishedReport): string[] {
  const silent = report.workloads.filter(({ targets, notTested }) => targets.length === 0 && !notTested)
  return [
    ...section('Does not apply', reasons(report, 'skipped')),
    ...section(
      'No HTTP traffic, so only drains, rollouts and placement were tested',
      silent.map((each) => workloadName(each)),
    ),
    ...section(
      'Left out of the input',
      report.omitted.map(({ object, source, reason }) => `${object} (${source}): ${reason}`),
    ),
    ...section(
      'Measured losses that no manifest can prevent (not findings)',
      report.cells
        .filter(({ unavoidable }) => unavoidable > 0)
        .map(
          ({ workload, scenario, unavoidable, requests }) =>
            `${workloadName(workload)}, ${scenarioTitles[scenario].toLowerCase()}: ` +
            `${figure(unavoidable)} of ${counted(requests, 'request')}`,
        ),
    ),
    ...section('Assumptions', assumptionLines(report)),
    ...section(
      'Not simulated',
      report.notes.map(({ feature, instead }) => `${feature}: ${instead}`),
    ),
  ]
}

function seedsText(seeds: readonly number[]): string {
  if (seeds.length === 1) return `seed ${seeds[0]}`
  const isRange = seeds.length > 2 && seeds.at(-1)! - seeds[0]! === seeds.length - 1
  return `seeds ${isRange ? `${seeds[0]} to ${seeds.at(-1)}` : seeds.join(', ')}`
}

function grid({ workloads, scenarios, cells, findings }: PublishedReport): string[] {
  const hasNamespaces = new Set(workloads.map(({ namespace }) => namespace)).size > 1
  const mark = (cell: RehearsalCell | undefined): string => {
    if (!cell || cell.status === 'skipped') return 'n/a'
    if (cell.status === 'clear') return cell.unavoidable > 0 ? 'measured loss' : 'passed'
    if (cell.status === 'not-tested') return 'NOT TESTED'
    const [first, ...more] = findings.filter(({ id }) => cell.findings.includes(id))
    const text = first!.kind === 'lost-requests' ? `${figure(first!.lost)} lost` : marks[first!.kind]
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

/** `earlier` is the number of a finding that has already shown the same patches. */
export function findingLines(finding: Finding, earlier?: number): string[] {
  const { title, affectedRuns, runs, seeds, cause, causes, caveat, fix } = finding
  const [main, ...others] = causes
  const lines = [
    `${title}, in ${affectedRuns} of ${counted(runs, 'run')} (${seedsText(seeds)}).`,
    main && finding.kind === 'lost-requests'
      ? `Cause, for ${counted(main.count, 'request')}: ${main.text}`
      : `Cause: ${cause}`,
    ...indented(main?.trace ?? []),
    ...others.map(({ count, text }) => `Also, for ${counted(count, 'request')}: ${text}`),
    ...(caveat ? [caveat] : []),
  ]
  if (!fix) return lines
  const result = ({ affectedRuns, runs, lost }: RunFigures): string =>
    `${affectedRuns} of ${counted(runs, 'run')}${finding.kind === 'lost-requests' ? `, ${figure(lost)} lost` : ''}`
  return [
    ...lines,
    `Fix: ${fix.title}${earlier ? ` (the patch of finding ${earlier})` : ''}.`,
    `Run again with it: ${result(fix.after)}; without it: ${result(fix.before)}.`,
    ...(earlier ? [] : ['', ...indented(fix.patches.flatMap(patchLines))]),
  ]
}

/** A patch names its target, so that both `kubectl patch --patch-file` and a kustomization's `patches` take it. */
function patchLines({ action, target, body }: ObjectPatch, index: number): string[] {
  const { apiVersion, kind, name } = target
  const object = { apiVersion, kind, ...body, metadata: { name, ...(body.metadata as object | undefined) } }
  return [
    ...(index > 0 ? ['---'] : []),
    `# ${action === 'create' ? 'New object' : 'Strategic merge patch'}`,
    ...formatYaml(object).trimEnd().split('\n'),
  ]
}

/** One line for each workload and reason. */
function reasons({ cells, scenarios }: PublishedReport, status: RehearsalCell['status']): string[] {
  const groups = new Map<string, RehearsalCell[]>()
  for (const cell of cells.filter((each) => each.status === status)) {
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

function verdict({ findings, cells, errors }: PublishedReport): string {
  const untested = cells.filter(({ status }) => status === 'not-tested').length
  const parts = [
    findings.length > 0 ? counted(findings.length, 'finding') : 'no findings',
    ...(untested > 0 ? [`${untested} of ${counted(cells.length, 'check')} not tested`] : []),
    ...(errors.length > 0 ? [`${counted(errors.length, 'object')} refused`] : []),
  ]
  const isIncomplete = findings.length === 0 && parts.length > 1
  return `Result: ${isIncomplete ? `could not test (${parts.slice(1).join(', ')})` : parts.join(', ')}.`
}
