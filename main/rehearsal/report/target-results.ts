import type { Finding, RehearsedTarget } from '../../../preload/contract/rehearsal.ts'
import { coverageOf, keyOfTarget, survivorsOf, targetIdOf, type Coverage } from '../input/coverage.ts'
import type { CheckedInput } from '../input/input.ts'
import { waiverFor } from '../input/waivers.ts'
import { secondsOf } from './findings.ts'
import type { WorkloadResult } from './run-result.ts'

/** What became of each Service port and route, including those that only the previous release has. */
export function targetResults(
  { from, namespace, scenarios, waivers }: CheckedInput,
  coverage: readonly Coverage[],
  results: readonly WorkloadResult[],
  findings: readonly Finding[],
): RehearsedTarget[] {
  const before = from && scenarios.includes('upgrade') ? coverageOf(from, namespace) : []
  const current = new Set(coverage.map(keyOfTarget))
  const survivors = survivorsOf(before, coverage)
  const former = before
    .filter((old) => !current.has(keyOfTarget(old)))
    .map(
      (old): Coverage =>
        survivors.find((each) => keyOfTarget(each) === keyOfTarget(old)) ?? {
          ...old,
          gap: { type: 'out-of-scope', reason: 'The upgrade removes it.' },
        },
    )
  return [...coverage, ...former].map((target): RehearsedTarget => {
    const [id, key, { gap }] = [targetIdOf(target), keyOfTarget(target), target]
    if (gap?.type === 'dead-end') return { ...id, status: 'finding', reason: gap.reason }
    const finding = findings.find((each) => each.kind !== 'downtime' && each.target && keyOfTarget(each.target) === key)
    if (finding) return { ...id, status: 'finding', reason: finding.cause }
    if (gap?.type === 'unknown') {
      const waiver = waiverFor(waivers, { target: id })?.reason
      return { ...id, status: 'not-tested', reason: gap.reason, ...(waiver ? { waiver } : { blocksPass: true }) }
    }
    if (gap) return { ...id, status: gap.type === 'no-replicas' ? 'skipped' : 'not-tested', reason: gap.reason }
    const measured = results.flatMap((result) => result.measured[key] ?? [])
    if (measured.length > 0)
      return target.requests
        ? { ...id, status: 'measured', by: 'requests' }
        : { ...id, status: 'measured', by: 'endpoints', downtimeSeconds: secondsOf(Math.max(...measured)) }
    return results.some((result) => result.notTested && target.workloads.includes(result.key))
      ? { ...id, status: 'not-tested', reason: 'Its workload was not tested.' }
      : { ...id, status: 'skipped', reason: 'No scenario applies to its workload.' }
  })
}
