/**
 * Compares `crictl pull` of a stored image in a restarted lab with that of a catalogue image. The image is nginx with
 * 200 files, 2 MB in total. Needs docker-registry and umoci.
 */
import { randomBytes } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ConsoleBridge } from '../../main/cluster/console/console-services.ts'
import { Lab } from '../../main/lab/lifecycle/lab.ts'
import { singleSpec } from '../../main/lab/specs/specs.ts'
import { copy, nginxSteps, TestRegistry } from '../support/image-registry.ts'
import { roundedMedian } from './median.ts'

type Cost = Record<'wall' | 'CPU', number>

const runs = 7

const registry = await TestRegistry.start()
const home = mkdtempSync(join(tmpdir(), 'orrery-bench-'))
const lab = new Lab({
  name: 'bench',
  spec: singleSpec('bench', 1),
  home,
  product: process.cwd(),
  ephemeral: false,
  port: 0,
  speed: 1,
  host: 'server',
  launchedAt: Date.now(),
  downloads: { mirrors: { 'docker.io': registry.url } },
})

/** Runs with the clock at full speed, so that the simulated download takes almost no time. */
async function pull(image: string): Promise<Cost> {
  const [startedAt, usage] = [performance.now(), process.cpuUsage()]
  const command = { machine: '', argv: ['crictl', 'pull', image], fast: true }
  const { exitCode, output } = await (lab.bridge as unknown as ConsoleBridge).call('console.run', command)
  if (exitCode !== 0) throw new Error(output)
  const { user, system } = process.cpuUsage(usage)
  return { wall: performance.now() - startedAt, CPU: (user + system) / 1_000 }
}

try {
  const pages = Array.from({ length: 200 }, (_, index) => [`srv/${index}.html`, randomBytes(5_000).toString('hex')])
  await registry.push('course/web:v1', [...nginxSteps, copy(Object.fromEntries(pages) as Record<string, string>)])
  await lab.start()
  await pull('course/web:v1')
  const [builtIn, cached] = [[], []] as [Cost[], Cost[]]
  for (let run = 0; run < runs; run++) {
    await lab.stop()
    await lab.start()
    // Loads the login's code, and lets the lab finish starting.
    for (const image of ['nginx', 'redis']) await pull(image)
    builtIn.push(await pull('alpine'))
    cached.push(await pull('course/web:v1'))
  }
  for (const kind of ['wall', 'CPU'] as const) {
    const [base, stored] = [builtIn, cached].map((costs) => roundedMedian(costs.map((cost) => cost[kind]))) as [
      number,
      number,
    ]
    const result = `adds ${stored - base} ms, ratio ${(stored / base).toFixed(2)}`
    console.log(`${kind}: catalogue ${base} ms, cached ${stored} ms: ${result} (medians of ${runs})`)
  }
} finally {
  await lab.dispose()
  await registry.stop()
  rmSync(home, { recursive: true })
}
