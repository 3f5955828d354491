import type { TrafficFailure, TrafficQuery, TrafficResults } from '../../preload/contract/traffic.ts'
import { fixOf } from '../explain/diagnosis/brief.ts'
import { createDiagnoser } from '../explain/diagnosis/diagnose.ts'
import type { Diagnosis } from '../explain/diagnosis/diagnosis.ts'
import { findingsOf } from '../explain/diagnosis/findings.ts'
import { lazy } from '../explain/diagnosis/lazy.ts'
import { findProblems } from '../explain/diagnosis/problems.ts'
import { isCallOf, problemOfTraffic } from '../explain/diagnosis/traffic-problems.ts'
import { prose, unmarked } from '../text/marked-text.ts'
import type { Cluster } from './cluster.ts'
import { labSnapshot } from './lab-snapshot.ts'

/** Returns a function that gives the finding for a failure that still stands. Use it before the cluster runs on. */
export function trafficFindings(cluster: Cluster): (failure: TrafficFailure) => Diagnosis | undefined {
  const { calls } = cluster.observer.evidence.failing()
  const snapshot = labSnapshot(cluster)
  const diagnose = createDiagnoser(snapshot)
  const problems = lazy(() => findProblems(snapshot, diagnose))
  const { findingForCall } = findingsOf(snapshot, { diagnose })
  return (failure) => {
    const call = calls.find((each) => isCallOf(failure, each) && each.expiresAt >= snapshot.now())
    // A test's run may be too short for Problems to list its failures.
    return call && (problemOfTraffic(failure, problems())?.diagnosis ?? findingForCall(call))
  }
}

/** Live traffic's results, in which a failure that still stands has its finding as its fix. */
export function trafficResults(cluster: Cluster, query: TrafficQuery): TrafficResults[] {
  const findingOf = trafficFindings(cluster)
  const advised = (failure: TrafficFailure): TrafficFailure => {
    const finding = findingOf(failure)
    if (!finding) return failure
    return { ...failure, fix: unmarked(prose`${finding.cause} ${fixOf(finding).purpose}.`) }
  }
  return cluster.load
    .results(query)
    .map((each) => ({ ...each, summary: { ...each.summary, failures: each.summary.failures.map(advised) } }))
}
