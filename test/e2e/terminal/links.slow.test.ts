import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'
import { showView } from '../support/settled.ts'

const home = mkdtempSync(join(tmpdir(), 'orrery-links-'))
let lab: LabProcess
let browser: Browser
let page: Page
const errors: string[] = []

const rows = () => page.locator('.xterm-rows:visible')
const card = () => page.locator('.link-card')
const cardSays = (hasText: string | RegExp) => card().filter({ hasText }).waitFor()
const lit = () => page.locator('main [data-lit-object]')
const inspector = () => page.getByLabel('Inspector', { exact: true })
let commands = 0

async function enter(command: string): Promise<void> {
  await page.locator('.xterm:visible textarea').focus()
  await page.keyboard.insertText(`clear; ${command}; echo done-$((${++commands}))`)
  await page.keyboard.press('Enter')
  await rows()
    .filter({ hasText: `done-${commands}` })
    .waitFor()
}

/** Moves the pointer to a word in the last row that has `rowText`, by way of another row. */
async function pointAt(word: string, rowText = word) {
  const row = rows().locator('> div').filter({ hasText: rowText }).last()
  // Until the terminal has its final height, the row may move.
  await row.hover({ force: true, trial: true })
  await page.waitForFunction(() => document.getAnimations().length === 0)
  const text = (await row.textContent())!
  const box = (await row.boundingBox())!
  const cell = await row.evaluate((element) => {
    const range = document.createRange()
    range.selectNodeContents(element)
    return range.getBoundingClientRect().width / element.textContent.length
  })
  const x = box.x + (text.indexOf(word) + word.length / 2) * cell
  await page.mouse.move(box.x + box.width - 30, box.y + 1.5 * box.height)
  await page.mouse.move(x, box.y + box.height / 2)
  return { ...box, right: box.x + text.trimEnd().length * cell }
}

async function controlClick(): Promise<void> {
  await page.keyboard.down('ControlOrMeta')
  await page.mouse.down()
  await page.mouse.up()
  await page.keyboard.up('ControlOrMeta')
}

async function review(name: string): Promise<void> {
  const folder = process.env.ORRERY_SCREENSHOTS ?? ''
  for (const colorScheme of folder ? (['light', 'dark'] as const) : []) {
    await page.emulateMedia({ colorScheme })
    await page.locator(`html[data-theme=${colorScheme}]`).waitFor()
    await page.screenshot({ path: join(folder, `links-${name}-${colorScheme}.png`) })
  }
}

runInSequence()

beforeAll(async () => {
  writeFileSync(join(home, 'settings.json'), '{"welcomed":true}')
  ;[lab, browser] = await Promise.all([startLab(['--no-open', '--speed=5'], { home }), launchBrowser()])
  page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(20_000)
  page.on('pageerror', ({ stack = '' }) => errors.push(stack))
  await page.goto(lab.facts.window ?? '')
  await rows().filter({ hasText: 'root@' }).waitFor({ timeout: 120_000 })
  await enter(
    'k create deploy web --image=nginx --replicas=2; k run broken --image=nginx:1.999; k create cm old; k rollout status deploy web',
  )
  await enter('until k get pod broken | grep -q ImagePullBackOff; do sleep 1; done')
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
  rmSync(home, { recursive: true, force: true })
})

test('pointing at a name lights it and shows its finding beside the row, and a state and a column explain themselves', async () => {
  await enter('k get pods')
  const before = page.url()
  const row = await pointAt('broken')
  await cardSays(/Pod on \S+\..*1\.999/)
  expect(await lit().evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel))).toEqual([
    expect.stringContaining('broken'),
  ])
  expect((await card().boundingBox())!.x).toBeGreaterThan(row.right)
  expect(page.url()).toBe(before)
  await review('finding')
  await expectAccessible(page, '.link-card')

  await pointAt('Image', 'broken')
  await cardSays('pull the image of a container')
  expect(await lit().count()).toBe(0)
  await pointAt('RESTARTS')
  await cardSays('How often')
})

