import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect } from 'vitest'
import { DraftFiles } from '../../../main/lab/drafts/draft-files.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { runInSequence } from '../../support/sequence.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { showAllNamespaces } from './inspector-page.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'

const test = testThatNeeds('control-shortcuts')

let lab: LabProcess
let bridge: Bridge
let browser: Browser
let page: Page
const errors: string[] = []
const core = '/api/v1/namespaces/default'
const deployments = '/apis/apps/v1/namespaces/default/deployments'
const pollOptions = { timeout: 60_000 }

async function api(path: string, method: 'GET' | 'POST' | 'PATCH' | 'DELETE' = 'GET', body: object = {}) {
  const headers = { 'content-type': `application/${method === 'PATCH' ? 'merge-patch+' : ''}json` }
  const response = await bridge.call('api.request', { method, path, headers, body: JSON.stringify(body) })
  if (method !== 'GET') expect(response.status, response.body).toBeLessThan(300)
  return JSON.parse(response.body)
}
const go = (view: string) => page.evaluate((hash) => (location.hash = hash), `#/${view}`)
const button = (name: string | RegExp) => page.locator('main, aside').getByRole('button', { name, exact: true })
const field = (name: string) => page.getByLabel(name, { exact: true })
const see = (text: string | RegExp, within = page.locator('body')) => within.getByText(text).first().waitFor()
const rowCount = () => page.locator('[role=rowgroup] [role=row]').count()
const changedLines = () => field('Dry run').locator('.added, .removed').allTextContents()
async function press(...keys: string[]) {
  for (const key of keys) await page.keyboard.press(key)
}

/** No test uses the mouse: each control is reached with Tab or Shift+Tab. */
async function reach(target: Locator) {
  const handle = (await target.elementHandle())!
  for (let presses = 0; presses < 60; presses++) {
    const keys = await handle.evaluate((element) => {
      const active = document.activeElement!
      if (active === element) return []
      if (active.matches('.skip') && element.closest('main, aside')) return ['Enter']
      const key = active.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING ? 'Tab' : 'Shift+Tab'
      return active.closest('.cm-editor') ? ['Escape', key] : [key]
    })
    if (keys.length === 0) return
    await press(...keys)
  }
  throw new Error('Tab does not reach the element')
}
const activate = (target: Locator, key = 'Enter') => reach(target).then(() => press(key))
async function replaceText(target: Locator, text: string) {
  await activate(target, 'Control+a')
  await (text ? page.keyboard.insertText(text) : press('Backspace'))
}
async function inspect(kind: string, name: string, tab: string) {
  await go(`objects/${kind}`)
  await see(`kubectl get ${kind}`)
  await replaceText(field('Search in this table'), name)
  await expect.poll(rowCount, pollOptions).toBe(1)
  await activate(page.getByRole('grid'), 'Home')
  await press('Enter')
  const selected = page.locator('aside [role=tab][aria-selected=true]')
  await reach(selected)
  while ((await selected.innerText()) !== tab) await press('ArrowRight')
}
async function review() {
  await press('Control+Enter')
  await field('Dry run').waitFor()
}
async function confirm() {
  await activate(button('Apply'))
  await field('Dry run').waitFor({ state: 'detached' })
}

runInSequence()

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--lab', 'first', '--no-open']), launchBrowser()])
  bridge = await connectBridge(lab.facts.window!)
  const labels = { app: 'talk' }
  const shell = (name: string, script: string) => ({ name, image: 'busybox', command: ['sh', '-c', script] })
  const containers = [
    shell('main', 'while true; do echo "tick [ok] 🚀 שלום"; sleep 1; done'),
    shell('flaky', 'echo boom; exit 1'),
  ]
  await api(deployments, 'POST', {
    metadata: { name: 'talk' },
    spec: { replicas: 2, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } },
  })
  page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' })
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(`${lab.facts.window!}#/objects/deployments.apps`)
  await page.locator('.xterm').waitFor()
  await activate(page.getByRole('button', { name: 'Explore freely' }))
})
afterEach(() => expect(errors.splice(0)).toEqual([]))
afterAll(async () => {
  await browser?.close()
  if (lab?.child.exitCode === null) await lab.stop()
})

