import { readFileSync, writeFileSync } from 'node:fs'
import { get } from 'node:https'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { readReplayFile } from '../../../main/lab/rehearsal/replay-file.ts'
import { findMoment } from '../../../main/lab/rehearsal/replay-lab.ts'
import { keysOf } from '../../../main/experiments/rehearsal/run/keys.node.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { button, region, runInPalette, typeCommand } from '../branches/branch-story.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, root, startLab } from '../support/lab-process.ts'
import { fileList, shownSide } from '../support/frame.ts'

const fixture = join(root, 'main/lab/rehearsal/testing/format-1.orrery-replay')
let lab, browser, page, bridge

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--no-open', '--ephemeral']), launchBrowser()])
  page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(120_000)
  bridge = await connectBridge(lab.facts.window)
  await bridge.call('settings.set', { welcomed: true })
  await page.goto(lab.facts.window)
})

afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

function stateOf(stream) {
  let stop
  return new Promise((resolve, reject) => (stop = bridge.listen(stream, null, resolve, reject))).finally(() => stop())
}

async function api(method, path, body?) {
  const sent = body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
  return JSON.parse((await bridge.call('api.request', { method, path, ...sent })).body)
}

async function lostRequests() {
  const results = await bridge.call('traffic.results', {})
  expect(results[0].summary.ok).toBeGreaterThan(0)
  return results.reduce((sum, { summary }) => sum + summary.failed, 0)
}

async function openFile(path) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), runInPalette(page, 'Open…')])
  await chooser.setFiles(path)
}

test('a rehearsal in the window leaves the lab as it is, and its replay loses the requests that it reported', async () => {
  const [, deployment, service] = JSON.parse(readFileSync(fixture, 'utf8')).run.objects
  await api('POST', '/api/v1/namespaces/default/secrets', {
    metadata: { name: 'token' },
    stringData: { a: 'walnut-heron-27' },
  })
  await api('POST', '/apis/apps/v1/namespaces/default/deployments', deployment)
  await api('POST', '/api/v1/namespaces/default/services', service)
  await bridge.call('time.pause', null)
  const revision = async () => (await api('GET', '/api/v1/pods')).metadata.resourceVersion
  const before = await revision()

  await button(page, /^Deployment web/).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Rehearse Deployment web' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByText('Copies 3 objects: Secret, Deployment, Service.').waitFor()
  await dialog.getByLabel('Seeds').fill('1')
  for (const name of ['Deleted pod', 'Drain', 'Node failure', 'Zone failure']) await dialog.getByLabel(name).uncheck()
  await button(dialog, 'Start').click()

  const cells = page.getByRole('grid', { name: 'Results' }).getByRole('gridcell')
  await cells.first().getByText('Finding').waitFor()
  const [finding] = (await stateOf('rehearsal.state')).result.report.findings
  expect(finding).toMatchObject({ scenario: 'rolling-restart', kind: 'lost-requests' })
  await region(page, 'Patch that helped').getByText('readinessProbe').waitFor()
  await expectAccessible(page)

  const { result } = await stateOf('rehearsal.state')
  await bridge.call('rehearsal.start', { ...result.request, seedCount: 200 })
  await bridge.call('rehearsal.cancel', null)
  expect(await stateOf('rehearsal.state')).toEqual({ result })
  const opening = bridge.call('replay.open', { result: result.id, cell: 0 })
  await bridge.call('replay.cancel', null)
  expect([await opening, await stateOf('replay.state')]).toEqual([false, {}])

  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save replay…').click()])
  const saved = readReplayFile(await download.path())
  expect(saved.replaced).toMatchObject([{ object: 'Secret/token' }])
  const { pauseAtMs, text } = finding.replay
  expect(await findMoment(saved, { product: root, release: saved.release })).toEqual({ pauseAtMs, text })

  await cells.first().focus()
  await page.keyboard.press('ArrowRight')
  await region(page, 'Scale-down').waitFor()
  await page.keyboard.press('ArrowLeft')
  await page.keyboard.press('Enter')
  const bar = region(page, 'Rehearsal replay')
  await bar.getByText(finding.replay.text).waitFor()
  await region(page, 'Traffic').waitFor()
  expect(await lostRequests()).toBe(0)
  await typeCommand(page, 'kubectl get deployment web', 'UP-TO-DATE')

  await runInPalette(page, 'Branch from here')
  await shownSide(page, 'Branch').waitFor()
  await expect(bridge.call('branch.keep', { name: 'kept' })).rejects.toThrow('anyone can compute its keys')
  await bridge.call('time.step', { durationMs: 90_000 })
  expect(await lostRequests()).toBe(finding.lost)
  await bridge.call('branch.discard', null)
  await bridge.call('time.step', { durationMs: 90_000 })
  expect(await lostRequests()).toBe(finding.lost)
  await page.getByRole('list', { name: 'Causes of failures' }).waitFor()

  await button(bar, 'Close').click()
  await cells.first().getByText('Finding').waitFor()
  await button(page, 'Open in Editor').click()
  await button(await fileList(page), /^Deployment.apps default\/web/).waitFor()
  expect(await revision()).toBe(before)
}, 300_000)

