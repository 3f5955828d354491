import type { Page } from 'playwright-core'
import { bridgeOver, type Bridge } from '../../../../preload/contract/bridge.ts'
import type { LabFrame, WindowFrame } from '../../../../preload/contract/frames.ts'
import { parseFrame } from '../../../../preload/contract/json-frames.ts'
import type { FromLabWorker, ToLabWorker } from '../../../../preload/contract/site.ts'

interface Tap {
  toLab?: (frame: WindowFrame) => void
  toTest(text: string): void
}

/** The test shares the window's port, and keeps to ids that the window does not reach. */
const firstId = 1e9

function tapLabWorker(idMin: number): void {
  const tap = globalThis as unknown as Tap
  globalThis.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options)
      this.addEventListener('message', ({ data }: MessageEvent<FromLabWorker>) => {
        if (data.type !== 'frame') return
        tap.toLab = (frame) => this.postMessage({ type: 'frame', frame } satisfies ToLabWorker)
        if (Number(/"id":(\d+)/.exec(data.text)![1]) >= idMin) tap.toTest(data.text)
      })
    }
  }
}

/** Opens the site, and connects to its lab as `connectBridge` does to the desktop's. Streams end with the page. */
export async function openWithBridge(page: Page, url: string): Promise<Bridge> {
  let receive: (frame: LabFrame) => void
  await page.exposeFunction('toTest', (text: string) => {
    const frame = parseFrame(text)
    receive({ ...frame, id: frame.id - firstId })
  })
  await page.addInitScript(tapLabWorker, firstId)
  await page.goto(url)
  await page.waitForFunction(() => 'toLab' in globalThis)
  return bridgeOver({
    send(frame) {
      const text = JSON.stringify({ ...frame, id: frame.id + firstId })
      page
        .evaluate((json) => (globalThis as unknown as Tap).toLab!(JSON.parse(json) as WindowFrame), text)
        .catch(({ message }: Error) =>
          receive({ type: 'error', id: frame.id, error: { code: 'disconnected', message } }),
        )
    },
    onFrame: (handler) => (receive = handler),
    onState: (handler) => handler('open'),
  })
}
