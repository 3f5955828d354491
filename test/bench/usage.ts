/** The CPU time and memory of many pods in a lab that keeps a window's history, once it holds all of their usage samples. */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { bootBenchCluster, cpuMsOf } from './bench-cluster.ts'

const pods = Number(process.argv[2] ?? 1_000)
const minutes = Number(process.argv[3] ?? 31)
setFlagsFromString('--expose-gc')
const collect = runInNewContext('gc') as () => void

const { cluster, deploy } = await bootBenchCluster(Math.ceil(pods / 100))
// A CPU limit makes the lab read each container's throttling too.
const resources = { requests: { cpu: '1m' }, limits: { cpu: '100m' } }
const startMs = await cpuMsOf(() => deploy('web', pods, { resources }))
const runMs = await cpuMsOf(() => cluster.kernel.runFor(minutes * 60_000))
collect()
collect()
const { heapUsed, external } = process.memoryUsage()
console.log(`CPU in all: ${(startMs + runMs).toFixed(0)} ms`)
console.log(`CPU after the pods are Ready: ${runMs.toFixed(0)} ms`)
console.log(`Held at the end: ${((heapUsed + external) / 1_048_576).toFixed(1)} MiB`)
process.exit(0)
