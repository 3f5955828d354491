import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import { guideId } from '../../../preload/contract/lessons.ts'
import { mentionsIn } from '../../../renderer/shell/glossary/find-terms.ts'
import { runInSequence } from '../../support/sequence.ts'
import { naming } from '../../support/facts.ts'
import { axeViolations } from '../support/accessibility.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'
import { illegibleTexts } from '../support/legibility.ts'

const errors: string[] = []
const home = mkdtempSync(join(tmpdir(), 'orrery-guide-'))
let lab: LabProcess
let browser: Browser
let page: Page

const panel = () => page.getByRole('complementary', { name: 'Lesson' })
const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
const press = (name: string) => panel().getByRole('button', { name, exact: true }).click()
const chapter = () => page.getByRole('status', { name: 'Current chapter' })
const termsIn = (text: string): string[] => mentionsIn(text).map(({ term }) => term.name)
const deployments = async () =>
  (await orrery(['kubectl', 'get', 'deployments', '-o', 'name'], { KUBECONFIG: lab.facts.kubeconfig })).stdout

async function launch(...flags: string[]) {
  await page?.close()
  await lab?.stop()
  lab = await startLab(['--no-open', ...flags], { home })
  page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(lab.facts.window!)
}

async function next(number: number) {
  await press('Next')
  await panel().getByText(`${number} of 11`).waitFor()
  await expect.poll(() => panel().locator('[inert]').count(), { timeout: 60_000 }).toBe(0)
}

runInSequence()

beforeAll(async () => void (browser = await launchBrowser()))
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
  rmSync(home, { recursive: true, force: true })
})

test('a first launch opens on the guide, whose application is serving, and leaves the lab empty', async () => {
  await launch()
  await panel().getByText('How Kubernetes works · 1 of 11').waitFor()
  await page.getByText(/3 of 3 pods ready · [\d.]+ requests? a second/).waitFor()
  await button('The guide’s own cluster').waitFor()
  await expect.poll(() => page.locator('[data-lit]').count(), { timeout: 30_000 }).toBe(4)
  expect(await axeViolations(page, '.lesson', {})).toEqual([])
  expect(await deployments()).toBe('')
})

test('a command plays its story beside the guide, and the map is live again at its end', async () => {
  await panel().locator('pre button').click()
  await chapter()
    .getByText(naming('You', 'web', 3, 4))
    .waitFor()
  await chapter().getByText('The Deployment controller').waitFor()
  expect(await page.getByRole('region', { name: 'Story', exact: true }).count()).toBe(0)
  await page.locator('.arrow-label').first().waitFor()
  const dots = await page.getByRole('listbox', { name: 'Story' }).getByRole('option').all()
  // The guide asks for every step, so the scheduler and the kubelet each have a chapter.
  const sentences = await Promise.all(dots.map((dot) => dot.getAttribute('aria-label')))
  expect(sentences.find((each) => each!.includes('scheduler'))).not.toContain('kubelet')
  // The replay runs ahead of the pages, but names nothing that the guide leaves unexplained.
  const bold = builtInLesson(guideId).steps.flatMap(({ text }) => text.match(/\*\*[^*]+\*\*/g) ?? [])
  expect(termsIn(sentences.join(' ')).filter((term) => !termsIn(bold.join()).includes(term))).toEqual([])
  // The last chapter before the outcome.
  await page.locator('[role=option][aria-selected=true]:nth-last-child(2)').waitFor()
  await chapter().waitFor({ state: 'detached' })
  await page.getByText('4 of 4 pods ready').waitFor()
  await next(2)
  await page.getByText('Run a command, and its story appears here.').waitFor()
})

test('the next launch returns to the guide, and the application serves again', async () => {
  await launch()
  await panel().getByText('2 of 11').waitFor()
  await page.getByText(/4 of 4 pods ready · [\d.]+ requests? a second/).waitFor()
})

test('the terminal makes room for a command’s output, keeps it for a short one, and gives it back to the picture', async () => {
  const height = async () => (await page.getByRole('region', { name: 'Terminal', exact: true }).boundingBox())!.height
  const screen = () => page.locator('.xterm-rows').innerText()
  const usual = await height()
  // The guide opens this command's story by itself.
  await page.locator('.xterm textarea').focus()
  await page.keyboard.type('kubectl get pods,deployments,services\n')
  await expect.poll(height, { timeout: 30_000 }).toBeGreaterThan(usual)
  await press('kubectl get pods')
  await expect.poll(screen, { timeout: 30_000 }).toMatch(/kubectl\sget\spods\s+NAME(.*\sweb-){4}/s)
  await page.keyboard.type('echo $((6*7))\n')
  await expect.poll(screen, { timeout: 30_000 }).toMatch(/\n42\n/)
  expect(await height()).toBeGreaterThan(usual)
  await page.getByRole('main').focus()
  await expect.poll(height, { timeout: 30_000 }).toBe(usual)
})

