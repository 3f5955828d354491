import type { Cluster } from '../../../main/cluster/cluster.ts'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { findProblems, type Problem } from '../../../main/explain/diagnosis/problems.ts'
import { Snapshot, snapshotKinds, type KindName, type Sources } from '../../../main/explain/diagnosis/snapshot.ts'

interface Lab {
  readonly cluster: Cluster
}

/** Reads every kind now, so that the snapshot stays valid while the cluster runs on. */
function frozen(snapshot: Snapshot, sources: Partial<Sources>, forbidden: string[] = []): Snapshot {
  const kinds = (Object.keys(snapshotKinds) as KindName[]).filter((kind) => !forbidden.includes(kind))
  const lists = new Map(kinds.map((kind) => [kind, snapshot.list(kind)]))
  return new Snapshot((kind) => lists.get(kind), snapshot.now, sources)
}

/** Copied as the bridge copies it. */
function copied<T>(read: () => T): () => T {
  const value = JSON.parse(JSON.stringify(read())) as T
  return () => value
}

/** Only what the API shows, as on a real cluster or in the past, and the debugger's waits. */
export async function readSnapshot({ cluster }: Lab, forbidden: string[] = []): Promise<Snapshot> {
  const snapshot = labSnapshot(cluster)
  return frozen(snapshot, { waits: copied(snapshot.sources.waits) }, forbidden)
}

/** Everything that a lab's window has. */
export async function readLabSnapshot({ cluster }: Lab): Promise<Snapshot> {
  const snapshot = labSnapshot(cluster)
  const { otherKinds, routes, componentProblems, waits, evidence, seenCalls, writes } = snapshot.sources
  const others = otherKinds()
  return frozen(snapshot, {
    otherKinds: () => others,
    routes: copied(routes),
    componentProblems: copied(componentProblems),
    waits: copied(waits),
    evidence: copied(evidence),
    seenCalls: copied(seenCalls),
    writes: copied(writes),
  })
}

/** What Problems lists, in its order. */
export async function readProblems(lab: Lab): Promise<Problem[]> {
  return findProblems(await readLabSnapshot(lab))
}
