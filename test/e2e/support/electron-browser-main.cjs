// The main process of electron-browser.ts: windows with the app's preload, whose IPC frames go to a served lab.
const { app, BrowserWindow, ipcMain, Menu } = require('electron')
const { join } = require('node:path')
const { WebSocket } = require('ws')

const channel = 'orrery:frame'
const preload = join(__dirname, '../../../out/preload/index.cjs')
const connections = new WeakMap()

/** @type {(contents: Electron.WebContents, address: string, loadId: number) => object} */
function connect(contents, address, loadId) {
  const socket = new WebSocket(address)
  const opened = new Promise((resolve) => socket.once('open', resolve))
  socket.on('message', (text) => contents.isDestroyed() || contents.send(channel, text.toString(), loadId))
  // The test has stopped its lab.
  socket.on('error', () => {})
  contents.once('destroyed', () => socket.close())
  return { loadId, socket, opened }
}

ipcMain.on(channel, ({ sender, senderFrame }, frame, loadId) => {
  if (!senderFrame) return
  if (connections.get(sender)?.loadId !== loadId) {
    connections.get(sender)?.socket.close()
    connections.set(sender, connect(sender, new URL(senderFrame.url).searchParams.get('bridge'), loadId))
  }
  const { socket, opened } = connections.get(sender)
  void opened.then(() => socket.send(JSON.stringify(frame)))
})

Menu.setApplicationMenu(null)
app.on('window-all-closed', () => {})
/** @type {(url: string) => Promise<void>} */
globalThis.openWindow = async (url) => {
  await app.whenReady()
  await new BrowserWindow({ webPreferences: { preload, sandbox: true, spellcheck: false } }).loadURL(url)
}
