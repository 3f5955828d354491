import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { naming } from '../../support/facts.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'
import { closeStory, currentChapter, goToChapter, goToStep, openSteps, openStory, storyPanel } from './walk-story.ts'

let lab: LabProcess
let browser: Browser
let page: Page
const errors: string[] = []
const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
const caption = (text: string | RegExp) => currentChapter(page).filter({ hasText: text }).waitFor()

async function type(command: string): Promise<void> {
  await page.locator('.xterm textarea').first().focus()
  // xterm ignores inserted text until a key is released in it, and Ctrl+. takes the focus away first.
  await page.keyboard.press('Shift')
  await page.keyboard.insertText(command)
  await page.keyboard.press('Enter')
}

/** Titles that are cut off, and the map itself if it scrolls sideways. */
const cutTitles = (on: Page) =>
  on
    .locator('.map :is(.title, .agent, .head .name, .scroller)')
    .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.textContent))

runInSequence()

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
  page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' })
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(lab.facts.window!)
  await page.getByText('workspace#').first().waitFor()
  await type('kubectl create deployment web --image=nginx --replicas=3')
  await button('Deployment web 3/3').waitFor()
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
  expect(errors).toEqual([])
})

test('goes through a command’s story with the keyboard alone', async () => {
  const pods = () => expect.poll(() => page.locator('.pod:not(.system)').count(), { timeout: 30_000 })
  await page.keyboard.press('ControlOrMeta+.')
  await storyPanel(page).getByRole('list', { name: 'Chapters' }).waitFor()
  await page.getByRole('group', { name: 'Pictures' }).getByRole('button', { name: 'Cluster' }).press('Enter')
  await storyPanel(page).press('Home')
  await caption(naming('You', 'web', 3))
  await pods().toBe(0)
  for (let chapter = 1; chapter < 4; chapter++) await page.keyboard.press('ArrowRight')
  await caption(naming('scheduler', 3))
  await pods().toBe(3)
  // The scheduler, the API server and etcd, and each worker's kubelet and runtime.
  expect(await page.locator('.spotlight rect').count()).toBe(3 + 3 * 2)
  expect(await cutTitles(page)).toEqual([])
  await expectAccessible(page)
  await page.keyboard.press('ArrowLeft')
  await caption(naming('ReplicaSet controller', 3))
  await page.keyboard.press('End')
  await caption('3 of 3')
  await expectAccessible(page)
  await page.keyboard.press('Escape')
  await storyPanel(page).waitFor({ state: 'detached' })
})

test('a step has its diff and its trace', async () => {
  await openStory(page, 'kubectl create deployment')
  await goToChapter(page, /scheduler/)
  await openSteps(page)
  await goToStep(page, 'scheduled')
  expect(await page.locator('.diff').innerText()).toMatch(/\+ +nodeName: worker-/)
  await expectAccessible(page)
  await closeStory(page)

  await type('kubectl expose deployment web --port 80')
  await button('Service web: 3 of 3 pods ready').waitFor()
  await openStory(page, 'kubectl expose')
  await goToChapter(page, 'Endpoints ready')
  await caption(naming('kube-proxy', 4))
  await openSteps(page)
  await goToStep(page, 'Service rules')
  await button('Open the trace').click()
  await page.locator('[role=treeitem].chosen').getByText('sync proxy rules').waitFor()
  await page.evaluate(() => (location.hash = '#/map/explain/999999999'))
  await page.getByText('No story of this command').waitFor()
  await page.keyboard.press('Escape')
  await storyPanel(page).waitFor({ state: 'detached' })
  await button('Service web: 3 of 3 pods ready').hover()
  expect(await page.locator('.pod.lit').count()).toBe(3)
})

test('shows protocol, identity and messages for the numbered paths', async () => {
  await type('kubectl logs deploy/web')
  const wire = (await page.locator('[data-wire="kube-scheduler@"]').boundingBox())!
  await page.mouse.click(wire.x + wire.width / 2, wire.y + wire.height / 2)
  const panel = page.getByRole('region', { name: 'Connection', exact: true })
  await panel.getByText('Client certificate system:kube-scheduler').waitFor()
  await panel.getByText('HTTPS, port 6443').waitFor()
  const messages = {
    kubectl: 'POST deployments',
    'to-kubelet': '/containerLogs/',
    proxy: 'GET /metrics',
    kubelet: '/status',
    cri: 'StartContainer',
    'kube-proxy': 'EndpointSlice',
    controllers: 'endpointslices',
    scheduler: '/binding',
  }
  for (const [index, [path, text]] of Object.entries(messages).entries()) {
    await page.getByRole('button', { name: `Path ${index + 1}: ` }).click()
    expect(page.url()).toContain(`#/map/path/${path}`)
    if (path === 'proxy') await type((await panel.getByText('kubectl get --raw').innerText()).replace('$', '').trim())
    await panel.getByRole('list').getByText(text).first().waitFor()
  }
  await expectAccessible(page)
})

test('Ctrl+. opens the story of kubectl exec, which changes nothing', async () => {
  await type('kubectl exec deploy/web -- nginx -v')
  await page.getByText('nginx version').first().waitFor()
  await page.keyboard.press('ControlOrMeta+.')
  await page.locator('main').getByTitle('kubectl exec deploy/web').waitFor()
  await currentChapter(page).waitFor()
  await page.keyboard.press('Escape')
  await storyPanel(page).waitFor({ state: 'detached' })
})

