/** The CPU time of one Express application in a pod and under this Node. The pod's includes the simulated network. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { posix } from 'node:path'
import { HttpClient } from '../../main/kernel/http.ts'
import { NodeUnderTest } from '../../main/node/runtime/testing/node-under-test.ts'
import { packageFiles } from '../support/package-files.ts'

const server = `const cpuMs = () => (process.cpuUsage().user + process.cpuUsage().system) / 1000
const startMs = cpuMs()
const express = require('express')
const app = express()
app.get('/', (req, res) => res.json({ path: req.path }))
app.post('/', express.json(), (req, res) => res.json({ rows: req.body.length }))
app.get('/cpu', (req, res) => res.json(cpuMs()))
const server = app.listen(process.env.PORT, process.env.HOST, () => console.log(server.address().port, cpuMs() - startMs))`
const rows = Array.from({ length: 1_000 }, (_, id) => ({ id, text: 'x'.repeat(67) }))
const headers = { 'content-type': 'application/json' }
const cases = [
  { name: 'small request', count: 1_000, method: 'GET', body: undefined },
  { name: '87 KB body', count: 100, method: 'POST', body: new TextEncoder().encode(JSON.stringify(rows)) },
]
const rounds = 5

type Case = (typeof cases)[number]
const ownCpuMs = (): number => (process.cpuUsage().user + process.cpuUsage().system) / 1000

async function perRequest(send: (each: Case) => Promise<{ status: number }>, cpuMs: () => Promise<number> | number) {
  const figures = []
  for (const each of cases) {
    const startMs = await cpuMs()
    for (let sent = 0; sent < each.count; sent++)
      if ((await send(each)).status !== 200) throw new Error(`a ${each.name} failed`)
    figures.push(((await cpuMs()) - startMs) / each.count)
  }
  return figures
}

async function underNode(): Promise<number[]> {
  const child = spawn(process.execPath, ['-e', server], { env: { PORT: '0', HOST: '127.0.0.1' } })
  const [port, loadMs] = String(await once(child.stdout, 'data')).split(' ')
  const url = `http://127.0.0.1:${port}`
  const figures = await perRequest(
    ({ method, body }) =>
      fetch(url, { method, body, headers }).then((response) => response.text().then(() => response)),
    async () => Number(await (await fetch(`${url}/cpu`)).text()),
  )
  child.kill()
  return [Number(loadMs), ...figures]
}

const node = new NodeUnderTest()
const mount = node.mountOf('/app', { 'server.js': server })
for (const [path, text] of Object.entries(packageFiles(process.cwd(), 'express'))) {
  node.files.makeDirectory(posix.dirname(`${mount.hostPath}/${path}`), { parents: true })
  node.files.write(`${mount.hostPath}/${path}`, text)
}

/** Loading includes the start of the container and of the engine. */
async function inPod(): Promise<number[]> {
  const startMs = ownCpuMs()
  const env = [{ name: 'PORT', value: '80' }]
  const pod = await node.run('node:24', { command: ['node', '/app/server.js'], env, mounts: [mount] })
  await node.kernel.runFor(2_000)
  const loadMs = ownCpuMs() - startMs
  const client = new HttpClient(node.machine.process('kubelet')!, { address: pod.ip, port: 80 })
  const send = ({ method, body }: Case) => node.settle(client.request({ method, path: '/', headers, body }))
  const figures = await perRequest(send, ownCpuMs)
  await node.settle(node.client.stopContainer(pod.containerId, 0))
  return [loadMs, ...figures]
}

const [real, simulated]: [number[][], number[][]] = [[], []]
for (let round = 0; round < rounds; round++) {
  real.push(await underNode())
  simulated.push(await inPod())
}
const middle = (runs: number[][], at: number): number => runs.map((run) => run[at]!).sort((a, b) => a - b)[rounds >> 1]!
for (const [at, name] of ['loading Express', ...cases.map((each) => each.name)].entries()) {
  const [ours, theirs] = [middle(simulated, at), middle(real, at)]
  console.log(`${name}: ${ours.toFixed(2)} ms, Node ${theirs.toFixed(2)} ms, ratio ${(ours / theirs).toFixed(1)}`)
}
console.log(`the first load, which also compiles the engine: ${simulated[0]![0]!.toFixed(0)} ms`)
process.exit(0)
