import type { ApiResponse } from './api.ts'
import type { FramePort, LabFrame, PreloadPort, WindowFrame } from './frames.ts'

// All hosts carry frames as JSON. Electron would otherwise clone them, which throws for Vue's proxies and keeps
// values that a WebSocket drops.

/** One line of JSON. The body of a compact API response follows on the next line, which saves escaping megabytes. */
export function frameText(frame: WindowFrame | LabFrame): string {
  const response = frame.type === 'result' ? (frame.value as Partial<ApiResponse> | null | undefined) : undefined
  if (response?.compact !== true || typeof response.body !== 'string') return JSON.stringify(frame)
  return `${JSON.stringify({ ...frame, value: { ...response, body: '' } })}\n${response.body}`
}

export function parseFrame(text: string): LabFrame {
  const end = text.indexOf('\n')
  if (end < 0) return JSON.parse(text) as LabFrame
  const frame = JSON.parse(text.slice(0, end)) as LabFrame & { type: 'result'; value: ApiResponse }
  return { ...frame, value: { ...frame.value, body: text.slice(end + 1) } }
}

/** Carries frames as JSON through contextBridge, or to a worker. */
export function jsonPort(port: Omit<PreloadPort, 'pathOf'>): FramePort {
  return {
    ...port,
    send: (frame) => port.send(JSON.parse(frameText(frame)) as WindowFrame),
    onFrame: (handler) => port.onFrame((text) => handler(parseFrame(text))),
  }
}
