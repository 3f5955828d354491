/**
 * Durable creates and watch fan-out, as ratios to the real kube-apiserver and etcd from PATH. Both sides flush to the
 * temporary folder's disk, and their rounds alternate.
 */
import { resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { startRealControlPlane } from '../support/real-control-plane.ts'
// @ts-expect-error A JavaScript module without declarations.
import { until } from '../support/until.ts'
import { customResource, definition, http1Client, http2Client } from './api.mjs'
// @ts-expect-error A JavaScript module without declarations.
import { cpuSeconds, startLab } from './lab.mjs'

interface Server {
  call(method: string, path: string, body?: object): Promise<unknown>
  cpuSeconds(): number
  stop(): Promise<void>
}

interface Client {
  call(method: string, path: string, body: string, type?: string): Promise<Buffer>
  watch(path: string, onChunk: (chunk: Buffer) => void): Promise<() => void>
  close(): void
}

const [httpVersion = '1', roundsText = '7'] = process.argv.slice(2)
const rounds = Number(roundsText)
if (!['1', '2'].includes(httpVersion) || !(rounds >= 1)) throw new Error('arguments: HTTP version (1 or 2), rounds')
const writers = 16
const createsPerRound = 2_000
const watchers = 100
const changesPerRound = 75
const warmUpRounds = 2
const { base, make, patch } = customResource as {
  base: string
  make(name: string): object
  patch(value: string): object
}
const connect = (httpVersion === '1' ? http1Client : http2Client) as (to: Server, count: number) => Promise<Client>
const clients: Client[] = []
let serial = 0

const percentile = (values: number[], share: number): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length * share)]!

async function clientOf(server: Server, connections: number): Promise<Client> {
  clients.push(await connect(server, connections))
  return clients.at(-1)!
}

async function creates(server: Server): Promise<() => Promise<{ rate: number; cpuMicros: number }>> {
  const client = await clientOf(server, writers)
  return async () => {
    const [wall, cpu, end] = [performance.now(), server.cpuSeconds(), serial + createsPerRound]
    const write = async (): Promise<void> => {
      while (serial < end) await client.call('POST', base, JSON.stringify(make(`created-${serial++}`)))
    }
    await Promise.all(Array.from({ length: writers }, write))
    return {
      rate: (createsPerRound * 1_000) / (performance.now() - wall),
      cpuMicros: ((server.cpuSeconds() - cpu) * 1e6) / createsPerRound,
    }
  }
}

/** Each round returns the times from sending a patch to its arrival at each watcher. */
async function fanOut(server: Server): Promise<() => Promise<number[]>> {
  const [writer, readers] = [await clientOf(server, 1), await clientOf(server, watchers)]
  const created = await writer.call('POST', base, JSON.stringify(make('watched')))
  const { resourceVersion } = (JSON.parse(String(created)) as { metadata: { resourceVersion: string } }).metadata
  const path = `${base}?watch=1&fieldSelector=metadata.name%3Dwatched&resourceVersion=${resourceVersion}`
  let onEvent: ((line: string) => void) | undefined
  for (let index = 0; index < watchers; index++) {
    let rest = ''
    await readers.watch(path, (chunk) => {
      const lines = (rest + String(chunk)).split('\n')
      rest = lines.pop()!
      for (const line of lines) onEvent?.(line)
    })
  }
  return async () => {
    const latencies: number[] = []
    for (let change = 1; change <= changesPerRound; change++) {
      const [value, sent] = [`change-${serial++}`, performance.now()]
      onEvent = (line) => void (line.includes(value) && latencies.push(performance.now() - sent))
      await writer.call('PATCH', `${base}/watched`, JSON.stringify(patch(value)), 'application/merge-patch+json')
      do {
        await sleep(15)
        if (performance.now() - sent > 10_000) throw new Error('a watcher missed a change')
      } while (latencies.length < change * watchers)
    }
    return latencies
  }
}

/** Orrery's results, then the peer's. */
async function alternate<T>(prepare: (server: Server) => Promise<() => Promise<T>>): Promise<T[][]> {
  const sides = await Promise.all(servers.map(prepare))
  const results: T[][] = [[], []]
  for (let round = 0; round < warmUpRounds + rounds; round++)
    for (const side of [0, 1]) results[side]!.push(await sides[side]!())
  for (const client of clients.splice(0)) client.close()
  return results.map((all) => all.slice(warmUpRounds))
}

function report(what: string, sides: number[][], share: number, unit: string): void {
  const [ours, theirs] = sides.map((values) => percentile(values, share)) as [number, number]
  console.log(`${what}: ${(ours / theirs).toFixed(2)}x (${ours.toFixed(1)} against ${theirs.toFixed(1)} ${unit})`)
}

const servers: Server[] = []
try {
  servers.push((await startLab(resolve('out/main/orrery.js'), [], [], { durable: true })) as Server)
  const peer = await startRealControlPlane()
  servers.push({ ...peer, cpuSeconds: () => peer.pids().reduce((sum, pid) => sum + Number(cpuSeconds(pid)), 0) })
  const { gitVersion } = await peer.call<{ gitVersion: string }>('GET', '/version')
  console.log(`Orrery against kube-apiserver ${gitVersion}, HTTP/${httpVersion}, ${rounds} rounds`)
  for (const server of servers) {
    await server.call('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', definition as object)
    await until('the kind is served', 10_000, async () => Boolean(await server.call('GET', base).catch(() => false)))
  }
  const created = await alternate(creates)
  const rates = created.map((side) => side.map(({ rate }) => rate))
  const cpu = created.map((side) => side.map(({ cpuMicros }) => cpuMicros))
  report(`Durable creates, ${writers} clients`, rates, 0.5, 'per second')
  report('Server CPU per create', cpu, 0.5, 'µs')
  const latencies = (await alternate(fanOut)).map((side) => side.flat())
  report(`Fan-out to ${watchers} watchers, p50`, latencies, 0.5, 'ms')
  report(`Fan-out to ${watchers} watchers, p99`, latencies, 0.99, 'ms')
} finally {
  for (const client of clients) client.close()
  for (const server of servers) await server.stop()
}
