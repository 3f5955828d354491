import { call } from './bridge.ts'
import { hostHas } from './host.ts'

/** Opens a web page outside the window. Call while handling a click, or a browser blocks the new tab. */
export async function openLink(url: string): Promise<void> {
  if (hostHas('systemBrowser')) return void (await call('lab.openExternal', { url }))
  if (!/^https?:\/\//.test(url)) throw new Error('only http and https pages can be opened')
  window.open(url, '_blank', 'noopener,noreferrer')
}
