/** What a key costs in the YAML editor. Run from the repository root; the argument is the number of bursts of 20 keys. */
import { setTimeout as sleep } from 'node:timers/promises'
import { callBridge, printRatios, withLab, type DesktopLab } from './desktop-lab.ts'
import { median } from './median.ts'
import { cpuMs } from './process-cost.ts'

const bursts = Number(process.argv[2] ?? 10)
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

async function typeBurst({ page }: DesktopLab): Promise<void> {
  for (let index = 0; index < keysInBurst; index++) {
    await page.keyboard.press(index % 10 < 5 ? 'x' : 'Backspace')
    // An uneven pause, so that the keys do not keep step with the frames.
    await sleep(70 + ((index * 7) % 17))
  }
  // Each build checks the text in a pause, which counts as CPU time.
  await sleep(1_200)
}

async function open(lab: DesktopLab, lines: number): Promise<void> {
  const { page } = lab
  const path = `lines-${lines}.yaml`
  const text = Array.from({ length: lines / 20 }, (_, index) => deployment(index)).join('\n---\n')
  await callBridge(lab, 'workspace.write', { path, text })
  await page.evaluate(`location.hash = '#/editor/file/${path}'`)
  await page.getByRole('heading', { name: path }).waitFor()
  await page.locator('.cm-content').press('Control+End')
  await page.keyboard.type('bc')
  // The first keys compile the code.
  for (let round = 0; round < 2; round++) await typeBurst(lab)
  await page.evaluate('times.length = 0')
}

/** The builds take turns, so that a busy machine slows both alike. */
async function compare(labs: readonly DesktopLab[], lines: number): Promise<void> {
  for (const lab of labs) await open(lab, lines)
  const runs = labs.map((lab) => ({ lab, inPage: 0, inLab: 0 }))
  for (let round = 0; round < bursts; round++) {
    for (const run of runs) {
      const { page, main } = await cpuMs(run.lab.app.process.child.pid!, () => typeBurst(run.lab))
      run.inPage += page
      run.inLab += main
    }
  }
  const [figures, baseline] = await Promise.all(
    runs.map(async ({ lab, inPage, inLab }): Promise<Record<string, number>> => {
      const times = (await lab.page.evaluate<number[]>('times')).sort((a, b) => a - b)
      return {
        'until its frame (median ms)': median(times),
        'until its frame (p95 ms)': times[Math.floor(times.length * 0.95)]!,
        'CPU in the page (ms)': inPage / times.length,
        'CPU in the lab, with its checks (ms)': inLab / times.length,
      }
    }),
  )
  printRatios(`A key in ${lines} lines`, figures!, baseline)
}

async function measure(...labs: DesktopLab[]): Promise<void> {
  for (const { page } of labs) await page.evaluate(recordKeys)
  await sleep(10_000)
  for (const lines of [40, 2_000]) await compare(labs, lines)
}

const { BASELINE } = process.env
await withLab('.', '1', (lab) => (BASELINE ? withLab(BASELINE, '1', (old) => measure(lab, old)) : measure(lab)))
process.exit(0)
