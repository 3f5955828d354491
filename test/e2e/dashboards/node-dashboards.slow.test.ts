import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { expectAccessible } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { openTab, switchSide, workList } from '../support/frame.ts'
import { orrery, root, startLab, type LabProcess } from '../support/lab-process.ts'

let lab: LabProcess
let browser: Browser
let page: Page
let commands = 0
const errors: string[] = []

const go = (view: string) => page.evaluate((hash) => (location.hash = hash), `#/${view}`)
const named = (role: Parameters<Page['getByRole']>[0], name: string | RegExp) =>
  page.locator('main').getByRole(role, { name, exact: true })
const shows = (part: string, hasText: string | RegExp) =>
  page.locator(`main [data-part~=${part}]`).filter({ hasText }).waitFor()
const showsCause = (hasText: string) => page.locator('main p.cause').filter({ hasText }).waitFor()
const terminalShows = (hasText: string | RegExp) => page.locator('.xterm-rows:visible').filter({ hasText }).waitFor()

/** Adds to the terminal's line, runs it and waits for its end. */
async function run(text: string): Promise<void> {
  await page.locator('.xterm:visible').click()
  await page.keyboard.insertText(`${text}; clear; echo ended-$((${++commands}))`)
  await page.keyboard.press('Enter')
  await terminalShows(new RegExp(`ended-${commands}.*#`))
}

async function tryOffered(label: string): Promise<void> {
  await named('button', 'Try it').click()
  await page.getByRole('menuitem', { name: label }).click()
  await terminalShows('kubectl')
  await run('')
}

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([
    startLab(['--ephemeral', '--no-open', '--nodes', '2', '--speed', '5']),
    launchBrowser(),
  ])
  page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  page.on('pageerror', (error) => errors.push(error.message))
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()))
  await page.goto(lab.facts.window!)
  await page.getByRole('button', { name: 'Explore freely' }).click()
  await terminalShows('root@')
})
afterEach(() => expect(errors.splice(0)).toEqual([]))
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

test.each([
  ['nodes', /Now.*Fullest by use: controlplane, at \d+%/],
  ['kube-proxy', /Now.*kube-dns leads to 2 pods/],
  ['runtime', /Now.*\d+ containers are running/],
  ['dns', /Now.*only the names of the system’s Services/],
])('%s shows the present in an untouched lab, without scrolling', async (view, caption) => {
  await go(view)
  await shows('caption', caption)
  const overflow = () => page.locator('main .room').evaluate((room) => room.scrollHeight - room.clientHeight)
  await expect.poll(overflow, { timeout: 10_000 }).toBe(0)
})

test('the kubelet follows the user’s pods to their node, and shows where one is stuck', async () => {
  await go('nodes')
  await named('group', 'Node controlplane')
    .getByRole('button', { name: /^\d+ probes$/ })
    .click()
  await named('group', 'Probes of controlplane').getByText('Readiness probe passed: kube-apiserver').waitFor()
  await expectAccessible(page)
  await page.keyboard.press('Escape')
  await named('button', /controlplane \d+ pods/).click()
  await shows('caption', /Now.*system pods, and no pod of yours/)
  await shows('lanes', 'kube-apiserver')
  await go('nodes')
  await tryOffered('Start a pod')
  await shows('caption', /started pod site, which was Ready after/)
  await named('group', 'Pod site')
    .getByRole('button', { name: /^Create sandbox/ })
    .press('Enter')
  await shows('caption', /network plugin gave it 10\.244\./)
  await named('button', 'Look closer').press('Enter')
  await page.getByRole('button', { name: 'Next stage', exact: true }).press('Enter')
  await shows('caption', /Admission.*2 of 9/)
  await tryOffered('Start one that crashes')
  await shows('caption', /crash.* stuck at “Start containers”/)
  await showsCause('exited with code 1')
  await expectAccessible(page)
  await tryOffered('Stop a pod')
  await shows('caption', 'stopped pod site, because it was deleted')
  await named('group', 'Shutdown')
    .filter({ hasText: /preStop hook.*Grace period\s*30 s.*SIGKILL.*SIGQUIT.*Endpoints/ })
    .waitFor()
  await expectAccessible(page)
})

test('the runtime builds a sandbox, adds a container and removes both', async () => {
  await go('runtime?on=controlplane')
  await named('button', 'Memory').click()
  await shows('caption', /The most memory, \d+Mi, goes to system pod kube-apiserver/)
  await expectAccessible(page)
  await named('button', 'kube-system/kube-apiserver-controlplane').click()
  await shows('caption', /Now.*System pod .* has a sandbox/)
  await shows('calls', 'kubelet')
  await go('runtime')
  await tryOffered('Build a pod')
  await shows('container', /PID 1\s*redis-server/)
  await shows('calls', /RunPodSandbox.*PullImage.*CreateContainer.*StartContainer/)
  await tryOffered('Add a container to it')
  await shows('caption', 'started container tools in pod cache')
  await shows('container', 'sleep 3600')
  await expectAccessible(page)
  await tryOffered('Take it apart')
  await shows('caption', 'removed pod cache')
})

