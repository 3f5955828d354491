import { app } from 'electron'
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

const shutdownMsMax = 60_000
const retryMs = 250

/** Tells a new launch that the lock's holder is on its way out. It lies in the profile, like the lock. */
const closingMarker = (): string => join(app.getPath('userData'), 'orrery-closing')

/**
 * Becomes the one running app, after waiting for one that is shutting down. Otherwise returns false, and the running
 * app has been given `files`.
 */
export async function becomeOnlyInstance(files: readonly string[]): Promise<boolean> {
  const deadline = Date.now() + shutdownMsMax
  while (!app.requestSingleInstanceLock({ files })) {
    if (!existsSync(closingMarker())) return false
    if (Date.now() > deadline) throw new Error('The previous Orrery is still saving its lab. Try again later.')
    await sleep(retryMs)
  }
  rmSync(closingMarker(), { force: true })
  return true
}

export function announceClosing(): void {
  try {
    writeFileSync(closingMarker(), '')
  } catch {
    // A launch before this process has ended then does nothing.
  }
}

/** macOS can name the files of the first launch before the lab exists. */
const namedFiles: string[] = []
let openNamedFiles = (): void => {}
/** macOS sends an event for each file, and files that were chosen together open together. */
const batchMs = 100
app.on('open-file', (event, path) => {
  event.preventDefault()
  namedFiles.push(path)
  setTimeout(() => openNamedFiles(), batchMs)
})

/** Calls back with the files of each later launch. macOS starts no second process, and sends events instead. */
export function onLaterLaunch(listener: (files: readonly string[], hasOwnProcess: boolean) => void): void {
  app.on('second-instance', (_event, _argv, _folder, data) => {
    const { files } = (data ?? {}) as { files?: unknown }
    listener(Array.isArray(files) ? files.filter((file) => typeof file === 'string') : [], true)
  })
  app.on('activate', () => listener([], false))
  openNamedFiles = () => {
    if (namedFiles.length > 0) listener(namedFiles.splice(0), false)
  }
  openNamedFiles()
}
