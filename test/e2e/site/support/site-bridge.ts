/** Lets a test talk to the page's lab. It shares the window's port, and keeps to ids that the window does not reach. */
import type { Page } from 'playwright-core'
import { bridgeOver, type Bridge } from '../../../../preload/contract/bridge.ts'
import type { LabFrame, WindowFrame } from '../../../../preload/contract/frames.ts'
import { parseFrame } from '../../../../preload/contract/json-frames.ts'
import type { FromLabWorker, ToLabWorker } from '../../../../preload/contract/site.ts'
import type { Driver } from './driver.ts'

interface Tap {
  toLab: (frame: WindowFrame) => void
  toTest: (text: string) => void
}

const firstId = 1e9

/** Runs in the page. It finds the lab's worker by the window's next frame. */
function tapLabWorker(idMin: number): void {
  const tap = globalThis as unknown as Tap
  const post = Reflect.get(Worker.prototype, 'postMessage') as (...args: unknown[]) => void
  const receive = ({ data }: MessageEvent<FromLabWorker>): void => {
    if (data.type === 'frame' && Number(/"id":(\d+)/.exec(data.text)![1]) >= idMin) tap.toTest(data.text)
  }
  Worker.prototype.postMessage = function (message: ToLabWorker, ...rest: unknown[]): void {
    if (message.type === 'frame' && !('toLab' in globalThis)) {
      // Once the page has started, this is its `SiteWorker`, which has no listeners.
      const toWindow = this.onmessage
      this.onmessage = (event: MessageEvent<FromLabWorker>) => {
        receive(event)
        toWindow?.call(this, event)
      }
      tap.toLab = (frame) => post.call(this, { type: 'frame', frame } satisfies ToLabWorker)
    }
    post.call(this, message, ...rest)
  }
}

function tappedBridge(send: (frame: WindowFrame) => Promise<void>): { bridge: Bridge; receive: Tap['toTest'] } {
  let handle: (frame: LabFrame) => void
  const bridge = bridgeOver({
    send: (frame) =>
      void send({ ...frame, id: frame.id + firstId }).catch(({ message }: Error) =>
        handle({ type: 'error', id: frame.id, error: { code: 'disconnected', message } }),
      ),
    onFrame: (handler) => (handle = handler),
    onState: (handler) => handler('open'),
  })
  const receive = (text: string): void => {
    const frame = parseFrame(text)
    handle({ ...frame, id: frame.id - firstId })
  }
  return { bridge, receive }
}

/** Opens the site, and connects to its lab as `connectBridge` does to the desktop's. Streams end with the page. */
export async function openWithBridge(page: Page, url: string): Promise<Bridge> {
  const { bridge, receive } = tappedBridge((frame) =>
    page.evaluate((each) => (globalThis as unknown as Tap).toLab(each), frame),
  )
  await page.exposeFunction('toTest', receive)
  await page.addInitScript(tapLabWorker, firstId)
  await page.goto(url)
  await page.waitForFunction(() => 'toLab' in globalThis)
  return bridge
}

/** Runs in the page. Resolves with the lab's first answer. */
function ask(frame: WindowFrame): Promise<string> {
  const tap = globalThis as unknown as Tap
  return new Promise((resolve) => {
    tap.toTest = (text) => {
      if (!text.includes(`"id":${frame.id}`)) return
      if (frame.type === 'listen') tap.toLab({ type: 'unlisten', id: frame.id })
      resolve(text)
    }
    tap.toLab(frame)
  })
}

/** The same in any browser, once the window shows. It takes one request at a time, and a stream has only its first event. */
export async function openWithCalls(driver: Driver, url: string): Promise<Bridge> {
  const { bridge, receive } = tappedBridge(async (frame): Promise<void> => receive(await driver.evaluate(ask, frame)))
  await driver.goto(url)
  await driver.evaluate(tapLabWorker, firstId)
  return bridge
}
