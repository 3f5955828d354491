/** How long a story's picture takes to open in the desktop app, and what it costs while it is still. */
import { callBridge, withLab, type DesktopLab } from './desktop-lab.ts'
import { median } from './median.ts'
import { cpuPercent } from './process-cost.ts'

const repeats = 6
const sampleMs = 10_000

/** From the click until the frame that has the picture, in ms. */
async function openMs({ page }: DesktopLab): Promise<number> {
  await page.evaluate(() => (location.hash = '#/map'))
  await page.waitForTimeout(1_000)
  return page.getByRole('button', { name: 'Look closer at the story' }).evaluate(async (button: HTMLElement) => {
    const start = performance.now()
    button.click()
    while (!document.querySelector('svg.storyboard')) await new Promise((resolve) => setTimeout(resolve))
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))
    return performance.now() - start
  })
}

async function measure(lab: DesktopLab, pods: number): Promise<void> {
  await lab.kubectl(`create deployment web --image=nginx --replicas=${pods}`)
  await callBridge(lab, 'time.pause')
  await callBridge(lab, 'time.step', { durationMs: 240_000 })
  await callBridge(lab, 'time.resume')
  await lab.kubectl('rollout status deployment/web')
  const times: number[] = []
  for (let round = 0; round <= repeats; round++) times.push(await openMs(lab))
  const pid = lab.app.process.child.pid!
  await lab.page.evaluate(() => (location.hash = '#/map'))
  // V8 tidies up for a while after the burst of work.
  await lab.page.waitForTimeout(2 * sampleMs)
  const map = await cpuPercent(pid, sampleMs)
  await openMs(lab)
  await lab.page.waitForTimeout(2 * sampleMs)
  const story = await cpuPercent(pid, sampleMs)
  // The first round loads the picture's code.
  console.log(`${pods} pods: opens in ${median(times.slice(1)).toFixed(0)} ms (the first time ${times[0]!.toFixed(0)})`)
  console.log(`  still: ${story.all.toFixed(1)} % of a core, against ${map.all.toFixed(1)} % with the map`)
}

for (const pods of (process.argv.length > 2 ? process.argv.slice(2) : ['3', '1000']).map(Number))
  await withLab('.', String(Math.ceil(pods / 100) + 1), (lab) => measure(lab, pods))
process.exit(0)