test('kube-proxy draws a connection with its address before and after', async () => {
  await go('kube-proxy')
  await shows('rules', 'kube-dns')
  await tryOffered('Create a Service')
  await shows('caption', /Service shop.* to 3( pods)?\./)
  await tryOffered('Connect to it')
  await shows('caption', /visitor connected to Service shop.*chose pod shop-/)
  expect(await named('group', 'Packet before').innerText()).toMatch(/to\s+10\.(?!244)\S+:80/)
  expect(await named('group', 'Packet after').innerText()).toMatch(/to\s+10\.244\.\S+:80/)
  await named('button', 'Look closer').press('Enter')
  await shows('caption', /Pod visitor dialed.*1 of 5/)
  await page.getByRole('button', { name: 'Back to the whole picture' }).press('Enter')
  await expectAccessible(page)
  await tryOffered('Take its pods away')
  await shows('pick', 'REJECT')
})

test('DNS shows why a short name works only in its namespace', async () => {
  await go('dns')
  await shows('services', 'shop')
  await tryOffered('Look up “kubernetes”')
  await shows('caption', 'kubernetes and got 10.96.0.1.')
  await tryOffered('Then a name from another namespace')
  await shows('caption', 'could not resolve kube-dns')
  await showsCause('Use kube-dns.kube-system')
  await tryOffered('Add its namespace')
  await shows('caption', 'kube-dns.kube-system and got 10.96.0.10.')
  await named('button', /default\.svc.*NXDOMAIN/).press('Enter')
  await shows('caption', 'The kubernetes plugin had no such name')
  await expectAccessible(page)
})

test('a dashboard lists its work on all nodes, opens each item, and says when it did nothing', async () => {
  await go('nodes')
  await run('kubectl create deployment pair --image=nginx --replicas=2')
  await shows('work', /of 2/)
  const items = page.getByRole('menuitem', { name: /^pair-/ })
  for (const item of [items.first(), items.last()]) {
    await workList(page).press('Enter')
    await expect.poll(() => items.count()).toBe(2)
    const [pod, , node] = (await item.innerText()).split(/\s+/)
    await item.press('Enter')
    await page.getByRole('menu').waitFor({ state: 'detached' })
    await shows('caption', `started pod pair-…-${pod.slice(-5)}`)
    expect(await named('combobox', 'Instance').inputValue()).toBe(node)
  }
  await expectAccessible(page)

  await named('combobox', 'Instance').selectOption('controlplane')
  await shows('caption', /Now.*no pod of yours/)
  await switchSide(page, 'Your command').click()
  await shows('caption', 'started pod pair-')
  await go('runtime')
  await shows('caption', 'built pod pair-')

  await run('kubectl get pods')
  await shows('caption', /Now.*containers are running.*Your last command/)
  await switchSide(page, 'Earlier work').click()
  await shows('caption', /At \d.*kubectl create.*built pod pair-/)
  await switchSide(page, 'Now').click()
  await shows('caption', /Now.*containers are running/)
  await run('kubectl delete deployment pair')
})

test('tabs and the node page’s routes show resources, CRI calls and a Service’s endpoints', async () => {
  const apply = ['kubectl', 'apply', '-f', join(root, 'test/e2e/fixtures/dashboards.yaml')]
  expect(await orrery(apply, { KUBECONFIG: lab.facts.kubeconfig })).toMatchObject({ code: 0 })
  await run('kubectl delete pod crash --now; kubectl rollout status deployment web')
  await go('nodes/worker-1?tab=nodes')
  await named('row', /^Limits 1500m/).waitFor()
  await named('tab', 'Metrics').click()
  await named('figure', 'Container memory')
    .filter({ hasText: /usage [\d.]+ MiB/ })
    .locator('canvas')
    .waitFor()
  await go('nodes/worker-1/lifecycle')
  // Earlier tests may have left pods on this node.
  const web = await named('option', /^default\/web-/)
    .first()
    .textContent()
  await named('combobox', 'Pod').selectOption(web)
  await named('list', 'CRI calls')
    .filter({ hasText: /RunPodSandbox.*PullImage.*CreateContainer.*StartContainer/ })
    .waitFor()
  expect(await page.getByText('PullImage').count()).toBe(1)
  await expectAccessible(page)
  await go('nodes/worker-1/proxy')
  await openTab(page, 'Rules')
  await named('row', /default\/web/).click()
  const endpoints = async () => (await named('group', 'Endpoints').innerText()).match(/web-\S+\s+\S+:80/g)
  await expect.poll(endpoints).toHaveLength(2)
  await go('nodes/worker-1/runtime')
  await page.waitForURL(/#\/runtime\?on=worker-1$/)
})

test('a tab keeps all nodes chosen, and answers for each', async () => {
  const instance = named('combobox', 'Instance')
  for (const [view, tab, panel, answer] of [
    ['nodes', 'Pods', 'Pod workers', /Restarts: \w+ on controlplane, \w+ on worker-1/],
    ['runtime', 'Containers', 'Containers', /Running: \d+ on controlplane, \d+ on worker-1/],
    ['kube-proxy', 'Rules', 'Syncs', /controlplane\s*\d+.*worker-1\s*\d+/s],
  ] as const) {
    await go(view)
    await switchSide(page, 'Now').click()
    await instance.selectOption('all')
    await openTab(page, tab)
    await named('region', panel).filter({ hasText: answer }).waitFor()
    expect(await instance.inputValue()).toBe('all')
  }
})