test('creates a Deployment with completion, field help and a dry run', async () => {
  await activate(button('Create'))
  await activate(field('YAML'), 'Control+End')
  await page.keyboard.insertText('        imagePullP')
  await page.getByRole('option', { name: /^imagePullPolicy/ }).waitFor()
  await press('Enter', 'I', 'f')
  await page.getByRole('option', { name: 'IfNotPresent' }).waitFor()
  await see(/Image pull policy/, field('Field help'))
  await expectAccessible(page, 'main, aside')
  await press('Enter')
  await review()
  expect(await changedLines()).toEqual(
    expect.arrayContaining(['+        imagePullPolicy: IfNotPresent', '+  revisionHistoryLimit: 10']),
  )
  expect((await api(`${deployments}/example-deploy`)).code).toBe(404)
  await confirm()
  expect((await api(`${deployments}/example-deploy`)).spec.replicas).toBe(2)
})

test('forwards a port until it is stopped', async () => {
  await expect.poll(async () => (await api(`${deployments}/example-deploy`)).status.readyReplicas, pollOptions).toBe(2)
  await activate(button('Forward 80'))
  const url = await field('Port forwarding').getByRole('link').innerText()
  expect(await (await fetch(url)).text()).toContain('Welcome to nginx')
  await expectAccessible(page, 'main, aside')
  await activate(field('Port forwarding').getByRole('button', { name: 'Stop' }))
  await expect.poll(() => fetch(url).catch(() => 'closed'), pollOptions).toBe('closed')
})

test('merges, follows and searches the logs of a workload', async () => {
  await inspect('deployments.apps', 'talk', 'Logs')
  const distinct = async (selector: string) => [...new Set(await field('Log').locator(selector).allTextContents())]
  await expect.poll(() => distinct('.source'), pollOptions).toHaveLength(4)
  await api(`${deployments}/talk`, 'PATCH', { spec: { replicas: 3 } })
  await expect.poll(() => distinct('.source'), pollOptions).toHaveLength(6)
  await activate(field('Follow'), 'Space')
  await activate(field('Timestamps'), 'Space')
  const times = await field('Log')
    .locator('time')
    .evaluateAll((all) => all.map((time) => time.getAttribute('datetime')))
  expect(times.length).toBeGreaterThanOrEqual(6)
  expect(times).toEqual([...times].sort())
  await replaceText(field('Search the log'), '[OK')
  expect([await distinct('bdi'), await distinct('mark')]).toEqual([['tick [ok] 🚀 שלום'], ['[ok']])
  await expectAccessible(page, 'main, aside')
  await replaceText(field('Search the log'), '')
  await activate(field('Previous'), 'Space')
  await expect.poll(() => distinct('bdi'), pollOptions).toEqual(['boom'])
  await api(`${deployments}/talk`, 'DELETE')
  await activate(button('Close the inspector'))
})

test('filters by namespaces and labels, and acts on the visible selection only', async () => {
  for (const namespace of ['default', 'kube-public', 'kube-system']) {
    for (const name of ['a', 'b']) {
      await api(`/api/v1/namespaces/${namespace}/configmaps`, 'POST', { metadata: { name, labels: { set: name } } })
    }
  }
  const matching = async (selector: string) => (await api(`/api/v1/configmaps?labelSelector=${selector}`)).items
  await go('objects/configmaps')
  await see('kubectl get configmaps -n default')
  await showAllNamespaces(page)
  await replaceText(field('Label selector'), 'set in (a')
  await see('The label selector is not valid')
  await page.keyboard.type(',b)')
  await expect.poll(rowCount, pollOptions).toBe(6)
  await activate(page.getByRole('grid'), 'Control+a')
  await activate(button(/^Namespace filter/))
  for (const name of ['default', 'kube-public']) await activate(field(name), 'Space')
  await see('4 selected')
  await expectAccessible(page, 'main, aside')
  await press('Escape')
  await activate(button('Label…'))
  await page.keyboard.type('x=🚀\n')
  await see('4 failures')
  await activate(button('Label…'))
  await page.keyboard.type('x=y\n')
  await see('Label: 4 of 4 succeeded')
  expect(await matching('x')).toHaveLength(4)
  await press('Home', 'Space', 'End', 'Space')
  await activate(button('Delete…'))
  await see('kubectl delete configmap b -n kube-public')
  await expectAccessible(page, '[role=alertdialog]')
  await activate(page.getByRole('alertdialog').getByRole('button', { name: 'Delete' }))
  await expect.poll(rowCount, pollOptions).toBe(2)
  expect(await matching('set')).toHaveLength(4)
  await replaceText(field('Label selector'), '')
})

