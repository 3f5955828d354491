import type { FramePort } from '../../../preload/contract/frames.ts'
import { jsonPort } from '../../../preload/contract/json-frames.ts'
import { webSocketPort } from './web-socket-port.ts'

/** Opens Electron's IPC port if the preload script provides one, otherwise a WebSocket to the page's server. */
export function openPort(): FramePort {
  return window.orrery ? jsonPort(window.orrery) : webSocketPort(bridgeUrl(window.location))
}

/** The bridge's WebSocket URL on the page's server, with the token from the page's URL. */
export function bridgeUrl(location: {
  readonly protocol: string
  readonly host: string
  readonly search: string
}): string {
  const token = new URLSearchParams(location.search).get('token') ?? ''
  return `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/bridge?token=${encodeURIComponent(token)}`
}
