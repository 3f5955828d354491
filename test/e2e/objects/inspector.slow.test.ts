import { X509Certificate } from 'node:crypto'
import { join } from 'node:path'
import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { runInSequence } from '../../support/sequence.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { openTimeline } from '../support/frame.ts'
import { ask, inspect, unfoldFacts } from './inspector-page.ts'
import { orrery, root, startLab, type LabProcess } from '../support/lab-process.ts'
import { issue } from '../support/mock-cluster.ts'

let lab: LabProcess
let bridge: Bridge
let browser: Browser
let page: Page
const errors: string[] = []
const soon = { timeout: 60_000 }

async function kubectl(line: string, ...rest: string[]): Promise<string> {
  const { code, stdout, stderr } = await orrery(['kubectl', ...line.split(' '), ...rest], {
    KUBECONFIG: lab.facts.kubeconfig,
  })
  expect(code, stderr).toBe(0)
  return stdout
}
async function create(plural: string, object: object): Promise<void> {
  const path = `/api/v1/namespaces/default/${plural}`
  const headers = { 'content-type': 'application/json' }
  const { status } = await bridge.call('api.request', { method: 'POST', path, headers, body: JSON.stringify(object) })
  expect(status).toBe(201)
}
const part = (name: string): Locator => page.locator(`aside [role=group][aria-label="${name}"]`)
const button = (name: string): Locator => page.locator('aside').getByRole('button', { name, exact: true })
const shows = (within: Locator, text: string | RegExp): Promise<void> =>
  expect.poll(async () => (await within.innerText()).replace(/\s+/g, ' '), soon).toMatch(text)

runInSequence()

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([
    startLab(['--ephemeral', '--no-open', '--spec', 'single', '--speed', '5']),
    launchBrowser(),
  ])
  bridge = await connectBridge(lab.facts.window!)
  await kubectl('apply -f', join(root, 'test/e2e/fixtures/inspector.yaml'))
  page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(soon.timeout)
  page.on('pageerror', (error) => errors.push(error.message))
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()))
  await page.goto(lab.facts.window!)
})
afterEach(() => expect(errors.splice(0)).toEqual([]))
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

test("a Service's Overview explains its fields, finds the nearest labels and fills the view", async () => {
  await inspect(page, 'services', 'typo')
  await shows(page.getByRole('region', { name: 'Diagnosis' }), /app=shopp/)
  await expectAccessible(page, 'aside')
  await unfoldFacts(page)
  await button('Selector').click()
  await shows(
    part('Summary').getByRole('note'),
    /Route service traffic to pods.*kubectl explain services.spec.selector/,
  )
  await shows(part('Selects nothing'), /shop-\S+ Not selected It has app=shop, but the selector needs app=shopp/)
  await button('Fill the view').click()
  await page.locator('main').waitFor({ state: 'hidden' })
  await part('Selects nothing')
    .getByText(/^shop-/)
    .click()
  await shows(part('Uses'), 'overrides not found (optional)')
  await expectAccessible(page, 'aside')
  await button('Draw these links').click()
  await page
    .locator('main')
    .getByRole('button', { name: /^NetworkPolicy internal/ })
    .waitFor()
})

test("a Secret's value is not in the page until it is asked for", async () => {
  await inspect(page, 'secrets', 'login')
  const value = new RegExp(`correct-horse|${btoa('correct-horse')}`)
  await shows(part('Used by'), 'Deployment shop')
  expect(await page.content()).not.toMatch(value)
  await part('Data').getByText('Show').click()
  await shows(part('Data'), value)
  await shows(await ask(page, 'Who set this field?'), 'password: (hidden)')
  expect(await page.content()).not.toMatch(value)
})

test("a node shows its disk's usage, and a workload its pods' usage", async () => {
  await inspect(page, 'nodes', 'controlplane')
  await shows(part('Allocated'), /Storage usage [\d.]+Gi of/)
  await inspect(page, 'deployments.apps', 'shop')
  await shows(part('Selects'), /uses \d+m? CPU, \d+Mi/)
})

