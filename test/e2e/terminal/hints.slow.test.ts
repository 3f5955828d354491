import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'

const home = mkdtempSync(join(tmpdir(), 'orrery-hints-'))
let lab: LabProcess
let browser: Browser
let page: Page

const hint = () => page.getByRole('status', { name: 'Hint' })
const hintSays = (hasText: string | RegExp) => hint().filter({ hasText }).waitFor()
const noHint = () => hint().locator('.hint').waitFor({ state: 'detached' })
const rows = () => page.locator('.xterm-rows:visible')
const terminalShows = (hasText: string | RegExp) => rows().filter({ hasText }).waitFor()
const prompt = /root@[\w-]+:\S*#\s*$/

async function enter(command: string): Promise<void> {
  await terminalShows(prompt)
  // A click could land on the last hint, and type its correction.
  await page.locator('.xterm:visible textarea').focus()
  await page.keyboard.insertText(command)
  await terminalShows(/[^#\s]\s*$/)
  await page.keyboard.press('Enter')
  await terminalShows(prompt)
}

async function review(name: string): Promise<void> {
  await expectAccessible(page, '[aria-label=Hint]')
  const folder = process.env.ORRERY_SCREENSHOTS ?? ''
  for (const colorScheme of folder ? (['light', 'dark'] as const) : []) {
    await page.emulateMedia({ colorScheme })
    await page.locator(`html[data-theme=${colorScheme}]`).waitFor()
    await page.screenshot({ path: join(folder, `hint-${name}-${colorScheme}.png`) })
  }
}

runInSequence()

beforeAll(async () => {
  writeFileSync(join(home, 'settings.json'), '{"welcomed":true}')
  ;[lab, browser] = await Promise.all([startLab(['--no-open', '--speed=5'], { home }), launchBrowser()])
  page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(30_000)
  await page.goto(lab.facts.window ?? '')
  await enter('kubectl create namespace shop; kubectl -n shop create deployment web --image=nginx; clear')
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
  rmSync(home, { recursive: true, force: true })
})

test('a hint stands under the output, and its key types the correction without running it', async () => {
  await enter('k get deploy web -o name')
  await hintSays('Deployment web is in namespace shop. Add -n shop.')
  await terminalShows(/deployments.apps "web" not found\s*root@/)
  await review('namespace')

  await page.keyboard.press('ControlOrMeta+Shift+Y')
  await terminalShows(/# k get deploy web -o name -n shop\s*$/)
  expect(await rows().innerText()).not.toContain('deployment.apps/web')

  await page.keyboard.press('Enter')
  await terminalShows('deployment.apps/web')
  await noHint()
})

test('a login on another node gets hints too', async () => {
  await enter('ssh worker-1')
  await enter('kubectl get nodes')
  await hintSays('You are on worker-1, which has no kubeconfig')
  await enter('exit')
  await enter('ETCDCTL_CERT= ETCDCTL_KEY= etcdctl member list --command-timeout=1s')
  await hintSays('etcd accepts only clients that use TLS')
  await review('long')
})

test('a name with markup, quotes or control characters stays text', async () => {
  await enter(String.raw`kubectl get pod $'<img src=x>\x60"\e[31m'`)
  await hintSays(String.raw`There is no Pod <img src=x>\u{60}"\u{1b}[31m in namespace default`)
  expect(await hint().locator('img').count()).toBe(0)
})

test('a command that works and leads to a finding links to it', async () => {
  await enter('clear; kubectl -n shop set image deployment/web nginx=nginx:nope')
  // On the map, the story's caption is the only notice.
  await page.locator('[data-part=following]').filter({ hasText: 'nginx:nope cannot be pulled' }).waitFor()
  await page.getByRole('button', { name: 'Problems', exact: true }).getByRole('img').waitFor()
  await noHint()
  expect(await page.getByRole('region', { name: 'Missing image' }).count()).toBe(0)
  await page.evaluate(() => (location.hash = '#/objects'))
  await hintSays(/kubectl set image led to a problem.*nginx:nope/)
  await review('finding')
  await hint().getByRole('button', { name: 'Open Problems' }).click()
  await page.getByRole('heading', { name: 'Problems' }).first().waitFor()
  await noHint()
  await page.evaluate(() => (location.hash = '#/objects'))
  await hintSays(/nginx:nope/)
  await enter('true')
  await noHint()
})

test('the setting turns hints off', async () => {
  await enter('kubctl get pods')
  await hintSays('Did you mean kubectl?')
  const bridge = await connectBridge(lab.facts.window ?? '')
  await bridge.call('settings.set', { terminalHints: false })
  await noHint()
  await enter('kubectl get pdos')
  await bridge.call('settings.set', { terminalHints: null })
  await enter('kubectl gte pods')
  await hintSays('Did you mean get?')
  const texts = await new Promise<string[]>((resolve) =>
    bridge.listen(
      'hints.state',
      null,
      ({ recent }) => resolve(recent.map(({ text }) => text)),
      () => {},
    ),
  )
  expect(texts.filter((text) => text.includes('pdos'))).toEqual([])
})

test('hints that read the workspace leave a run that replays to the same digests', async () => {
  await enter('echo "kind: Pod" > pod.yaml; kubectl apply -f pod.yml')
  await hintSays('Did you mean pod.yaml?')
  await enter('kubectl apply -f pod.yaml')
  await hintSays('Line 1 of pod.yaml')
  await enter('cat pod.yaml')
  const bridge = await connectBridge(lab.facts.window ?? '')
  expect(await bridge.call('branch.create', { point: { type: 'now' } })).toBeNull()
})
