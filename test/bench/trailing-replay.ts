/** Compares a branch before the last command of a long run with a start, and measures the trailing replay's cost. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { standardSpec } from '../../main/cluster/spec/spec.ts'
import { branchLab, currentMoment } from '../../main/lab/branches/branch.ts'
import { TrailKeeper } from '../../main/lab/branches/trail-keeper.ts'
import { Lab } from '../../main/lab/lifecycle/lab.ts'
import { until } from '../support/until.ts'
import { roundedMedian } from './median.ts'
import { useLab } from './use-lab.ts'

type Cost = Record<'ms' | 'cpuMs' | 'residentMiB', number>
type Phase = 'start' | 'run' | 'trail' | 'waiting' | 'branch' | 'whole'

const [minutes = 300, rounds = 3] = process.argv.slice(2).map(Number)
if (!(minutes >= 15)) throw new Error('MINUTES must be at least 15, because a short run has no trailing replay')
const home = mkdtempSync(join(tmpdir(), 'orrery-bench-'))
const costs: Record<Phase, Cost[]> = { start: [], run: [], trail: [], waiting: [], branch: [], whole: [] }

async function measure<T>(phase: Phase, work: () => Promise<T>): Promise<T> {
  const [startedAt, usage, resident] = [performance.now(), process.cpuUsage(), process.memoryUsage.rss()]
  const result = await work()
  const { user, system } = process.cpuUsage(usage)
  const residentMiB = (process.memoryUsage.rss() - resident) / 2 ** 20
  costs[phase].push({ ms: performance.now() - startedAt, cpuMs: (user + system) / 1_000, residentMiB })
  return result
}

async function round(): Promise<void> {
  const options = { name: 'bench', spec: standardSpec('bench', 1, 2), home, product: process.cwd(), port: 0, speed: 1 }
  const lab = new Lab({ ...options, ephemeral: true, host: 'server', launchedAt: Date.now() })
  const trails = new TrailKeeper(() => ({ lab }))
  try {
    await measure('start', () => lab.start())
    await measure('run', () => useLab(lab, minutes))
    const moment = await currentMoment(lab)
    await Promise.all([
      lab.bridge!.call('api.request', { method: 'DELETE', path: '/api/v1/namespaces/default/configmaps/c0' }),
      lab.bridge!.call('time.step', { durationMs: 5_000 }),
    ])
    // The window opens on a paused lab, so that the process's CPU time is the replay's.
    const closeWindow = trails.addWindow()
    await measure('trail', () => until('the trailing replay', 3_600_000, () => trails.trail?.isWaiting === true))
    await measure('waiting', () => setTimeout(10_000))
    closeWindow()
    await (await measure('branch', () => branchLab(lab, moment, { trails }))).dispose()
    await (await measure('whole', () => branchLab(lab, moment))).dispose()
  } finally {
    await trails.close()
    await lab.dispose()
  }
}

try {
  for (let done = 0; done < rounds; done++) await round()
  const median = (phase: Phase, key: keyof Cost): number => roundedMedian(costs[phase].map((cost) => cost[key]))
  const against = (phase: Phase, base: Phase, key: keyof Cost): string =>
    `${median(phase, key)} ms; ${base}: ${median(base, key)} ms; ${(median(phase, key) / median(base, key)).toFixed(2)}×`
  // Later rounds reuse the pages of earlier ones.
  const grown = (phase: Phase): number => Math.round(costs[phase][0]!.residentMiB)
  console.log(`branch before the last command of ${minutes} minutes: ${against('branch', 'start', 'ms')}`)
  console.log(`without the trailing replay: ${against('whole', 'start', 'ms')}`)
  console.log(`CPU of the trailing replay: ${against('trail', 'run', 'cpuMs')}`)
  console.log(`CPU of the process while it waits: ${median('waiting', 'cpuMs')} ms in 10 s`)
  console.log(
    `resident memory of the trailing replay: ${grown('trail')} MiB; lab: ${grown('start') + grown('run')} MiB`,
  )
} finally {
  rmSync(home, { recursive: true, force: true })
}