test('1 MiB of markup stays a short text', async () => {
  await create('configmaps', { metadata: { name: 'large' }, data: { a: '<b>x</b>'.repeat(2 ** 17 - 1) } })
  const inspector = await inspect(page, 'configmaps', 'large')
  await shows(part('Data'), /<b>x<\/b>.*more characters/)
  expect(await inspector.locator('b').count()).toBe(0)
  expect((await inspector.innerText()).length).toBeLessThan(2_000)
})

test('When does this certificate expire?', async () => {
  const { cert, key } = await issue('shop', await issue('Shop CA'), ['shop.example'])
  const stringData = { 'tls.crt': cert, 'tls.key': key, 'ca.crt': cert.replace(/\n.*\n/, '\n') }
  await create('secrets', { metadata: { name: 'site' }, type: 'kubernetes.io/tls', stringData })
  await inspect(page, 'secrets', 'site')
  await ask(page, 'When does this certificate expire?')
  const end = new Date(new X509Certificate(cert).validTo).toISOString().slice(0, 19).replace('T', ' ')
  await shows(part('tls.crt'), new RegExp(`Expires in \\d+ days.*Not after ${end}.*shop.example Issuer CN=Shop CA`))
  await shows(part('ca.crt'), 'not a readable X.509 certificate')
})

test('Who set this field?', async () => {
  await kubectl('set image deployment/shop web=nginx:1.28')
  await inspect(page, 'deployments.apps', 'shop')
  const answer = await ask(page, 'Who set this field?')
  await shows(answer.locator('tr', { hasText: 'image: nginx' }), 'kubectl-set image: nginx:1.28')
  await answer.getByLabel('Find a field').fill('matchLabels')
  await shows(answer, 'kubectl-client-side-apply spec.selector.matchLabels.app: shop')
  await expectAccessible(page, 'aside')
})

test('What changed in this rollout?', async () => {
  await button('Return to the Overview').click()
  await page.getByRole('tab', { name: 'History' }).click()
  const answer = page.getByRole('region', { name: 'What changed in this rollout?' })
  await shows(answer.locator('.removed'), '- image: nginx:1.27')
  await shows(answer.locator('.added'), '+ image: nginx:1.28')
  await button('Undo to 1').click()
  await page.locator('.xterm', { hasText: '--to-revision=1' }).waitFor()
  await page.keyboard.press('Enter')
  await button('Compare at full size').click()
  await shows(part('Revision 3 (current)'), /nginx:1.27 Pods shop-\S+ shop-\S+ ReplicaSet/)
  await shows(part('Revision 2'), 'Pods None')
})

test('Why is it still there?', async () => {
  await kubectl('delete pvc data-store-0 --wait=false')
  await inspect(page, 'persistentvolumeclaims', 'data-store-0')
  await shows(await ask(page, 'Why is it still there?'), /pvc-protection.*Waits for Pod store-0/)
})

test('What would deleting it do? The garbage collector agrees, and the past has the same answer', async () => {
  const existing = async (): Promise<string[]> => (await kubectl('get rs,pods,cm,svc -o name')).match(/(?<=\/).+/g)!
  await inspect(page, 'deployments.apps', 'shop')
  const answer = await ask(page, 'What would deleting it do?')
  await shows(answer, 'This Deployment and 4 other objects are removed.')
  const predicted = await part('Removed with it').getByRole('button').allInnerTexts()
  const left = (await existing()).filter((name) => !predicted.includes(name))
  await kubectl('delete deployment shop')
  await expect.poll(existing, soon).toEqual(left)
  await answer.waitFor({ state: 'detached' })

  await openTimeline(page)
  await page.getByTitle(/kubectl delete \(persistentvolumeclaims/).dispatchEvent('click')
  await shows(answer, 'This Deployment and 4 other objects are removed.')
})
