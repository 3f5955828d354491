import type {
  Finding,
  FindingCause,
  FindingKind,
  ObjectId,
  RehearsalCell,
  RunFigures,
  ScenarioName,
  Severity,
} from '../../../../preload/contract/rehearsal.ts'
import type { ReferenceFinding } from './reference-findings.ts'
import type { Problem, WorkloadResult } from './run-result.ts'

/** One workload's result in one run. */
export interface SeedResult extends WorkloadResult {
  readonly seed: number
}

const sum = (results: readonly SeedResult[], field: 'requests' | 'lost' | 'unavoidable'): number =>
  results.reduce((total, result) => total + result[field], 0)

/** Not `toLocaleString`, which depends on the host's locale data. */
const grouped = (count: number): string => String(count).replace(/\B(?=(?:\d{3})+$)/g, ',')

/** A lasting outage explains only its own target's losses, so that its waiver cannot hide the others. */
const shareOf = <T extends WorkloadResult>(result: T, kind: FindingKind): T =>
  kind === 'lost-requests' || kind === 'downtime' ? { ...result, ...result.recovered } : result

export function kindsIn(result: WorkloadResult): FindingKind[] {
  const kinds = [...new Set(result.problems.map(({ kind }) => kind))]
  const others = kinds.filter((kind) => kind !== 'downtime')
  // It explains that run's losses.
  if (kinds.includes('single-location')) return others
  const { lost, problems } = result.recovered ?? result
  if (lost > 0) return [...others, 'lost-requests']
  return problems.some(({ kind }) => kind === 'downtime') ? kinds : others
}

export const secondsOf = (durationMs: number): number => Math.round(durationMs / 100) / 10

export const hadOutage = (result: WorkloadResult): boolean =>
  (result.hadOutage === true && result.lost > 0) ||
  result.causes.some(({ cause }) => cause === 'no-endpoints') ||
  result.problems.some(({ kind }) => kind === 'downtime')

function severityOf(kind: FindingKind, affected: readonly SeedResult[]): Severity {
  if (kind === 'lost-requests') return affected.some(hadOutage) ? 'major' : 'minor'
  return kind === 'downtime' || kind === 'single-location' ? 'major' : 'critical'
}

const findingId = ({ namespace, kind, name }: ObjectId, ...parts: string[]): string =>
  [namespace, kind.toLowerCase(), name, ...parts].join('.').replace(/[^\w.-]/g, '_')

/** Its id has no scenario, since it is the same in all of them. `results` are those of the one that replays it. */
export function findingOfReference(
  workload: ObjectId,
  { detail, ...finding }: ReferenceFinding,
  scenario: ScenarioName,
  results: readonly SeedResult[],
): Finding {
  const { seed, startedAtMs = 1 } = results[0]!
  return {
    id: findingId(workload, finding.kind, detail.toLowerCase().replace(/[()]/g, '').replaceAll(' ', '-')),
    ...finding,
    workload,
    scenario,
    causes: [],
    ...{ runs: results.length, affectedRuns: results.length, requests: 0, lost: 0 },
    seeds: results.map((result) => result.seed),
    replay: { scenario, seed, pauseAtMs: justBefore(startedAtMs), text: finding.cause },
  }
}

export function figuresOf(results: readonly SeedResult[], kind: FindingKind): RunFigures {
  return {
    runs: results.length,
    affectedRuns: results.filter((result) => kindsIn(result).includes(kind)).length,
    requests: sum(results, 'requests'),
    lost: sum(
      results.map((result) => shareOf(result, kind)),
      'lost',
    ),
  }
}

