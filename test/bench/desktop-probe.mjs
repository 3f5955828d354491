// Electron's entry in desktop-start.ts. It runs the app in PROBE_APP, and reports when the window shows PROBE_TEXT and a
// terminal. A debugger would take processor time from the start that it measures.
import { app } from 'electron'

const { PROBE_APP: entry, PROBE_TEXT: text } = process.env
const isUsable = `document.body.textContent.includes(${JSON.stringify(text)}) && document.querySelector('.xterm')`
app.once('web-contents-created', (_event, contents) =>
  contents.once('dom-ready', async () => {
    await contents.executeJavaScript(
      `new Promise((resolve) => {
        const look = () => (${isUsable} ? requestAnimationFrame(resolve) : setTimeout(look, 20))
        look()
      })`,
    )
    console.log('usable')
  }),
)
await import(entry)
