import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { runInSequence } from '../../support/sequence.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'
import { inspect } from './inspector-page.ts'

const test = testThatNeeds('control-shortcuts')

let lab: LabProcess
let bridge: Bridge
let browser: Browser
let page: Page
const errors: string[] = []
const soon = { timeout: 60_000 }

const note = () => page.getByRole('region', { name: 'Mistakes' })
const activeLine = async () => (await page.locator('.cm-activeLine').textContent())!.trim()
const markedLines = async () =>
  (await page.locator('.cm-line:has(.cm-mistake-error)').allTextContents()).map((line) => line.trim())

async function create(path: string, body: object): Promise<void> {
  const headers = { 'content-type': 'application/json' }
  const response = await bridge.call('api.request', { method: 'POST', path, headers, body: JSON.stringify(body) })
  expect(response.status, response.body).toBe(201)
}

/** Selects the first `old` with the editor's search, which also finds what is not drawn, and types over it. */
async function change(old: string, text: string): Promise<void> {
  await page.locator('.cm-content').press('Control+Home')
  await page.keyboard.press('Control+f')
  await page.keyboard.type(old)
  for (const key of ['Enter', 'Escape']) await page.keyboard.press(key)
  await page.keyboard.insertText(text)
}

async function undo(): Promise<void> {
  await page.locator('.cm-content').press('Control+z')
  await page.getByRole('button', { name: 'Discard…' }).waitFor({ state: 'detached' })
  await note().waitFor({ state: 'detached' })
}

runInSequence()

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--spec', 'single', '--no-open']), launchBrowser()])
  bridge = await connectBridge(lab.facts.window!)
  const labels = { app: 'catalogue' }
  const container = {
    name: 'catalogue',
    image: 'nginx:1.27',
    env: [{ name: 'MODE', value: 'live' }],
    ports: [{ containerPort: 8000 }],
    resources: { limits: { memory: '128Mi' } },
  }
  const template = { metadata: { labels }, spec: { containers: [container] } }
  await create('/apis/apps/v1/namespaces/default/deployments', {
    metadata: { name: 'catalogue' },
    spec: { replicas: 0, selector: { matchLabels: labels }, template },
  })
  page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' })
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(lab.facts.window!)
  await page.getByRole('button', { name: 'Explore freely' }).click()
  const inspector = await inspect(page, 'deployments.apps', 'catalogue')
  await inspector.getByRole('tab', { name: 'YAML' }).click()
})
afterEach(() => expect(errors.splice(0)).toEqual([]))
afterAll(async () => {
  await browser?.close()
  if (lab?.child.exitCode === null) await lab.stop()
})

test.for([
  ['memory: 128Mi', 'memory: 128MB'],
  ['value: live', 'value: 5'],
  ['replicas: 0', 'replicas: three'],
  ['imagePullPolicy: IfNotPresent', 'imagePulPolicy: IfNotPresent'],
  ['replicas: 0', 'replicas: -1'],
  ['- containerPort: 8000', '- containerPort: 80800'],
] as const)('%s changed to %s is marked on its line, before and after the review', async ([old, line]) => {
  await change(old, line)
  await expect.poll(markedLines, soon).toEqual([line])
  expect(await note().innerText()).not.toMatch(/map\[|\d of \d/)

  for (const key of ['Control+Home', 'Control+Enter']) await page.keyboard.press(key)
  await note().locator('summary').waitFor()
  await expect.poll(activeLine, soon).toBe(line)
  expect(await markedLines()).toEqual([line])
  expect(await note().innerText()).not.toMatch(/map\[|\d of \d/)
  await undo()
})

test('an unclosed quote is marked where it opens', async () => {
  await change('image: nginx:1.27', 'image: "nginx:1.27')
  await expect.poll(markedLines, soon).toEqual(['image: "nginx:1.27'])
  await undo()
})

test('F8 goes to a mistake, and a double click on its fix changes only that mistake', async () => {
  await change('value: live', 'value: 5')
  await change('imagePullPolicy', 'imagePulPolicy')
  await note().getByText('of 2').waitFor()
  for (const key of ['Control+Home', 'F8']) await page.keyboard.press(key)
  expect(await activeLine()).toBe('value: 5')
  await expectAccessible(page, '.yaml-editor')

  await note().locator('.fix').dblclick()
  await expect.poll(markedLines, soon).toEqual(['imagePulPolicy: IfNotPresent'])
  await page.keyboard.press('Control+.')
  expect(await activeLine()).toBe('imagePullPolicy: IfNotPresent')
  await page.keyboard.press('Control+Enter')
  await page.getByLabel('Dry run', { exact: true }).waitFor()
})
