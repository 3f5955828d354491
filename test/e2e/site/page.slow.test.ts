import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, onTestFinished, test } from 'vitest'
import { chromiumPath } from '../support/browser.ts'
import { serveSite, siteFolder } from './support/static-server.ts'
import { button, run, sees, useVisitor } from './support/visitor.ts'

describe.runIf(chromiumPath)('the page around the window', { timeout: 240_000 }, () => {
  const visit = useVisitor()

  test('in another site’s frame, it loads nothing heavy until a click', async () => {
    const { page, site } = await visit()
    const link = `${site.url}?lesson=tasks/first-pod`
    const blog = await serveSite({
      'post.html': `<iframe src="${link}" width="700" height="560" allow="fullscreen"></iframe>`,
    })
    onTestFinished(() => blog.stop())
    await page.goto(`${blog.url.replace('127.0.0.1', 'localhost')}post.html`, { waitUntil: 'networkidle' })
    const frame = page.frameLocator('iframe')
    expect(await frame.getByRole('button').allInnerTexts()).toEqual(['Open in a new tab', 'Full screen', 'Start here'])
    expect(site.requests.filter(({ path }) => /^lab\/|window/.test(path))).toEqual([])
    const [tab] = await Promise.all([page.context().waitForEvent('page'), button(frame, 'Open in a new tab').click()])
    await tab.waitForURL(link, { waitUntil: 'commit' })
    await tab.close()
    await button(frame, 'Full screen').click()
    await run(frame, 'kubectl get nodes', 'Ready')
    await frame.locator('body').evaluate(() => document.exitFullscreen())
    await sees(frame, 'Orrery left full screen')
  })

  test('it says why it cannot start', async () => {
    const { page, site } = await visit()
    const headings = (): Promise<string[]> => page.getByRole('heading').allInnerTexts()
    const says = (title: string): Promise<void> => expect.poll(headings, { timeout: 30_000 }).toEqual([title])
    await page.goto(pathToFileURL(join(siteFolder, 'index.html')).href)
    await says('Orrery needs a web server')
    for (const [files, title] of [
      ['**/assets/*.js', 'Orrery did not load'],
      ['**/assets/start-window-*.js', 'A part of Orrery did not load'],
      ['**/lab/*.js', 'A part of Orrery did not load'],
      ['**/lab/resources-*.bin', 'A part of Orrery did not load'],
    ] as const) {
      await page.route(files, (route) => route.fulfill({ status: 404 }))
      await page.goto(site.url)
      await says(title)
      await page.unroute(files)
    }
    await page.route('**/*.js', async (route) =>
      route.fulfill({ response: await route.fetch(), contentType: 'text/plain' }),
    )
    await page.goto(site.url)
    await says('This server sends scripts with the wrong type')
    await page.unroute('**/*.js')
    await page.addInitScript('delete Promise.withResolvers')
    await page.goto(site.url)
    await says('Orrery needs a newer browser')

    const plain = await page.context().browser()!.newPage({ javaScriptEnabled: false })
    await plain.goto(site.url)
    expect(await plain.locator('body').innerText()).toMatch(/^\s*Orrery needs JavaScript\s+It simulates/)
  })

  test('a small screen can go on, and loading shows progress', async () => {
    const { page: other, site } = await visit()
    const page = await other
      .context()
      .browser()!
      .newPage({ viewport: { width: 390, height: 700 }, isMobile: true })
    onTestFinished(() => page.close())
    await page.route('**/lab/start-cluster-*.js', () => {})
    await page.goto(site.url)
    await sees(page, 'Orrery is made for a larger screen')
    await button(page, 'Continue anyway').click()
    const progress = (): Promise<number> => page.locator('progress').evaluate((bar: HTMLProgressElement) => bar.value)
    await expect.poll(progress, { timeout: 30_000 }).toBeGreaterThan(0.3)
    await expect.poll(() => page.evaluate(() => Math.round(visualViewport!.width)), { timeout: 60_000 }).toBe(840)
    expect(await progress()).toBeLessThan(1)
  })

  test('an open page reports files that have gone, and a worker that has died', async () => {
    const { page, site } = await visit()
    await page.goto(`${site.url}?lesson=tasks/first-pod`)
    await run(page, 'kubectl get nodes', 'Ready')
    await page.route('**/lab/*', (route) => route.fulfill({ status: 404 }))
    await run(page, 'git --version; echo status-$?', 'git --version')
    await sees(page, 'A part of Orrery did not load')
    expect(await page.locator('.xterm-rows').innerText()).not.toMatch(/Segmentation|status-\d/)

    await page.workers()[0]!.evaluate(() => void setTimeout(() => self.close(), 100))
    await sees(page, 'Orrery is not responding')
    expect(await page.locator('#notices h2').count()).toBe(2)
  })
})