test('the keyboard goes through the links, speaks their cards, opens one and returns to the prompt', async () => {
  await page.keyboard.press('ControlOrMeta+Shift+ArrowUp')
  await page.locator('[data-link-speech]', { hasText: /^broken\. Pod on.*1\.999.*Enter opens it/ }).waitFor()
  await page.keyboard.press('ArrowDown')
  await lit().filter({ hasText: 'web-' }).waitFor()
  await review('keyboard')
  await page.keyboard.press('ArrowRight')
  await cardSays('Running.')
  await page.keyboard.press('ArrowUp')
  await page.keyboard.press('ArrowUp')
  await cardSays('STATUS.')
  await page.keyboard.press('Escape')
  await card().waitFor({ state: 'detached' })

  await page.keyboard.press('ControlOrMeta+Shift+ArrowUp')
  await cardSays('Pod on')
  await page.keyboard.type('xyz')
  await rows().filter({ hasText: /# xyz/ }).waitFor()
  expect(await card().count()).toBe(0)
  await page.keyboard.press('Control+u')

  await page.keyboard.press('ControlOrMeta+Shift+ArrowUp')
  await page.keyboard.press('Enter')
  await inspector().filter({ hasText: 'broken' }).waitFor()
})

test('a link in an opened output opens its object, and leaves the keyboard at the prompt', async () => {
  await page.locator('[data-session] textarea').focus()
  await page.keyboard.insertText('k get cm old')
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'k get cm old: Succeeded' }).last().waitFor()
  await page.keyboard.press('ControlOrMeta+Shift+ArrowDown')
  const reader = page.getByRole('dialog', { name: /^Output/ })
  await reader.getByText('DATA').waitFor()
  await page.keyboard.press('ControlOrMeta+Shift+ArrowUp')
  await cardSays('ConfigMap in namespace default')
  await page.keyboard.press('Enter')
  await inspector().filter({ hasText: 'ConfigMap' }).waitFor()
  await reader.waitFor({ state: 'detached' })
  await page.locator('[data-session] textarea:focus').waitFor({ state: 'attached' })
})

test('a Deployment is lit in each view, also after a reload, and the click opens it', async () => {
  await enter('k get deploy')
  await page.reload()
  await rows().filter({ hasText: 'UP-TO-DATE' }).waitFor()
  for (const [route, drawn] of [
    ['map', '.pod'],
    ['map/application', '.body'],
    ['objects/deployments.apps', '[role=row]'],
    ['objects/pods', '[role=row]'],
    ['controllers', '.workload'],
  ] as const) {
    await showView(page, route)
    await pointAt('web', '2/2')
    await cardSays('Deployment in namespace default')
    await lit().and(page.locator(drawn)).filter({ hasText: 'web' }).first().waitFor()
    await review(route.replace('/', '-'))
  }
  await controlClick()
  await inspector().filter({ hasText: 'Deployment' }).waitFor()
  await page.setViewportSize({ width: 1600, height: 900 })
})

test('an object that is gone says so', async () => {
  await enter('k get cm old; k delete cm old >/dev/null')
  await pointAt('old')
  await cardSays('It no longer exists.')
  await controlClick()
  await page.getByText('ConfigMap old no longer exists').first().waitFor()
  await review('gone')
})

test('printed and overwritten text is no link to an object, and web links work', async () => {
  await enter(
    String.raw`k get pod broken; printf '\e[AHIDDEN\n\e]8;;https://example.com/a\aweb-link\e]8;;\a\n'; k get deploy --no-headers | cat`,
  )
  for (const [word, row] of [['HIDDEN'], ['web', '2/2']] as const) {
    await pointAt(word, row)
    expect(await page.locator('.link-box').count()).toBe(0)
  }
  await pointAt('web-link')
  await page.locator('.xterm[title*="https://example.com/a"]').waitFor()
  expect(await page.locator('.link-box').count()).toBe(0)
  // The rest of the row keeps its link, whichever state the pod is in by now.
  await pointAt('Image', 'HIDDEN')
  await page.locator('.link-box.state').waitFor()
  expect(errors).toEqual([])
})