export function findingsOf(workload: ObjectId, scenario: ScenarioName, results: readonly SeedResult[]): Finding[] {
  // Each target's lasting outage is a finding, so that a waiver for one cannot hide another.
  const nameOf = ({ kind, target }: Problem): string =>
    kind === 'lasting-outage' ? `${target!.kind.toLowerCase()}-${target!.name}` : ''
  const namesIn = ({ problems }: SeedResult, kind: FindingKind): string[] =>
    kind === 'lasting-outage' ? problems.map(nameOf).filter(Boolean) : ['']
  const found = [...new Set(results.flatMap(kindsIn))]
    .sort()
    .flatMap((kind) => [...new Set(results.flatMap((result) => namesIn(result, kind)))].map((name) => ({ kind, name })))
  return found.map(({ kind, name }) => {
    const affected = results
      .filter((result) => kindsIn(result).includes(kind) && namesIn(result, kind).includes(name))
      .map((result) => shareOf(result, kind))
    const first = affected[0]!
    const figures = { ...figuresOf(results, kind), affectedRuns: affected.length }
    const problem = first.problems.find((each) => each.kind === kind && nameOf(each) === name)
    const causes = problem && kind !== 'single-location' ? [] : causesOf(affected)
    const hook = !problem && causes.some(isAtStop) ? first.unknownHook : undefined
    return {
      id: findingId(workload, scenario, name ? `${kind}.${name}` : kind),
      kind,
      severity: severityOf(kind, affected),
      workload,
      ...(problem?.target && { target: problem.target }),
      scenario,
      title: problem?.title ?? `Lost ${grouped(figures.lost)} of ${grouped(figures.requests)} requests`,
      ...(problem ? { cause: problem.cause } : explainLoss(scenario, causes[0]!, affected)),
      causes,
      ...(hook !== undefined && { caveat: hookCaveat(hook) }),
      ...figures,
      seeds: affected.map(({ seed }) => seed),
      replay: {
        scenario,
        seed: first.seed,
        pauseAtMs: justBefore(problem?.atMs ?? first.firstLostAtMs!),
        text: problem?.cause ?? lossAhead(first),
      },
    }
  })
}

const isAtStop = ({ cause }: FindingCause): boolean => cause === 'exited' || cause === 'killed-in-flight'

const hookCaveat = (hook: string): string =>
  `This assumes that ${hook} in the preStop hook returns at once. If it waits, set the behaviour on SIGTERM to "serve".`

function lossAhead(result: SeedResult): string {
  const { count, text } = causesOf([result])[0]!
  const loss = `This run loses ${grouped(result.lost)} of ${grouped(result.requests)}`
  return `A request is about to fail. ${loss}, ${count === result.lost ? 'all' : `among them ${grouped(count)}`} ${text}.`
}

function explainLoss(
  scenario: ScenarioName,
  main: FindingCause,
  results: readonly SeedResult[],
): Pick<Finding, 'cause' | 'circumstances'> {
  const before = results.some((result) => result.hadOutage) ? ['For a time, no replica was Ready.'] : []
  const after =
    scenario === 'upgrade' && isAtStop(main) ? ["The previous release's spec decides how its pods stop."] : []
  return {
    cause: [...before, `${grouped(main.count)} ${main.text}.`, ...after].join(' '),
    circumstances: [...before, ...after].join(' '),
  }
}

const justBefore = (timeMs: number): number => Math.ceil(timeMs) - 1

function causesOf(results: readonly SeedResult[]): FindingCause[] {
  const causes = new Map<string, FindingCause>()
  for (const each of results.flatMap((result) => result.causes)) {
    const known = causes.get(each.cause)
    causes.set(each.cause, known ? { ...known, count: known.count + each.count } : each)
  }
  return [...causes.values()].sort((a, b) => b.count - a.count)
}

/** A cell is clear only if every run tested the workload. */
export function cellOf(
  workload: ObjectId,
  scenario: ScenarioName,
  results: readonly SeedResult[],
  findings: readonly Finding[],
): RehearsalCell {
  const notTested = results.find((result) => result.notTested)?.notTested
  const skipped = results.every((result) => result.skipped) ? results[0]?.skipped : undefined
  const downtimes = results.flatMap(({ downtimeMs }) => downtimeMs ?? [])
  const reason = notTested ?? skipped
  const started = results.find(({ startedAtMs }) => startedAtMs !== undefined)
  const replay =
    findings.find((finding) => finding.scenario === scenario)?.replay ??
    (started && {
      scenario,
      seed: started.seed,
      pauseAtMs: justBefore(started.startedAtMs!),
      text: 'The scenario is about to start.',
    })
  return {
    workload,
    scenario,
    status: findings.length > 0 ? 'findings' : notTested ? 'not-tested' : skipped ? 'skipped' : 'clear',
    ...(reason !== undefined && { reason }),
    ...(notTested !== undefined && findings.length > 0 && { notTested: true }),
    runs: results.filter((result) => !result.notTested && !result.skipped).length,
    requests: sum(results, 'requests'),
    lost: sum(results, 'lost'),
    unavoidable: sum(results, 'unavoidable'),
    ...(downtimes.length > 0 && { downtimeSeconds: secondsOf(Math.max(...downtimes)) }),
    findings: findings.map(({ id }) => id),
    ...(replay && { replay }),
  }
}
