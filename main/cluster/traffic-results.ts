import type { TrafficFailure, TrafficQuery, TrafficResults } from '../../preload/contract/traffic.ts'
import { fixOf } from '../diagnosis/brief.ts'
import { createDiagnoser } from '../diagnosis/diagnose.ts'
import { lazy } from '../diagnosis/lazy.ts'
import { findProblems } from '../diagnosis/problems.ts'
import { isCallOf, problemOfTraffic } from '../diagnosis/traffic-problems.ts'
import { markedParts } from '../wording/marked-text.ts'
import type { Cluster } from './cluster.ts'
import { labSnapshot } from './lab-snapshot.ts'

/** Live traffic's results, in which a failure that still stands has its finding as its fix. */
export function trafficResults(cluster: Cluster, query: TrafficQuery): TrafficResults[] {
  const { calls } = cluster.observer.evidence.failing()
  const snapshot = labSnapshot(cluster)
  const diagnose = createDiagnoser(snapshot)
  const problems = lazy(() => findProblems(snapshot, diagnose))
  const advised = (failure: TrafficFailure): TrafficFailure => {
    const call = calls.find((each) => isCallOf(failure, each) && each.expiresAt >= snapshot.now())
    if (!call) return failure
    // A test's run may be too short for Problems to list its failures.
    const finding =
      problemOfTraffic(failure, problems())?.diagnosis ?? (failure.fix ? undefined : diagnose.ofCall(call))
    if (!finding) return failure
    const cause = markedParts(finding.cause).map(({ text }) => text)
    return { ...failure, fix: `${cause.join('')} ${fixOf(finding).purpose}.` }
  }
  return cluster.load
    .results(query)
    .map((each) => ({ ...each, summary: { ...each.summary, failures: each.summary.failures.map(advised) } }))
}
