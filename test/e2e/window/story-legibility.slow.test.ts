import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { skip, typeCommand } from '../branches/branch-story.ts'
import { runInSequence } from '../../support/sequence.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'
import { illegibleTexts } from '../support/legibility.ts'
import { closeStory, openStory, storyPanel } from './walk-story.ts'

vi.setConfig({ testTimeout: 300_000, hookTimeout: 180_000 })
const sizes = [
  { width: 1920, height: 1080 },
  { width: 1366, height: 716 },
]
let lab: LabProcess
let bridge: Bridge
let browser: Browser
let page: Page

runInSequence()
beforeAll(async () => {
  ;[lab, browser] = await Promise.all([
    startLab(['--ephemeral', '--no-open', '--seed', '90', '--nodes', '6']),
    launchBrowser(),
  ])
  bridge = await connectBridge(lab.facts.window!)
  await bridge.call('settings.set', { welcomed: true })
  page = await browser.newPage({ viewport: sizes[1], reducedMotion: 'reduce' })
  page.setDefaultTimeout(120_000)
  await page.goto(lab.facts.window!)
  await skip(bridge, 70_000)
})
afterAll(async () => void (await Promise.all([browser?.close(), lab?.stop()])))

/** The layout estimates the width of a text. These are the boxes that the browser has drawn. */
function drawnFaults(): Promise<string[]> {
  return page.locator('svg.storyboard').evaluate((svg: SVGSVGElement) => {
    const frame = svg.parentElement!
    const faults = frame.scrollWidth > frame.clientWidth ? ['it scrolls sideways'] : []
    const paths = [...svg.querySelectorAll<SVGPathElement>('.arrow path, .now')]
    const points = paths.flatMap((path) =>
      Array.from({ length: Math.floor(path.getTotalLength()) }, (_, length) => path.getPointAtLength(length)),
    )
    for (const text of svg.querySelectorAll('text')) {
      const { x, y, width, height } = text.getBBox()
      const holder = text.closest('.state, .span')?.querySelector('rect')?.getBBox() ?? svg.viewBox.baseVal
      const name = `"${text.textContent.trim()}"`
      if (x < holder.x || x + width > holder.x + holder.width + 0.5) faults.push(`${name} leaves its box`)
      if (points.some((point) => point.x > x && point.x < x + width && point.y > y && point.y < y + height))
        faults.push(`a line crosses ${name}`)
    }
    for (const row of svg.querySelectorAll('.row'))
      if (!row.querySelector('.state text')) faults.push(`${row.querySelector('.name')!.textContent} has no words`)
    return faults
  })
}

/** With each chapter chosen in turn, in both sizes. */
async function expectLegible(subject: string): Promise<void> {
  await openStory(page, subject)
  await page.locator('svg.storyboard').waitFor()
  const chapters = storyPanel(page).getByRole('list', { name: 'Chapters' }).locator('[data-chapter]')
  for (const size of sizes) {
    await page.setViewportSize(size)
    for (const [index, chapter] of (await chapters.all()).entries()) {
      await chapter.click()
      const faults = async (): Promise<string[]> => [...(await illegibleTexts(page)), ...(await drawnFaults())]
      await expect.poll(faults, { message: `chapter ${index + 1} at ${size.width}`, timeout: 10_000 }).toEqual([])
    }
  }
  await closeStory(page)
}

async function run(command: string, answer: string, waitMs = 60_000): Promise<void> {
  await typeCommand(page, `clear; ${command}`, answer)
  await skip(bridge, waitMs)
}

test('a rolling update and an outage under live traffic', async () => {
  await run('kubectl create deploy web --image=nginx:1.26 --replicas=6; kubectl expose deploy web --port=80', 'exposed')
  const { id } = await bridge.call('traffic.start', {
    target: { kind: 'Service', namespace: 'default', name: 'web' },
    rate: 2,
  })
  // The panel narrows the terminal when it opens.
  await page.getByRole('group', { name: 'Results' }).waitFor()
  await run('kubectl set image deploy web nginx=nginx:1.27', 'updated')
  await expectLegible('kubectl set image')
  await bridge.call('faults.powerOff', { machine: 'worker-2' })
  await skip(bridge, 100_000)
  await expectLegible('Power off worker-2')
  await bridge.call('traffic.remove', { id })
  await bridge.call('faults.powerOn', { machine: 'worker-2' })
  await skip(bridge, 60_000)
})

test('a chart of 30 objects', async () => {
  const kinds = ['deployment part$n --image=nginx', 'service clusterip part$n --tcp=80', 'configmap part$n']
  const write = kinds.map(
    (kind, at) => `kubectl create ${kind} --dry-run=client -o yaml > shop/templates/$n-${at}.yaml`,
  )
  const chart = `helm create shop; rm -r shop/templates/*; for n in $(seq 10); do ${write.join('; ')}; done`
  await run(`${chart}; helm install shop ./shop`, 'deployed')
  await expectLegible('helm install')
})

test('a drain', async () => {
  await run('kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data', 'drained')
  await expectLegible('kubectl drain')
})

test('500 pods', async () => {
  await run('kubectl uncordon worker-1; kubectl create deploy many --image=nginx --replicas=500', 'created', 120_000)
  await expectLegible('kubectl create deploy many')
})
