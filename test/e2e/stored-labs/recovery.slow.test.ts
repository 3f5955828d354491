import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { WebSocket } from 'ws'
import { realKubectl } from '../../parity/real-tools.ts'
import { has } from '../../support/host.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, root, run, startLab, type LabProcess } from '../support/lab-process.ts'

let home: string
let lab: LabProcess
const pollOptions = { timeout: 60_000, interval: 300 }
const start = async (...flags: string[]) => (lab = await startLab(['--spec=single', '--no-open', ...flags], { home }))
const command = (...args: string[]) =>
  orrery(args, { ORRERY_HOME: home, ORRERY_LAB: 'standard', KUBECONFIG: lab.facts.kubeconfig })
const kubectl = async (line: string) => (await command('kubectl', ...line.split(' '))).stdout
const inThread = (code: string) => writeFileSync(join(home, 'fault'), code)

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'orrery-e2e-'))
  const preload = join(home, 'preload.cjs')
  writeFileSync(
    preload,
    `const fs = require('fs'), path = __dirname + '/fault'
    if (!require('worker_threads').isMainThread) setInterval(() => {
      const code = fs.existsSync(path) && fs.readFileSync(path, 'utf8')
      if (code) fs.rmSync(path), eval(code)
    }, 100).unref()`,
  )
  vi.stubEnv('NODE_OPTIONS', `--require ${JSON.stringify(preload)}`)
})
afterEach(async () => {
  if (lab.child.exitCode === null && lab.child.signalCode === null) await lab.stop()
  vi.unstubAllEnvs()
  rmSync(home, { recursive: true })
})

async function openWindow() {
  const browser = await launchBrowser()
  onTestFinished(() => browser.close())
  const page = await browser.newPage()
  await page.goto(lab.facts.window!)
  return page
}

test('the window shows a degraded start until it is repaired', async () => {
  await start()
  const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml'
  await command('ssh', 'controlplane', `cp ${manifest} /root/good; echo "oops: [" >> ${manifest}`)
  await lab.stop()
  await start()
  expect(lab.facts).toMatchObject({ ready: false, cause: expect.stringContaining(manifest) as string })
  const page = await openWindow()
  await page.getByText('The lab is degraded.').waitFor()
  await command('ssh', 'controlplane', `cp /root/good ${manifest}`)
  await page.getByText('The lab is degraded.').waitFor({ state: 'detached' })
})

test('a stopped controller manager degrades the start, and a stopped etcd shows in the bar and map', async () => {
  const move = (from: string, to: string) => command('ssh', 'controlplane', `cd /etc/kubernetes; mv ${from} ${to}`)
  await start()
  await move('manifests/kube-controller-manager.yaml', '.')
  await lab.stop()
  await start()
  expect(lab.facts).toMatchObject({ ready: false, cause: expect.stringMatching(/manager.yaml is missing/) as string })
  const page = await openWindow()
  await move('manifests/etcd.yaml', '.')
  await page.locator('header').getByText('etcd unavailable').waitFor()
  await page.getByRole('button', { name: 'API server on controlplane, etcd unavailable' }).waitFor()
  await move('*.yaml', 'manifests')
  await page.getByLabel('1 of 1 nodes are Ready').waitFor()
})

test('the window offers a safe start after a crash', async () => {
  await start()
  await kubectl('run web --image=nginx')
  const page = await openWindow()
  inThread('process.exit(3)')
  await page.getByRole('button', { name: 'Restart with workloads stopped' }).click()
  await page.getByText('Safe start: workloads are stopped.').waitFor()
  await expect.poll(() => kubectl('describe pod web'), pollOptions).toContain('stopped in a safe start')
  await page.getByRole('button', { name: 'Restart normally' }).click()
  await expect.poll(() => kubectl('exec web -- hostname'), pollOptions).toBe('web\n')
})

test('a headless lab survives a stray error, and exits with a message when its thread dies', async () => {
  const { child } = await start('--headless')
  let errors = ''
  child.stderr!.on('data', (chunk: Buffer) => (errors += chunk.toString()))
  inThread('Promise.reject(new Error("stray"))')
  await expect.poll(() => errors, pollOptions).toContain('stray')
  expect(await kubectl('get --raw /readyz')).toBe('ok')
  inThread('process.exit(3)')
  expect(await once(child, 'close')).toEqual([1, null])
  expect(errors).toMatch(/thread ended \(code 3\); run again with --safe/)
})

test('lab time survives a kill, and kubectl computes ages by it', async () => {
  await start()
  const bridge = await connectBridge(lab.facts.window!)
  await bridge.call('time.pause', null)
  const { now } = await bridge.call('time.step', { durationMs: 300_000 })
  expect(now).toBeGreaterThan(Date.now() + 120_000)
  lab.child.kill('SIGKILL')
  await once(lab.child, 'exit')
  await start()
  const created = await kubectl('run web --image=nginx -o jsonpath={.metadata.creationTimestamp}')
  expect(Date.parse(created)).toBeGreaterThan(now)
  await expect.poll(() => kubectl('describe pod web'), pollOptions).toMatch(/Scheduled +\d+s /)
  expect(await kubectl('events --for pod/web')).toMatch(/^\d+s +Normal +Scheduled/m)
})

test.runIf(has('linux-x64'))('the real kubectl discovers a new kind in a lab whose clock is ahead', async () => {
  await start()
  const bridge = await connectBridge(lab.facts.window!)
  await bridge.call('time.pause', null)
  await bridge.call('time.step', { durationMs: 300_000 })
  await bridge.call('time.resume', null)
  const real = (...args: string[]) =>
    run(realKubectl(), args, { KUBECONFIG: lab.facts.kubeconfig, KUBECACHEDIR: join(home, 'cache') })
  await real('create', '-f', join(import.meta.dirname, '../helm/charts/resources/crds'))
  await real('wait', '--for=condition=Established', 'crd/boxes.charts.example.com')
  expect((await real('api-resources', '-o', 'name')).stdout).toContain('boxes.charts.example.com')
})

test('an invalid URL is refused, and large requests on one connection all succeed', async () => {
  await start()
  const [error] = (await once(new WebSocket(`ws://${new URL(lab.facts.window!).host}//`), 'error')) as [Error]
  expect(error.message).toContain('403')
  const data = { value: 'x'.repeat(40_000) }
  const items = Array.from({ length: 100 }, (_, n) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: `c${n}` },
    data,
  }))
  const file = join(home, 'large.json')
  writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
  expect(await command('kubectl', 'apply', '--server-side', '-f', file)).toMatchObject({ code: 0, stderr: '' })
})

test("the host's kubectl reports that a write is waiting for the paused clock", async () => {
  await start()
  const bridge = await connectBridge(lab.facts.window!)
  await bridge.call('time.pause', null)
  const args = [join(root, 'main/server/orrery.mjs'), 'kubectl', 'create', 'namespace', 'late']
  const child = spawn(process.execPath, [...args, '--kubeconfig', lab.facts.kubeconfig])
  const exit = once(child, 'exit')
  expect(String(await once(child.stderr, 'data'))).toContain('this write waits')
  await bridge.call('time.resume', null)
  expect(await exit).toEqual([0, null])
})
