import type { LabEvidence } from '../../preload/contract/evidence.ts'
import type { RouteState } from '../../preload/contract/routing.ts'
import { enteredCalls } from '../explain/observer/evidence/traced-calls.ts'
import type { CallTrace } from '../kernel/network/call-trace.ts'
import { lazy } from '../explain/diagnosis/lazy.ts'
import { snapshotOfCache } from '../explain/diagnosis/read/from-cache.ts'
import type { Snapshot, Sources } from '../explain/diagnosis/snapshot.ts'
import { isCausedBy } from '../explain/observer/history/command-log.ts'
import { Survey } from '../explain/observer/health/survey.ts'
import type { Snapshots } from '../explain/story/outcome/findings.ts'
import { pastObjects } from '../explain/observer/timeline/past-objects.ts'
import { versionReader } from '../explain/story/past-versions.ts'
import { maskOf } from '../explain/diagnosis/secret-masking.ts'
import type { FileSources } from '../explain/observer/container-files/files-reader.ts'
import type { Cluster } from './cluster.ts'
import { observedCluster } from './observed-cluster.ts'

/**
 * Everything that a lab's window knows, without a request or a kernel event. Each part is read on first use, so use
 * the snapshot before the cluster runs on.
 */
export function labSnapshot(cluster: Cluster, sources: Partial<Sources> = {}): Snapshot {
  const { load, observer, kernel } = cluster
  return snapshotOfCache(load.objects, kernel.now(), {
    routes: lazy(() => load.routing().routes),
    componentProblems: lazy(() => new Survey(observedCluster(cluster)).view().problems),
    waits: lazy(() => cluster.debugger.state().waits),
    evidence: lazy(() => observer.evidence.view()),
    seenCalls: lazy(() => observer.evidence.seenCalls()),
    writes: lazy(() => observer.log.writes.list()),
    lab: lazy(() => cluster.images.state()),
    ...sources,
  })
}

export const fileSources = (cluster: Cluster): FileSources => ({
  machines: cluster.machines,
  objects: cluster.load.objects,
  mask: () => maskOf(labSnapshot(cluster)),
})

/** What Problems would judge now, and would have judged when a story began. */
export function storySnapshots(cluster: Cluster): Snapshots {
  const { load, observer, timeline, pastProblems } = cluster
  return {
    versions: versionReader(timeline, load.objects),
    traffic: ({ from, until }) => load.sentDuring(from, until),
    blamedFor: (finding) => observer.log.blamedFor(finding),
    endedProblem: (story) => pastProblems?.find((fault) => isCausedBy(fault, story)),
    present: () => labSnapshot(cluster),
    before: ({ startedAt, failing }) => pastSnapshot(cluster, startedAt, () => failing),
    atCall: (call) => callSnapshot(cluster, call),
  }
}

function pastSnapshot(
  { load, observer, timeline, pastProblems }: Cluster,
  time: number,
  failing: () => Partial<LabEvidence> | undefined,
  sources: Partial<Sources> = {},
): Snapshot | undefined {
  if (time < timeline.from) return undefined
  return snapshotOfCache(pastObjects(timeline.objects, load.objects.kinds(), time), time, {
    componentProblems: () => pastProblems?.at(time) ?? [],
    evidence: lazy(() => ({ ...observer.evidence.view(), ...failing() })),
    writes: lazy(() => observer.log.writes.list().filter((write) => write.time < time)),
    ...sources,
  })
}

/** The proxies' tables and the components have no past, so the present stands in where it has not changed since. */
function callSnapshot(cluster: Cluster, call: CallTrace): Snapshot | undefined {
  const { startedAt } = call
  const present = labSnapshot(cluster).sources
  const failing = (): Partial<LabEvidence> => {
    const own = enteredCalls(call)
    const others = (present.evidence()?.calls ?? []).filter(
      ({ id, since }) => since <= startedAt && !own.some((each) => each.id === id),
    )
    return { calls: [...others, ...own] }
  }
  return pastSnapshot(cluster, startedAt, failing, {
    lab: present.lab,
    routes: lazy(() => {
      const later = present.writes().filter(({ time }) => time >= startedAt)
      const isWritten = ({ kind, namespace, name }: RouteState['source']): boolean =>
        later.some(({ object }) => object.kind === kind && object.namespace === namespace && object.name === name)
      return present.routes().filter(({ source }) => !isWritten(source))
    }),
    componentProblems: lazy(() => {
      // Some faults show only in failing calls, so the last attempt at a call that still fails is judged as Problems does.
      const { calls = [] } = present.evidence() ?? {}
      if (enteredCalls(call).some((each) => calls.includes(each) && each.expiresAt >= cluster.kernel.now()))
        return present.componentProblems()
      const past = cluster.pastProblems?.at(startedAt) ?? []
      const lasting = present.componentProblems().filter(({ fault }) => fault.since <= startedAt)
      return [...past, ...lasting.filter(({ fault }) => !past.some((each) => each.fault.id === fault.id))]
    }),
  })
}
