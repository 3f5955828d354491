/** The cost of one survey of the components' health, against simulating one idle second of the same lab. */
import { observedCluster } from '../../main/cluster/observed-cluster.ts'
import { Survey } from '../../main/explain/observer/health/survey.ts'
import { bootBenchCluster } from './bench-cluster.ts'
import { median } from './median.ts'

const [nodes = 1_000] = process.argv.slice(2).map(Number)
const { cluster } = await bootBenchCluster(nodes)
const observed = observedCluster(cluster)

async function cpuMs(work: () => unknown): Promise<number> {
  const before = process.cpuUsage()
  await work()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1_000
}

async function measure(state: string): Promise<void> {
  await cluster.kernel.runFor(20_000)
  const secondMs = (await cpuMs(() => cluster.kernel.runFor(10_000))) / 10
  const runs: number[] = []
  let sent = ''
  for (let run = 0; run < 15; run++) runs.push(await cpuMs(() => (sent = JSON.stringify(new Survey(observed).view()))))
  const ms = median(runs)
  console.log(
    `${nodes} nodes, ${state}, survey (ms): ${ms.toFixed(1)}; ratio ${(ms / secondMs).toFixed(2)}, ${sent.length} bytes`,
  )
}

await measure('healthy')
cluster.fault({ type: 'powerOff', machine: 'controlplane' })
await measure('control plane off')
