/**
 * CPU cost of 10,000 probes a minute, and of HTTP requests through a Service. It runs on a virtual clock, so the
 * figures are CPU time with no waiting.
 */
import { deploymentKind } from '../../main/api/kinds/apps/deployment.ts'
import { serviceKind } from '../../main/api/kinds/core/service/service.ts'
import { HttpClient } from '../../main/kernel/http.ts'
import { bootBenchCluster, cpuMsOf } from './bench-cluster.ts'

const probesPerMinute = 10_000
const requests = Number(process.argv[2] ?? 20_000)
const clients = 50
const measuredMinutes = 5

const { cluster, client, deploy } = await bootBenchCluster(3)
const { kernel } = cluster

/** CPU ms per virtual minute with only these pods running. */
async function minuteOf(name: string, replicas: number, probes: object): Promise<number> {
  await deploy(name, replicas, probes)
  await kernel.runFor(120_000)
  const cpuMs = (await cpuMsOf(() => kernel.runFor(measuredMinutes * 60_000))) / measuredMinutes
  await kernel.settle(client.delete(deploymentKind, name, 'default'))
  await kernel.runFor(60_000)
  return cpuMs
}

const second = { periodSeconds: 1 }
// Each pod runs two probes a second.
const replicas = Math.ceil(probesPerMinute / 120)
const quiet = await minuteOf('quiet', replicas, {})
for (const [kind, probe] of [
  ['HTTP', { httpGet: { path: '/', port: 80 } }],
  ['TCP', { tcpSocket: { port: 80 } }],
  ['exec', { exec: { command: ['true'] } }],
] as const) {
  const probed = await minuteOf(`probed-${kind.toLowerCase()}`, replicas, {
    readinessProbe: { ...probe, ...second },
    livenessProbe: { ...probe, ...second },
  })
  console.log(
    `${replicas * 120} ${kind} probes a minute: ${(probed - quiet).toFixed(0)} ms CPU a minute, ${((probed - quiet) / 600).toFixed(1)} % of a core`,
  )
}

await deploy('web', 3, {})
await kernel.settle(
  client.create(serviceKind, {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web', namespace: 'default' },
    spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
  }),
)
await kernel.runFor(5_000)
const { spec } = await kernel.settle(client.get(serviceKind, 'web', 'default'))
let answered = 0
let sent = 0
const wall = performance.now()
const cpuMs = await cpuMsOf(async () => {
  cluster.machines.get('worker-1')!.start('load', (process) => {
    // Each client keeps one connection, and so one backend.
    const one = async (): Promise<void> => {
      const http = new HttpClient(process, { address: spec!.clusterIP!, port: 80 })
      while (sent < requests) {
        sent++
        const { status } = await http.request({ method: 'GET', path: '/', headers: { host: 'web' } })
        if (status === 200) answered++
      }
    }
    for (let index = 0; index < clients; index++) void one()
    return {}
  })
  await kernel.runWhile(() => answered < requests, 600_000, `${requests} answers`)
})
const wallMs = performance.now() - wall
console.log(
  `${requests} HTTP requests through a Service, ${clients} at a time: ${((requests / wallMs) * 1000).toFixed(0)} /s, ${((cpuMs / requests) * 1000).toFixed(0)} µs CPU each`,
)
await cluster.stop()
process.exit(0)
