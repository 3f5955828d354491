import type { FramePort, LabFrame, WindowFrame } from './frames.ts'

// Both shells carry frames as JSON. Electron would otherwise clone them, which throws for Vue's proxies and keeps
// values that a WebSocket drops.

export const frameText = (frame: WindowFrame | LabFrame): string => JSON.stringify(frame)

/** Makes the frames that the window sends safe for contextBridge. */
export function jsonPort(port: FramePort): FramePort {
  return { ...port, send: (frame) => port.send(JSON.parse(frameText(frame)) as WindowFrame) }
}
