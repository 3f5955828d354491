import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { hiddenReason } from '../../../preload/contract/finding.ts'
import { naming } from '../../support/facts.ts'
import { runInSequence } from '../../support/sequence.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { chooseInLately, switchSide } from '../support/frame.ts'
import { bundle, startLab, type LabProcess } from '../support/lab-process.ts'
import { illegibleTexts } from '../support/legibility.ts'
import {
  closeStory,
  currentChapter,
  expectOffered,
  goToChapter,
  goToOutcome,
  goToStep,
  openSteps,
  openStory,
  showPicture,
  storyControls,
  storyLine,
  storyPanel,
} from './walk-story.ts'
import { skip } from '../branches/branch-story.ts'

vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 })
const soon = { timeout: 30_000 }
let lab: LabProcess
let bridge: Bridge
let browser: Browser
let page: Page
const errors: string[] = []
const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
const region = (name: string) => page.getByRole('region', { name, exact: true })
const textOf = (locator: Locator) =>
  expect.poll(async () => (await locator.allTextContents()).join(' ').replace(/\s+/g, ' '), { timeout: 60_000 })
const caption = (text: string | RegExp) => textOf(currentChapter(page)).toMatch(text)
const line = (text: string | RegExp) => textOf(storyLine(page)).toMatch(text)
const pods = () => expect.poll(() => page.locator('.pod:not(.system)').count(), soon)
const chosenNumber = (number: number) => page.locator(`[data-number="${number}"][aria-current]`)
const expectDone = (hasText: string) => storyLine(page).filter({ hasText }).locator('.outcome.done').waitFor()
/** What only that chapter names, in the story of the first command. */
const chapters = {
  request: naming('You', 'web', 2, 'nginx'),
  pods: naming('ReplicaSet controller', 2),
  binding: naming('scheduler', 2),
}
const go = (route: string) => page.evaluate((hash) => (location.hash = hash), `#/${route}`)

async function expectClosed(): Promise<void> {
  await storyPanel(page).waitFor({ state: 'detached' })
  await page.waitForURL(({ hash }) => hash === '#/map')
}

async function openCommand(text: string): Promise<void> {
  await openStory(page, text)
  await openSteps(page)
}

async function type(command: string): Promise<void> {
  await page.locator('.xterm textarea').first().focus()
  // xterm ignores inserted text until a key is released in it, and Ctrl+. takes the focus away first.
  await page.keyboard.press('Shift')
  await page.keyboard.insertText(command)
  await page.keyboard.press('Enter')
}

runInSequence()
beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
  bridge = await connectBridge(lab.facts.window!)
  await bridge.call('settings.set', { welcomed: true })
  page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(lab.facts.window ?? '')
  await page.getByText('workspace#').first().waitFor()
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
  expect(errors).toEqual([])
})

test('one line gives the outcome, and opens the whole story on its own picture, paused', async () => {
  await type('kubectl create deploy web --image=nginx --replicas=2')
  await line(/kubectl create deploy web.*2 of 2/)
  expect(await storyPanel(page).count()).toBe(0)
  await button('Look closer at the story').click()
  await chosenNumber(1).waitFor()
  expect(await storyPanel(page).innerText()).toMatch(
    /2 of 2.*You.*Deployment controller.*ReplicaSet controller.*scheduler/s,
  )
  expect(await storyLine(page).count()).toBe(0)
  expect(await button('Pause the story').count()).toBe(0)
  await button('Next').click()
  await chosenNumber(2).waitFor()
  await page.locator('[data-number="3"]').click()
  await caption(chapters.pods)
  await page.keyboard.press('ArrowRight')
  await caption(chapters.binding)
  await chosenNumber(4).and(page.locator(':focus')).waitFor()
  expect(await illegibleTexts(page)).toEqual([])
  await expectAccessible(page)
})

test('the switch keeps the chapter, and the way back from a component leads to the same picture', async () => {
  for (const [picture, part] of [
    ['Cluster', page.locator('.arrow-label', { hasText: 'create binding' })],
    ['Story', chosenNumber(4)],
  ] as const) {
    await showPicture(page, picture)
    await part.waitFor()
    await expect.poll(() => illegibleTexts(page), soon).toEqual([])
    await button('Look closer').click()
    await page.getByRole('heading', { level: 1, name: 'Scheduler' }).waitFor()
    await storyControls(page).and(page.locator(':focus')).waitFor()
    await button('Back to the story').click()
    await part.waitFor()
    await caption(chapters.binding)
  }
})

test('the keys walk the story in the dashboards, and the focus goes along', async () => {
  const focusedControls = storyControls(page).and(page.locator(':focus'))
  await button('Look closer').click()
  await focusedControls.getByText(/^4 of \d/).waitFor()
  await page.keyboard.press('Home')
  await page.getByRole('heading', { level: 1, name: 'API server' }).waitFor()
  await focusedControls.getByText(/^1 of \d/).waitFor()
  await page.keyboard.press('ArrowRight')
  await page.getByRole('heading', { level: 1, name: 'Controllers' }).waitFor()
  await focusedControls.getByText(/^2 of \d/).waitFor()
  await page.keyboard.press('End')
  await caption('2 of 2')
})

