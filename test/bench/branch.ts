/** Compares the time to branch a standard lab with its start-up time, and measures the CPU cost of recording. */
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { standardSpec } from '../../main/cluster/spec/spec.ts'
import { branchLab, currentMoment } from '../../main/lab/branches/branch.ts'
import { Lab } from '../../main/lab/lifecycle/lab.ts'
import { roundedMedian } from './median.ts'
import { useLab } from './use-lab.ts'

const [minutes = 30, rounds = 5] = process.argv.slice(2).map(Number)
const home = mkdtempSync(join(tmpdir(), 'orrery-bench-'))
const figures: Record<'start' | 'branch' | 'on' | 'off' | 'bytes', number[]> = {
  start: [],
  branch: [],
  on: [],
  off: [],
  bytes: [],
}

async function measure(recording: 'on' | 'off'): Promise<void> {
  const options = { name: 'bench', spec: standardSpec('bench', 1, 2), home, product: process.cwd(), port: 0, speed: 1 }
  const recordingBytesMax = recording === 'off' ? 0 : undefined
  const launchedAt = Date.now()
  const lab = new Lab({ ...options, ephemeral: true, host: 'server', launchedAt, recordingBytesMax })
  try {
    await lab.start()
    figures.start.push(Date.now() - launchedAt)
    const usage = process.cpuUsage()
    await useLab(lab, minutes)
    const { user, system } = process.cpuUsage(usage)
    figures[recording].push((user + system) / 1_000)
    if (recording === 'off') return
    const startedAt = performance.now()
    const branch = await branchLab(lab, await currentMoment(lab))
    figures.branch.push(performance.now() - startedAt)
    await branch.dispose()
    const folder = join(lab.folder, 'recording')
    figures.bytes.push(readdirSync(folder).reduce((sum, name) => sum + statSync(join(folder, name)).size, 0))
  } finally {
    await lab.dispose()
  }
}

try {
  for (let round = 0; round < rounds; round++) for (const recording of ['off', 'on'] as const) await measure(recording)
  const { start, branch, on, off, bytes } = figures
  const ratio = (a: number[], b: number[]): string => `${(roundedMedian(a) / roundedMedian(b)).toFixed(2)}×`
  console.log(
    `branch of ${minutes} minutes: ${roundedMedian(branch)} ms; start: ${roundedMedian(start)} ms; ${ratio(branch, start)}`,
  )
  console.log(`CPU with recording: ${roundedMedian(on)} ms; without: ${roundedMedian(off)} ms; ${ratio(on, off)}`)
  console.log(`recording on disk: ${Math.round(roundedMedian(bytes) / 1_024)} KiB`)
} finally {
  rmSync(home, { recursive: true, force: true })
}
