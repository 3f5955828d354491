import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import axe from 'axe-core'
import type { Browser } from 'playwright-core'
import { expect, onTestFinished } from 'vitest'
import { connectBridge } from '../support/bridge-client.ts'
import { bundle, sharedCodeCache } from '../support/lab-process.ts'

/** Stops the product from reading the developer's own kubeconfig. */
export const isolated = (home: string) => ({
  HOME: home,
  USERPROFILE: home,
  ORRERY_HOME: home,
  KUBECONFIG: join(home, 'config'),
  ...sharedCodeCache,
})

/** Runs `orrery …` and opens its window until the test ends. ORRERY_SCREENSHOTS names a folder for `check`. */
export async function openWindow(browser: Browser, args: string[], env: Record<string, string>) {
  const child = spawn(process.execPath, [bundle, ...args, '--no-open'], {
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const exited = once(child, 'exit')
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' })
  const errors: string[] = []
  const frames: string[] = []
  const stop = async () => {
    await page.close()
    child.kill()
    expect(await exited).toEqual([0, null])
    expect(errors).toEqual([])
  }
  onTestFinished(stop)
  let url: string | undefined
  for await (const line of createInterface(child.stdout)) if ((url = /window: (.*)/.exec(line)?.[1])) break
  page.on('pageerror', (error) => errors.push(error.message))
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()))
  page.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => frames.push(String(payload))))
  await page.goto(url!)
  await page.evaluate(axe.source)
  const see = (text: string | RegExp) => page.getByText(text).first().waitFor()

  async function check(name: string) {
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme })
      await page.locator(`html[data-theme=${colorScheme}]`).waitFor()
      const folder = process.env.ORRERY_SCREENSHOTS
      if (folder) await page.screenshot({ path: join(folder, `${name.replaceAll('/', '-')}-${colorScheme}.png`) })
      const { violations } = await page.evaluate<axe.AxeResults>(
        `axe.run(document.querySelector('[role=dialog]') ?? document, { runOnly: ['wcag2a', 'wcag2aa'], resultTypes: ['violations'] })`,
      )
      expect
        .soft(
          violations.flatMap(({ nodes }) => nodes.map((node) => `${node.html}: ${node.failureSummary}`)),
          name,
        )
        .toEqual([])
    }
  }
  return {
    page,
    stop,
    see,
    check,
    bridge: await connectBridge(url!),
    received: () => frames.join('\n'),
    click: (name: string | RegExp) => page.getByRole('button', { name, exact: true }).first().click(),
    async visit(view: string, text: string | RegExp) {
      await page.evaluate((hash) => (location.hash = hash), `#/${view}`)
      await page.locator('main').getByText(text).first().waitFor()
    },
  }
}
