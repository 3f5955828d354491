import { contextBridge, ipcRenderer, webUtils } from 'electron'
import type { PreloadPort, WindowFrame } from './contract/frames.ts'

/** The only channel between window and shell; both directions carry frames of the contract. */
const channel = 'orrery:frame'
/** Distinguishes this page load from the one before a reload, whose responses may still be in flight. */
const loadId = Math.random()

let handler: ((text: string) => void) | undefined
const early: string[] = []
ipcRenderer.on(channel, (_event, text: string, recipient: number) => {
  if (recipient !== loadId) return
  if (handler) handler(text)
  else early.push(text)
})

const port: PreloadPort = {
  send: (frame: WindowFrame) => ipcRenderer.send(channel, frame, loadId),
  onFrame: (next) => {
    handler = next
    for (const text of early.splice(0)) next(text)
  },
  onState: (tell) => tell('open'),
  pathOf: (file) => webUtils.getPathForFile(file as File),
}

contextBridge.exposeInMainWorld('orrery', port)
