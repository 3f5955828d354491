import { afterAll, beforeAll, expect, test } from 'vitest'
import { componentDeclarations } from '../../../preload/contract/components.ts'
import { runInSequence } from '../../support/sequence.ts'
import { until } from '../../support/until.ts'
import { button, runInPalette, skip, typeCommand } from '../branches/branch-story.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab } from '../support/lab-process.ts'
import {
  currentChapter,
  goToChapter,
  goToOutcome,
  openSteps,
  storyControls,
  storyLine,
  storyPanel,
  walkStory,
} from './walk-story.ts'
import { chooseInLately, openTimeline, openView, shownSide } from '../support/frame.ts'
import { viewDeclarations } from '../../../preload/contract/views.ts'

let lab, browser, page, bridge
const errors = []
const second = 'kubectl create deployment shop --image=nginx'
const views = ['API server', 'etcd', 'Scheduler', 'Controllers', 'Cloud', 'kubelet', 'kube-proxy', 'Runtime', 'DNS']
const patience = { timeout: 60_000 }

const textOf = (locator) => locator.evaluate((element) => element.textContent.replace(/\s+/g, ' '))
const subjectText = () => textOf(storyLine(page).getByRole('button').first())
const caption = () => textOf(page.locator('main figcaption').first())
const sentence = () => textOf(page.locator('main figcaption .sentence').first())
const changedKeys = () => textOf(page.getByRole('group', { name: 'Changed keys' }))
/** The sentence begins with an object's name, or with a shortened command whose tooltip has all of it. */
const drawnSubject = () =>
  page.locator('main figcaption .lead > :last-child').evaluate(({ title, textContent }) => title || textContent)
const open = (title) => openView(page, viewDeclarations.find((view) => view.title === title).name)

async function podsOf(app) {
  const path = `/api/v1/namespaces/default/pods?labelSelector=app=${app}`
  return JSON.parse((await bridge.call('api.request', { method: 'GET', path })).body).items
}

/**
 * Visits every picture. Each that took part names the subject, and the pod or its owner, and none of those names
 * another's. The others show the present. They say that they did nothing for a chosen command, and for no subject
 * while a pod is only selected.
 */
async function expectEverywhere(subject, { metadata, spec }, strangers) {
  const app = metadata.labels.app
  const pod = `${app}-…${metadata.name.slice(-6)}`
  const idle =
    subject === second ? /^ ?Now .*It did nothing for “kubectl create deployment”/ : /^ ?Now (?!.*did nothing)/
  const expected = {
    'API server': app,
    etcd: app,
    Scheduler: new RegExp(`${pod}.*${spec.nodeName}`),
    Controllers: app,
    Cloud: idle,
    kubelet: pod,
    'kube-proxy': app,
    Runtime: pod,
    DNS: idle,
  }
  expect(Object.keys(componentDeclarations)).toHaveLength(views.length)
  for (const view of views) {
    await open(view)
    await page.getByRole('heading', { level: 1, name: new RegExp(view, 'i') }).waitFor()
    const isIdle = expected[view] === idle
    // etcd's sentence only counts the keys that its picture lists.
    const told = view === 'etcd' ? changedKeys : sentence
    await expect.poll(isIdle ? caption : told, { ...patience, message: view }).toMatch(expected[view])
    expect(await page.locator('main figure').first().getAttribute('data-state'), view).toBe(isIdle ? 'now' : 'earlier')
    if (isIdle) continue
    expect(`${await caption()} ${await told()}`, view).not.toMatch(strangers)
    expect(await drawnSubject(), view).toBe(subject)
    if (view === 'kubelet' || view === 'Runtime')
      expect(await page.getByRole('combobox', { name: 'Instance' }).inputValue(), view).toBe(spec.nodeName)
  }
}

runInSequence()

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open', '--cloud']), launchBrowser()])
  bridge = await connectBridge(lab.facts.window)
  await bridge.call('settings.set', { welcomed: true })
  page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(patience.timeout)
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(lab.facts.window)
  for (const [command, answer] of [
    ['for name in shop crowd; do kubectl create service clusterip $name --tcp=80; done', 'crowd created'],
    [second, 'deployment.apps/shop created'],
    ['kubectl create deployment crowd --image=nginx --replicas=150', 'deployment.apps/crowd created'],
    ['kubectl create configmap settings', 'settings created'],
    ['kubectl get namespace default', 'Active'],
  ]) {
    await typeCommand(page, command, answer)
    await skip(bridge, 20_000)
  }
  await until('150 pods run', 120_000, async () => {
    await skip(bridge, 10_000)
    return (await podsOf('crowd')).filter(({ status }) => status.phase === 'Running').length === 150
  })
}, 300_000)
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
  expect(errors).toEqual([])
})

