import type { FramePort, LabFrame } from '../../preload/contract/frames.ts'
import { jsonPort, parseFrame } from '../../preload/contract/json-frames.ts'
import type { FromLabWorker, ToLabWorker } from '../../preload/contract/site.ts'

export function startLabWorker(): FramePort {
  // Only a worker from a blob inherits the page's content security policy.
  const source = `import ${JSON.stringify(new URL(SITE_FILES.labWorker, location.href))}`
  const worker = new Worker(URL.createObjectURL(new Blob([source], { type: 'text/javascript' })), { type: 'module' })
  const post = (message: ToLabWorker): void => worker.postMessage(message)
  let onFrame: (frame: LabFrame) => void = () => {}
  worker.addEventListener('message', ({ data }: MessageEvent<FromLabWorker>) => {
    if (data.type === 'frame') onFrame(parseFrame(data.text))
    else if (data.type === 'failed') console.error(data.message)
  })
  post({ type: 'start', launchedAt: performance.timeOrigin, hasLink: false })
  return jsonPort({
    send: (frame) => post({ type: 'frame', frame }),
    onFrame: (handler) => (onFrame = handler),
    onState: (handler) => handler('open'),
  })
}
