import type { Finding, RehearsalObject, RehearsedTarget } from '../../../../preload/contract/rehearsal.ts'
import { coverageOf, keyOfTarget, survivorsOf, targetIdOf, urlOf, type Coverage, type Gap } from '../input/coverage.ts'
import type { CheckedInput } from '../input/input.ts'
import { idOf, keyOfId, outlivesRelease, replicasOf } from '../input/objects.ts'
import { backendsOf, isRoute } from '../../../explain/objects/relations/routes.ts'
import { matchesUrl } from '../input/routes.ts'
import { waiverFor } from '../input/waivers.ts'
import { secondsOf } from './findings.ts'
import type { WorkloadResult } from './run-result.ts'

/** What became of each Service port and route, including those that only the previous release has. */
export function targetResults(
  input: CheckedInput,
  coverage: readonly Coverage[],
  results: readonly WorkloadResult[],
  findings: readonly Finding[],
): RehearsedTarget[] {
  const { from, namespace, scenarios, waivers } = input
  const before = from && scenarios.includes('upgrade') ? coverageOf(from, namespace) : []
  const current = new Set(coverage.map(keyOfTarget))
  const survivors = survivorsOf(before, coverage)
  const former = before
    .filter((old) => !current.has(keyOfTarget(old)))
    .map(
      (old): Coverage =>
        survivors.find((each) => keyOfTarget(each) === keyOfTarget(old)) ?? {
          ...old,
          gap: removalOf(old, coverage, input),
        },
    )
  return [...coverage, ...former].map((target): RehearsedTarget => {
    const [id, key, { gap }] = [targetIdOf(target), keyOfTarget(target), target]
    if (gap?.type === 'dead-end') return { ...id, status: 'finding', reason: gap.reason }
    const finding = findings.find((each) => each.kind !== 'downtime' && each.target && keyOfTarget(each.target) === key)
    if (finding) return { ...id, status: 'finding', reason: finding.cause }
    const measured = results.flatMap((result) => result.measured[key] ?? [])
    const servedBefore = survivors.some((each) => keyOfTarget(each) === key)
    if (gap?.type === 'unknown' || (gap?.type === 'no-replicas' && servedBefore && measured.length === 0)) {
      const waiver = waiverFor(waivers, { target: id })?.reason
      return { ...id, status: 'not-tested', reason: gap.reason, ...(waiver ? { waiver } : { blocksPass: true }) }
    }
    if (gap) return { ...id, status: gap.type === 'no-replicas' ? 'skipped' : 'not-tested', reason: gap.reason }
    if (measured.length > 0)
      return target.requests
        ? { ...id, status: 'measured', by: 'requests' }
        : { ...id, status: 'measured', by: 'endpoints', downtimeSeconds: secondsOf(Math.max(...measured)) }
    return results.some((result) => result.notTested && target.workloads.includes(result.key))
      ? { ...id, status: 'not-tested', reason: 'Its workload was not tested.' }
      : { ...id, status: 'skipped', reason: 'No scenario applies to its workload.' }
  })
}

/** Only the user knows whether clients still need a target that an upgrade takes from a running workload. */
function removalOf(old: Coverage, after: readonly Coverage[], { objects, from = [], namespace }: CheckedInput): Gap {
  const keyOf = (object: RehearsalObject): string => keyOfId(idOf(object, namespace))
  if (from.some((each) => keyOf(each) === keyOfId(old) && outlivesRelease(each)))
    return { type: 'out-of-scope', reason: 'It is no longer part of the release.' }
  const workload = objects.find(
    (each) => old.workloads.includes(keyOf(each)) && replicasOf(each, objects, namespace) > 0,
  )
  const isReplaced =
    old.kind === 'Service'
      ? after.some((each) => keyOfId(each) === keyOfId(old) && each.gap?.type === 'out-of-scope')
      : after.some((each) => urlOf(each) === urlOf(old)) ||
        objects
          .filter(isRoute)
          .flatMap((route) => backendsOf(route, namespace))
          .some((each) => each.service === old.backend?.service && matchesUrl(each, urlOf(old)))
  if (!workload || old.gap || old.isAuxiliary || isReplaced)
    return { type: 'out-of-scope', reason: 'The upgrade removes it.' }
  return {
    type: 'unknown',
    reason: `The upgrade removes it, but keeps ${workload.kind} ${workload.metadata.name}. If no client uses it, add a waiver.`,
  }
}
