import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { once } from 'node:events'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, expect, vi } from 'vitest'
import type { HostPort } from '../../../preload/contract/port-forward.ts'
import { realKubectl } from '../../parity/real-tools.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { orrery, run, startLab, type LabProcess } from '../support/lab-process.ts'

const test = testThatNeeds('linux-x64')

vi.setConfig({ testTimeout: 300_000 })
const home = mkdtempSync(join(tmpdir(), 'orrery-port-trust-'))
const patience = { timeout: 60_000 }
let lab: LabProcess | undefined

afterEach(() => lab?.stop())
afterAll(() => rmSync(home, { recursive: true, force: true }))

async function start(name: string, ...flags: string[]) {
  lab = await startLab(['--lab', name, '--no-open', '--speed', '10', ...flags], { home })
  return connectBridge(lab.facts.window!)
}

function kubectl(line: string) {
  return run(realKubectl(), [...line.split(' '), `--cache-dir=${home}`], { KUBECONFIG: lab!.facts.kubeconfig })
}

/** Binds a port and frees it again. Rejects if it is taken. */
async function freePort(wanted = 0) {
  const server = createServer().listen(wanted, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  return port
}

test("an untrusted lab opens a kind configuration's port only after a click", async () => {
  const [hostPort, config] = [await freePort(), join(home, 'kind.yaml')]
  const nodes = [{ role: 'control-plane', extraPortMappings: [{ containerPort: 80, hostPort }] }]
  writeFileSync(config, JSON.stringify({ kind: 'Cluster', apiVersion: 'kind.x-k8s.io/v1alpha4', nodes }))
  expect(await orrery(['lab', 'create', 'kind', '--spec', config], { ORRERY_HOME: home })).toMatchObject({ code: 0 })
  writeFileSync(join(home, 'labs/kind/untrusted'), '')
  const bridge = await start('kind')
  let ports: readonly HostPort[] = []
  bridge.listen('forward.ports', null, (all) => (ports = all))
  await expect.poll(() => ports, patience).toMatchObject([{ wanted: hostPort, neededClick: true }])
  expect(await freePort(hostPort)).toBe(hostPort)
  expect(await bridge.call('forward.open', { id: ports[0].id })).toBe(hostPort)
  await expect(freePort(hostPort)).rejects.toThrow('EADDRINUSE')
})

test("an untrusted lab opens a load balancer's port only after a click", async () => {
  const bridge = await start('cloud', '--cloud', '--nodes', '1')
  writeFileSync(join(home, 'labs/cloud/untrusted'), '')
  let ports: readonly HostPort[] = []
  bridge.listen('forward.ports', null, (all) => (ports = all))
  expect(await kubectl('create service loadbalancer web --tcp=80:80')).toMatchObject({ code: 0 })
  const listed = () => ports.map(({ what, port }) => [what, port])
  await expect.poll(listed, patience).toEqual([[expect.stringContaining('load balancer of default/web'), undefined]])
  const port = await bridge.call('forward.open', { id: ports[0].id })
  await expect(freePort(port)).rejects.toThrow('EADDRINUSE')
})

test("a kept branch is a copy, so its original's port refuses the tokens that both can sign", async () => {
  const bridge = await start('original', '--spec', 'single')
  await expect.poll(async () => (await kubectl('get serviceaccount default')).code, patience).toBe(0)
  const token = (await kubectl('create token default')).stdout.trim()
  const { server, kubeconfig } = lab!.facts
  const flags = [`--server=${server}`, '--insecure-skip-tls-verify', `--token=${token}`]
  const ask = () => run(realKubectl(), ['get', '--raw=/api', ...flags], { KUBECONFIG: join(home, 'none') })
  expect(await bridge.call('branch.create', { point: { type: 'now' } })).toBeNull()
  await bridge.call('branch.discard', null)
  expect(await ask()).toMatchObject({ code: 0 })
  expect(await bridge.call('branch.create', { point: { type: 'now' } })).toBeNull()
  await bridge.call('branch.keep', { name: 'kept' })
  expect(await ask()).toMatchObject({ code: 1, stderr: expect.stringContaining('someone else could know it') })
  const ownKey = /client-key-data: \S+/.exec(readFileSync(kubeconfig, 'utf8'))![0]
  await lab!.stop()
  await start('kept')
  expect(readFileSync(lab!.facts.kubeconfig, 'utf8')).not.toContain(ownKey)
})
