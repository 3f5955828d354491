import { setTimeout as sleep } from 'node:timers/promises'
import type { Browser, Page } from 'playwright-core'

interface TraceEvent {
  readonly name: string
  readonly tid: number
  readonly ts: number
  /** Thread CPU time, µs. */
  readonly tdur?: number
}

/** Main-thread CPU time per frame, in ms, sorted ascending. */
export async function frameTimes(browser: Browser, page: Page, during: () => Promise<unknown>): Promise<number[]> {
  await browser.startTracing(page, { categories: ['devtools.timeline', 'disabled-by-default-devtools.timeline'] })
  await during()
  const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as { traceEvents: TraceEvent[] }
  const thread = traceEvents.find(({ name }) => name === 'FireAnimationFrame' || name === 'Layout')?.tid
  const frames = [0]
  for (const { name, tdur = 0 } of traceEvents.filter(({ tid }) => tid === thread).sort((a, b) => a.ts - b.ts)) {
    if (name === 'RunTask') frames[frames.length - 1]! += tdur / 1_000
    else if (name === 'Commit') frames.push(0)
  }
  if (frames.length < 2) throw new Error('the window drew no frames')
  return frames.sort((a, b) => a - b)
}

/** Percent of one core, over all of the browser's processes. */
export async function cpuPercent(browser: Browser, sampleMs: number): Promise<number> {
  const session = await browser.newBrowserCDPSession()
  const seconds = async (): Promise<number> =>
    (await session.send('SystemInfo.getProcessInfo')).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0)
  await sleep(sampleMs / 2)
  const before = await seconds()
  await sleep(sampleMs)
  return (((await seconds()) - before) / sampleMs) * 100_000
}
