import { bridgeOver, type Bridge } from '../../preload/contract/bridge.ts'
import type { WindowFrame } from '../../preload/contract/frames.ts'
import { jsonPort } from '../../preload/contract/json-frames.ts'
import { SiteWorker } from '../../preload/contract/site-worker.ts'
import type { FromLabWorker, ToLabWorker } from '../../preload/contract/site.ts'

export type LabReport = Exclude<FromLabWorker, { type: 'frame' | 'stopped' }>

const stopMsMax = 30_000

/** The page's end of the lab's worker. */
export class LabWorker {
  readonly bridge: Bridge
  onSend: (frame: WindowFrame) => void = () => {}
  readonly #worker = new SiteWorker(new URL(SITE_FILES.labWorker, location.href))
  #onFrame: (text: string) => void = () => {}
  #onStopped: () => void = () => {}
  #stopping: Promise<void> | undefined

  constructor(hasLink: boolean, report: (report: LabReport) => void) {
    this.#worker.onmessage = (event) => {
      const data = event.data as FromLabWorker
      if (data.type === 'stopped') this.#onStopped()
      else if (data.type !== 'frame') report(data)
      else if (this.isRunning) this.#onFrame(data.text)
    }
    this.#worker.onerror = ({ message = 'The browser ended a worker.' }) => report({ type: 'failed', message })
    this.post({ type: 'start', launchedAt: Date.now(), hasLink })
    this.bridge = bridgeOver(
      jsonPort({
        send: (frame) => {
          this.onSend(frame)
          this.post({ type: 'frame', frame })
        },
        onFrame: (handler) => (this.#onFrame = handler),
        onState: (handler) => handler('open'),
      }),
    )
  }

  get isRunning(): boolean {
    return !this.#stopping
  }

  /** Resolves when the worker answers. A refusal is an answer too. */
  async ping(): Promise<void> {
    await this.bridge.call('terminal.list', null).catch(() => {})
  }

  /** Gives the lab `waitMs` to store everything, and ends the worker. */
  stop(waitMs: number = stopMsMax): Promise<void> {
    this.post({ type: 'stop' })
    return (this.#stopping ??= new Promise<void>((resolve) => {
      this.#onStopped = resolve
      setTimeout(resolve, waitMs)
    }).then(() => this.#worker.terminate()))
  }

  post(message: ToLabWorker): void {
    if (this.isRunning) this.#worker.postMessage(message)
  }
}
