import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { button, region, runInPalette } from './branch-story.ts'
import { launchBrowser } from '../support/browser.ts'
import { playDebuggerStory } from './debugger-story.ts'
import { inspect } from '../objects/inspector-page.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'
import { layoutFaults } from '../support/layout-faults.ts'
import { chooseFromMenu } from '../support/frame.ts'

let lab: LabProcess
let browser: Browser
let page: Page
const errors: string[] = []
const patience = { timeout: 60_000 }

async function kubectl(line: string) {
  const result = await orrery(['kubectl', ...line.split(' ')], { KUBECONFIG: lab.facts.kubeconfig })
  expect(result, line).toMatchObject({ code: 0 })
  return result.stdout
}
const go = (view: string) => page.evaluate((hash) => (location.hash = hash), `#/${view}`)
const group = (name: string) => page.getByRole('group', { name, exact: true })
const shows = (name: string, text: RegExp) => expect.poll(() => group(name).innerText(), patience).toMatch(text)
const podFields = (field: string) => kubectl(`get pods -l app=nginx -o jsonpath={.items[*].${field}}`)
async function look(name: string, checksAccess = true) {
  await page.screenshot({ path: `test-results/screenshots/debugger-${name}.png` })
  expect.soft(await layoutFaults(page), name).toEqual([])
  if (checksAccess) await expectAccessible(page)
}

