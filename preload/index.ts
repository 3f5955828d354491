import { contextBridge, ipcRenderer, webUtils } from 'electron'
import type { FramePort, LabFrame, WindowFrame } from './contract/frames.ts'
import { parseFrame } from './contract/json-frames.ts'

/** The only channel between window and shell; both directions carry frames of the contract. */
const channel = 'orrery:frame'
/** Distinguishes this page load from the one before a reload, whose responses may still be in flight. */
const loadId = Math.random()

let handler: ((frame: LabFrame) => void) | undefined
const early: LabFrame[] = []
ipcRenderer.on(channel, (_event, text: string, recipient: number) => {
  if (recipient !== loadId) return
  const frame = parseFrame(text)
  if (handler) handler(frame)
  else early.push(frame)
})

const port: FramePort = {
  send: (frame: WindowFrame) => ipcRenderer.send(channel, frame, loadId),
  onFrame: (next) => {
    handler = next
    for (const frame of early.splice(0)) next(frame)
  },
  onState: (tell) => tell('open'),
  pathOf: (file) => webUtils.getPathForFile(file as File),
}

contextBridge.exposeInMainWorld('orrery', port)
