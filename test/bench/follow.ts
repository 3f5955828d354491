/** How long a picture takes to redraw after a change of subject or time, against a change of tab. */
import type { Page } from 'playwright-core'
import { openTimeline } from '../e2e/support/frame.ts'
import { callBridge, withLab, type DesktopLab } from './desktop-lab.ts'
import { median } from './median.ts'

const views = ['api-server', 'etcd', 'controllers', 'scheduler', 'nodes', 'runtime', 'kube-proxy']
const repeats = 6

/** From the change until the frame in which the picture draws another record, or none, in ms. */
async function redrawMs(page: Page, change: { hash: string } | { timeline: number }): Promise<number> {
  await page.waitForTimeout(400)
  return page.evaluate(async (wanted) => {
    // The sentence names a new subject before its record has arrived. A picture that is loading has no state.
    const drawn = (): string | undefined => {
      const picture = document.querySelector<HTMLElement>('main figure[data-state]')
      return picture ? (picture.dataset['record'] ?? 'no record') : undefined
    }
    const [before, start] = [drawn(), performance.now()]
    const slider = document.querySelector<HTMLInputElement>('input[aria-label=Timeline]')
    if ('hash' in wanted) location.hash = wanted.hash
    else if (slider) {
      slider.valueAsNumber = wanted.timeline
      slider.dispatchEvent(new Event('input'))
    }
    while ([before, undefined].includes(drawn())) {
      if (performance.now() - start > 10_000) throw new Error(`no redraw after ${JSON.stringify(wanted)}: ${before}`)
      await new Promise((resolve) => setTimeout(resolve))
    }
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))
    return performance.now() - start
  }, change)
}

async function measure(lab: DesktopLab): Promise<void> {
  const { page, kubectl } = lab
  await callBridge(lab, 'time.setSpeed', { speed: 20 })
  for (const name of ['early', 'late']) {
    await kubectl(`create service clusterip ${name} --tcp=80`)
    await kubectl(`create deployment ${name} --image=nginx --replicas=30`)
    await kubectl(`rollout status deployment/${name}`)
    await callBridge(lab, 'time.pause')
    await callBridge(lab, 'time.step', { durationMs: 300_000 })
    await callBridge(lab, 'time.resume')
  }
  await callBridge(lab, 'time.pause')
  await openTimeline(page)
  for (const view of views) {
    const times = { tab: [] as number[], subject: [] as number[], time: [] as number[] }
    const route = (name: string): string => `#/${view}?follow=Deployment/default/${name}`
    for (let round = 0; round <= repeats; round++) {
      await page.evaluate((hash) => (location.hash = hash), `${route('late')}&tab=identity`)
      await page.getByRole('group', { name: 'Identity' }).waitFor()
      times.tab.push(await redrawMs(page, { hash: route('late') }))
      times.time.push(await redrawMs(page, { timeline: 35 }))
      await redrawMs(page, { timeline: 100 })
      times.subject.push(await redrawMs(page, { hash: route('early') }))
    }
    // The first round loads the view's code.
    const [tab = 0, subject = 0, time = 0] = Object.values(times).map((each) => median(each.slice(1)))
    const against = (ms: number): string => `${ms.toFixed(0)} ms (${(ms / tab).toFixed(2)}×)`
    console.log(`${view}: tab ${tab.toFixed(0)} ms, subject ${against(subject)}, time ${against(time)}`)
  }
}

await withLab('.', '3', measure)
process.exit(0)
