/** A lab that runs Express branches, replays and reopens. */
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, onTestFinished, test } from 'vitest'
import { replayRun } from '../../../main/experiments/replay/replay.ts'
import { packageFiles } from '../../support/package-files.ts'
import { adminShell } from '../support/admin-shell.ts'
import { createLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { StoredLab } from '../support/stored-lab.ts'

const server = `const app = require('express')()
let visits = 0
app.get('/', (req, res) => res.send('visit ' + ++visits))
app.get('/ready', (req, res) => { console.log(Date.now(), Math.random(), crypto.randomUUID()); res.end() })
app.listen(80)`
const unpack = `for (const [file, text] of Object.entries(require('/tmp/files.json'))) {
  fs.mkdirSync(path.dirname('/app/' + file), { recursive: true })
  fs.writeFileSync('/app/' + file, text)
}`
const files = { ...packageFiles(join(import.meta.dirname, '../../..'), 'express'), 'server.js': server }
const metadata = { name: 'web' }
const container = {
  name: 'web',
  image: 'node:24',
  command: ['sh', '-c', 'gunzip -c /src/files.gz >/tmp/files.json && node -e "$0" && exec node /app/server.js', unpack],
  readinessProbe: { httpGet: { path: '/ready', port: 80 }, periodSeconds: 2 },
  volumeMounts: [{ name: 'web', mountPath: '/src' }],
}
const objects = {
  configmaps: { metadata, binaryData: { 'files.gz': gzipSync(JSON.stringify(files)).toString('base64') } },
  pods: { metadata, spec: { containers: [container], volumes: [{ name: 'web', configMap: metadata }] } },
}

async function ask({ cluster }: SimulatedLab, path: string, object?: object): Promise<string> {
  let answer = ''
  const take = (data: unknown): void =>
    void (answer += data instanceof Uint8Array ? new TextDecoder().decode(data) : typeof data === 'string' ? data : '')
  const body = object && new TextEncoder().encode(JSON.stringify(object))
  const headers = { 'content-type': 'application/json' }
  cluster.inputs.send(
    { method: body ? 'POST' : 'GET', path: `/api/v1/namespaces/default/${path}`, headers, body },
    { onHead: (response) => take(response.body), onData: take, onEnd: () => {} },
  )
  await cluster.kernel.runFor(1_000)
  return answer
}

async function deploy(lab: SimulatedLab): Promise<void> {
  await lab.cluster.kernel.runFor(20_000)
  for (const [resource, object] of Object.entries(objects)) await ask(lab, resource, object)
  await lab.cluster.kernel.runFor(90_000)
  expect(await ask(lab, 'pods/web/proxy/'), await ask(lab, 'pods/web/log')).toBe('visit 1')
}

test('a branch replays the application, and goes on from its state', { timeout: 120_000 }, async () => {
  const [live, branch] = [createLab({ workers: 1, digest: true }), createLab({ workers: 1, digest: true })]
  // On a busy computer, a script takes long enough to be throttled. A branch replays that duration.
  const readings = []
  live.cluster.kernel.readings.onReading = (reading) => void readings.push(reading)
  live.cluster.boot()
  await deploy(live)
  const log = await ask(live, 'pods/web/log')
  branch.cluster.kernel.readings.startReplay(readings)
  branch.cluster.boot()
  replayRun(branch.cluster, live.cluster.kernel.inputs.recorded)
  await branch.cluster.kernel.runUntil(live.cluster.kernel.now())
  expect(branch.fingerprint()).toEqual(live.fingerprint())
  expect(branch.cluster.kernel.readings.mismatch).toBeUndefined()
  branch.cluster.kernel.readings.endReplay()
  expect(log).toMatch(/^\d+ 0\.\d+ [\da-f-]{36}\n/)
  expect(await ask(branch, 'pods/web/log')).toContain(log)
  expect(await ask(branch, 'pods/web/proxy/')).toBe('visit 2')
})

test('a reopened lab starts the application again', { timeout: 120_000 }, async () => {
  const stored = new StoredLab()
  await stored.create({ workers: 1 })
  onTestFinished(() => stored.remove())
  await deploy(stored.lab)
  await stored.reopen()
  const { ok } = adminShell(() => stored.lab)
  await ok('sleep 60; kubectl wait --for=condition=Ready pod web --timeout=120s')
  expect(await ask(stored.lab, 'pods/web/proxy/')).toBe('visit 1')
})