async function chooseSecond() {
  await openView(page, 'map')
  await storyLine(page)
    .getByRole('button', { name: /^Story of/ })
    .click()
  await chooseInLately(page, second, 'Follow on the map')
}

async function followSecond() {
  await chooseSecond()
  await expectEverywhere(second, (await podsOf('shop'))[0], /crowd|settings/)
}

async function followPod() {
  const pods = await podsOf('crowd')
  const pod = pods[97]
  await runInPalette(page, pod.metadata.name)
  await button(page, 'Close the inspector').click()
  const others = pods.filter((each) => each !== pod).map(({ metadata }) => metadata.name.slice(-6))
  await expectEverywhere(`Pod ${pod.metadata.name}`, pod, new RegExp(['shop', 'settings', ...others].join('|')))
}

test('follows the last change, and then a command from the scrollback', { timeout: 300_000 }, async () => {
  await expect.poll(subjectText, patience).toContain('kubectl create configmap settings')
  const row = page.locator('.xterm-rows > div', { hasText: second })
  await page.locator('.xterm').hover()
  const rows = () => page.locator('.xterm-rows').innerText()
  async function scrollUp() {
    const before = await rows()
    await page.mouse.wheel(0, -40)
    await expect.poll(rows, patience).not.toBe(before)
    return row.count()
  }
  await expect.poll(scrollUp, patience).toBe(1)
  const box = await row.boundingBox()
  await page.mouse.move(box.x + 350, box.y + box.height / 2)
  await page.locator('.xterm[title]').waitFor()
  await page.keyboard.down('ControlOrMeta')
  await page.mouse.click(box.x + 350, box.y + box.height / 2)
  await page.keyboard.up('ControlOrMeta')
  await page.locator('main').getByTitle(second).waitFor()
  await goToOutcome(page)
  await expectEverywhere(second, (await podsOf('shop'))[0], /crowd|settings/)
  await open('Scheduler')
  await page.reload()
  await expect.poll(drawnSubject, patience).toBe(second)
  await storyControls(page).getByText('End', { exact: true }).waitFor()
})

test(
  'the right-arrow key walks the chapters through the pictures, and their steps through every one',
  { timeout: 300_000 },
  async () => {
    const visited = new Set()
    const visit = async () => void visited.add(await page.evaluate(() => /^#\/([\w-]+)/.exec(location.hash)[1]))
    const pictures = () => [...visited].filter((view) => view !== 'map')
    await walkStory(page, visit)
    expect(pictures()).toEqual(['api-server', 'controllers', 'scheduler'])

    visited.clear()
    await runInPalette(page, `Story of ${second}`)
    await goToChapter(page, /^1/)
    await openSteps(page)
    await page.keyboard.press('ArrowRight')
    await button(storyPanel(page), 'Look closer').click()
    for (let steps = 0; steps < 100 && !(await page.evaluate(() => location.hash)).includes('step=outcome'); steps++) {
      await visit()
      await page.keyboard.press('ArrowRight')
    }
    expect(pictures()).toEqual(['api-server', 'etcd', 'controllers', 'scheduler', 'nodes', 'runtime', 'kube-proxy'])

    await goToChapter(page, /scheduler/)
    await page.keyboard.press('ArrowDown')
    await page.getByRole('heading', { level: 1, name: 'Scheduler' }).waitFor()
    await expectAccessible(page)
    await page.keyboard.press('ArrowUp')
    await currentChapter(page).filter({ hasText: 'scheduler' }).waitFor()
    await page.keyboard.press('Escape')
    await storyPanel(page).waitFor({ state: 'detached' })
  },
)

test('follows one pod among 150', { timeout: 300_000 }, followPod)

test('a change of view keeps the time', { timeout: 300_000 }, async () => {
  await chooseSecond()
  await (await openTimeline(page)).fill('1')
  const viewed = () => page.getByRole('slider', { name: 'Timeline' }).getAttribute('aria-valuetext')
  const then = await viewed()
  await open('Scheduler')
  await expect
    .poll(caption, patience)
    .toMatch(/^ ?At \d.*(did nothing|had done nothing|no record of its work) for “kubectl create deployment”/)
  await open('kubelet')
  expect([then !== 'Now', await viewed()]).toEqual([true, then])
  await button(page, 'Back to now').click()
})

test('shows the same ten minutes later', { timeout: 300_000 }, async () => {
  await skip(bridge, 600_000)
  await followPod()
  await followSecond()
})

test('shows the same in a branch', { timeout: 300_000 }, async () => {
  await runInPalette(page, 'Branch from here')
  await shownSide(page, 'Branch').waitFor({ timeout: 200_000 })
  await expectEverywhere(second, (await podsOf('shop'))[0], /crowd|settings/)
  await followPod()
})
