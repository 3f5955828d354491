import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { button, region } from '../branches/branch-story.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { chooseFromMenu, openView } from '../support/frame.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'
import { layoutFaults } from '../support/layout-faults.ts'
import { settled, showView } from '../support/settled.ts'

let lab: LabProcess
let browser: Browser
let page: Page
/** Some waits include lab time, which passes slowly while 20 pods start on a busy computer. */
const soon = { timeout: 60_000 }

const terminal = () => region(page, 'Terminal')
const lines = () => page.locator('.xterm-rows:visible > div').allInnerTexts()
const rows = () => page.locator('.xterm-rows:visible > div').count()
const screen = async () => (await lines()).join('\n').replaceAll('\u00a0', ' ').trimEnd()
const box = async () => (await terminal().boundingBox())!
const isBeside = async () => (await box()).x > 200
async function run(line: string, shown: RegExp): Promise<void> {
  await page.locator('.xterm:visible textarea').focus()
  await page.keyboard.insertText(line)
  await page.keyboard.press('Enter')
  await vi.waitFor(async () => expect(await screen()).toMatch(shown), soon)
}
/** The dock's heights since the last call. */
const heights = () => page.evaluate(() => (Reflect.get(window, 'dockHeights') as number[]).splice(0))
async function picture(name: string): Promise<void> {
  if (!process.env.ORRERY_SCREENSHOTS) return
  await settled(page)
  await page.screenshot({ path: join(process.env.ORRERY_SCREENSHOTS, `room-${name}.png`) })
}

runInSequence()

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open', '--nodes', '3']), launchBrowser()])
  page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce', colorScheme: 'dark' })
  page.setDefaultTimeout(60_000)
  await page.goto(lab.facts.window!)
  await button(page, 'Explore freely').click()
  await terminal().getByText('root@').waitFor()
  await terminal().evaluate((dock) => {
    const seen: number[] = []
    Reflect.set(window, 'dockHeights', seen)
    new ResizeObserver(() => seen.push(dock.clientHeight)).observe(dock)
  })
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

const wholeTable = /# kubectl get pods\nNAME .*(\nweb-.*){20}\nroot@\S+$/

test('a map that is squeezed for a read does not give way to the application’s picture', async () => {
  await run('for n in a b c; do kubectl create deploy $n --image=nginx --replicas=3; done', /apps\/c created/)
  await expect.poll(() => page.locator('.map .pod.is-running').count(), soon).toBe(9)
  await run('seq 40', /^19\n/)
  await settled(page)
  await page.getByRole('main').focus()
  await expect.poll(rows, soon).toBe(8)
  await settled(page)
  expect(await page.getByRole('group', { name: 'Pictures' }).getByRole('button', { pressed: true }).innerText()).toBe(
    'Cluster',
  )
  await run('kubectl delete deploy --all --cascade=foreground; echo ended $((6*6))', /ended 36/)
})

test('a table of 20 rows comes into sight in one move, stays for other reads, and goes for a change', async () => {
  await run(
    'kubectl create deploy web --image=nginx --replicas=20; kubectl expose deploy web --port 80; sleep 1; echo ended $((6*7))',
    /ended 42/,
  )
  expect(await rows()).toBe(8)
  await picture('usual')
  await heights()
  await run('kubectl get pods', wholeTable)
  await picture('table')
  expect(await layoutFaults(page)).toEqual([])
  await run('clear', /^root@\S+$/)
  await run('kubectl get service web', /ClusterIP/)
  await page.getByRole('main').hover()
  await run('kubectl get nodes', /worker-3/)
  expect(await heights()).toHaveLength(1)
  await run('kubectl label deploy web tier=front', /labeled/)
  await expect.poll(rows, soon).toBe(8)
  expect(await heights()).toHaveLength(1)
})

