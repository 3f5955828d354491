import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { drill } from '../../../main/lab/lessons/format/drill.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { runInSequence } from '../../support/sequence.ts'
import { until } from '../../support/until.ts'
import { connectBridge, firstEvent } from '../support/bridge-client.ts'
import { axeViolations } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'
import { openStory, storyPanel } from '../window/walk-story.ts'

const errors: string[] = []
let lab: LabProcess
let browser: Browser
let page: Page
let bridge: Bridge

const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
const panel = () => page.getByRole('complementary', { name: 'Lesson' })
const shows = (text: string) => panel().getByText(text).waitFor()
const terminalShows = (hasText: string | RegExp) => page.locator('.xterm-rows:visible').filter({ hasText }).waitFor()

async function type(command: string) {
  await terminalShows('root@controlplane')
  await page.locator('.xterm:visible').click()
  await page.keyboard.insertText(command)
  await page.keyboard.press('Enter')
}

async function review(name: string, selector: string) {
  const folder = process.env.ORRERY_SCREENSHOTS
  if (folder) await page.screenshot({ path: join(folder, `lessons-${name}.png`) })
  expect(await axeViolations(page, selector, {})).toEqual([])
}

runInSequence()

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
  bridge = await connectBridge(lab.facts.window!)
  page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce', colorScheme: 'dark' })
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(lab.facts.window!)
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

test('the first tour lesson can be completed', async () => {
  await type('MINE=kept; kubectl create configmap mine')
  await terminalShows('configmap/mine created')
  await review('welcome', '.welcome')
  await button('Explore freely').click()
  await bridge.call('lesson.open', { id: 'tour/01-cluster', path: 'foundations' })
  await shows('Step 1 of 3')
  await button('kubectl get nodes').click()
  await terminalShows(/node01\s+Ready/)
  await button('Continue').click()
  await button('kubectl run hello --image=nginx').click()
  await shows('Step passed')
  await review('tour', '.lesson')
  await button('kubectl get pods -o wide').click()
  await terminalShows('NOMINATED')
  await openStory(page, 'kubectl run hello')
  await review('explain', '.lesson')
  expect(await storyPanel(page).innerText()).toMatch(/You.*scheduler.*node01/s)
  await button('Continue').click()
  await button('kubectl delete pod hello').click()
  await button('Continue').click()
  await shows('Lesson complete')
  await button(/^Next: /).waitFor()
  await button('All lessons').click()
  await page.getByText(/\b1 of \d+ completed/).waitFor()
  await review('list', 'main')
})

test("a repair's setup and checks leave no user traces", async () => {
  await page.emulateMedia({ colorScheme: 'light' })
  await button(/^\d+\. The shop refuses connections/).click()
  await until('the repair is set up', 120_000, async () => {
    const state = await firstEvent(bridge, 'lesson.state', null)
    return state?.id === 'repairs/service-selector' && state.phase === 'ready'
  })
  await panel().getByRole('img', { name: 'Not yet' }).first().waitFor()
  await page.getByRole('main', { name: 'Map' }).waitFor()
  expect(
    await new Promise((resolve) => bridge.listen('observe.traces', { limit: 9, userOnly: true }, resolve)),
  ).toEqual([])
})

test('skipping advances the clock and restores its speed', async () => {
  await bridge.call('time.setSpeed', { speed: 2 })
  const before = await bridge.call('time.pause', null)
  await bridge.call('lesson.skipTime', { seconds: 300 })
  const after = await bridge.call('time.resume', null)
  expect(after.now - before.now).toBeGreaterThanOrEqual(300_000)
  expect(after.speed).toBe(2)
})

test('a restart undoes a wrong fix, and a fix other than the solution passes', async () => {
  await type('kubectl -n shop delete deployment storefront')
  await panel().getByRole('img', { name: 'Done' }).waitFor({ state: 'detached' })
  await button('Restart the lesson').click()
  await button('Restart').click()
  await panel().getByRole('img', { name: 'Done' }).waitFor()
  await page.reload()
  await button('Show a hint').click()
  await shows('Hint 1 of')
  expect(await panel().getByText('Hint 2 of').count()).toBe(0)
  await button('Show the solution').click()
  await shows('set selector')
  await review('repair', '.lesson')
  await type('kubectl -n shop delete service storefront; kubectl -n shop expose deployment storefront --port=80')
  await shows('Step passed')
  expect(JSON.parse(readFileSync(join(lab.home, 'lesson-progress.json'), 'utf8'))).toMatchObject({
    version: 2,
    lessons: { 'tour/01-cluster': { completed: true }, 'repairs/service-selector': { completed: true } },
  })
})

test('a drill opens by its seed', async () => {
  await button('Learn').click()
  await button('Practise').click()
  await button(/^Drills /).click()
  await page.getByLabel('Seed').fill('7')
  await button('Start the drill').click()
  await panel().getByRole('img', { name: 'Not yet' }).first().waitFor()
  await shows(/namespace\s`\w+/.exec(drill(7).steps[0]!.text)![0].replace(/\s`/, ' '))
  await button('Learn').click()
  await button('Practise').click()
  await button(/^Drills /).click()
  await review('drill', 'main')
})

test("an author's folder is tested, opened and sanitised", async () => {
  const folder = join(lab.home, 'my lesson')
  await button('Learn').click()
  await button('Practise').click()
  await button('Open a lesson folder').click()
  await page.getByRole('textbox', { name: 'Lesson folder' }).fill(folder)
  await button('Open').click()
  await page.getByRole('alert').filter({ hasText: '"index.json" does not exist' }).waitFor()

  expect((await orrery(['lesson', 'new', folder])).code).toBe(0)
  expect((await orrery(['lesson', 'new', folder])).code).toBe(2)
  expect((await orrery(['lesson', 'test', folder])).code).toBe(0)
  writeFileSync(join(folder, 'verify.sh'), 'true')
  expect(await orrery(['lesson', 'test', folder])).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('passes before the solution'),
  })

  const html =
    '<b onclick="void 0" style="color: red">Bold</b><script>void 0</script><img src="x"> [link](javascript:0)'
  const commands = '`sleep 999`{{exec}}\n```\ncat <<END\nsum $((6 * 7))\nEND\n```{{exec interrupt}}'
  writeFileSync(join(folder, 'intro.md'), `${html}\n\n${commands}`)
  await button('Open').click()
  await shows('Introduction')
  expect(await panel().locator('.text p').first().innerHTML()).toBe(
    '<b>Bold</b><em>(Picture x is not shown: "my lesson/x" does not exist)</em> <a>link</a>',
  )
  await button('sleep 999').click()
  await terminalShows('# sleep 999')
  await button(/^cat <<END/).click()
  await terminalShows('sum 42')
})

test("leaving returns to the user's cluster and shell, unchanged", async () => {
  await button('Leave the lesson').click()
  await terminalShows('configmap/mine created')
  await type('echo "$MINE" $(kubectl get deployments,configmaps -o name) end')
  await terminalShows('kept configmap/kube-root-ca.crt configmap/mine end')
  expect(await page.getByRole('region', { name: 'Welcome' }).count()).toBe(0)
  expect(errors).toEqual([])
})
