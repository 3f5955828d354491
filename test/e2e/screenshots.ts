/** `npm run screenshots`: every view in both themes and sizes, on two clusters, healthy and broken, a branch, an
 *  exam and the study paths. `npm run screenshots -- branch`, `-- exam` or `-- paths` takes only those. */
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { playBranchStory } from './branch-story.ts'
import { launchBrowser } from './browser.ts'
import { examPage } from './exam-page.ts'
import { orrery, root, startLab } from './lab-process.ts'

const folder = join(root, 'test-results', 'screenshots')
const clusters = { standard: [], 'ha-cloud': ['--spec', 'ha', '--cloud'] }
const sizes = [
  { width: 1280, height: 800 },
  { width: 1920, height: 1080 },
]

async function captureThemes(page: Page, name: string): Promise<void> {
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme })
    await page.locator(`html[data-theme=${colorScheme}]`).waitFor()
    await page.screenshot({ path: join(folder, `${name}-${colorScheme}.png`) })
  }
}

async function captureSizes(page: Page, name: string): Promise<void> {
  for (const size of sizes) {
    await page.setViewportSize(size)
    await page.waitForTimeout(700)
    await captureThemes(page, `${name}-${size.width}`)
  }
}

/** A rollout under traffic, and the maximised terminal. */
async function captureTraffic(page: Page, kubectl: (...args: string[]) => Promise<void>, scene: string): Promise<void> {
  const click = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click()
  await kubectl('create', 'deployment', 'store', '--image=nginx:1.27', '--replicas=3')
  await kubectl('expose', 'deployment', 'store', '--port=80')
  await kubectl('rollout', 'status', 'deployment/store')
  await click('Graph')
  await page.getByLabel('Filter by name').fill('store')
  await page.getByTitle('Send requests to Service store').click()
  await captureSizes(page, `traffic-dialog-${scene}`)
  await click('Start')
  await page.waitForTimeout(3_000)
  await kubectl('set', 'image', 'deployment/store', 'nginx=nginx:1.28')
  await page.waitForTimeout(10_000)
  await captureSizes(page, `traffic-${scene}`)
  await click('Maximise the terminal')
  await captureSizes(page, `terminal-maximised-${scene}`)
}

async function captureViews(page: Page, scene: string): Promise<void> {
  for (const size of sizes) {
    await page.setViewportSize(size)
    for (const button of await page.locator('nav[aria-label=Views] li button').all()) {
      await button.click()
      await page.waitForTimeout(700)
      const view = new URL(page.url()).hash.split(/[/?]/)[1] || 'map'
      await captureThemes(page, `${view}-${scene}-${size.width}`)
    }
  }
}

/** Its dark pictures are the frames of resources/screenshots/branch.gif:
 *  ffmpeg -framerate 0.4 -i branch-%d-1280-dark.png -final_delay 500 \
 *    -vf 'split[a][b];[a]palettegen=max_colors=96[p];[b][p]paletteuse=dither=none' branch.gif */
async function captureBranchStory(): Promise<void> {
  const lab = await startLab(['--ephemeral', '--no-open'])
  try {
    const page = await browser.newPage({ reducedMotion: 'reduce', viewport: sizes[0] })
    let frame = 0
    await playBranchStory(lab, page, async (scene) => {
      frame++
      for (const size of scene === 'branch' || scene === 'compare' ? sizes.toReversed() : sizes.slice(0, 1)) {
        await page.setViewportSize(size)
        await page.waitForTimeout(700)
        await captureThemes(page, `branch-${frame}-${size.width}`)
      }
    })
    await page.close()
  } finally {
    await lab.stop()
  }
}

/** exam-1280-dark.png is resources/screenshots/exam-dark.png. */
async function captureExam(): Promise<void> {
  const lab = await startLab(['--ephemeral', '--no-open'])
  try {
    const page = await browser.newPage({ reducedMotion: 'reduce', viewport: sizes[0] })
    const exam = examPage(page)
    await page.goto(lab.facts.window!)
    await exam.start('cka', 'full', 1)
    await exam.button('Flag').click()
    await exam.open(2)
    await exam.ssh()
    await exam.type('kubectl get nodes; kubectl get namespaces')
    await exam.terminalShows(/kube-system|refused/)
    await captureSizes(page, 'exam')
    await exam.button('End exam').click()
    await exam.button('End and grade').click()
    await exam.button(/^2\. /).waitFor()
    await captureSizes(page, 'exam-result')
    await exam.button(/^2\. /).click()
    await captureSizes(page, 'exam-review')
    await page.close()
  } finally {
    await lab.stop()
  }
}

/** paths-1280-dark.png is resources/screenshots/paths-dark.png. */
async function capturePaths(): Promise<void> {
  const lab = await startLab(['--ephemeral', '--no-open'])
  try {
    const page = await browser.newPage({ reducedMotion: 'reduce', viewport: sizes[0] })
    const click = (name: string | RegExp): Promise<void> => page.getByRole('button', { name, exact: true }).click()
    await page.goto(lab.facts.window!)
    await click('Choose a study path')
    await click(/^CKA \d/)
    await click(/\d\. Roll out and roll back/)
    await page.getByRole('img', { name: 'Not yet' }).first().waitFor()
    await click('Show a hint')
    await page.getByText('Hint 1 of').waitFor()
    await click('Leave the lesson')
    await page.getByRole('complementary', { name: 'Lesson' }).waitFor({ state: 'detached' })
    await click('Lessons')
    await click(/^Hide the terminal/)
    await captureSizes(page, 'paths')
    await click('Progress')
    await captureSizes(page, 'progress')
    await page.close()
  } finally {
    await lab.stop()
  }
}

const only = process.argv.slice(2)
const browser = await launchBrowser()
if (only.length === 0 || only.includes('branch')) await captureBranchStory()
if (only.length === 0 || only.includes('exam')) await captureExam()
if (only.length === 0 || only.includes('paths')) await capturePaths()
for (const [cluster, flags] of only.length > 0 ? [] : Object.entries(clusters)) {
  const lab = await startLab(['--ephemeral', '--no-open', ...flags])
  const kubectl = async (...args: string[]): Promise<void> => {
    const { code, stderr } = await orrery(['kubectl', ...args], { KUBECONFIG: lab.facts.kubeconfig })
    if (code !== 0) throw new Error(stderr)
  }
  try {
    const page = await browser.newPage({ reducedMotion: 'reduce' })
    page.on('pageerror', (error) => {
      console.error(page.url(), error)
      process.exitCode = 1
    })
    await page.goto(lab.facts.window!)
    await page.getByRole('button', { name: /explore freely/i }).click()
    for (const state of ['healthy', 'broken']) {
      await kubectl('apply', '-f', join(root, 'test/simulation/diagnosis', `${state}.yaml`))
      await page.waitForTimeout(8_000)
      await captureViews(page, `${cluster}-${state}`)
    }
    await captureTraffic(page, kubectl, cluster)
    await page.close()
  } finally {
    await lab.stop()
  }
}
await browser.close()
console.log(`Screenshots are in ${folder}`)
