/** What marks and Tab's list cost in the terminal. Run from the repository root; the argument is a table's rows. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Page } from 'playwright-core'
import { compareLabs, type DesktopLab } from './desktop-lab.ts'
import { createMany, nodesFor } from './fill-lab.ts'
import { median } from './median.ts'
import { cpuMs } from './process-cost.ts'

const tableRows = Number(process.argv[2] ?? 10_000)
const keys = 150
const screen = `document.querySelector('.xterm-rows').textContent.trim()`
const atPrompt = `${screen}.endsWith('READY>')`

/** Page time from a key press until `condition` holds in the document. */
async function timeOfKey(page: Page, key: string, condition: string): Promise<number> {
  await page.evaluate(`void (window.timing = new Promise((resolve) => {
    let pressed = 0
    addEventListener('keydown', (event) => (pressed = event.timeStamp), { capture: true, once: true })
    new MutationObserver((_, observer) => {
      if (!pressed || !(${condition})) return
      observer.disconnect()
      resolve(performance.now() - pressed)
    }).observe(document.body, { childList: true, subtree: true, characterData: true })
  }))`)
  await page.keyboard.press(key)
  return page.evaluate('window.timing')
}

async function type(page: Page, line: string): Promise<void> {
  await page.keyboard.insertText(line)
  await page.locator('.xterm-rows', { hasText: new RegExp(`${line.trim()}\\s*$`) }).waitFor()
  await sleep(300)
}

async function run(page: Page, line: string): Promise<number> {
  await type(page, line)
  return timeOfKey(page, 'Enter', atPrompt)
}

async function medianOf(runs: number, measure: () => Promise<number>): Promise<number> {
  const values: number[] = []
  while (values.length < runs) values.push(await measure())
  return median(values)
}

async function echo({ app, page }: DesktopLab): Promise<Record<string, number>> {
  let total = 0
  const {
    all,
    main,
    page: inPage,
  } = await cpuMs(app.process.child.pid!, async () => {
    for (let index = 0; index < keys; index++) {
      const key = 'qwxz'[index % 4]!
      total += await timeOfKey(page, key, `${screen}.endsWith('${key}')`)
      // An uneven pause, so that the keys do not keep step with the frames.
      await sleep(60 + ((index * 7) % 17))
    }
  })
  await page.keyboard.press('Control+u')
  return {
    "a key's echo (mean ms)": total / keys,
    "a key's echo (CPU ms)": all / keys,
    "a key's echo (CPU ms in the lab)": main / keys,
    "a key's echo (CPU ms in the page)": inPage / keys,
  }
}

async function tab(page: Page, pods: number): Promise<Record<string, number>> {
  const get = await medianOf(9, () => run(page, 'kubectl get pods'))
  const list = await medianOf(9, async () => {
    await type(page, 'kubectl describe pod ')
    // A build without the list prints the names, and then the line again.
    const isListed = `document.querySelector('[role=listbox] [role=option]') || /\\d\\s*READY> kubectl describe pod\\s*$/.test(${screen})`
    const time = await timeOfKey(page, 'Tab', isListed)
    await timeOfKey(page, 'Control+c', atPrompt)
    return time
  })
  return { [`get pods, ${pods} pods (ms)`]: get, [`Tab's list, ${pods} pods (ms)`]: list }
}

function createPods(lab: DesktopLab, from: number, to: number): Promise<void> {
  // No scheduler handles them, so the lab is idle. Their names share no prefix that Tab would insert.
  const spec = { schedulerName: 'none', containers: [{ name: 'web', image: 'nginx' }] }
  return createMany(lab, '/api/v1/namespaces/default/pods', to - from, (index) => ({
    metadata: { name: `${index % 2 ? 'web' : 'api'}-${from + index}` },
    spec,
  }))
}

async function prepare({ page }: DesktopLab): Promise<void> {
  await page.locator('.xterm-rows', { hasText: 'root@' }).waitFor()
  await page.locator('.xterm textarea').focus()
  await run(page, "PS1='READY> '")
  await sleep(15_000)
}

await compareLabs('3 nodes', '3', async (lab) => {
  await prepare(lab)
  // The first round compiles the code.
  await echo(lab)
  const figures = await echo(lab)
  for (const [from, to] of [
    [0, 10],
    [10, 1_000],
  ] as const) {
    await createPods(lab, from, to)
    await sleep(5_000)
    Object.assign(figures, await tab(lab.page, to))
  }
  return figures
})
await compareLabs(`${tableRows} rows`, nodesFor(tableRows), async (lab) => {
  const { app, page } = lab
  await prepare(lab)
  await createPods(lab, 0, tableRows)
  await sleep(15_000)
  const table = await medianOf(11, async () => {
    await type(page, 'kubectl get pods')
    // It includes the frames and the garbage collection that follow the prompt.
    return (await cpuMs(app.process.child.pid!, () => timeOfKey(page, 'Enter', atPrompt).then(() => sleep(500)))).all
  })
  return { 'the table (CPU ms)': table }
})
process.exit(0)