test('a click in the picture, and another view, take the room back', async () => {
  await run('kubectl label deploy web tier- && kubectl get pods', /NAME .*(\nweb-.*){20}\nroot@\S+$/)
  await page.getByRole('main').click({ position: { x: 4, y: 100 } })
  await expect.poll(rows, soon).toBe(8)
  for (const route of process.env.ORRERY_SCREENSHOTS ? ['map/application', 'scheduler', 'api-server', 'objects'] : []) {
    await showView(page, route)
    await expect.poll(rows, soon).toBe(8)
    await picture(`usual-${route.replace('/', '-')}`)
    await run('kubectl get pods', wholeTable)
    await picture(`table-${route.replace('/', '-')}`)
  }
  await run('clear; seq 12', /^1\n2\n/)
  await openView(page, 'map')
  await expect.poll(rows, soon).toBe(8)
})

test('output that keeps coming gets its rows at once, and does not take them again from the picture', async () => {
  await heights()
  // It waits after line 14, so that the first line stays in sight however late the test looks.
  await run('for n in $(seq 999); do echo line $n; sleep 0.2; [ $n = 14 ] && read; done', /line 1\n[^]*line 14/)
  expect([await rows(), (await heights()).length]).toEqual([23, 1])
  await page.keyboard.press('Enter')
  await expect.poll(screen, soon).toMatch(/line (?!14$)\d+$/)
  await page.getByRole('main').click({ position: { x: 4, y: 100 } })
  await expect.poll(rows, soon).toBe(8)
  const last = Number(/line (\d+)$/.exec(await screen())![1])
  await expect.poll(async () => Number(/line (\d+)$/.exec(await screen())![1]), soon).toBeGreaterThan(last + 8)
  expect(await rows()).toBe(8)
  await page.locator('.xterm:visible textarea').press('Control+c')
  await expect.poll(screen, soon).toMatch(/root@\S+$/)
})

test('a hint takes no row, and covers none', async () => {
  await run('kubectl get service wbe', /NotFound/)
  const hint = page.getByRole('status', { name: 'Hint' })
  await hint.getByText('web').first().waitFor()
  await settled(page)
  const [text, line] = [await page.locator('.xterm-screen').boundingBox(), await hint.boundingBox()]
  expect(await rows()).toBe(8)
  expect(text!.y + text!.height).toBeLessThanOrEqual(line!.y)
  await picture('hint')
})

const editor = () => page.locator('.cm-content')
const cursorLine = () => page.locator('.cm-activeLine').innerText()
/** Expects the editor above the terminal at its usual height, with room for 15 lines of 80 columns. */
async function expectRoomyEditor(): Promise<void> {
  await expect.poll(rows, soon).toBe(8)
  const text = (await page.locator('.cm-scroller').boundingBox())!
  const line = (await page.locator('.cm-activeLine').boundingBox())!
  expect(text.height / line.height).toBeGreaterThanOrEqual(15)
  expect(text.width).toBeGreaterThan(700)
  expect(text.y + text.height).toBeLessThan((await box()).y)
}

test('an object’s YAML takes the picture’s place with the first key, and gives it back when it is applied', async () => {
  await run('clear; kubectl create configmap note --from-literal=text=a; seq 40', /^40$/m)
  await showView(page, 'objects/configmaps')
  await page.getByRole('row', { name: /\bnote\b/ }).click()
  await page.getByRole('tab', { name: 'YAML' }).click()
  await editor().getByText('text').click()
  await page.keyboard.press('End')
  expect(await page.getByRole('main').isVisible()).toBe(true)
  await page.keyboard.type('bc')
  await page.getByRole('main').waitFor({ state: 'hidden' })
  expect(await cursorLine()).toBe('  text: abc')
  await expectRoomyEditor()
  await picture('yaml')
  expect(await layoutFaults(page)).toEqual([])
  await expectAccessible(page, '.window-panel')

  await button(page, 'Back to Objects').click()
  await page.getByRole('main').waitFor()
  await button(page, 'Full size').click()
  await page.keyboard.press('Control+z')
  expect(await cursorLine()).not.toContain('abc')
  await page.keyboard.type('d')
  await page.keyboard.press('Control+Enter')
  await button(page, 'Apply').click()
  await page.getByRole('main').waitFor()
  await editor()
    .getByText(/^ ?ab?d$/)
    .waitFor()
  await button(page, 'Close the inspector').click()
})