test('restarts and scales the selection', async () => {
  await go('objects/deployments.apps')
  await expect.poll(rowCount, pollOptions).toBe(1)
  await activate(page.getByRole('grid'), 'Control+a')
  await activate(button('Scale…'))
  await page.keyboard.type('0\n')
  await see('Scale: 1 of 1 succeeded')
  await press('Control+a')
  await activate(button('Restart…'))
  await activate(button('Restart'))
  await see('Restart: 1 of 1 succeeded')
  const annotations = { 'kubectl.kubernetes.io/restartedAt': expect.any(String) }
  expect((await api(`${deployments}/example-deploy`)).spec).toMatchObject({
    replicas: 0,
    template: { metadata: { annotations } },
  })
})

test('saves and applies a workspace file, and does not overwrite a change on disk', async () => {
  const file = join(lab.home, 'labs/first/workspace/a.yaml')
  const text = [
    'apiVersion: v1',
    'kind: Namespace',
    'metadata: {name: shop}',
    '---',
    'apiVersion: v1',
    'kind: ConfigMap',
    'metadata: {name: one, namespace: shop}',
    '',
  ].join('\r\n')
  writeFileSync(file, text)
  await go('editor')
  await activate(button('a.yaml'))
  await activate(field('YAML'), 'Control+End')
  await page.keyboard.insertText('data: {k: v}')
  await press('Control+s')
  await see('~/workspace · saved')
  expect(readFileSync(file, 'utf8')).toBe(`${text}data: {k: v}`)
  await review()
  await see('It can only be checked once Namespace shop exists.')
  await expectAccessible(page, 'main, aside')
  await confirm()
  expect((await api('/api/v1/namespaces/shop/configmaps/one')).data).toEqual({ k: 'v' })
  await press('Shift+Home', 'Backspace')
  await review()
  expect(await changedLines()).toEqual(['-data:', '-  k: v'])
  writeFileSync(file, 'theirs')
  await press('Escape', 'Control+s')
  await see('This file changed during your edit')
  await activate(button('Save as…'))
  await page.keyboard.type('mine.yaml\n')
  await button('mine.yaml').waitFor()
  expect(readFileSync(file, 'utf8')).toBe('theirs')
})

test('applies objects that depend on each other, and completes and edits a custom resource', async () => {
  const size = { type: 'string', enum: ['small', 'large'], description: 'How big the widget is.' }
  const schema = { openAPIV3Schema: { type: 'object', properties: { size } } }
  const versions = [{ name: 'v1', served: true, storage: true, schema }]
  const spec = { group: 'example.com', scope: 'Namespaced', names: { kind: 'Widget', plural: 'widgets' }, versions }
  const metadata = { name: 'gadget' }
  const items = [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata,
      spec: { serviceAccountName: 'gadget', containers: [{ name: 'a', image: 'nginx' }] },
    },
    {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'widgets.example.com' },
      spec,
    },
    { apiVersion: 'example.com/v1', kind: 'Widget', metadata },
  ]
  await activate(button('New manifest'), 'Space')
  await see('Draft, not applied yet')
  await replaceText(field('YAML'), JSON.stringify({ kind: 'List', items }))
  await review()
  await confirm()
  await see('kubectl get serviceaccounts')
  await inspect('widgets.example.com', 'gadget', 'YAML')
  await activate(field('YAML'), 'Control+End')
  await page.keyboard.insertText('size: l')
  await page.getByRole('option', { name: 'large' }).waitFor()
  await press('Enter')
  await see('How big the widget is.')
  await expectAccessible(page, 'main, aside')
  await review()
  await confirm()
  expect((await api('/apis/example.com/v1/namespaces/default/widgets/gadget')).size).toBe('large')
  await inspect('pods', 'gadget', 'Logs')
  await see(/nginx/, field('Log'))
})

