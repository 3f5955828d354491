/** The longest tasks while a large folder opens in a container's Files. Argument: the number of files. */
import { setTimeout as sleep } from 'node:timers/promises'
import { inspect } from '../e2e/objects/inspector-page.ts'
import { withLab } from './desktop-lab.ts'
import { createMany } from './fill-lab.ts'
import { median } from './median.ts'
import { longestTask } from './window-cost.ts'

const count = Number(process.argv[2] ?? 10_000)
const rounds = 5

await withLab('.', '1', async (lab) => {
  const { page, kubectl } = lab
  const script = `cd /tmp; seq -f report-%g.txt ${count} | xargs touch; touch /done; sleep 1d`
  const readinessProbe = { exec: { command: ['test', '-e', '/done'] }, periodSeconds: 1 }
  await createMany(lab, '/api/v1/namespaces/default/pods', 1, () => ({
    metadata: { name: 'many' },
    spec: { containers: [{ name: 'main', image: 'debian:12', command: ['sh', '-c', script], readinessProbe }] },
  }))
  await kubectl('wait pod/many --for=condition=Ready --timeout=300s')
  const inspector = await inspect(page, 'pods', 'many')
  await inspector.getByRole('button', { name: 'Actions' }).click()
  await page.getByRole('menuitem', { name: 'Files' }).click()
  const row = '[role=treeitem][aria-level="1"]:has([title="/tmp"])'
  await page.locator(row).waitFor()

  /** Playwright's own queries would be the longest tasks, so the page clicks and waits by itself. Returns the ms. */
  const click = (selector: string, isDone: string): Promise<number> =>
    page.evaluate(`new Promise((resolve) => {
      const start = performance.now()
      const first = () => document.querySelector('[role=treeitem][title]')?.title
      const before = first()
      document.querySelector(${JSON.stringify(selector)}).click()
      const check = () => ${isDone} ? setTimeout(() => resolve(performance.now() - start)) : requestAnimationFrame(check)
      check()
    })`)
  const steps = [
    ['open', row, 'first()'],
    ['next page', '.pager', 'first() !== before'],
    ['close', row, '!first()'],
  ] as const
  const runs = steps.map(() => ({ tasks: [] as number[], waits: [] as number[] }))
  for (let round = 0; round < rounds; round++)
    for (const [index, [, selector, isDone]] of steps.entries()) {
      const { tasks, waits } = runs[index]!
      tasks.push(await longestTask(page, async () => (waits.push(await click(selector, isDone)), sleep(1_000))))
    }
  for (const [index, [name]] of steps.entries()) {
    const { tasks, waits } = runs[index]!
    console.log(`${count} files, ${name}, longest task of ${rounds} rounds (CPU ms): ${Math.max(...tasks).toFixed(1)}`)
    console.log(`${count} files, ${name}, click to frame (median ms): ${median(waits).toFixed(0)}`)
  }
})
process.exit(0)