test('✕, Esc and a new command each close the story', async () => {
  for (const leave of [
    () => closeStory(page),
    () => page.keyboard.press('Escape'),
    () => type('kubectl run later --image=nginx'),
  ]) {
    await go('map')
    await expectOffered(page, 'kubectl create deploy web')
    await button('Look closer at the story').click()
    await caption(chapters.request)
    await leave()
    await expectClosed()
  }
  await expectDone('kubectl run later')
})

test('a chapter shows the cluster as it was, without later pods', async () => {
  await pods().toBe(3)
  await button(/^Story of/).click()
  await chooseInLately(page, 'kubectl create deploy web', 'Follow on the map')
  await openStory(page, 'kubectl create deploy web')
  await showPicture(page, 'Cluster')
  await pods().toBe(0)
  await goToChapter(page, /^4/)
  await pods().toBe(2)
  await page.reload()
  await caption(chapters.binding)
  await pods().toBe(2)
  await goToOutcome(page)
  await pods().toBe(3)
})

test('wording: the first step is the command, which saves its manifest without replacing a file', async () => {
  await goToChapter(page, /^1/)
  await openSteps(page)
  await caption('succeeded on controlplane')
  await region('Parts').getByText('The object’s name').waitFor()
  await region('Requests').getByRole('row', { name: 'create apps v1 deployments default web 201' }).waitFor()
  await expectAccessible(page)
  await button('Save to workspace').click()
  await page.getByText('~/workspace/web-deployment.yaml').waitFor()
  await button('Save to workspace').click()
  await page.getByRole('alert').getByText('the file already exists').waitFor()
  await type('clear; kubectl delete deploy web; kubectl apply -f web-deployment.yaml')
  await page.getByText('deployment.apps/web created').first().waitFor()
})

test('wording: opens a command that failed before it sent anything, with its hint', async () => {
  await type('clear; k scale deploy web --replica=3')
  const hint = page.getByRole('status', { name: 'Hint' })
  await hint.getByText('scale deploy web --replicas=3').waitFor()
  await line(/scale deploy web.*The command failed\.\s*Look closer/)
  // The caption and the panel explain the mistake only once the hint no longer does.
  await button('Dismiss the hint').click()
  await line(/scale deploy web.*unknown flag: --replica/)
  await page.keyboard.press('ControlOrMeta+.')
  await storyPanel(page).getByRole('list', { name: 'Chapters' }).waitFor()
  await caption('exit code 1. It sent no request')
  await storyPanel(page).getByText('scale deploy web --replicas=3').waitFor()
  await storyPanel(page)
    .getByRole('button', { name: /^(Detail|\d+ steps)$/ })
    .click()
  await region('Parts').getByText('not a flag of kubectl scale').waitFor()
  await storyPanel(page).press('End')
  await caption('unknown flag: --replica')

  await type(`clear; echo 'a: b: c' > bad.yaml; kubectl apply -f bad.yaml`)
  await openCommand('kubectl apply -f bad.yaml')
  await caption('kubectl apply failed')
})

test('wording: a dashboard that did nothing for a command shows the present, and leads to its last work', async () => {
  const picture = page.locator('main figcaption')
  await type('clear; kubectl run Bad_Name --image=nginx')
  await storyLine(page).filter({ hasText: 'Bad_Name' }).locator('.outcome.failed').waitFor()
  await go('scheduler')
  const present =
    /^ ?Now No pod is waiting for a node\.(?: It placed \d+ pods? in the last minute\.)? Your last command /
  await textOf(picture).toMatch(present)
  expect(await storyLine(page).count()).toBe(0)
  await switchSide(page, 'Earlier work').click()
  await textOf(picture).toMatch(/^ ?At \d.*bound web-\S+ to worker/)
  await switchSide(page, 'Now').click()
  await textOf(picture).toMatch(/^ ?Now No pod is waiting for a node\.(?!.*Your last command)/)
  await go('map')
})

test('shows secret values only on request', async () => {
  await type('clear; kubectl create secret generic pin --from-literal=pin=4711; clear')
  await openCommand('kubectl create secret generic')
  await region('Equivalent manifest').getByText('pin: ••••••').waitFor()
  expect(await page.locator('main, .captions, .story-panel').allInnerTexts().then(String)).not.toMatch(/4711|NDcxMQ/)
  await button('Show secret values').click()
  await region('Equivalent manifest').getByText('pin: NDcxMQ==').waitFor()
  await goToStep(page, /API server/)
  await caption(naming('API server', 'Secret pin', 'etcd'))
  expect(await page.getByLabel('Step details').textContent()).toMatch(/pin: ••••••/)
})

