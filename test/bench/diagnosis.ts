/**
 * The CPU time of one pass of diagnosis as a lab grows. Arguments: the numbers of Deployments, ascending multiples of
 * 30. It simulates 30 applications and copies their objects, because thousands of crash loops take long to simulate.
 */
import { deploymentKind } from '../../main/api/kinds/apps/deployment.ts'
import { configMapKind } from '../../main/api/kinds/core/config/config-map.ts'
import { serviceKind } from '../../main/api/kinds/core/service/service.ts'
import { labSnapshot } from '../../main/cluster/lab-snapshot.ts'
import { marksOf } from '../../main/explain/diagnosis/marks.ts'
import type { ApiObject } from '../../main/explain/objects/object.ts'
import { reportOf } from '../../main/explain/problems/report.ts'
import { Snapshot, snapshotKinds, type KindName } from '../../main/explain/diagnosis/snapshot.ts'
import { bootBenchCluster, cpuMsOf } from './bench-cluster.ts'
import { nodesForApps, objectsOfApp } from './broken-apps.ts'
import { median } from './median.ts'

const given = process.argv.slice(2).map(Number)
const sizes = given.length > 0 ? given : [30, 300, 3_000]
/** Each sample covers about this many Deployments, so that a small lab's is as long and as warm as a large one's. */
const sampleSize = 3_000
const simulatedApps = 30

async function simulate(apps: number): Promise<Snapshot> {
  const { cluster, client } = await bootBenchCluster(nodesForApps(apps))
  const { kernel } = cluster
  for (let index = 0; index < apps; index++) {
    const { configMap, service, deployment } = objectsOfApp(index)
    await kernel.settle(client.create(configMapKind, configMap as never))
    await kernel.settle(client.create(serviceKind, service as never))
    await kernel.settle(client.create(deploymentKind, deployment as never))
  }
  await kernel.runFor(30_000)
  // Harmless edits, which diagnosis has to rule out as causes.
  for (let index = 1; index < apps; index += 6) {
    const service = await kernel.settle(client.get(serviceKind, `app${index}`, 'default'))
    await kernel.settle(
      client.update(serviceKind, { ...service, spec: { ...service.spec, sessionAffinity: 'ClientIP' } }),
    )
  }
  await kernel.runFor(120_000)
  return labSnapshot(cluster)
}

/** The items, with a copy of those that belong to an application for each further group of applications. */
function multiplied<T>(items: readonly T[], apps: number): T[] {
  const own = items.map((item) => JSON.stringify(item)).filter((text) => /\bapp\d/.test(text))
  const copies = Array.from({ length: apps / simulatedApps - 1 }, (_, index) =>
    own.map((text) =>
      text
        .replace(/\b(app?)(\d+)/g, (_, stem: string, app: string) => stem + (Number(app) + (index + 1) * simulatedApps))
        .replace(/\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b/g, `$&-${index}`),
    ),
  )
  return [...items, ...copies.flat().map((text) => JSON.parse(text) as T)]
}

function grown(snapshot: Snapshot, apps: number): Snapshot {
  const kinds = Object.keys(snapshotKinds) as KindName[]
  const lists = new Map<KindName, ApiObject[]>(kinds.map((kind) => [kind, multiplied(snapshot.list(kind), apps)]))
  const worker = snapshot.list('Node').at(-1)!
  for (let index = nodesForApps(simulatedApps); index < nodesForApps(apps); index++)
    lists
      .get('Node')!
      .push({ ...worker, metadata: { ...worker.metadata, name: `copy-${index}`, uid: `copy-${index}` } })
  // A lab keeps this many.
  const all = multiplied(snapshot.sources.writes(), apps)
  const writes = [
    ...all.filter(({ verb }) => verb === 'created').slice(-500),
    ...all.filter(({ verb }) => verb !== 'created').slice(-200),
  ]
  return new Snapshot((kind) => lists.get(kind), snapshot.now, { ...snapshot.sources, writes: () => writes })
}

/** With new lists, so that the pass builds every index. */
function pass(snapshot: Snapshot): number {
  const lists = new Map((Object.keys(snapshotKinds) as KindName[]).map((kind) => [kind, [...snapshot.list(kind)]]))
  const fresh = new Snapshot((kind) => lists.get(kind), snapshot.now, snapshot.sources)
  const { problems } = reportOf(fresh)
  marksOf(problems, fresh)
  return problems.length
}

const simulated = await simulate(simulatedApps)
let first: { readonly apps: number; readonly ms: number } | undefined
for (const apps of sizes) {
  const snapshot = grown(simulated, apps)
  const problems = pass(snapshot)
  const passes = Math.ceil(sampleSize / apps)
  const samples: number[] = []
  for (let sample = 0; sample < 7; sample++)
    samples.push((await cpuMsOf(async () => Array.from({ length: passes }, () => pass(snapshot)))) / passes)
  const ms = median(samples)
  first ??= { apps, ms }
  const growth = `${(ms / first.ms).toFixed(1)} times the pass for ${apps / first.apps} times the Deployments`
  console.log(`${apps} Deployments, pass (ms): ${ms.toFixed(1)}; ${problems} problems, ${growth}`)
}
