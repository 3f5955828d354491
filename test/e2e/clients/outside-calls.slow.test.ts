import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, vi } from 'vitest'
import type { DownloadsState } from '../../../preload/contract/downloads.ts'
import {
  allowing,
  startWebhookServer,
  type WebhookServer,
} from '../../../main/control-plane/apiserver/testing/webhook-server.node.ts'
import { realKubectl } from '../../parity/real-tools.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { run, startLab, type LabProcess } from '../support/lab-process.ts'

const test = testThatNeeds('linux-x64')

vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 })

/** One stored lab with a webhook on this computer, opened in each way. */
const home = mkdtempSync(join(tmpdir(), 'orrery-calls-'))
const soon = { timeout: 60_000, interval: 200 }
let hooks: WebhookServer

beforeAll(async () => {
  hooks = await startWebhookServer()
  hooks.on('/', (review) => allowing(review))
})
afterAll(async () => {
  await hooks.close()
  rmSync(home, { recursive: true, force: true })
})

async function open(...flags: string[]): Promise<LabProcess> {
  hooks.seen.length = 0
  const lab = await startLab(['--lab=a', ...flags], { home })
  onTestFinished(async () => void (await lab.stop()))
  return lab
}

const kubectl = (lab: LabProcess, ...args: string[]) =>
  run(realKubectl(), ['--kubeconfig', lab.facts.kubeconfig, '--cache-dir', join(home, 'cache'), ...args])
const createSecret = (lab: LabProcess) => kubectl(lab, 'create', 'secret', 'generic', 's', '--dry-run=server')

test('a headless lab calls a webhook on this computer, also by name', async () => {
  const lab = await open('--headless', '--spec=single')
  const webhook = (name: string, url: string) => ({
    name: `${name}.example.org`,
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    clientConfig: { url, caBundle: hooks.caBundle },
    rules: [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: [name] }],
  })
  const configuration = {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: 'local' },
    webhooks: [webhook('secrets', hooks.url), webhook('resourcequotas', `https://localhost:${hooks.port}`)],
  }
  writeFileSync(join(home, 'hook.json'), JSON.stringify(configuration))
  expect(await kubectl(lab, 'create', '-f', join(home, 'hook.json'))).toMatchObject({ code: 0 })
  await vi.waitUntil(async () => (await createSecret(lab)).code === 0 && hooks.seen.length > 0, soon)
  expect(await kubectl(lab, 'create', 'quota', 'q', '--dry-run=server')).toMatchObject({ code: 0, stderr: '' })
  expect(hooks.seen.at(-1)!.body.request.kind.kind).toBe('ResourceQuota')
})

test('with a window, the lab and its branch call it only after consent', async () => {
  const lab = await open('--no-open')
  expect((await createSecret(lab)).stderr).toContain(`--allow-calls ${hooks.url}`)
  const bridge = await connectBridge(lab.facts.window!)
  const headers = { 'content-type': 'application/json' }
  const body = JSON.stringify({ metadata: { generateName: 's' } })
  const create = () =>
    bridge.call('api.request', { method: 'POST', path: '/api/v1/namespaces/default/secrets', headers, body })
  const inBranch = async () => {
    expect(await bridge.call('branch.create', { point: { type: 'now' } })).toBeNull()
    const { status } = await create()
    await bridge.call('branch.discard', null)
    return status
  }
  expect(await inBranch()).toBe(500)

  let state: DownloadsState | undefined
  const stop = bridge.listen('downloads.state', null, (next) => (state = next))
  await vi.waitUntil(() => state, soon)
  const waiting = createSecret(lab)
  expect(await vi.waitUntil(() => state!.prompts[0], soon)).toMatchObject({ origin: hooks.url, isCall: true })
  expect(hooks.seen).toEqual([])
  await bridge.call('downloads.answer', { origin: hooks.url, answer: 'session', isCall: true })
  expect(await waiting).toMatchObject({ code: 0 })
  stop()
  expect([await inBranch(), hooks.seen.length]).toEqual([201, 2])
})

test('that consent ends with the lab', async () => {
  expect((await createSecret(await open('--no-open'))).stderr).toContain('are not allowed')
  expect(hooks.seen).toEqual([])
})

test('--allow-calls needs no prompt', async () => {
  expect(await createSecret(await open('--no-open', `--allow-calls=${hooks.url}`))).toMatchObject({ code: 0 })
  expect(hooks.seen).toHaveLength(1)
})

test('a headless lab that is untrusted does not call it', async () => {
  writeFileSync(join(home, 'labs/a/untrusted'), '')
  expect((await createSecret(await open('--headless'))).stderr).toContain('are not allowed')
  expect(hooks.seen).toEqual([])
})