test('a file keeps its room during reads and refusals, and the picture gets its turn after an apply', async () => {
  await run('clear; kubectl create configmap file --dry-run=client -o yaml > file.yaml; seq 40', /^40$/m)
  await expect.poll(rows, soon).toBeGreaterThan(8)
  await showView(page, 'editor/file/file.yaml')
  await editor().getByText('file', { exact: true }).click()
  await expectRoomyEditor()
  await page.keyboard.press('End')
  await page.keyboard.type('-one')
  await run('clear; kubectl apply -f file.yaml; sleep 2; seq 41', /^41$/m)
  await button(page, 'Save').click()
  await run('clear; kubectl apply -f file.yaml -n absent; sleep 2; seq 42', /^42$/m)
  await run('clear; kubectl get pods -A; sleep 1; echo ended $((6*9))', /ended 54/)
  await expectRoomyEditor()
  await picture('file')

  await run('clear; kubectl apply -f file.yaml', /file-one created/)
  await page.locator('.map').waitFor()
  expect(await page.locator('.xterm:visible textarea:focus').count()).toBe(1)
  await button(page, 'Back to file.yaml').click()
  await expect.poll(cursorLine, soon).toBe('  name: file-one')
  await page.keyboard.press('Control+z')
  expect(await cursorLine()).not.toContain('file-one')
  await showView(page, 'map')
})

test('a dragged height stays, also after a reload, until the user asks for automatic', async () => {
  const edge = page.getByRole('separator', { name: 'Height of the terminal' })
  for (const key of ['ArrowUp', 'ArrowUp', 'ArrowUp']) await edge.press(key)
  await expect.poll(rows, soon).toBe(10)
  await run('kubectl get pods; sleep 2; echo ended $((6*8))', /ended 48/)
  expect(await rows()).toBe(10)
  await page.reload()
  await expect.poll(rows, soon).toBe(10)
  await chooseFromMenu(page, 'Terminal menu', 'Size and place the terminal automatically')
  await expect.poll(rows, soon).toBe(8)
})

test('in a wide window it stands beside the picture and widens for a table, unless the user docks it below', async () => {
  await page.emulateMedia({ colorScheme: 'light' })
  await page.setViewportSize({ width: 1920, height: 1080 })
  await expect.poll(isBeside, soon).toBe(true)
  const { width } = await box()
  await picture('wide')
  await run('clear; kubectl get pods -o wide', /NAME .* READINESS GATES(\nweb-.*<none>\s*){20}\nroot@\S+$/)
  await picture('wide-table')
  await page.keyboard.press('Control+.')
  await expect.poll(async () => (await box()).width, soon).toBe(width)
  await region(page, 'Story').waitFor()
  await settled(page)
  await picture('wide-story')
  await chooseFromMenu(page, 'Terminal menu', 'Dock the terminal below the picture')
  await expect.poll(isBeside, soon).toBe(false)
  await chooseFromMenu(page, 'Terminal menu', 'Size and place the terminal automatically')
  await expect.poll(isBeside, soon).toBe(true)
})

test('a new tab is in sight, and Tab on an empty line tells the way out', async () => {
  const tabs = page.getByRole('tablist', { name: 'Terminals' })
  for (let count = 2; count <= 7; count++) {
    await button(page, 'New terminal').click()
    await expect.poll(() => tabs.getByRole('tab').count(), soon).toBe(count)
  }
  const [list, tab] = [await tabs.boundingBox(), await tabs.getByRole('tab', { selected: true }).boundingBox()]
  expect(tab!.x + tab!.width).toBeLessThanOrEqual(list!.x + list!.width + 1)
  const note = terminal().getByText('leaves the terminal')
  expect(await note.count()).toBe(0)
  await page.locator('.xterm:visible textarea').press('Shift+Tab')
  await note.waitFor()
  await picture('tabs')
  await expectAccessible(page, 'section.terminal .tabs')
})
