/** Rehearsals with all scenarios on five seeds, against a lab's start. Arguments are numbers of workloads. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { rehearse } from '../../main/lab/rehearsal/rehearse.ts'
import { bareApp, soundApp } from '../../main/rehearsal/testing/app.ts'
import { median } from './median.ts'

/** Linux counts a process's CPU time in ticks of this length. */
const tickMs = 10

async function startLab(): Promise<{ wallMs: number; cpuMs: number }> {
  const home = mkdtempSync(join(tmpdir(), 'orrery-bench-'))
  const launchedAt = performance.now()
  const lab = spawn(process.execPath, ['out/main/orrery.js', 'serve', '--ephemeral', '--headless'], {
    env: { ...process.env, ORRERY_HOME: home },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  try {
    await once(lab.stdout, 'data')
    const stat = `/proc/${lab.pid}/stat`
    const [user, system] = existsSync(stat) ? readFileSync(stat, 'utf8').split(') ')[1]!.split(' ').slice(11) : []
    return { wallMs: performance.now() - launchedAt, cpuMs: (Number(user) + Number(system)) * tickMs }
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
  const [began, usage] = [performance.now(), process.cpuUsage()]
  const { findings } = await rehearse({ objects }, { product: resolve() })
  const wallMs = performance.now() - began
  const { user, system } = process.cpuUsage(usage)
  console.log(
    `${count} workloads, ${findings.length} findings, ${findings.filter(({ fix }) => fix?.after.lost === 0).length} fixed:`,
    `${(wallMs / 1000).toFixed(1)} s, ${(wallMs / startMs).toFixed(1)} starts;`,
    `CPU of ${((user + system) / 1000 / startCpuMs).toFixed(1)} starts;`,
    `peak memory ${(process.resourceUsage().maxRSS / 1024).toFixed(0)} MiB`,
  )
}
