import { capitalized } from '../../../../preload/contract/letter-case.ts'
import type { FindingKind, RehearsalFix, ScenarioName } from '../../../../preload/contract/rehearsal.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import type { CheckedInput } from '../input/input.ts'
import { idOf, isWorkload, keyOfId } from '../input/objects.ts'
import { groupsOf, workloadsOf } from '../input/workloads.ts'
import { figuresOf, kindsIn, type SeedResult } from './findings.ts'
import { combined, patched } from './patches.ts'
import { remediesFor, type Remedy } from './remedies.ts'

/** The results of a scenario on every seed, by workload key. */
export type ScenarioResults = ReadonlyMap<string, readonly SeedResult[]>

/** A workload's results with some fixes applied. */
export interface Trial {
  readonly remedies: readonly Remedy[]
  readonly results: readonly SeedResult[]
}

/** One fix can uncover the next fault, as a relaxed budget uncovers a single replica. */
const roundsMax = 4

/**
 * Runs a scenario again with the fixes that its results suggest, and again with those that the new results suggest.
 * All workloads try theirs in the same runs. Returns each workload's trials, starting with the original.
 */
export async function searchFixes(
  input: CheckedInput,
  scenario: ScenarioName,
  original: ScenarioResults,
  runAll: (input: CheckedInput) => Promise<ScenarioResults>,
): Promise<Map<string, Trial[]>> {
  const { namespace } = input
  const trials = new Map([...original].map(([key, results]): [string, Trial[]] => [key, [{ remedies: [], results }]]))
  const withFixes = (remedies: readonly Remedy[]): CheckedInput => ({
    ...input,
    objects: patched(input.objects, namespace, combined(remedies.flatMap(({ patches }) => patches))),
  })
  const workloads = workloadsOf(input.objects, namespace)
  const groups = groupsOf(workloads)
  const hasAffinity = workloads.some(({ spec }) => spec.affinity?.podAffinity)
  for (let round = 0; round < roundsMax; round++) {
    const next = new Map<string, readonly Remedy[]>()
    for (const [key, tried] of trials) {
      const { remedies, results } = tried.at(-1)!
      if (tried.length <= round || results.every((result) => kindsIn(result).length === 0)) continue
      const current = withFixes(remedies)
      const workload = workloadsOf(current.objects, namespace).find((each) => each.key === key)!
      const added = remediesFor(current, workload, scenario, results).filter(
        ({ title }) => !remedies.some((each) => each.title === title),
      )
      if (added.length > 0) next.set(key, [...remedies, ...added])
    }
    if (next.size === 0) break
    const fixed = withFixes([...next.values()].flat())
    // Workloads that have nothing to try would only take time.
    const needed = new Set(
      groups
        .filter((group) => group.some(({ key }) => next.has(key)))
        .flat()
        .map(({ key }) => key),
    )
    const isIdle = (key: string): boolean => !hasAffinity && original.has(key) && !needed.has(key)
    const without = (objects: CheckedInput['objects']): CheckedInput['objects'] =>
      objects.filter((object) => !isWorkload(object) || !isIdle(keyOfId(idOf(object, namespace))))
    const results = await runAll({
      ...fixed,
      objects: without(fixed.objects),
      ...(input.from && { from: without(input.from) }),
    })
    for (const [key, remedies] of next) trials.get(key)!.push({ remedies, results: results.get(key)! })
  }
  return trials
}

/** The trial that helped most with a finding, if any did. */
export function bestFix(trials: readonly Trial[], kind: FindingKind): RehearsalFix | undefined {
  const [original, ...others] = trials as [Trial, ...Trial[]]
  const before = figuresOf(original.results, kind)
  const known = new Set(original.results.flatMap(kindsIn))
  const helped = others.filter(({ results }) => {
    const after = figuresOf(results, kind)
    // Lost requests that a blocked drain or rollout used to hide are a better result than that was.
    const isNew = (each: FindingKind): boolean => !known.has(each) && each !== 'lost-requests' && each !== 'downtime'
    if (results.some((result) => result.notTested || result.skipped || kindsIn(result).some(isNew))) return false
    // A small difference may be chance.
    return kind === 'lost-requests' ? after.lost <= before.lost / 2 : after.affectedRuns <= before.affectedRuns / 2
  })
  const rank = ({ results }: Trial): number[] => {
    const { affectedRuns, lost } = figuresOf(results, kind)
    return [affectedRuns, results.flatMap(kindsIn).length, lost]
  }
  const [best] = helped.sort(
    (a, b) =>
      rank(a)
        .map((value, index) => value - rank(b)[index]!)
        .find(Boolean) ?? 0,
  )
  if (!best) return undefined
  const titles = best.remedies.map(({ title, added }, at, all) => (added && all[at - 1]?.added ? added : title))
  const risks = best.remedies.flatMap(({ risk }) => risk ?? [])
  return {
    title: capitalized(proseList(titles, Infinity)),
    patches: combined(best.remedies.flatMap(({ patches }) => patches)),
    before,
    after: figuresOf(best.results, kind),
    ...(risks.length > 0 && { risks }),
  }
}
