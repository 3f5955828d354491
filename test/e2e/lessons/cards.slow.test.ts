import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect } from 'vitest'
import type { CardProgress } from '../../../main/lab/lessons/cards/progress-file.ts'
import { runInSequence } from '../../support/sequence.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { axeViolations } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { root, startLab, type LabProcess } from '../support/lab-process.ts'

const test = testThatNeeds('control-shortcuts')

const home = mkdtempSync(join(tmpdir(), 'orrery-cards-'))
const progressPath = join(home, 'card-progress.json')
const lessonProgress = join(root, 'main/lab/lessons/testing/progress-v2.json')
/** In the order in which they are due. */
const dueCards = ['rollouts/scale', 'output/decode-secret', 'nodes/drain', 'changing/annotate', 'creating/pod']
const errors: string[] = []
let lab: LabProcess
let browser: Browser
let page: Page

const card = () => page.getByRole('region', { name: 'Card', exact: true })
const shows = (text: string | RegExp) => card().getByText(text).first().waitFor()
const terminalShows = (hasText: string | RegExp) => page.locator('.xterm-rows:visible').filter({ hasText }).waitFor()
const stored = () => JSON.parse(readFileSync(progressPath, 'utf8')) as CardProgress

async function enter(text: string) {
  await page.keyboard.type(text)
  await page.keyboard.press('Enter')
}

async function fromPalette(title: string) {
  await page.keyboard.press('Control+Shift+K')
  await page.getByRole('dialog').waitFor()
  await page.keyboard.type(title)
  await page.getByRole('option').first().filter({ hasText: title }).waitFor()
  await page.keyboard.press('Enter')
}

