import { existsSync } from 'node:fs'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect } from 'vitest'
import type { BranchState } from '../../../preload/contract/branch.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { realKubectl } from '../../parity/real-tools.ts'
import { runInSequence } from '../../support/sequence.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { until } from '../../support/until.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { button, playBranchStory, region, runInPalette } from './branch-story.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { run, startLab, type LabProcess } from '../support/lab-process.ts'
import { chooseForBranch, openTimeline, shownSide } from '../support/frame.ts'

const test = testThatNeeds('linux-x64')

let lab: LabProcess
let browser: Browser
let page: Page
let bridge: Bridge
let state: BranchState
const errors: string[] = []

const bar = () => region(page, 'Branch')
const dialog = () => page.getByRole('dialog')

async function kubectl(kubeconfig: string, command: string): Promise<string> {
  const { code, stdout, stderr } = await run(realKubectl(), command.split(' '), {
    KUBECONFIG: kubeconfig,
    HOME: lab.home,
  })
  expect(code, stderr).toBe(0)
  return stdout
}

runInSequence()

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--no-open', '--lab', 'standard']), launchBrowser()])
  page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  page.on('pageerror', (error) => errors.push(error.message))
  bridge = await connectBridge(lab.facts.window!)
  const ignore = (): void => {}
  bridge.listen('branch.state', null, (next) => (state = next), ignore)
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

test('a cancelled replay leaves no branch, and a refusal offers the nearest checkpoint', async () => {
  const creating = bridge.call('branch.create', { point: { type: 'now' } })
  await bridge.call('branch.cancel', null)
  expect(await creating).toMatchObject({ reason: 'cancelled' })
  expect(state).toEqual({ allowed: true })

  await bridge.call('checkpoint.save', { name: 'start' })
  const refusal = await bridge.call('branch.create', { point: { type: 'time', time: 1 } })
  expect(refusal).toMatchObject({ reason: 'out-of-range', checkpoint: 'start' })
  await expect(bridge.call('branch.create', { point: { type: 'time', time: NaN } })).rejects.toThrow('a branch starts')
  await expect(bridge.call('branch.compare', {})).rejects.toThrow('has no branch')
})

test('a rollout loses requests; in a branch from before it, with a probe, it loses none', async () => {
  await playBranchStory(lab, page, async (scene) => {
    if (scene === 'compare') await expectAccessible(page, 'header, main')
  })
  const failed = page.locator('main').getByRole('row', { name: /^Failed/ })
  const [original, branch] = await failed.getByRole('cell').allInnerTexts()
  expect(parseInt(original!)).toBeGreaterThan(0)
  expect(branch).toBe('0')
  await page.locator('main').getByText('Causes in the original').waitFor()
  expect(await region(page, 'Objects').locator('summary').first().innerText()).toMatch(/Deployment\s+default\/web/)

  const probe = 'get deployment web -o jsonpath={..readinessProbe.httpGet.port}'
  expect(await kubectl(state.branch!.kubeconfigPath, probe)).toBe('80')
  expect(await kubectl(lab.facts.kubeconfig, probe)).toBe('')
}, 300_000)

test('a branch survives a switch of sides and of labs, and can be kept', async () => {
  const { kubeconfigPath } = state.branch!
  await expect(bridge.call('lab.create', { name: 'other', template: 'single' })).rejects.toThrow('keep or discard')
  await expect(bridge.call('lab.restart', null)).rejects.toThrow('would erase the branch')
  await expect(bridge.call('branch.create', { point: { type: 'now' } })).rejects.toThrow('has a branch already')
  await button(bar(), 'Original').click()
  await shownSide(page, 'Original').waitFor()

  await chooseForBranch(page, 'Keep')
  await dialog().getByLabel('Lab name').fill(state.branch!.original)
  await button(dialog(), 'Keep').click()
  await dialog().getByText('already exists').waitFor()
  await dialog().getByLabel('Lab name').fill('with-probe')
  await button(dialog(), 'Keep and open').click()
  await button(page, /^Lab\s*with-probe/).waitFor()
  await page.getByLabel(/^(\d+) of \1 nodes are Ready$/).waitFor()
  const path = '/apis/apps/v1/namespaces/default/deployments/web'
  expect((await bridge.call('api.request', { method: 'GET', path })).body).toContain('readinessProbe')
  expect(existsSync(kubeconfigPath)).toBe(false)
})

test('a branch from the timeline can be discarded, and waits behind a lesson', async () => {
  await page.locator('main .cover').waitFor({ state: 'detached' })
  await (await openTimeline(page)).press('ArrowLeft')
  await button(page, 'Branch from here').click()
  await shownSide(page, 'Branch').waitFor()
  const { kubeconfigPath } = state.branch!

  const { lessons } = await bridge.call('lesson.list', null)
  await bridge.call('lesson.open', { id: lessons[0]!.id })
  await bar().waitFor({ state: 'detached' })
  await expect(bridge.call('branch.discard', null)).rejects.toThrow('this lab has no branch')
  await bridge.call('lesson.close', null)
  await shownSide(page, 'Branch').waitFor()

  await runInPalette(page, 'Discard the branch')
  await button(page.getByRole('alertdialog'), 'Discard').click()
  await button(page, /^Lab\s*with-probe$/).waitFor()
  await until("the branch's files are removed", 60_000, () => !existsSync(kubeconfigPath))
  expect(errors).toEqual([])
})
