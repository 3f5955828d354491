/** Each dashboard's CPU use when idle, and its frame times in a rollout. Run from the repository root. */
import { setTimeout as sleep } from 'node:timers/promises'
import { componentDeclarations, viewOfComponent, type ComponentName } from '../../preload/contract/components.ts'
import { withLab, type DesktopLab } from './desktop-lab.ts'
import { cpuPercent } from './process-cost.ts'
import { sparseFrameTimes } from './window-cost.ts'

const [size = '3:30', ...named] = process.argv.slice(2)
const [nodes = '3', pods = '30'] = size.split(':')
const components = (named.length > 0 ? named : Object.keys(componentDeclarations)) as ComponentName[]

async function measure({ app, page, kubectl }: DesktopLab): Promise<void> {
  const idlePercent = async (): Promise<number> => (await cpuPercent(app.process.child.pid!, 12_000)).all
  await kubectl(`create deployment web --image=nginx --replicas=${pods}`)
  await kubectl('expose deployment web --port=80 --type=LoadBalancer')
  await kubectl('rollout status deployment/web')
  const open = async (view: string, title: string): Promise<void> => {
    await page.evaluate((hash) => (location.hash = hash), `#/${view}`)
    await page.getByRole('heading', { name: title, level: 1 }).waitFor()
  }
  await open('settings', 'Settings')
  // The app compiles and collects for a while after its start.
  await sleep(60_000)
  const still = await idlePercent()
  console.log(`${nodes} nodes, ${pods} pods. Settings, a view that never changes: ${still.toFixed(1)} % of a core`)
  for (const name of components) {
    await open(viewOfComponent(name), componentDeclarations[name].title)
    const idle = await idlePercent()
    console.log(`${name}, idle: ${idle.toFixed(1)} % of a core, ratio ${(idle / still).toFixed(2)}`)
  }
  for (const name of components) {
    await open(viewOfComponent(name), componentDeclarations[name].title)
    await kubectl('rollout status deployment/web')
    const measured = await sparseFrameTimes(page, () =>
      Promise.all([kubectl(`set env deployment/web ROUND=${name}`), sleep(8_000)]),
    )
    for (const [kind, frames] of Object.entries(measured)) {
      const [p50, p95] = [0.5, 0.95].map((part) => frames[Math.floor(frames.length * part)]!.toFixed(1))
      console.log(`${name}, ${frames.length} ${kind} frames in a rollout: p50 ${p50} ms, p95 ${p95} ms`)
    }
  }
}

await withLab('.', nodes, measure, ['--cloud'])
process.exit(0)
