import { existsSync } from 'node:fs'
import { posix, win32 } from 'node:path'

/**
 * The path of Chromium, Chrome or Edge. CHROMIUM_PATH, if set, is the only place that is tried.
 *
 * @param {NodeJS.ProcessEnv} env
 * @param {NodeJS.Platform} platform
 * @param {(path: string) => boolean} exists
 * @returns {string | undefined}
 */
export function findBrowser(env = process.env, platform = process.platform, exists = existsSync) {
  const { join } = platform === 'win32' ? win32 : posix
  /** @type {(folders: (string | undefined)[], names: string[]) => string | undefined} */
  const search = (folders, names) =>
    names.flatMap((name) => folders.flatMap((folder) => (folder ? join(folder, name) : []))).find(exists)

  if (env.CHROMIUM_PATH) return [env.CHROMIUM_PATH].find(exists)
  if (platform === 'win32')
    return search(
      [env.ProgramFiles, env['ProgramFiles(x86)'], env.LOCALAPPDATA],
      [
        'Chromium/Application/chrome.exe',
        'Google/Chrome/Application/chrome.exe',
        'Microsoft/Edge/Application/msedge.exe',
      ],
    )
  if (platform === 'darwin')
    return search(
      ['/Applications', env.HOME && join(env.HOME, 'Applications')],
      ['Chromium', 'Google Chrome', 'Microsoft Edge'].map((name) => `${name}.app/Contents/MacOS/${name}`),
    )
  // Ubuntu's chromium-browser may be a script that only says to install a snap, so it comes last.
  const names = ['chromium', 'google-chrome', 'google-chrome-stable', 'microsoft-edge', 'chromium-browser']
  return search(env.PATH?.split(':') ?? [], names)
}
