import type {
  Finding,
  FindingCause,
  FindingKind,
  ObjectId,
  RehearsalCell,
  RunFigures,
  ScenarioName,
} from '../../../preload/contract/rehearsal.ts'
import type { WorkloadResult } from './run-result.ts'

/** One workload's result in one run. */
export interface SeedResult extends WorkloadResult {
  readonly seed: number
}

const sum = (results: readonly SeedResult[], field: 'requests' | 'lost' | 'unavoidable'): number =>
  results.reduce((total, result) => total + result[field], 0)

/** Not `toLocaleString`, which depends on the host's locale data. */
const grouped = (count: number): string => String(count).replace(/\B(?=(?:\d{3})+$)/g, ',')

export function kindsIn({ problems, lost }: WorkloadResult): FindingKind[] {
  const kinds = problems.map(({ kind }) => kind)
  // Replicas in one place are the cause of that run's losses.
  return lost > 0 && !kinds.includes('single-location') ? [...kinds, 'lost-requests'] : kinds
}

export function figuresOf(results: readonly SeedResult[], kind: FindingKind): RunFigures {
  return {
    runs: results.length,
    affectedRuns: results.filter((result) => kindsIn(result).includes(kind)).length,
    requests: sum(results, 'requests'),
    lost: sum(results, 'lost'),
  }
}

export function findingsOf(workload: ObjectId, scenario: ScenarioName, results: readonly SeedResult[]): Finding[] {
  return [...new Set(results.flatMap(kindsIn))].sort().map((kind) => {
    const affected = results.filter((result) => kindsIn(result).includes(kind))
    const first = affected[0]!
    const figures = figuresOf(results, kind)
    const problem = first.problems.find((each) => each.kind === kind)
    const causes = problem && kind !== 'single-location' ? [] : causesOf(affected)
    const hook = !problem && causes.some(isAtStop) ? first.unknownHook : undefined
    return {
      id: [workload.namespace, workload.kind.toLowerCase(), workload.name, scenario, kind]
        .join('.')
        .replace(/[^\w.-]/g, '_'),
      kind,
      workload,
      scenario,
      title: problem?.title ?? `Lost ${grouped(figures.lost)} of ${grouped(figures.requests)} requests`,
      cause: problem?.cause ?? explainLoss(scenario, causes[0]!, affected),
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

function explainLoss(scenario: ScenarioName, main: FindingCause, results: readonly SeedResult[]): string {
  return [
    ...(results.some(({ hadOutage }) => hadOutage) ? ['For a time, no replica was Ready.'] : []),
    `${grouped(main.count)} ${main.text}.`,
    ...(scenario === 'upgrade' && isAtStop(main) ? ["The previous release's spec decides how its pods stop."] : []),
  ].join(' ')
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
  const reason = notTested ?? skipped
  const started = results.find(({ startedAtMs }) => startedAtMs !== undefined)
  const replay =
    findings[0]?.replay ??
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
    runs: results.filter((result) => !result.notTested && !result.skipped).length,
    requests: sum(results, 'requests'),
    lost: sum(results, 'lost'),
    unavoidable: sum(results, 'unavoidable'),
    findings: findings.map(({ id }) => id),
    ...(replay && { replay }),
  }
}
