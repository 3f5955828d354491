/** Rehearsals with all scenarios on five seeds, against a lab's start. Arguments are numbers of workloads. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { rehearse } from '../../main/lab/rehearsal/rehearse.ts'
import { bareApp, soundApp } from '../../main/experiments/rehearsal/testing/app.ts'
import { median } from './median.ts'

/** Linux counts a process's CPU time in ticks of this length. */
const tickMs = 10

/** The CPU time of a process and of its children that have ended. NaN without Linux's /proc. */
function cpuMsOf(pid: number): number {
  const stat = `/proc/${pid}/stat`
  if (!existsSync(stat)) return NaN
  const times = readFileSync(stat, 'utf8').split(') ')[1]!.split(' ').slice(11, 15)
  return times.reduce((sum, ticks) => sum + Number(ticks) * tickMs, 0)
}

/** The sum of the peaks of this process and its children. */
function peakMiB(): number {
  const list = `/proc/self/task/${process.pid}/children`
  if (!existsSync(list)) return NaN
  return ['self', ...(readFileSync(list, 'utf8').match(/\d+/g) ?? [])]
    .map((pid) => Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) / 1024)
    .reduce((sum, each) => sum + each)
}

async function startLab(): Promise<{ wallMs: number; cpuMs: number }> {
  const home = mkdtempSync(join(tmpdir(), 'orrery-bench-'))
  const launchedAt = performance.now()
  const lab = spawn(process.execPath, ['out/main/orrery.js', 'serve', '--ephemeral', '--headless'], {
    env: { ...process.env, ORRERY_HOME: home },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  try {
    await once(lab.stdout, 'data')
    return { wallMs: performance.now() - launchedAt, cpuMs: cpuMsOf(lab.pid!) }
  } finally {
    lab.kill()
    await once(lab, 'exit')
    rmSync(home, { recursive: true })
  }
}

// The first start fills the code cache.
await startLab()
const starts = [await startLab(), await startLab(), await startLab()]
const [startMs, startCpuMs] = [median(starts.map(({ wallMs }) => wallMs)), median(starts.map(({ cpuMs }) => cpuMs))]
console.log(`a lab's start: ${startMs.toFixed(0)} ms, ${startCpuMs} ms of CPU (medians of ${starts.length})`)

for (const count of process.argv.length > 2 ? process.argv.slice(2).map(Number) : [1, 10]) {
  // Every other workload has findings, and so is run again with fixes.
  const objects = Array.from({ length: count }, (_, index) => (index % 2 ? soundApp : bareApp)(`app-${index}`)).flat()
  const [began, cpuBeforeMs] = [performance.now(), cpuMsOf(process.pid)]
  let memoryMiB = 0
  const { findings } = await rehearse({ objects }, { product: resolve(), onProgress: () => (memoryMiB = peakMiB()) })
  const wallMs = performance.now() - began
  console.log(
    `${count} workloads, ${findings.length} findings, ${findings.filter(({ fix }) => fix?.after.lost === 0).length} fixed:`,
    `${(wallMs / 1000).toFixed(1)} s, ${(wallMs / startMs).toFixed(1)} starts;`,
    `CPU of ${((cpuMsOf(process.pid) - cpuBeforeMs) / startCpuMs).toFixed(1)} starts;`,
    `peak memory ${memoryMiB.toFixed(0)} MiB`,
  )
}
