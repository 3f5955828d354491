/** A lab's Nth start against its second, with the same objects. Copies of both are started in turn. */
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { roundedMedian } from './median.ts'

const [starts = 20, runs = 5] = process.argv.slice(2).map(Number)
const bundle = 'out/main/orrery.js'
const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'))
const copy = (from: string, to: string): void => cpSync(join(folder, from), join(folder, to), { recursive: true })

/** Measures up to the ready line. `script` then runs on the node. */
async function start(home: string, script?: string): Promise<{ wall: number; CPU: number }> {
  const env = { ...process.env, ORRERY_HOME: join(folder, home), ORRERY_LAB: 'standard' }
  const launchedAt = performance.now()
  const flags = ['serve', '--headless', '--speed', script ? '30' : '1']
  const child = spawn(process.execPath, [bundle, ...flags], { env, stdio: ['ignore', 'pipe', 'inherit'] })
  try {
    await once(child.stdout, 'data')
    const wall = performance.now() - launchedAt
    const [user, system] = readFileSync(`/proc/${child.pid}/stat`, 'utf8').split(') ')[1]!.split(' ').slice(11)
    if (script) execFileSync(process.execPath, [bundle, 'ssh', 'controlplane', script], { env })
    return { wall, CPU: 10 * (Number(user) + Number(system)) }
  } finally {
    child.kill()
    await once(child, 'exit')
  }
}

try {
  const settle = 'sleep 30 && kubectl rollout status deployment/web'
  await start(
    'last',
    `kubectl create deployment web --image=nginx --replicas=30 && kubectl expose deployment web --port=80 && ${settle}`,
  )
  copy('last', 'second')
  for (let done = 1; done < starts - 1; done++) await start('last', settle)
  const samples: Record<string, { wall: number; CPU: number }[]> = { second: [], last: [] }
  for (let run = 0; run < runs; run++) {
    for (const [home, list] of Object.entries(samples)) {
      copy(home, `${home}-${run}`)
      list.push(await start(`${home}-${run}`))
    }
  }
  for (const figure of ['wall', 'CPU'] as const) {
    const [second, last] = Object.values(samples).map((list) => roundedMedian(list.map((sample) => sample[figure])))
    const ratio = (last! / second!).toFixed(2)
    console.log(`${figure}: start 2 ${second} ms, start ${starts} ${last} ms: ratio ${ratio} (medians of ${runs})`)
  }
} finally {
  rmSync(folder, { recursive: true })
}
