/** A first visit to the site in Chromium, against a first launch of the desktop app. Neither has a cache. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { gzipSync } from 'node:zlib'
import { serveSite, siteFolder } from '../e2e/site/support/static-server.ts'
import { launchBrowser } from '../e2e/support/browser.ts'
import { XDisplay } from '../e2e/support/x-display.ts'
import { timeDesktopStart } from './desktop-start.ts'
import { median } from './median.ts'
import { cpuPercent } from './process-cost.ts'

interface Sample {
  readonly usableMs: number
  readonly idlePercent: number
}

const rounds = Number(process.argv[2] ?? 3)
const idleMs = Number(process.argv[3] ?? 15) * 1_000
/** The guide's application serves. */
const text = 'a second'
/** A visitor's browser is open already. */
const browserStartMs = 3_000

execFileSync(process.execPath, ['test/e2e/site/support/build-site.mjs'], { stdio: 'inherit' })
const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'))
const display = await XDisplay.start()
const server = await serveSite()

async function launchDesktop(): Promise<Sample> {
  const home = mkdtempSync(join(folder, 'home-'))
  let idlePercent = NaN
  const afterwards = async (pid: number): Promise<void> => void (idlePercent = (await cpuPercent(pid, idleMs)).all)
  const start = { checkout: '.', flags: [], text, home, cache: join(home, 'cache'), afterwards }
  const usableMs = await timeDesktopStart(display, start)
  return { usableMs, idlePercent }
}

async function visitSite(): Promise<Sample & { readonly paths: readonly string[] }> {
  const browser = await launchBrowser({ headless: false, env: { ...process.env, ...display.environment } })
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 850 } })
    const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo')
    await sleep(browserStartMs)
    const earlier = server.requests.length
    const startedAt = performance.now()
    await page.goto(server.url, { waitUntil: 'domcontentloaded' })
    await page.waitForFunction(
      (shown) => document.body.textContent.includes(shown) && document.querySelector('.xterm'),
      text,
      { polling: 20, timeout: 120_000 },
    )
    await page.evaluate(() => new Promise(requestAnimationFrame))
    const usableMs = performance.now() - startedAt
    const paths = server.requests.slice(earlier).flatMap(({ path, status }) => (status === 200 ? path : []))
    const { all } = await cpuPercent(processInfo.find(({ type }) => type === 'browser')!.id, idleMs)
    return { usableMs, idlePercent: all, paths }
  } finally {
    await browser.close()
  }
}

const desktop: Sample[] = []
const site: Awaited<ReturnType<typeof visitSite>>[] = []
try {
  for (let round = 0; round < rounds; round++) {
    desktop.push(await launchDesktop())
    site.push(await visitSite())
  }
} finally {
  await server.stop()
  await display.stop()
  rmSync(folder, { recursive: true, force: true })
}

function compared(figure: keyof Sample, unit: string, digits: number): string {
  const ours = median(site.map((sample) => sample[figure]))
  const theirs = median(desktop.map((sample) => sample[figure]))
  return `site ${ours.toFixed(digits)} ${unit}; desktop ${theirs.toFixed(digits)} ${unit}; ratio ${(ours / theirs).toFixed(2)}`
}

const megabytesOf = (paths: readonly string[]): number =>
  paths.reduce((sum, path) => sum + gzipSync(readFileSync(join(siteFolder, path))).length, 0) / 1e6
const megabytes = median(site.map(({ paths }) => megabytesOf(paths)))
const requests = median(site.map(({ paths }) => paths.length))
console.log(`Guide usable: ${compared('usableMs', 'ms', 0)} (aim 1.5)`)
console.log(`Fetched until then: ${megabytes.toFixed(2)} MB with gzip, in ${requests} requests (aim 4 MB)`)
console.log(`Idle on the guide's first page: ${compared('idlePercent', '% of a core', 1)} (aim 1)`)
