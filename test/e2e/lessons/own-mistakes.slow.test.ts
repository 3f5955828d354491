import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import { scratchFolder } from '../../../main/lab/lessons/testing/fixtures.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'
import { hiddenPx } from './hidden-pixels.ts'
import { typeCommand } from './typed-commands.ts'

const timeout = 240_000
const firstFailing = '.checks li:nth-child(1 of :has([aria-label="Not yet"]))'

let lab: LabProcess
let browser: Browser
let page: Page
let bridge: Bridge

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
  bridge = await connectBridge(lab.facts.window!)
  await bridge.call('settings.set', { welcomed: true })
  page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(40_000)
  await page.goto(lab.facts.window!)
}, timeout)
afterEach(({ task }) => (task.result?.state === 'fail' ? photograph(`failed ${task.id}`) : undefined))
afterAll(async () => void (await Promise.all([browser?.close(), lab?.stop()])))

const panel = () => page.getByRole('complementary', { name: 'Lesson' })
const goOn = () => panel().getByRole('button', { name: 'Continue', exact: true }).click()
const show = (route: string) => page.evaluate((hash) => (location.hash = hash), `#/${route}`)

async function run(command: string): Promise<void> {
  await page.locator('.xterm-rows', { hasText: 'root@controlplane' }).waitFor()
  await typeCommand(page, command.trim())
}

async function photograph(name: string): Promise<void> {
  await page.screenshot({ path: join('test-results/own-mistakes', `${name}.png`) })
}

test('the lesson on HTTPS names a wrong Secret in its check, and marks the Gateway', { timeout }, async () => {
  const { id, steps } = builtInLesson('tasks/gateway-https')
  await bridge.call('lesson.open', { id })
  await goOn()
  await panel().locator(firstFailing).waitFor()
  await run(steps[0]!.solution!)
  await goOn()
  await panel().getByRole('heading', { name: steps[1]!.title }).waitFor()
  await panel().locator(firstFailing).waitFor()
  const tls = { certificateRefs: [{ name: 'wiki-cert' }] }
  const value = { name: 'wiki', protocol: 'HTTPS', port: 443, hostname: 'wiki.example', tls }
  const patch = JSON.stringify([{ op: 'add', path: '/spec/listeners/-', value }])
  await run(`kubectl patch gateway edge --type=json -p '${patch}'`)
  await panel().locator(firstFailing, { hasText: 'wiki-cert' }).waitFor()
  await photograph('check')
  expect(await hiddenPx(page, firstFailing)).toBe(0)
  await show('map/application')
  await page.locator('main').getByText('InvalidCertificateRef').first().waitFor()
  await photograph('picture')
  await show('problems')
  await page.locator('main').getByText('wiki-cert').first().waitFor()
})

test.for([
  { kind: 'task', purpose: 'teach', isShown: true },
  { kind: 'task', purpose: undefined, isShown: false },
  { kind: 'repair', purpose: 'teach', isShown: false },
])('a $kind with the purpose $purpose shows the cause: $isShown', { timeout }, async ({ kind, purpose, isShown }) => {
  const title = `${kind} ${purpose}`
  const folder = scratchFolder({
    'index.json': {
      title,
      kind,
      purpose,
      backend: { imageid: 'kubernetes-kubeadm-1node' },
      details: { steps: [{ text: 'task.md', verify: 'verify.sh' }] },
    },
    'task.md': 'Run a pod.',
    'verify.sh': `. /opt/orrery/lesson.sh\ncheck 'web is ready' ready pod/web`,
  })
  await bridge.call('lesson.open', { folder })
  await panel().getByRole('heading', { name: title }).waitFor()
  await panel().locator(firstFailing).waitFor()
  await run('kubectl run web --image=ngnix:1.27')
  await panel().locator(firstFailing, { hasText: 'cannot be pulled' }).waitFor()
  await show('problems')
  await page
    .locator('main')
    .getByText(isShown ? 'nginx' : 'Diagnosis is hidden for this task')
    .first()
    .waitFor()
  await photograph(title)
  expect((await page.locator('#app').innerText()).includes('nginx')).toBe(isShown)
})
