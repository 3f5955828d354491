/** What a cached pull adds: `crictl pull` of a stored image in a restarted lab, against an image of the catalogue.
 *  The image is nginx with 200 files, 2 MB in all. Needs docker-registry and umoci. */
import { randomBytes } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ConsoleBridge } from '../../main/cluster/console/console-services.ts'
import { Lab } from '../../main/lab/lab.ts'
import { singleSpec } from '../../main/lab/specs.ts'
import { copy, nginxSteps, TestRegistry } from '../support/image-registry.ts'

const runs = 7
const median = (values: number[]): number => Math.round(values.sort((a, b) => a - b)[values.length >> 1]!)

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

/** Wall ms, with the clock at full speed, so that the simulated download costs next to nothing. */
async function pull(image: string): Promise<number> {
  const startedAt = performance.now()
  const command = { machine: '', argv: ['crictl', 'pull', image], fast: true }
  const { exitCode, output } = await (lab.bridge as unknown as ConsoleBridge).call('console.run', command)
  if (exitCode !== 0) throw new Error(output)
  return performance.now() - startedAt
}

try {
  const pages = Array.from({ length: 200 }, (_, index) => [`srv/${index}.html`, randomBytes(5_000).toString('hex')])
  await registry.push('course/web:v1', [...nginxSteps, copy(Object.fromEntries(pages) as Record<string, string>)])
  await lab.start()
  const first = await pull('course/web:v1')
  const [builtIn, cached] = [[], []] as [number[], number[]]
  for (let run = 0; run < runs; run++) {
    await lab.stop()
    await lab.start()
    // Loads the login's code, and lets the lab finish starting.
    for (const image of ['nginx', 'redis']) await pull(image)
    builtIn.push(await pull('alpine'))
    cached.push(await pull('course/web:v1'))
  }
  const [base, stored] = [median(builtIn), median(cached)]
  console.log(`first download ${Math.round(first)} ms; catalogue ${base} ms, cached ${stored} ms (medians of ${runs})`)
  console.log(`a cached pull adds ${stored - base} ms: ratio ${(stored / base).toFixed(2)}`)
} finally {
  await lab.dispose()
  await registry.stop()
  rmSync(home, { recursive: true })
}