test('a review follows a change from outside, and names it', async () => {
  const path = `${core}/configmaps/contested`
  await api(`${core}/configmaps`, 'POST', { metadata: { name: 'contested' }, data: { size: 'one' } })
  await inspect('configmaps', 'contested', 'YAML')
  await activate(field('YAML'), 'Control+Home')
  await press('ArrowDown', 'ArrowDown', 'End')
  await page.keyboard.insertText('-mine')
  await review()
  expect(await changedLines()).toEqual(['-  size: one', '+  size: one-mine'])
  await api(`${path}?fieldManager=rival`, 'PATCH', { data: { size: 'five' } })
  await see('rival changed data.size from one to five', field('Dry run'))
  expect(await changedLines()).toEqual(['-  size: five', '+  size: one-mine'])
  await expectAccessible(page, 'main, aside')
  await confirm()
  expect((await api(path)).data).toEqual({ size: 'one-mine' })
  await api(path, 'DELETE')
  await activate(button('Close the inspector'))
})

const longName = 'n'.repeat(253)

test('an edit of a 1 MB object survives a rejection, a reload and a concurrent change', async () => {
  const path = `${core}/configmaps/${longName}`
  await api(`${core}/configmaps`, 'POST', { metadata: { name: longName }, data: { big: 'x'.repeat(1e6) } })
  await inspect('configmaps', 'nnnn', 'YAML')
  await activate(field('YAML'), 'Control+End')
  await field('YAML').evaluate((editor) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', `  annotations: {note: ${'y'.repeat(2 ** 20)}}`)
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData }))
  })
  await press('Control+Enter')
  await activate(page.getByText('The API server’s message'))
  await see(/annotations: Too long/)
  await reach(field('YAML'))
  await press('Control+z')
  await page.keyboard.insertText('  annotations: {note: 🚀 مرحبا}')
  await api(path, 'PATCH', { data: { other: 'kept' } })
  // Until then the page asks before it reloads, and Playwright agrees.
  await expect
    .poll(() => new DraftFiles(lab.home).list().some(({ text }) => text.includes('مرحبا')), pollOptions)
    .toBe(true)
  await page.reload()
  await page.locator('.xterm').waitFor()
  await inspect('configmaps', 'nnnn', 'YAML')
  await see('The object changed on the server')
  await activate(button('Review and apply'))
  await expect.poll(changedLines, pollOptions).toHaveLength(2)
  await expectAccessible(page, 'main, aside')
  await confirm()
  const { metadata, data } = await api(path)
  expect([metadata.annotations, data.other, data.big.length]).toEqual([{ note: '🚀 مرحبا' }, 'kept', 1e6])
})

test('drafts outlive a lab switch and the end of the lab', async () => {
  await activate(field('YAML'), 'Control+Home')
  await page.keyboard.insertText('# unfinished ')
  await bridge.call('lab.create', { name: 'second', template: 'single' })
  await field('YAML').waitFor({ state: 'detached' })
  await go('editor')
  await activate(button(/in lab first/))
  await see('Applying or saving it changes lab second')
  await lab.stop()
  await see('The lab cannot be reached')
  await see('Your draft is kept')
  await see('# unfinished', field('YAML'))
  await expectAccessible(page, 'main, aside')
})
