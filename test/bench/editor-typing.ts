/** What a key costs in the YAML editor. Run from the repository root; the argument is the number of keys for each size. */
import { setTimeout as sleep } from 'node:timers/promises'
import { callBridge, compareLabs, type DesktopLab } from './desktop-lab.ts'
import { median } from './median.ts'
import { cpuMs } from './process-cost.ts'

const keys = Number(process.argv[2] ?? 200)
const keysInBurst = 20

/** 20 lines. */
const deployment = (index: number): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web-${index}
spec:
  selector:
    matchLabels:
      app: web-${index}
  template:
    metadata:
      labels:
        app: web-${index}
    spec:
      containers:
        - name: web
          image: nginx
          env:
            - name: NOTE
              value: a`

/** Records the time from each key's press until the page has drawn the next frame. */
const recordKeys = `void (window.times = [], addEventListener('keydown', ({ timeStamp }) =>
  requestAnimationFrame(() => setTimeout(() => times.push(performance.now() - timeStamp))), true))`

/** Types in bursts. The pauses are long enough for each build's check of the text to start. */
async function type({ page }: DesktopLab, count: number): Promise<void> {
  for (let index = 1; index <= count; index++) {
    await page.keyboard.press(index % 10 < 5 ? 'x' : 'Backspace')
    // An uneven pause, so that the keys do not keep step with the frames.
    await sleep(index % keysInBurst === 0 ? 900 : 70 + ((index * 7) % 17))
  }
}

async function measure(lab: DesktopLab, lines: number): Promise<Record<string, number>> {
  const { app, page } = lab
  const path = `lines-${lines}.yaml`
  const text = Array.from({ length: lines / 20 }, (_, index) => deployment(index)).join('\n---\n')
  await callBridge(lab, 'workspace.write', { path, text })
  await page.evaluate(`location.hash = '#/editor/file/${path}'`)
  await page.getByRole('heading', { name: path }).waitFor()
  await page.locator('.cm-content').focus()
  await page.keyboard.press('Control+End')
  await page.keyboard.type('bc')
  // The first round compiles the code.
  await type(lab, 2 * keysInBurst)
  await page.evaluate('times.length = 0')
  const cpu = await cpuMs(app.process.child.pid!, () => type(lab, keys))
  const times = (await page.evaluate<number[]>('times')).sort((a, b) => a - b)
  return {
    [`${lines} lines, a key until its frame (median ms)`]: median(times),
    [`${lines} lines, a key until its frame (p95 ms)`]: times[Math.floor(times.length * 0.95)]!,
    [`${lines} lines, a key (CPU ms in the page)`]: cpu.page / keys,
    [`${lines} lines, a key (CPU ms in the lab, with its checks)`]: cpu.main / keys,
  }
}

await compareLabs('editor', '1', async (lab) => {
  await lab.page.evaluate(recordKeys)
  await sleep(10_000)
  return { ...(await measure(lab, 40)), ...(await measure(lab, 2_000)) }
})
process.exit(0)
