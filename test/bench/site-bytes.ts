/** What a first visit to the site fetches until the guide's first command is answered. The argument lists that many files. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { gzipSync } from 'node:zlib'
import { serveSite, siteFolder } from '../e2e/site/support/static-server.ts'
import { launchBrowser } from '../e2e/support/browser.ts'

const listed = Number(process.argv[2] ?? 0)
/** Long enough for what the window loads in the background. */
const readingMs = 10_000

execFileSync(process.execPath, ['test/e2e/site/support/build-site.mjs'], { stdio: 'inherit' })
const server = await serveSite()
const browser = await launchBrowser()
let reported = 0

function report(moment: string): void {
  const files = server.requests
    .filter(({ status }) => status === 200)
    .map(({ path }) => ({ path, bytes: gzipSync(readFileSync(join(siteFolder, path))).length }))
  const megabytes = files.reduce((sum, { bytes }) => sum + bytes, 0) / 1e6
  console.log(`${moment}: ${megabytes.toFixed(2)} MB with gzip, in ${files.length} requests`)
  const largest = files.slice(reported).sort((a, b) => b.bytes - a.bytes)
  for (const { path, bytes } of largest.slice(0, listed)) console.log(`  ${(bytes / 1e3).toFixed(0)} kB ${path}`)
  reported = files.length
}

try {
  const page = await browser.newPage({ viewport: { width: 1440, height: 850 } })
  page.setDefaultTimeout(60_000)
  await page.goto(server.url)
  await page.locator('.map', { hasText: 'a second' }).waitFor()
  report('The guide serves')
  await sleep(readingMs)
  await page.locator('aside.lesson button[data-action=exec]').click()
  await page.locator('.xterm', { hasText: 'web scaled' }).waitFor()
  report('Its first command is answered (aim 4 MB)')
  await sleep(readingMs)
  report('Its story is shown')
} finally {
  await browser.close()
  await server.stop()
}