test('draws workloads, revisions, requests and a Service’s endpoints', async () => {
  const count = (selector: string) => expect.poll(() => page.locator(selector).count(), { timeout: 30_000 })
  await type(
    'kubectl run other --image=nginx; kubectl patch deployment web -p ' +
      `'{"spec":{"template":{"spec":{"readinessGates":[{"conditionType":"a.b/never"}],` +
      `"containers":[{"name":"nginx","resources":{"requests":{"cpu":"1"}}}]}}}}'`,
  )
  await count('.pod.new').toBe(1)
  await count('.pod.old').toBe(3)
  await button(/^Pod default\/other/).waitFor()
  const colours = await page
    .locator('.pod:not(.system)')
    .evaluateAll((pods) => pods.map((pod) => pod.style.getPropertyValue('--workload')))
  expect([colours.length, new Set(colours).size]).toEqual([5, 2])
  await count('.map .version').toBe(0)

  await button('Service web: 3 of 4 pods ready').click()
  await count('svg.endpoints path.ready').toBe(3)
  await expectAccessible(page)
  await button('Close the inspector').click()

  await type('kubectl get pods -o wide | awk \'$7 ~ /^worker/ && $9 == "0/1" { print "new on", $7 "." }\'')
  const node = /new on (worker-\d)/.exec(await page.getByText(/new on worker-\d/).innerText())![1]!
  await button(new RegExp(`^${node}: `)).click()
  await page.getByRole('img', { name: /^CPU requests: 1(\d00m)? of 4 \([23]\d%\)/ }).waitFor()
  await button(/^Pod kube-system\/kube-proxy-/).waitFor()
  await page.keyboard.press('Escape')
  await page.waitForURL(({ hash }) => /^#\/map(\?|$)/.test(hash))
  await count('.pod.system').toBe(0)
  await type('kubectl rollout undo deployment web; kubectl delete pod other')
  await count('.pod.old, .pod.new, svg.endpoints path:not(.ready)').toBe(0)
})

test('a component opens its dashboard, and its mark the inspector', async () => {
  await button('Scheduler on controlplane').click()
  await page
    .getByRole('complementary', { name: 'Inspector' })
    .getByRole('heading', { name: 'kube-scheduler' })
    .waitFor()
  await button('Close the inspector').click()
  for (const [card, view, machine] of [
    ['Scheduler', 'scheduler', 'controlplane'],
    ['containerd', 'runtime', 'worker-2'],
  ]) {
    await button(`Open the ${card} dashboard for ${machine}`).click()
    await page.waitForURL(({ hash }) => hash === `#/${view}?on=${machine}`)
    await button('Map').click()
  }
})

test('offers scroll buttons when the workloads do not fit', async () => {
  await button(/^Service web: /).waitFor()
  expect(await button('Scroll right').count()).toBe(0)
  await type('for n in 1 2 3 4 5 6 7 8 9; do kubectl create deploy extra-$n --image=nginx --replicas=0; done')
  await button('Deployment extra-9 0/0').waitFor()
  await button('Scroll right').click()
  await expect.poll(() => button('Scroll left').isEnabled(), { timeout: 10_000 }).toBe(true)
})

test('injects and heals faults', async () => {
  await button('Faults on worker-1').click()
  await button('Kill kubelet').click()
  await button('kubelet on worker-1, not running').waitFor()
  await button('Partition').click()
  await page.getByText('worker-1 is partitioned from 3 machines').waitFor()
  await button('Faults on worker-2').click()
  await button('Power off').click()
  await page.getByText('worker-2 is powered off', { exact: true }).waitFor()
  await button('Components')
    .getByRole('img', { name: /down|degraded/ })
    .waitFor()
  await expectAccessible(page)
  await button('Heal all').click()
  await button('Heal all').waitFor({ state: 'detached' })
  await button('kubelet on worker-2').waitFor()
})

test.each(['--nodes 0', '--cloud', '--spec ha --cloud'])('shows whole titles at 1280×800 with %s', async (flags) => {
  const other = await startLab(['--ephemeral', '--no-open', ...flags.split(' ')])
  const opened = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' })
  try {
    await opened.goto(other.facts.window!)
    await opened.locator('.map .agent').first().waitFor()
    expect(await cutTitles(opened)).toEqual([])
    await opened.getByRole('button', { name: 'Connections' }).click()
    await opened.getByText('Default identity').waitFor()
    // The map is laid out again in the frame after the panel opens.
    await opened.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))')
    await expect.poll(() => cutTitles(opened), { timeout: 10_000 }).toEqual([])
  } finally {
    await opened.close()
    await other.stop()
  }
})

test('a kubelet that is newer than the API server is marked, and explained in the list of versions', async () => {
  await type(
    "ssh worker-3 'sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; " +
      "apt-get install -y --allow-change-held-packages kubelet; systemctl restart kubelet'",
  )
  await button('Version skew').click()
  await page.getByRole('region', { name: 'Versions' }).getByText('must not be newer than the API server').waitFor()
  expect(await page.locator('.map .version.unsupported').allInnerTexts()).toEqual(['v1.37.0'])
  expect(await cutTitles(page)).toEqual([])
  await expectAccessible(page)
})
