import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect } from 'vitest'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'
import { openTimeline } from '../support/frame.ts'

const test = testThatNeeds('control-shortcuts')

let lab: LabProcess
let browser: Browser
let page: Page
const errors: string[] = []

async function kubectl(command: string) {
  const result = await orrery(['kubectl', ...command.split(' ')], { KUBECONFIG: lab.facts.kubeconfig })
  expect(result).toMatchObject({ code: 0 })
  return result.stdout
}
const go = (view: string) => page.evaluate((hash) => (location.hash = hash), `#/${view}`)
const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
const shown = (text: string | RegExp) => page.getByText(text).first().waitFor()

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
  page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' })
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(lab.facts.window!)
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

test('pause, read, step, and look back at a deleted Deployment', async () => {
  const bridge = await connectBridge(lab.facts.window!)
  const skip = () => bridge.call('time.step', { durationMs: 40_000 })
  await button('Pause').click()
  await openTimeline(page)
  await shown('Reads return the state at this instant')
  await skip()
  await page.locator('.xterm', { hasText: 'root@' }).click()
  await page.keyboard.type('kubectl get ns; kubectl create deployment web --image=nginx --replicas=3\n')
  await page.locator('.xterm', { hasText: /kube-public.*this write waits/ }).waitFor()
  await button('Step to the next change').click()
  await shown('Deployment default/web created')
  await page.locator('main').getByText('0/3').waitFor()
  await expectAccessible(page, 'header, .captions, main')

  const { now } = await skip()
  expect(await kubectl('logs deployment/web')).toContain('worker process')
  const deletion = kubectl('delete deployment web --wait=false')
  await shown('1 write waits')
  expect((await bridge.call('time.pause', null)).now).toBe(now)
  await skip()
  await deletion
  await bridge.call('faults.powerOff', { machine: 'worker-2' })
  await skip()
  await button('Resume').click()
  await button('Heal all').waitFor()

  const track = (await page.getByRole('slider', { name: 'Timeline' }).boundingBox())!
  const mark = (await page.getByTitle(/kubectl delete \(deployments/).boundingBox())!
  await page.mouse.move(track.x + track.width - 6, track.y + 12)
  await page.mouse.down()
  await page.mouse.move(mark.x - 5, track.y + 12, { steps: 5 })
  await page.mouse.up()
  await shown('ago, read-only')
  await page.locator('main').getByText('3/3').first().waitFor()
  await button('Heal all').waitFor({ state: 'detached' })
  await expectAccessible(page, 'header, .captions, main')
  await go('map/application/of/default/web/Deployment.apps')
  await button(/^ReplicaSet web.*3\/3 ready/).waitFor()
  await go('objects/pods')
  const pod = page.locator('main').getByText(/^web-/).first()
  await pod.click()
  await page.getByRole('complementary').getByRole('tab', { name: 'YAML' }).waitFor()
  await page.locator('.xterm').click()
  await page.keyboard.press('Control+Shift+J')
  await page.locator('main:focus').waitFor()
  await page.keyboard.press('.')
  await shown('Deployment default/web deleted')

  await page.getByTitle(/Power off worker-2/).click()
  await pod.waitFor({ state: 'detached' })
  await go('map')
  await button('Heal all').click()
  await shown('The past is read-only')
  await button('Back to now').click()
  await kubectl('create deployment later --image=nginx')
  await page.locator('main').getByText('later').first().waitFor()
  expect(await button('Heal all').count()).toBe(1)
  expect(errors).toEqual([])
})