test('wording: has the requests and the manifest of a command from outside the lab', async () => {
  const env = { ...process.env, ORRERY_HOME: lab.home, KUBECONFIG: lab.facts.kubeconfig }
  await promisify(execFile)(process.execPath, [bundle, 'kubectl', 'expose', 'deploy', 'web', '--port=80'], { env })
  await openCommand('kubectl expose')
  await caption('knows only the requests that it sent')
  await region('Equivalent manifest').getByText('kind: Service').waitFor()
  expect(await region('Parts').count()).toBe(0)
})

test('a power-off has a story, which counts down and skips to the eviction', async () => {
  await type(`clear; kubectl run pinned --image=nginx --overrides='{"spec":{"nodeName":"worker-2"}}'`)
  await expectDone('kubectl run pinned')
  await bridge.call('time.pause', null)
  onTestFinished(async () => void (await bridge.call('time.resume', null)))
  await bridge.call('faults.powerOff', { machine: 'worker-2' })
  await bridge.call('time.step', { durationMs: 1_000 })
  await line(/Power off worker-2.*worker-2.*0:\d\d.*NotReady/)
  await button('Skip').click()
  await bridge.call('time.step', { durationMs: 10_000 })
  await line(/[45]:\d\d.*Pod (pinned|later|web-\S+) .*evicted.*worker-2/)
  await openStory(page, 'Power off worker-2')
  await caption(naming('You', 'worker-2'))
  await goToOutcome(page)
  await expectAccessible(page)
  await button('Skip to the eviction').click()
  await goToChapter(page, /taint eviction controller/)
  await openSteps(page)
  // The wait and the eviction may be one chapter or two.
  const steps = storyPanel(page).getByRole('list', { name: 'Steps' })
  while (!(await steps.locator('[aria-current=step]').innerText()).includes('terminating')) await button('Next').click()
  await caption(naming('unreachable', 'worker-2', '300 s', 'taint eviction controller', 'deletes'))
})

test('a blocked drain tells the budget, and the other pods are under Also, also by keyboard', async () => {
  const pinned = `--overrides='{"spec":{"nodeName":"worker-1"}}'`
  await type(`clear; for name in pay other; do kubectl run $name --image=nginx ${pinned}; done`)
  await expectDone('kubectl run other')
  await type('clear; kubectl create pdb pay --selector=run=pay --min-available=1')
  await expectDone('kubectl create pdb')
  await type('clear; kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data --force')
  await line(/kubectl drain.*budget/i)
  // While the other pods still go, their chapters can merge.
  await skip(bridge, 40_000)
  await openStory(page, 'kubectl drain')
  const also = storyPanel(page).getByRole('button', { name: /^Also: / })
  const aside = storyPanel(page).getByRole('list', { name: 'Also' })
  await also.waitFor()
  await goToOutcome(page)
  expect(await aside.count()).toBe(0)
  await also.press('Enter')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await aside.locator('[aria-current=step]:focus').waitFor()
  await expectAccessible(page)
  await page.reload()
  await aside.locator('[aria-current=step]').waitFor()
  await button('Look closer').click()
  await storyControls(page).getByText('Also', { exact: true }).waitFor()
  await button('Back to the story').click()
  await openSteps(page)
  await storyPanel(page).getByRole('list', { name: 'Steps' }).waitFor()
  await closeStory(page)
})

test('a lesson that hides diagnoses hides them in the outcome and the chapters', async () => {
  const cause = /disk=ssd|node affinity|selector/
  await bridge.call('lesson.open', { id: 'repairs/service-selector' })
  await page.getByRole('complementary', { name: 'Lesson' }).getByRole('img', { name: 'Not yet' }).first().waitFor()
  await page.locator('.xterm-rows:visible', { hasText: 'root@controlplane' }).waitFor()
  await page.locator('.xterm:visible').click()
  await page.keyboard.insertText(
    `kubectl run picky --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`,
  )
  await page.keyboard.press('Enter')
  await storyLine(page).filter({ hasText: 'Pod picky' }).locator('.outcome.waiting, .outcome.failing').waitFor()
  await openStory(page, 'kubectl run picky')
  await goToChapter(page, 'unschedulable')
  await caption(hiddenReason)
  await page.locator('[data-number]').first().waitFor()
  const told = async () => `${await page.locator('main').innerHTML()} ${await storyPanel(page).innerHTML()}`
  expect(await told()).not.toMatch(cause)
  await openSteps(page)
  expect(await told()).not.toMatch(cause)
  await button('Show diagnosis').first().click()
  await caption(cause)
  await storyPanel(page).press('End')
  await storyPanel(page).getByRole('group', { name: 'Outcome' }).locator('[aria-current=step]').waitFor()
  await caption(naming('Pod picky', 'disk=ssd'))
})

test('wording: a story is not shown before a prediction', async () => {
  await bridge.call('lesson.open', { id: 'questions/deleted-pod-returns' })
  await page.getByText('The explanation follows your prediction.').waitFor()
  await go('map/story?follow=Deployment/default/web')
  await storyPanel(page).getByText('Make your prediction first').waitFor()
  expect(await page.locator('[data-part=storyboard], [data-chapter]').count()).toBe(0)
})
