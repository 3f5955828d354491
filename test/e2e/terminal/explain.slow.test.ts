import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'

const home = mkdtempSync(join(tmpdir(), 'orrery-explain-'))
let lab: LabProcess
let browser: Browser
let page: Page

const card = () => page.getByRole('region', { name: 'The line, explained' })
const cardSays = (hasText: string | RegExp) => card().filter({ hasText }).waitFor()
const closed = () => card().waitFor({ state: 'detached' })
const rows = () => page.locator('.xterm-rows:visible')
const terminalShows = (hasText: string | RegExp) => rows().filter({ hasText }).waitFor()
const toggle = () => page.keyboard.press('ControlOrMeta+Shift+E')
const emptyPrompt = () => terminalShows(/root@[\w-]+:\S*#\s*$/)

function paste(text: string): Promise<void> {
  return page.locator('.xterm:visible textarea').evaluate((field, pasted) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', pasted)
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
  }, text)
}

/** The card lies inside the window, and covers none of the rows from the one with `first` to the one with `last`. */
async function expectBeside(first: string, last = first): Promise<void> {
  const rowWith = async (hasText: string) => (await rows().locator('> div').filter({ hasText }).last().boundingBox())!
  await expect
    .poll(async () => {
      const [top, bottom] = [await rowWith(first), await rowWith(last)]
      const { x, y, width, height } = (await page.locator('.cell-card', { has: card() }).boundingBox())!
      const size = page.viewportSize()!
      const isInside = x >= 0 && y >= 0 && x + width <= size.width && y + height <= size.height
      return isInside && (y + height <= top.y + 1 || y >= bottom.y + bottom.height - 1)
    })
    .toBe(true)
}

async function review(name: string): Promise<void> {
  const folder = process.env.ORRERY_SCREENSHOTS ?? ''
  for (const colorScheme of folder ? (['light', 'dark'] as const) : []) {
    await page.emulateMedia({ colorScheme })
    await page.locator(`html[data-theme=${colorScheme}]`).waitFor()
    await page.screenshot({ path: join(folder, `explain-${name}-${colorScheme}.png`) })
  }
  await expectAccessible(page, '.cell-card')
}

runInSequence()

beforeAll(async () => {
  writeFileSync(join(home, 'settings.json'), '{"welcomed":true}')
  ;[lab, browser] = await Promise.all([startLab(['--no-open'], { home }), launchBrowser()])
  page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(30_000)
  await page.goto(lab.facts.window ?? '')
  await emptyPrompt()
  await page.locator('.xterm:visible textarea').focus()
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
  rmSync(home, { recursive: true, force: true })
})

test('on an empty line the card names its key, and then follows what is typed', async () => {
  await toggle()
  await cardSays(/Shift\+E|⇧E/)
  await page.keyboard.insertText('k delete pods -l app=web -n shop --wide | grep -i x > out.txt')
  await cardSays(/not a flag of kubectl delete.*> out\.txt/)
  await expect.poll(() => card().locator('dt.current').innerText()).toBe('> out.txt')
  await page.locator('[aria-live]').filter({ hasText: 'out.txt' }).waitFor({ state: 'attached' })
  await expectBeside('k delete')
  await review('line')

  await page.keyboard.press('Home')
  await expect.poll(() => card().locator('dt.current').innerText()).toBe('k')
})

test('Esc closes it, and does not reach the shell', async () => {
  await page.keyboard.press('Escape')
  await closed()
  await page.keyboard.type('b')
  await terminalShows('# bk delete')
  await page.keyboard.press('Control+c')
  await emptyPrompt()
})

test('a pasted block stays in sight, and the key closes the card', async () => {
  await paste(`kubectl create namespace shop && sudo systemctl status kubelet
cat <<EOF | kubectl apply -n shop -f -
apiVersion: v1
kind: ConfigMap
metadata: {name: colours}
EOF
kubectl exec -it web -n shop -- sh # last`)
  await terminalShows('# last')
  await toggle()
  await cardSays('ConfigMap colours')
  await expectBeside('create namespace', '# last')
  await review('block')
  await toggle()
  await closed()
  await page.keyboard.press('Control+c')
  await emptyPrompt()
})

test('a continued command is explained whole, and Enter closes the card and runs it', async () => {
  await page.setViewportSize({ width: 1000, height: 640 })
  await page.keyboard.insertText('kubectl get nodes \\')
  await page.keyboard.press('Enter')
  await terminalShows(/>\s*$/)
  await page.keyboard.insertText('-o name')
  await toggle()
  await cardSays(/nodes.*--output/)
  await expectBeside('get nodes', '-o name')
  await review('continued')
  await page.keyboard.press('Enter')
  await closed()
  await terminalShows('node/worker-1')
})

test('the card and Tab’s list make way for each other, and for the links', async () => {
  const list = page.getByRole('listbox', { name: 'Choices' })
  await emptyPrompt()
  await page.keyboard.insertText('kubectl get nodes --')
  await page.keyboard.press('Tab')
  await list.waitFor()
  await page.keyboard.press('ControlOrMeta+Shift+ArrowUp')
  await page.locator('.link-card').waitFor()
  await list.waitFor({ state: 'detached' })
  await toggle()
  await cardSays('nodes')
  expect(await list.count()).toBe(0)
  await page.keyboard.press('ControlOrMeta+Shift+ArrowUp')
  await closed()
  await page.keyboard.press('Escape')
})

test('the card covers neither an opened output nor the picture that the user turns to', async () => {
  const reader = page.getByRole('dialog', { name: /^Output/ })
  await toggle()
  await cardSays('nodes')
  await page.keyboard.press('ControlOrMeta+Shift+ArrowDown')
  await reader.getByText('node/worker-1').waitFor()
  await closed()
  await toggle()
  await cardSays('nodes')
  await reader.waitFor({ state: 'detached' })
  await page.locator('main').click({ position: { x: 3, y: 3 } })
  await closed()
})
