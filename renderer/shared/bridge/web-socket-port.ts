import type { FramePort, LabFrame, PortState, WindowFrame } from '../../../preload/contract/frames.ts'
import { parseFrame } from '../../../preload/contract/json-frames.ts'

const firstRetryMs = 500
const longestRetryMs = 8_000

/**
 * A WebSocket port that reconnects automatically. Frames sent while it is disconnected are dropped: the bridge has
 * already failed those calls, and the window resubscribes when the port opens.
 */
export function webSocketPort(url: string): FramePort {
  let onFrame: (frame: LabFrame) => void = () => {}
  let onState: (state: PortState) => void = () => {}
  let state: PortState = 'connecting'
  let socket: WebSocket
  let waiting: WindowFrame[] = []
  let retryMs = firstRetryMs

  const setState = (next: PortState): void => {
    if (state === next) return
    state = next
    onState(next)
  }

  const connect = (): void => {
    socket = new WebSocket(url)
    socket.addEventListener('open', () => {
      retryMs = firstRetryMs
      const frames = waiting
      waiting = []
      for (const frame of frames) socket.send(JSON.stringify(frame))
      setState('open')
    })
    socket.addEventListener('message', (message) => onFrame(parseFrame(String(message.data))))
    socket.addEventListener('close', () => {
      waiting = []
      setState('closed')
      setTimeout(connect, retryMs)
      retryMs = Math.min(retryMs * 2, longestRetryMs)
    })
  }
  connect()

  return {
    send(frame) {
      if (socket.readyState === WebSocket.OPEN) socket.send(JSON.stringify(frame))
      else if (state === 'connecting') waiting.push(frame)
    },
    onFrame(handler) {
      onFrame = handler
    },
    onState(handler) {
      onState = handler
      handler(state)
    },
  }
}
