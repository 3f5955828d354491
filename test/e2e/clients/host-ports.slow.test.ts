import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer, type AddressInfo, type Server } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, expect, test, vi } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { HostPort, PortForward } from '../../../preload/contract/port-forward.ts'
import { runInSequence } from '../../support/sequence.ts'
import { ExamTerminal } from '../lessons/exam-client.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'

vi.setConfig({ testTimeout: 300_000 })
const home = mkdtempSync(join(tmpdir(), 'orrery-host-ports-'))
const patience = { timeout: 60_000 }
let lab: LabProcess | undefined
let name = ''
let nodePort = 0

runInSequence()

afterEach(() => lab?.stop())
afterAll(() => rmSync(home, { recursive: true, force: true }))

async function ok(...args: string[]) {
  const outcome = await orrery(args, { ORRERY_HOME: home, ORRERY_LAB: name })
  expect(outcome, args.join(' ')).toMatchObject({ code: 0 })
  return outcome.stdout + outcome.stderr
}
const onNode = (script: string) => ok('ssh', 'controlplane', script)

async function start(labName: string, ...flags: string[]) {
  name = labName
  lab = await startLab(['--lab', name, '--no-open', '--speed', '10', ...flags], { home })
  return connectBridge(lab.facts.window!)
}

function bind(port: number): Promise<Server | undefined> {
  const server = createServer().listen(port, '127.0.0.1')
  return once(server, 'listening').then(
    () => server,
    () => undefined,
  )
}

async function isFree(port: number) {
  const server = await bind(port)
  if (server) await once(server.close(), 'close')
  return server !== undefined
}

function portsOf(bridge: Bridge): () => readonly HostPort[] {
  let latest: readonly HostPort[] = []
  bridge.listen('forward.ports', null, (ports) => (latest = ports))
  return () => latest
}

const servesNginx = (url: string) =>
  expect.poll(() => fetch(url).then((answer) => answer.text()), patience).toContain('nginx')

test('a node port that is taken is given where it really is, and a branch replays that', async () => {
  let other: Server | undefined
  for (let port = 31_500; !other; port++) other = await bind(port)
  nodePort = (other.address() as AddressInfo).port
  const bridge = await start('own', '--spec', 'single')
  const ports = portsOf(bridge)
  const said = await onNode(`kubectl create deployment web --image=nginx:1.27
    kubectl create service nodeport web --tcp=80:80 --node-port=${nodePort}; minikube service web`)
  const moved = Number(/use 127\.0\.0\.1:(\d+)\. Port \d+ is already in use/.exec(said)?.[1])
  await expect.poll(ports).toMatchObject([{ nodePort, wanted: nodePort, port: moved, neededClick: false }])
  await servesNginx(`http://127.0.0.1:${moved}`)
  await once(other.close(), 'close')
  expect(await bridge.call('branch.create', { point: { type: 'now' } })).toBeNull()
  await expect.poll(portsOf(bridge), patience).toMatchObject([{ nodePort, port: nodePort }])
  await bridge.call('branch.discard', null)
  await ok('lab', 'export', 'own', join(home, 'export'))
})

test('an untrusted lab opens each port only after a click', async () => {
  await ok('lab', 'import', 'imported', join(home, 'export'))
  const bridge = await start('imported')
  const ports = portsOf(bridge)
  expect(await onNode('minikube service web')).toContain('untrusted, so the port is closed on this computer')
  const terminal = await ExamTerminal.open(bridge)
  const commandPort = nodePort + 100
  expect(await terminal.run(`kubectl port-forward service/web ${commandPort}:80 & sleep 10`)).toContain('untrusted')
  await expect
    .poll(() => ports().map(({ wanted, port }) => [wanted, port]))
    .toEqual([
      [nodePort, undefined],
      [commandPort, undefined],
    ])
  expect(await isFree(nodePort)).toBe(true)

  await servesNginx(`http://127.0.0.1:${await bridge.call('forward.open', { id: ports()[1]!.id })}`)
  await expect(bridge.call('forward.open', { id: 'none' })).rejects.toThrow('no longer has that port')

  // The inspector's button is a click too.
  let forwards: readonly PortForward[] = []
  bridge.listen('forward.state', null, (all) => (forwards = all))
  await bridge.call('forward.start', { namespace: 'default', object: 'service/web', port: 80 })
  await expect.poll(() => forwards[0]?.url, patience).toBeDefined()
  await servesNginx(forwards[0]!.url!)
  expect(await isFree(nodePort)).toBe(true)

  await ok('lab', 'trust', 'imported')
  await expect.poll(() => ports()[0]?.port, patience).toBe(nodePort)
  await servesNginx(`http://127.0.0.1:${nodePort}`)
})
