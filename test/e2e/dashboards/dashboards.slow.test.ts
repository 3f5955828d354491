import { join } from 'node:path'
import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { clockText } from '../../../main/text/time.ts'
import { runInSequence } from '../../support/sequence.ts'
import { typeCommand } from '../branches/branch-story.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, root, startLab, type LabProcess } from '../support/lab-process.ts'
import { layoutFaults } from '../support/layout-faults.ts'
import { chooseFromMenu, openTab, switchSide } from '../support/frame.ts'
import { showView } from '../support/settled.ts'

let lab: LabProcess
let browser: Browser
let page: Page
const errors: string[] = []

const kubectl = (...args: string[]) => orrery(['kubectl', ...args], { KUBECONFIG: lab.facts.kubeconfig })
const go = (view: string) => page.evaluate((hash) => (location.hash = hash), `#/${view}`)
const named = (role: Parameters<Page['getByRole']>[0], name: string | RegExp) =>
  page.locator('main').getByRole(role, { name, exact: true })

runInSequence()

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([
    startLab(['--ephemeral', '--no-open', '--cloud', '--nodes', '2']),
    launchBrowser(),
  ])
  page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  page.on('pageerror', (error) => errors.push(error.message))
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()))
  await page.goto(lab.facts.window!)
  await page.getByRole('button', { name: 'Explore freely' }).click()
  await go('api-server?tab=requests')
  expect(await kubectl('apply', '-f', join(root, 'test/e2e/fixtures/dashboards.yaml'))).toMatchObject({ code: 0 })
})
afterEach(() => expect(errors.splice(0)).toEqual([]))
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

test('a forbidden request shows the missing RBAC rule', async () => {
  expect((await kubectl('get', 'secrets', '--as=jane')).code).toBe(1)
  await page.getByLabel('Filter requests').fill('jane')
  await named('row', /secrets.*403/).click()
  expect(await named('region', 'Authorization').innerText()).toMatch(/Missing rule.*"secrets".*"list"/s)
  await expectAccessible(page)
  await go('api-server/999999999')
  await page.getByText('This request has expired').waitFor()
})

test('a reconcile links to its writes and their admission changes', async () => {
  await go('controllers/replicaset-controller?tab=controllers')
  await named('row', /web-\w+ default 2 2 2/).waitFor()
  await expectAccessible(page)
  await named('listitem', '')
    .filter({ hasText: 'default/web' })
    .getByRole('button', { name: 'create pods' })
    .first()
    .press('Enter')
  expect(await named('region', 'Mutating admission').innerText()).toContain('serviceAccountName: default')
  await expectAccessible(page)
})

test('reachability follows policies and labels, and agrees with real connections', async () => {
  const connect = async () => (await kubectl('exec', 'client', '--', 'wget', '-qO-', '-T', '2', 'web')).code
  await kubectl('wait', '--for=condition=Ready', 'pod/client')
  await go('network/reachability')
  await named('button', 'client to web: ✕ Denied').click()
  await page.getByText('Ingress to web: isolated by web-clients').waitFor()
  expect(await connect()).toBe(1)
  await kubectl('label', 'pod', 'client', 'access=web')
  await named('button', 'client to web: 80/TCP').waitFor()
  expect(await connect()).toBe(0)
  await expectAccessible(page)
})

test.each([
  ['api-server', 'Requests per second', /writes (0\.)?[1-9]/],
  ['etcd', 'Keys', /stored [1-9]/],
  ['scheduler', 'Pending pods', /unschedulable 1/],
  ['controllers', 'Reconciles per second', /all \d/],
  ['cloud', 'Resources', /instances [1-9]/],
])('%s has live charts', async (view, chart, hasText) => {
  await go(`${view}?tab=metrics`)
  await named('figure', chart).filter({ hasText }).locator('canvas').waitFor()
  await expectAccessible(page)
})

test.each([
  ['network', 'Services', /web.*ClusterIP/s, 'Policy decisions per second', /dropped \d/],
  ['storage', 'Claims', /1 without a volume/, 'Claims', /pending 1/],
])('%s opens on its picture, and has live charts', async (view, picture, drawn, chart, hasText) => {
  await go(view)
  await named('figure', picture).filter({ hasText: drawn }).waitFor()
  await expectAccessible(page)
  await openTab(page, 'Metrics')
  await named('figure', chart).filter({ hasText }).locator('canvas').waitFor()
  await expectAccessible(page)
})

const pictureIn = (state: 'work' | 'now' | 'earlier') => page.locator(`main figure[data-state=${state}]`)
const shows = (part: Locator, text: RegExp) =>
  expect.poll(async () => (await part.allInnerTexts()).join(), { timeout: 30_000 }).toMatch(text)
const caption = (text: RegExp) => shows(pictureIn('work').locator('figcaption'), text)

