import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { rmSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { fileErrorReason } from '../lab/errors/file-error.ts'

/** Long enough for a browser that must start first, or for the user to choose one. */
const redirectLifetimeMs = 120_000

function hasBrowser(): boolean {
  return process.platform !== 'linux' || Boolean(process.env.DISPLAY || process.env.WAYLAND_DISPLAY)
}

/** Opens a URL or a file in the user's browser, if there is one. Other users of the computer can see `page`. */
export function openBrowser(page: string): void {
  if (!hasBrowser()) return
  // Not `cmd /c start`, which would run whatever follows an & in the URL.
  const [command, args] =
    process.platform === 'win32'
      ? ['rundll32', ['url.dll,FileProtocolHandler', page]]
      : [process.platform === 'darwin' ? 'open' : 'xdg-open', [page]]
  const child = spawn(command as string, args as string[], { stdio: 'ignore', detached: true })
  child.on('error', () => {})
  child.unref()
}

/**
 * Opens a URL that holds a secret. Every user can read a command line, so the browser gets the path of a private file
 * that redirects to the URL. Returns a function that removes the file early.
 */
export function openPrivately(url: string): () => void {
  if (!hasBrowser()) return () => {}
  // A browser in a snap has a /tmp of its own, and cannot read the home folder's hidden entries.
  const path = join(homedir(), `orrery-window-${randomUUID()}.html`)
  const link = url.replace(/[&"<]/g, (character) => `&#${character.charCodeAt(0)};`)
  const page = `<!doctype html>
<meta charset="utf-8">
<meta http-equiv="refresh" content="0; url=${link}">
<title>Orrery</title>
<a href="${link}">Open Orrery's window</a>
`
  try {
    writeFileSync(path, page, { flag: 'wx', mode: 0o600 })
  } catch (error) {
    process.stderr.write(
      `orrery: open the window's address yourself; cannot write ${path}: ${fileErrorReason(error)}\n`,
    )
    return () => {}
  }
  const remove = (): void => {
    clearTimeout(timer)
    process.off('exit', remove)
    rmSync(path, { force: true })
  }
  const timer = setTimeout(remove, redirectLifetimeMs).unref()
  process.on('exit', remove)
  openBrowser(path)
  return remove
}
