import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import { expect, onTestFinished, test } from 'vitest'
import { has } from '../../support/host.ts'
import { until } from '../../support/until.ts'
import { launchBrowser } from '../support/browser.ts'
import { openView } from '../support/frame.ts'
import { startLab } from '../support/lab-process.ts'

/** Starts a lab that opens a browser, and returns what the browser's command line held. */
async function serve() {
  const home = mkdtempSync(join(tmpdir(), 'orrery e2e é-'))
  const record = join(home, 'arguments')
  writeFileSync(join(home, 'xdg-open'), '#!/bin/sh\nprintf %s "$*" >"$HOME/arguments"\n', { mode: 0o755 })
  const env = { HOME: home, DISPLAY: ':0', PATH: `${home}${delimiter}${process.env.PATH}` }
  const lab = await startLab(['--ephemeral', '--spec=single'], { env })
  onTestFinished(async () => {
    if (lab.child.exitCode === null) await lab.stop()
    rmSync(home, { recursive: true })
  })
  await until('the browser', 30_000, () => existsSync(record) && statSync(record).size > 0)
  return { lab, home, opened: readFileSync(record, 'utf8') }
}

/** The node's name comes over the bridge, and a view's code is loaded on demand. */
async function expectWorking(page: Page, view: Parameters<typeof openView>[1]): Promise<void> {
  await openView(page, view)
  await page.getByRole('main').getByText('controlplane').first().waitFor()
}

test.runIf(has('linux'))('the token reaches the browser in a private file, and no cookie', async () => {
  const [first, second, browser] = [await serve(), await serve(), await launchBrowser()]
  onTestFinished(() => browser.close())
  const token = new URL(first.lab.facts.window!).searchParams.get('token')!
  expect(first.opened).not.toContain(token)
  expect([dirname(first.opened), statSync(first.opened).mode & 0o777]).toEqual([first.home, 0o600])

  const context = await browser.newContext({ viewport: { width: 1100, height: 730 } })
  const failures: string[] = []
  context.on('response', (response) => response.status() >= 400 && failures.push(response.url()))
  const open = async (url: string): Promise<Page> => {
    const page = await context.newPage()
    await page.goto(url)
    await expectWorking(page, 'map')
    return page
  }
  const page = await open(pathToFileURL(first.opened).href)
  expect(existsSync(first.opened)).toBe(false)
  await open(first.lab.facts.window!)
  await open(second.lab.facts.window!)
  await page.bringToFront()
  await expectWorking(page, 'nodes')
  await page.reload()
  await expectWorking(page, 'map')
  expect([await context.cookies(), failures]).toEqual([[], []])
})

test.runIf(has('linux'))('a file that no browser opened is removed when the lab stops', async () => {
  const { lab, opened } = await serve()
  expect(readFileSync(opened, 'utf8')).toContain(lab.facts.window)
  await lab.stop()
  expect(existsSync(opened)).toBe(false)
})
