import { app, powerSaveBlocker, session } from 'electron'
import { useSystemProxy } from '../lab/host/system-proxy.ts'

/** Call before the lab starts: it may download before Electron is ready, and sessions exist only after that. */
export function followSystemProxy(): void {
  useSystemProxy(async (url) => {
    await app.whenReady()
    return session.defaultSession.resolveProxy(url)
  })
}

/**
 * App Nap delays the timers of an app whose window is hidden, which would stall the lab under kubectl in another
 * window. Electron's only opt-out also prevents idle sleep, so other systems do without it. It ends with the process.
 */
export function preventAppNap(platform: NodeJS.Platform): void {
  if (platform === 'darwin') powerSaveBlocker.start('prevent-app-suspension')
}
