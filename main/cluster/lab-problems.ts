import { apiOutageOf } from '../explain/diagnosis/api-outage.ts'
import type { Finding } from '../explain/diagnosis/diagnosis.ts'
import { problemList, type ProblemList, type ProblemsBridge } from '../explain/problems/problem-list.ts'
import { reportOf, type Report } from '../explain/problems/report.ts'
import type { Snapshot } from '../explain/diagnosis/snapshot.ts'
import { faultOf } from '../explain/observer/health/faults/fault.ts'
import { Survey } from '../explain/observer/health/survey.ts'
import type { Cluster } from './cluster.ts'
import { labSnapshot } from './lab-snapshot.ts'
import { observedCluster } from './observed-cluster.ts'

/** What the window learns from `/readyz`. */
function outageOf(survey: Survey, snapshot: Snapshot): Finding | undefined {
  const faults = survey.instances['api-server'].map((server) => faultOf(survey.verdictOf(server)))
  if (faults.length === 0 || !faults.every((each) => each?.state === 'down' || each?.lacksStorage)) return undefined
  return { ...apiOutageOf(faults.some((each) => each?.lacksStorage) ? '[-]etcd failed' : '', snapshot), evidence: [] }
}

/** Sends no request, so it also answers while the clock is paused. */
export function labReport(
  cluster: Cluster,
  expectedDenials: readonly string[] = [],
): { readonly report: Report; readonly snapshot: Snapshot; readonly isRead: boolean } {
  const survey = new Survey(observedCluster(cluster))
  const { problems } = survey.view()
  const snapshot = labSnapshot(cluster, {
    componentProblems: () => problems,
    isExpected: (denial) => expectedDenials.includes(denial),
  })
  const outage = outageOf(survey, snapshot)
  return { report: reportOf(snapshot, outage), snapshot, isRead: !outage && snapshot.list('Namespace').length > 0 }
}

/** Null if the namespace does not exist. */
export function listProblems(
  cluster: Cluster,
  { expectedDenials, ...options }: Parameters<ProblemsBridge['call']>[1],
): ProblemList | null {
  const { report, snapshot, isRead } = labReport(cluster, expectedDenials)
  if (observedCluster(cluster).isStarting()) {
    const gap = { plural: 'objects', message: 'the lab is starting', isFailure: true }
    return problemList({ ...report, others: [], problems: [] }, options, [gap])
  }
  if (isRead && options.namespace && snapshot.lacks('Namespace', options.namespace)) return null
  const gaps = isRead ? [] : [{ plural: 'objects', message: 'no API server is serving', isFailure: true }]
  return problemList(report, options, gaps)
}
