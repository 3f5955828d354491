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
    traffic: ({ from, until }) => load.results({ from, to: until }),
    blamedFor: (finding) => observer.log.blamedFor(finding),
    endedProblem: (story) => pastProblems?.find((fault) => isCausedBy(fault, story)),
    present: () => labSnapshot(cluster),
    before({ startedAt, failing }) {
      if (startedAt < timeline.from) return undefined
      const objects = pastObjects(timeline.objects, load.objects.kinds(), startedAt)
      return snapshotOfCache(objects, startedAt, {
        componentProblems: () => pastProblems?.at(startedAt) ?? [],
        evidence: lazy(() => ({ ...observer.evidence.view(), ...failing })),
        writes: lazy(() => observer.log.writes.list().filter(({ time }) => time < startedAt)),
      })
    },
  }
}
