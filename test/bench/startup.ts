/** Start-up times against the built checkout in BASELINE and the real kubectl. Run from the repository root.
 *  Arguments choose among `lab`, `window` and `kubectl`. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import type { Browser } from 'playwright-core'
import { launchBrowser } from '../e2e/support/browser.ts'
import type { ReadyLine } from '../e2e/support/lab-process.ts'
import { median } from './median.ts'

/** Runs once with a code cache folder, and returns the time in ms. */
type Measure = (cache: string) => Promise<number> | number

const { BASELINE: baseline = '', KUBECTL: kubectl = 'node_modules/.cache/orrery/real-tools/kubectl/kubectl' } =
  process.env
if (!baseline || !existsSync(join(baseline, 'out/main/orrery.js')) || !existsSync(kubectl)) {
  console.error('Set BASELINE to a built checkout, and KUBECTL to the path of a real kubectl.')
  process.exit(2)
}
const home = mkdtempSync(join(tmpdir(), 'orrery-bench-'))
// Not the caller's environment: NODE_EXTRA_CA_CERTS, for one, slows every start of Node.
const env = { PATH: process.env.PATH, HOME: home, ORRERY_NODE: process.execPath, ORRERY_PRODUCT: resolve() }
const warmCache = join(home, 'cache')
const wanted = (part: string): boolean => process.argv.length === 2 || process.argv.includes(part)

async function compare(label: string, rounds: number, ours: Measure, peerName: string, peer: Measure): Promise<void> {
  const times: Record<'peer' | 'cached' | 'first', number[]> = { peer: [], cached: [], first: [] }
  await ours(warmCache)
  for (let round = 0; round < rounds; round++) {
    times.peer.push(await peer(warmCache))
    times.cached.push(await ours(warmCache))
    if (round < 3) times.first.push(await ours(mkdtempSync(join(home, 'cache-'))))
  }
  const peerMs = median(times.peer)
  const text = (ms: number): string => `${ms.toFixed(0)} ms (${(ms / peerMs).toFixed(2)} times)`
  console.log(
    `${label}: ${peerName} ${peerMs.toFixed(0)} ms; cached ${text(median(times.cached))};`,
    `first launch ${text(median(times.first))}`,
  )
}

/** Time from launching a lab until `use` has finished with its first line of output. */
async function launch(checkout: string, cache: string, flag: string, use: (line: string) => unknown): Promise<number> {
  const start = performance.now()
  const lab = spawn(process.execPath, [join(checkout, 'out/main/orrery.js'), 'serve', '--ephemeral', flag], {
    env: { ...env, ORRERY_CACHE: cache },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const exited = once(lab, 'exit')
  try {
    for await (const line of createInterface(lab.stdout)) {
      await use(line)
      return performance.now() - start
    }
    throw new Error(`the lab of ${checkout} did not start`)
  } finally {
    lab.kill()
    await exited
  }
}

const startHeadless =
  (checkout: string): Measure =>
  (cache) =>
    launch(checkout, cache, '--headless', (line) => {
      if (!(JSON.parse(line) as ReadyLine).ready) throw new Error(line)
    })

/** Until a running browser, with an empty HTTP cache, shows all four nodes as Ready, and a terminal. */
const startWindow =
  (browser: Browser, checkout: string): Measure =>
  async (cache) => {
    const page = await browser.newPage()
    // Opening a page keeps Chromium busy for a moment.
    await page.waitForTimeout(500)
    const time = await launch(checkout, cache, '--no-open', async (line) => {
      await page.goto(/http:\S+/.exec(line)![0])
      // A locator would poll only twice a second.
      await page.evaluate(`new Promise((resolve, reject) => {
        const isUsable = () =>
          document.querySelector('header')?.textContent.includes('4/4') && document.querySelector('.xterm')
        setInterval(() => isUsable() && requestAnimationFrame(resolve), 20)
        setTimeout(reject, 60000, new Error('the nodes did not become Ready'))
      })`)
    })
    await page.close()
    return time
  }

const compareLabs = (): Promise<void> =>
  compare('Lab ready', 5, startHeadless('.'), 'baseline', startHeadless(baseline))

/** Each build's window against its own headless start. All take turns, so that they meet the same load. */
async function compareWindows(browser: Browser): Promise<void> {
  const builds = Object.entries({ 'this build': '.', baseline }).map(([name, checkout]) => ({
    name,
    checkout,
    headless: [] as number[],
    window: [] as number[],
  }))
  for (const { checkout } of builds) await startWindow(browser, checkout)(warmCache)
  for (let round = 0; round < 15; round++) {
    for (const { checkout, headless, window } of builds) {
      headless.push(await startHeadless(checkout)(warmCache))
      window.push(await startWindow(browser, checkout)(warmCache))
    }
  }
  for (const { name, headless, window } of builds) {
    const [windowMs, headlessMs] = [median(window), median(headless)]
    console.log(
      `Window ready, ${name}: ${windowMs.toFixed(0)} ms; headless ${headlessMs.toFixed(0)} ms;`,
      `ratio ${(windowMs / headlessMs).toFixed(2)}`,
    )
  }
}

async function compareKubectl(line: string): Promise<void> {
  const { kubeconfig } = JSON.parse(line) as ReadyLine
  const measure =
    (program: string): Measure =>
    (cache) => {
      const start = performance.now()
      execFileSync(program, ['get', 'pods', '-A'], { env: { ...env, KUBECONFIG: kubeconfig, ORRERY_CACHE: cache } })
      return performance.now() - start
    }
  await compare('kubectl get pods -A', 21, measure('resources/bin/kubectl'), 'real', measure(kubectl))
}

try {
  if (wanted('lab')) await compareLabs()
  if (wanted('window')) {
    const browser = await launchBrowser()
    await compareWindows(browser).finally(() => browser.close())
  }
  if (wanted('kubectl')) await launch('.', warmCache, '--headless', compareKubectl)
} finally {
  rmSync(home, { recursive: true, force: true })
}