test.each([
  [
    'api-server',
    [
      /kubectl run.*create Pod hello.*stored/s,
      /kubectl get.*list secrets.*Authorization.*403/s,
      /kubectl create.*ConfigMap.*Validation.*422/s,
    ],
  ],
  [
    'etcd',
    [
      /kubectl create.*greeting\s+created/s,
      /kubectl label.*greeting\s+changed seen/s,
      /kubectl delete.*greeting\s+deleted/s,
    ],
  ],
  [
    'controllers',
    [
      /kubectl create.*wanted 3 pods.*found 0.*created 3 pods/s,
      /kubectl scale.*wanted 5 pods.*found 3.*created 2 pods/s,
      /kubectl delete.*created 5 pods/s,
    ],
  ],
  ['scheduler', [/kubectl create.*3 pods.*spread-\S+ to worker/s, /kubectl set.*No node fit pod spread-/s]],
])('the picture of %s shows each command that it offers', async (view, texts) => {
  await go(view)
  await page
    .locator('.dashboard header')
    .getByRole('heading', { name: view.replace('-', ' ') })
    .waitFor()
  await named('button', 'Try it').click()
  await page.getByRole('menu').waitFor()
  const commands = await page.getByRole('menuitem').locator('code').allInnerTexts()
  await page.keyboard.press('Escape')
  expect(commands).toHaveLength(texts.length)
  for (const [index, command] of commands.entries()) {
    await kubectl(...command.split(' ').slice(1))
    await shows(pictureIn('work').locator('figcaption, [aria-label="Changed keys"]'), texts[index]!)
  }
  expect(await layoutFaults(page)).toEqual([])
  await expectAccessible(page)
})

test('with reduced motion, Look closer goes one stage further for each key press', async () => {
  await named('button', 'Look closer').press('Enter')
  await caption(/from its queue.*1 of 3/s)
  expect(await named('group', 'Node worker-1').innerText()).not.toContain('Insufficient cpu')
  await page.keyboard.press('ArrowRight')
  await caption(/requests, not usage.*2 of 3/s)
  expect(await named('group', 'Node worker-1').innerText()).toContain('Insufficient cpu')
})

test('a changed key opens its value', async () => {
  await go('etcd')
  await named('group', 'Changed keys').getByTitle('/registry/deployments/default/spread').press('Enter')
  await named('region', 'Value').filter({ hasText: 'spread' }).waitFor()
})

test('by keyboard, the arrows step through a line’s work, and the switch shows it later and returns to Now', async () => {
  const focused = (name: string) => named('button', name).and(page.locator(':focus')).waitFor()
  await go('scheduler')
  await typeCommand(page, 'kubectl run left --image=nginx; kubectl run right --image=nginx', 'pod/right created')
  await caption(/\b[12] of 2/)
  const [start, other] = (await pictureIn('work').locator('figcaption').innerText()).includes('1 of 2')
    ? [/left.*1 of 2/s, /right.*2 of 2/s]
    : [/right.*2 of 2/s, /left.*1 of 2/s]
  await named('button', 'Next item of work').press('Enter')
  await caption(other)
  await page.keyboard.press('Enter')
  await caption(start)
  // The list of all work stands between the arrows.
  await page.keyboard.press('Shift+Tab')
  await page.keyboard.press('Shift+Tab')
  await page.keyboard.press('Enter')
  await caption(other)
  await focused('Previous item of work')

  await typeCommand(page, 'kubectl create configmap idle', 'configmap/idle created')
  await pictureIn('now').waitFor()
  expect(await pictureIn('now').getAttribute('data-record')).toBeNull()
  await switchSide(page, 'Earlier work').press('Enter')
  const earlier = pictureIn('earlier')
    .locator('figcaption')
    .filter({ hasText: /kubectl run.*of 2/s })
  const [, clock, pod] = /^At (\S+).*\b(left|right)\b/s.exec(await earlier.innerText()) ?? []
  const scheduledAt = '{.status.conditions[?(@.type=="PodScheduled")].lastTransitionTime}'
  const boundAt = Date.parse((await kubectl('get', 'pod', pod!, '-o', `jsonpath=${scheduledAt}`)).stdout)
  // The decision can fall into the second before its binding.
  expect([clockText(boundAt - 1000), clockText(boundAt)]).toContain(clock)
  await focused('Earlier work')
  expect(await layoutFaults(page)).toEqual([])
  await expectAccessible(page)

  await switchSide(page, 'Now').press('Enter')
  await pictureIn('now').waitFor()
  await focused('Now')
  await expectAccessible(page)
})

test('Now holds from dashboard to dashboard, until the next command', async () => {
  await typeCommand(page, 'kubectl run first --image=nginx', 'pod/first created')
  await caption(/first/)
  await switchSide(page, 'Now').dblclick()
  for (const view of ['api-server', 'etcd', 'runtime', 'nodes'] as const) {
    await showView(page, view)
    await pictureIn('now').waitFor()
  }
  expect(await named('combobox', 'Instance').inputValue()).toBe('all')
  await switchSide(page, 'Your command').click()
  await caption(/first/)
  expect(await named('combobox', 'Instance').inputValue()).toMatch(/^worker-/)
  await named('combobox', 'Instance').selectOption('all')
  await pictureIn('now').waitFor()
  await typeCommand(page, 'kubectl run second --image=nginx', 'pod/second created')
  await caption(/second/)
})

test('the title line stays in place from tab to tab, and its menu has the expert’s tabs', async () => {
  const tabs = page.locator('.dashboard > header').getByRole('tab')
  const places = () => tabs.evaluateAll((all) => all.map((tab) => tab.getBoundingClientRect().toJSON()))
  await switchSide(page, 'Now').click()
  await pictureIn('now').waitFor()
  const onPicture = await places()
  await openTab(page, 'Log')
  await named('tabpanel', 'Log').waitFor()
  expect(await places()).toEqual(onPicture)
  await chooseFromMenu(page, 'More', 'Identity')
  await named('group', 'Identity').waitFor()
  expect(await places()).toEqual(onPicture)
  expect(await layoutFaults(page)).toEqual([])
  await expectAccessible(page)
})