runInSequence()

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([
    startLab(['--ephemeral', '--no-open', '--nodes', '2', '--speed', '2']),
    launchBrowser(),
  ])
  page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce', colorScheme: 'dark' })
  page.on('pageerror', (error) => errors.push(error.message))
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()))
  await page.goto(lab.facts.window!)
  await button(page, 'Explore freely').click()
  await kubectl('wait deployments -A --all --for=condition=Available --timeout=120s')
}, 180_000)
afterEach(async () => {
  if (await button(page, 'Release all').isVisible()) await button(page, 'Release all').click()
  await group('Holds').waitFor({ state: 'detached' })
  expect(errors.splice(0)).toEqual([])
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

test('steps alone take a Deployment to Running, through four components', async () => {
  await kubectl('cordon worker-2')
  await playDebuggerStory(page, async (stage) => {
    await look(stage, stage === 'replicaset' || stage === 'unscheduled')
    if (stage === 'applied') expect(await kubectl('get replicasets -o name')).toBe('')
    if (stage === 'deployment') {
      await shows('Woken by', /nginx-deployment.*kubectl apply/)
      await shows('Read', /Deployment nginx-deployment/)
      await shows('Decided', /ReplicaSet/)
      await button(page, 'replicaset-controller held').waitFor()
      expect(await podFields('metadata.name')).toBe('')
    }
    if (stage === 'unscheduled') expect(await podFields('spec.nodeName')).toBe('')
    if (stage === 'assigned') expect(await podFields('status.phase')).toBe('Pending Pending Pending')
  })
  await expect.poll(() => podFields('status.phase'), patience).toBe('Running Running Running')
  await shows('Holds', /4 held/)
  await button(page, 'Show all of the step').click()
  await look('expanded')
  await kubectl('uncordon worker-2')
}, 400_000)

test('a pod is placed by dragging or by keyboard, and a bad choice fails it', async () => {
  await page.emulateMedia({ colorScheme: 'light' })
  await go('scheduler')
  await chooseFromMenu(page, 'More', 'Hold')
  await group('Holds').waitFor()
  await kubectl('run plain --image=nginx')
  await kubectl('run picky --image=nginx --overrides={"spec":{"nodeSelector":{"kubernetes.io/hostname":"worker-1"}}}')
  await group('Waiting pods').getByRole('button', { name: /plain/ }).dragTo(group('Node worker-2'))
  await shows('You sent', /pods\/plain\/binding.*worker-2/s)
  await shows('The scheduler', /would have/)
  expect(await kubectl('get pod plain -o jsonpath={.spec.nodeName}')).toBe('worker-2')
  await look('dragged')

  await go('problems')
  await page
    .locator('main')
    .getByText(/scheduler.*held|held.*scheduler/i)
    .first()
    .waitFor()
  await look('problems', false)
  await go('scheduler')
  await group('Waiting pods').getByRole('button', { name: /picky/ }).press('Enter')
  await group('Node worker-2').getByRole('button', { name: 'Bind here' }).press('Enter')
  await shows('The scheduler', /would have chosen worker-1.*filters out worker-2/)
  await shows('The pod now', /affinity/i)
  expect(await kubectl('get pod picky -o jsonpath={.status.phase}')).toBe('Failed')
  await look('rejected')
}, 240_000)

test('a breakpoint on a field shows the writer, the diff and the causes', async () => {
  await inspect(page, 'replicasets.apps', 'nginx-deployment')
  await chooseFromMenu(page, 'Actions', 'Breakpoint…')
  await page.getByLabel('Change', { exact: true }).selectOption('field')
  await page.getByLabel('Field', { exact: true }).fill('spec.replicas')
  await look('dialog')
  await button(page, 'Set breakpoint').click()
  await button(page, '1 breakpoint').waitFor()
  const scaled = kubectl('scale deployment nginx-deployment --replicas=4')
  await shows('Diff', /spec\.replicas 3 → 4/)
  expect(await region(page, 'Breakpoint').getByRole('status').innerText()).toMatch(/deployment.controller/i)
  expect(await page.getByRole('list', { name: 'Chain of causes' }).innerText()).toContain('kubectl scale')
  await button(page, 'Resume').waitFor()
  await look('hit')
  await button(page, 'Remove and continue').click()
  await scaled
  await kubectl('rollout status deployment/nginx-deployment')
  await button(page, 'Close the inspector').click()
}, 240_000)

test('a step for an earlier command is not credited to the last command', async () => {
  const lead = (state: string) => page.locator(`main figure[data-state=${state}] figcaption`)
  await runInPalette(page, 'Hold deployment-controller')
  await region(page, 'Hold').waitFor()
  await kubectl('scale deployment nginx-deployment --replicas=5')
  await kubectl('create job once --image=busybox -- true')
  await kubectl('wait job/once --for=condition=Complete --timeout=60s')
  await button(page, 'Step').click()
  expect(await lead('earlier').filter({ hasText: '4 to 5' }).innerText()).not.toContain('kubectl')
  await kubectl('create deployment last --image=nginx')
  await group('Waiting items').getByRole('button', { name: 'last' }).click()
  await button(page, 'Step').click()
  await lead('work')
    .filter({ hasText: /kubectl create.*ReplicaSet last-/s })
    .waitFor()
  await button(page, 'Release all').click()
  await kubectl('rollout status deployment/nginx-deployment')
}, 240_000)

test('a delayed watch gives a stale read and a conflict', async () => {
  await runInPalette(page, 'Hold deployment-controller')
  await region(page, 'Hold').waitFor()
  await kubectl('scale deployment nginx-deployment --replicas=2')
  await group('Next step').waitFor()
  await chooseFromMenu(page, 'More', 'Delay watch by 10 minutes')
  await shows('Holds', /1 held, 1 delayed/)
  await kubectl('annotate replicasets -l app=nginx note=new')
  await shows('Delayed watch', /behind/)
  await page.keyboard.press('F10')
  await shows('Read', /stale/)
  await shows('Wrote', /conflict.*409/s)
  const caption = page.locator('main figcaption', { hasText: /deployment-controller.*failed.*nginx-deployment/s })
  // The step is work for the earlier command.
  expect(await caption.innerText()).not.toContain('annotate')
  await look('conflict')
  await button(page, 'Release all').click()
  await group('Holds').waitFor({ state: 'detached' })
  await expect.poll(() => podFields('status.phase'), patience).toBe('Running Running')
}, 240_000)