async function expectSelfHealing(): Promise<void> {
  await panel().locator('pre button').click()
  const webPods = (mark: string) => page.locator(`.map .pod.is-${mark}`, { hasText: 'web' }).count()
  for (const mark of ['terminating', 'pending']) await expect.poll(() => webPods(mark), { timeout: 90_000 }).toBe(4)
  await page.getByRole('listbox', { name: 'Story' }).press('End')
  await expect.poll(() => webPods('running'), { timeout: 30_000 }).toBe(4)
  expect(await page.getByRole('region', { name: 'Story', exact: true }).count()).toBe(0)
}

const invitations: Record<number, readonly string[]> = {
  2: ['API server', 'etcd'],
  3: ['Scheduler'],
  4: ['Controllers'],
  5: ['Cloud'],
  6: ['kubelet', 'Container runtime'],
  7: ['kube-proxy'],
}

async function lookCloser(number: number): Promise<void> {
  for (const name of invitations[number] ?? []) {
    await press(name)
    await page.locator('.dashboard').waitFor()
    await panel().getByRole('button', { name, pressed: true }).waitFor()
    await press('Back to the map')
    await page.locator('[data-lit]').first().waitFor({ state: 'attached' })
  }
}

test('each page lights its part, leads to its dashboard and back, fits the panel and can be skipped, and deleted pods come back on the map', async () => {
  await lookCloser(2)
  for (let number = 3; number <= 11; number++) {
    await next(number)
    await page
      .locator(number < 11 ? '[data-lit]' : '.map .path-number')
      .first()
      .waitFor({ state: 'attached' })
    await expect.poll(() => illegibleTexts(page), { timeout: 10_000 }).toEqual([])
    expect(
      await panel()
        .locator('.body')
        .evaluate((body) => body.scrollHeight - body.clientHeight),
    ).toBe(0)
    await lookCloser(number)
    if (number === 3) await page.locator('.map').getByText('disktype=ssd').waitFor()
    if (number === 4) await expectSelfHealing()
  }
})

test('the paths are numbered together, and a number says what its path is for', async () => {
  expect(await page.locator('.map .path-number').allInnerTexts()).toEqual([...'123456789', '10'])
  await button('Path 5: kubelet → container runtime').click()
  await panel().getByText('pull images and run sandboxes').waitFor()
  expect(await axeViolations(page, '.lesson', {})).toEqual([])
})

test('the last page completes it, and Explore freely leaves for the user’s own lab', async () => {
  await press('Next')
  await panel().getByText('Lesson complete').waitFor()
  await press('Explore freely')
  await button('Lab standard').waitFor()
  await page.locator('.xterm-rows').getByText('root@controlplane').waitFor()
  expect(await page.getByRole('region', { name: 'Welcome' }).count()).toBe(0)
  const bridge = await connectBridge(lab.facts.window!)
  expect(await bridge.call('lesson.saved', null)).toEqual([])
  const { lessons } = await bridge.call('lesson.list', null)
  expect(lessons.find(({ id }) => id === guideId)).toMatchObject({ completed: true })
})

test('the API server lesson’s picture is empty at first, and then shows each command’s request', async () => {
  const bridge = await connectBridge(lab.facts.window!)
  await bridge.call('lesson.open', { id: 'tour/02-api-server' })
  await press('Validation')
  const picture = page.getByRole('figure')
  await picture.getByText('No request', { exact: true }).waitFor()
  await press('kubectl run hello --image=nginx --as=jane')
  const client = picture.getByRole('group', { name: 'Clients' }).getByRole('button', { pressed: true })
  await client.getByText('403').waitFor()
  await press('kubectl run hello --image=nginx')
  await client.getByText('201').waitFor()
  await page.keyboard.type('kubectl get pods\n')
  await client.getByText('list pods').waitFor()
  await expect.poll(() => illegibleTexts(page), { timeout: 10_000 }).toEqual([])
})

test('a launch that names a lab opens that, and offers the guide', async () => {
  await lab.stop()
  lab = undefined!
  rmSync(home, { recursive: true })
  await launch('--spec', 'single')
  await button('Lab standard').waitFor()
  await button('How Kubernetes works').click()
  await panel().getByText('1 of 11').waitFor()
  await press('Explore freely')
  await button('Lab standard').waitFor()
  const bridge = await connectBridge(lab.facts.window!)
  await expect.poll(() => bridge.call('lesson.saved', null), { timeout: 30_000 }).toEqual([])
  expect(errors).toEqual([])
})
