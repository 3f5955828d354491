/** The scenes whose window shows something other than the scene's lab. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Page } from 'playwright-core'
import { button } from '../branches/branch-story.ts'
import { serveSite } from '../site/support/static-server.ts'
import { launchBrowser } from '../support/browser.ts'
import { bundle, root, type LabProcess } from '../support/lab-process.ts'
import { picture, settleMs } from './camera.ts'

/** Connects to the lab as to a real cluster. Its kubeconfig is the only one that `orrery connect` can find. */
export async function realCluster(lab: LabProcess, page: Page): Promise<void> {
  const home = join(lab.home, 'client')
  const env = { ...process.env, HOME: home, ORRERY_HOME: home, KUBECONFIG: lab.facts.kubeconfig }
  const child = spawn(process.execPath, [bundle, 'connect', '--no-open'], { env, stdio: ['ignore', 'pipe', 'inherit'] })
  const exited = once(child, 'exit')
  try {
    let url: string | undefined
    for await (const line of createInterface(child.stdout)) if ((url = /window: (.*)/.exec(line)?.[1])) break
    await page.setViewportSize({ width: 1100, height: 620 })
    await page.goto(url!)
    await button(page.getByRole('dialog'), /^Connect to /)
      .first()
      .click()
    await page.getByText('Real cluster · read-only').waitFor()
    await page.getByText('Lease held').first().waitFor()
    await page.waitForTimeout(3 * settleMs)
    await picture(page, 'real-cluster')
  } finally {
    await page.goto('about:blank')
    child.kill()
    await exited
  }
}

/** A link to a lesson on the site. It opens in Chromium, because Electron's pages get the app's preload. */
export async function site(): Promise<void> {
  if (!process.env.ORRERY_SITE)
    execFileSync(process.execPath, [join(root, 'test/e2e/site/support/build-site.mjs')], { stdio: 'inherit' })
  const [server, browser] = await Promise.all([serveSite(), launchBrowser()])
  try {
    const viewport = { width: 1200, height: 680 }
    const page = await browser.newPage({ reducedMotion: 'reduce', colorScheme: 'dark', viewport })
    page.setDefaultTimeout(180_000)
    await page.goto(`${server.url}?lesson=tasks/first-pod`)
    await page.getByRole('img', { name: 'Not yet' }).first().waitFor()
    await page.locator('.xterm-rows:visible', { hasText: /#\s*$/ }).waitFor()
    await page.locator('.xterm:visible textarea').focus()
    await page.keyboard.insertText('kubectl run web --image=nginx:1.27')
    await page.keyboard.press('Enter')
    await page.locator('.xterm-rows:visible', { hasText: 'created' }).waitFor()
    await page.waitForTimeout(8 * settleMs)
    await picture(page, 'site')
  } finally {
    await Promise.all([browser.close(), server.stop()])
  }
}