/** Waits for a goal and for its own empty terminal, and returns the goal's names and numbers. */
async function goal(pattern: RegExp): Promise<string[]> {
  const line = card().locator('.goal').filter({ hasText: pattern })
  await line.waitFor()
  await expect.poll(() => page.getByRole('tablist', { name: 'Terminals' }).getByRole('tab').count()).toBe(1)
  await page
    .locator('.xterm:focus-within .xterm-rows')
    .filter({ hasText: /^[^@]*@controlplane:~#\s*$/ })
    .waitFor()
  return pattern.exec(await line.innerText())?.slice(1) ?? []
}

async function review(name: string, selector: string) {
  const folder = process.env.ORRERY_SCREENSHOTS
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    await page.locator(`html[data-theme=${colorScheme}]`).waitFor()
    if (folder) await page.screenshot({ path: join(folder, `cards-${name}-${colorScheme}.png`) })
    expect.soft(await axeViolations(page, selector)).toEqual([])
  }
}

async function start() {
  lab = await startLab(['--no-open', '--spec', 'single'], { home })
  page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce', colorScheme: 'dark' })
  page.setDefaultTimeout(60_000)
  page.on('pageerror', (error) => errors.push(error.message))
  page.on('console', (message) => message.text().includes('TypeError') && errors.push(message.text()))
  await page.goto(lab.facts.window!)
  await terminalShows('~/workspace#')
}

runInSequence()

beforeAll(async () => {
  const missed = { passed: false, seconds: 40, reviews: 1, lapses: 0, stability: 0.2, difficulty: 6.4 }
  const cards = dueCards.map((id, index) => {
    const dueAt = Date.now() - (10 - index) * 86_400_000
    return [id, { ...missed, reviewedAt: dueAt - 86_400_000, dueAt }] as const
  })
  writeFileSync(progressPath, JSON.stringify({ version: 1, cards: Object.fromEntries(cards), commands: {} }))
  cpSync(lessonProgress, join(home, 'lesson-progress.json'))
  browser = await launchBrowser()
  await start()
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
  rmSync(home, { recursive: true, force: true })
})

test('a round of what is due needs only the keyboard, and leaves the lab alone', async () => {
  await enter('kubectl create configmap mine')
  await terminalShows('configmap/mine created')
  await fromPalette('Cards: what is due')

  const [deployment, replicas] = await goal(/Scale Deployment (\w+) to (\d)/)
  await review('goal', '.card')
  await enter(`kubectl scale deploy ${deployment} --replicas=2`)
  await shows(`Not yet: Deployment ${deployment} has replicas 2.`)
  await enter(`kubectl patch deploy ${deployment} -p '{"spec":{"replicas":${replicas}}}'`)
  await shows(/^Passed in \d+ s$/)
  await shows(`kubectl scale deploy ${deployment} --replicas=${replicas}`)
  await page.getByRole('main', { name: 'Controllers' }).getByText(deployment!).first().waitFor()
  await review('passed', '.card')
  await page.keyboard.press('Enter')

  const [secret] = await goal(/in Secret (\w+)/)
  await enter(`kubectl get secret ${secret} -o jsonpath={.data.password} | base64 -d`)
  await shows(/^Passed/)
  await review('output', '.card')
  await page.keyboard.press('Control+Enter')

  await goal(/^Cordon/)
  await enter('kubectl delete deployment coredns -n kube-system')
  await shows('is still schedulable')
  await page.keyboard.press('Control+Enter')
  await shows(/^Missed/)
  await shows('Back tomorrow')
  await review('missed', '.card')
  await page.keyboard.press('Enter')

  const [annotated, owner] = await goal(/Deployment (\w+) the annotation owner with the value (.*)\./)
  await shows('so this is a new one')
  await enter(`kubectl annotate deploy ${annotated} owner=$'<img src=x>\\e[2J'`)
  await shows('<img src=x>')
  expect(await card().locator('img').count()).toBe(0)
  expect(await card().getByText('Expected').count()).toBe(0)
  await page.keyboard.press('Control+Shift+H')
  await shows(`Expected: "${owner}"`)
  await review('revealed', '.card')
  await enter(`kubectl annotate deploy ${annotated} --overwrite owner="${owner}"`)
  await shows(/^Passed with help/)
  await page.keyboard.press('Enter')

  const [pod, image] = await goal(/a pod (\w+) with the image (\S+)\./)
  await enter(`k run ${pod} --image ${image}`)
  await shows('Finish the round')
  await review('last', '.card')
  await page.keyboard.press('Enter')
  await shows('You passed 3 of 5 cards, and 1 more with help.')
  await page.getByRole('region', { name: 'This round' }).getByText('--ignore-daemonsets').waitFor()
  await review('summary', 'main')
  await page.keyboard.press('Shift+Tab')
  await page.keyboard.press('Enter')

  // The list of cards is a reading view, to which the terminal yields.
  await card().waitFor({ state: 'detached' })
  await page.locator('.xterm:visible').waitFor({ state: 'detached' })
  await page.keyboard.press('Control+j')
  await terminalShows('configmap/mine created')
  await enter('echo found: $(kubectl get configmaps,pods,deploy -o name)')
  await terminalShows(/found: configmap\/kube-root-ca.crt configmap\/mine\s*root@/)
  expect(dueCards.map((id) => stored().cards[id]?.passed)).toEqual([true, true, false, false, true])
}, 300_000)

test('after a restart, progress has the cards, the commands and the lessons of an earlier release', async () => {
  await page.close()
  await lab.stop()
  await start()
  await fromPalette('Command cards')
  await page.getByText(/You know 3 of \d+ cards.\s+The next is due tomorrow./).waitFor()
  await review('home', 'main')
  await page.getByText('Commands that you have never used').click()
  const practise = (command: string) => page.getByRole('button', { name: `Practise ${command}`, exact: true })
  await practise('kubectl drain').scrollIntoViewIfNeeded()
  await review('commands', 'main')
  expect(await practise('kubectl create configmap').or(practise('kubectl run')).count()).toBe(0)
  await page.evaluate(() => (location.hash = '#/lessons/progress'))
  await page.getByLabel('Curriculum').selectOption('cka')
  const rbac = page.getByRole('listitem').filter({ hasText: 'RBAC' })
  await rbac.getByText(/^To make it solid, solve \d more lessons? without help and pass \d more cards/).waitFor()
  await rbac.scrollIntoViewIfNeeded()
  await review('competencies', 'main')
  expect(readFileSync(join(home, 'lesson-progress.json'), 'utf8')).toBe(readFileSync(lessonProgress, 'utf8'))

  await page.goBack()
  await page.getByText('Commands that you have never used').click()
  await practise('kubectl drain').click()
  await goal(/^Cordon/)
  await fromPalette('Cards: end the round')
  await terminalShows('~/workspace#')
  expect(stored().cards['nodes/drain']?.reviews).toBe(2)
  expect(errors).toEqual([])
}, 300_000)

test('a manifest card has the field reference beside its terminal, and its round offers the next', async () => {
  const cards = { 'manifests/route-weights': { ...stored().cards['nodes/drain']!, dueAt: 0 } }
  writeFileSync(progressPath, JSON.stringify({ ...stored(), cards }))
  await fromPalette('Cards: what is due')
  await goal(/^Create an HTTPRoute/)

  const reference = page.getByRole('region', { name: 'Field reference' })
  const selects = (hasText: string) => reference.getByRole('option', { selected: true }).filter({ hasText }).waitFor()
  await page.keyboard.press('Control+Shift+L')
  await reference.getByRole('combobox').and(page.locator(':focus')).waitFor()
  await page.keyboard.type('httpr')
  await selects('HTTPRoute')
  await review('kinds', '.reference')
  await page.keyboard.press('Enter')
  await selects('apiVersion')
  await page.keyboard.type('weight')
  await selects('spec.rules.backendRefs.weight')
  await page.keyboard.press('Control+a')
  await enter('deploy.tolerations')
  await selects('effect')
  await reference.getByText('kubectl explain deployments.spec.template.spec.tolerations.effect').waitFor()
  await review('reference', '.reference')
  const [left, right] = await Promise.all([page.locator('.xterm:visible').boundingBox(), reference.boundingBox()])
  expect(left!.x + left!.width).toBeLessThanOrEqual(right!.x)
  await page.keyboard.press('Shift+Enter')
  await page.keyboard.type('affin')
  await selects('affinity')
  await review('nested', '.reference')

  await page.keyboard.press('Control+Shift+L')
  await page.locator('.xterm:focus-within').waitFor()
  await page.keyboard.press('Control+Enter')
  await shows('kind: HTTPRoute')
  await review('manifest', '.card')
  await card().getByRole('button', { name: 'kubectl apply -f' }).click()
  await terminalShows('answer.yaml')
  await page.keyboard.press('Enter')
  await terminalShows(/httproute.* created/)
  await review('applied', '.card')
  await page.keyboard.press('Control+Shift+L')
  await page.keyboard.press('Escape')
  await reference.waitFor({ state: 'detached' })

  await page.keyboard.press('Control+Enter')
  await shows('Five more minutes')
  await page.keyboard.press('Enter')
  await shows(/^Card 1 .*left/)
  expect(errors).toEqual([])
}, 300_000)
