/** The desktop app's CPU while the user only reads. No debugger is attached, and Xvfb has no GPU. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { XDisplay } from '../e2e/support/x-display.ts'
import { timeDesktopStart } from './desktop-start.ts'
import { cpuPercent, type CpuPercent } from './process-cost.ts'

const screens = [
  { name: 'guide', title: "The guide's first page", flags: [], text: 'a second' },
  { name: 'map', title: 'A still map', flags: ['--lab', 'standard'], text: '4/4' },
  { name: 'shop', title: 'The example shop', flags: ['--spec', 'example'], text: '~/workspace/shop' },
]
const [only, seconds = '35'] = process.argv.slice(2)
const chosen = screens.filter(({ name }) => only === undefined || only.split(',').includes(name))
if (chosen.length === 0) throw new Error(`the screen must be guide, map or shop, not ${only}`)
const fromMs = 25_000
const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'))
const display = await XDisplay.start()

async function measure(checkout: string, { flags, text }: (typeof screens)[number]): Promise<CpuPercent> {
  const home = mkdtempSync(join(folder, 'home-'))
  const sampleAt = performance.now() + fromMs
  let percent!: CpuPercent
  const afterwards = async (pid: number): Promise<void> => {
    percent = await cpuPercent(pid, Number(seconds) * 1_000, Math.max(0, sampleAt - performance.now()))
  }
  await timeDesktopStart(display, { checkout, flags, text, home, cache: join(home, 'cache'), afterwards })
  return percent
}

try {
  let guide: number | undefined
  for (const screen of chosen) {
    const ours = await measure('.', screen)
    if (screen.name === 'guide') guide = ours.all
    else if (guide) console.log(`${screen.title}: ${(ours.all / guide).toFixed(2)} times the guide's first page`)
    const theirs = process.env.BASELINE ? await measure(process.env.BASELINE, screen) : undefined
    for (const part of ['all', 'compositor', 'page', 'main'] as const) {
      const old = theirs?.[part]
      const against = old ? `; baseline ${old.toFixed(2)}, ratio ${(ours[part] / old).toFixed(2)}` : ''
      console.log(`${screen.title}, ${part}: ${ours[part].toFixed(2)} % of a core${against}`)
    }
  }
} finally {
  await display.stop()
  rmSync(folder, { recursive: true, force: true })
}