test("another release's file opens in an untrusted lab, with its texts as text", async () => {
  const file = JSON.parse(readFileSync(fixture, 'utf8'))
  const path = join(lab.home, 'shared.orrery-replay')
  const content = JSON.stringify({ ...file, release: '0.0.1', finding: { ...file.finding, title: '<b>Lost</b>' } })
  writeFileSync(path, content.slice(0, 300))
  await openFile(path)
  const refusal = page.getByRole('dialog', { name: 'Cannot open shared.orrery-replay' })
  await refusal.getByText('It is truncated').waitFor()
  await button(refusal, 'Close').click()
  expect(await orrery(['replay', path])).toMatchObject({ code: 2, stderr: expect.stringContaining('it is truncated') })

  writeFileSync(path, content)
  await openFile(path)
  const bar = region(page, 'Rehearsal replay')
  await bar.getByText(/Orrery 0\.0\.1 saved this file.*found anew.*holds 1 Secret/).waitFor()
  await bar.getByText('<b>Lost</b>').waitFor()
  expect(await lostRequests()).toBe(0)
  expect((await stateOf('downloads.state')).untrusted).toBe(true)
  await expect(bridge.call('lab.reset', null)).rejects.toThrow('a replay cannot be restarted')

  // Its kubeconfig works, and the keys that follow from the seed do not.
  const { server, kubeconfigPath } = await stateOf('lab.state')
  expect((await orrery(['kubectl', 'get', 'deployments'], { KUBECONFIG: kubeconfigPath })).stdout).toContain('web')
  const { admin } = keysOf(file.run)
  const options = { cert: admin.certificate, key: admin.key, rejectUnauthorized: false }
  await expect(
    new Promise((resolve, reject) => get(`${server}/api`, options, resolve).on('error', reject)),
  ).rejects.toThrow()

  await bridge.call('time.resume', null)
  const webhook = {
    name: 'outside.example.com',
    clientConfig: { url: lab.facts.server },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  }
  const configurations = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations'
  await api('POST', configurations, { metadata: { name: 'outside' }, webhooks: [webhook] })
  const create = () => api('POST', '/api/v1/namespaces/default/configmaps', { metadata: { generateName: 'c-' } })
  const denial = expect.poll(async () => (await create()).message, { timeout: 60_000 }).toContain('you denied calls')
  await Promise.all([denial, button(page.getByRole('region', { name: 'Request to send data' }), 'Deny').click()])

  await button(bar, 'Your lab').click()
  await page.getByRole('grid', { name: 'Results' }).waitFor()
  expect((await stateOf('lab.state')).server).toBe(lab.facts.server)
}, 300_000)
