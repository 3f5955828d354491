import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { launchBrowser } from '../support/browser.ts'
import { serveSite, siteFolder } from './support/static-server.ts'

test('the window’s workers start from the page’s chunks, without a document', { timeout: 120_000 }, async () => {
  const site = await serveSite({ 'empty.html': '<!doctype html>' })
  onTestFinished(() => site.stop())
  const browser = await launchBrowser()
  onTestFinished(() => browser.close())
  const page = await browser.newPage()
  await page.goto(`${site.url}empty.html`)
  for (const name of readdirSync(join(siteFolder, 'assets')).filter((each) => each.includes('.worker-'))) {
    const outcome = await page.evaluate(
      (source) =>
        new Promise((resolve) => {
          const script = URL.createObjectURL(new Blob([source], { type: 'text/javascript' }))
          const worker = new Worker(script, { type: 'module' })
          worker.onmessage = () => resolve('started')
          worker.onerror = ({ message }) => resolve(message)
        }),
      `import '${site.url}assets/${name}'; postMessage(null)`,
    )
    expect(outcome, name).toBe('started')
  }
  expect(site.requests.filter(({ path }) => path.startsWith('assets/registry-'))).toHaveLength(1)
})
