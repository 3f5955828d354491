/** Files on the user's computer that several processes change, such as the settings. Readers need no lock. */
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { removePathSync } from './busy-files.node.ts'
import { lockFile } from './file-lock.node.ts'
import { followLinks, replaceFile, temporarySuffix } from './replace-file.node.ts'

export interface LockedFile {
  /** Undefined if there is no file yet. */
  readonly bytes: Buffer | undefined
  /** Copies the content to `NAME.damaged-TIME`, and returns that path. The file stays until it is replaced. */
  readonly setAside: () => string
}

/**
 * Reads, changes and replaces a file under a lock. `change` returns the new text, or undefined to leave the file, and
 * runs again if the lock was lost. Only the user can read the result. A symbolic link stays a link.
 */
export function updateSharedFile(path: string, change: (file: LockedFile) => string | undefined): void {
  const target = followLinks(path)
  mkdirSync(dirname(target), { recursive: true, mode: 0o700 })
  for (;;) {
    const lock = lockFile(target)
    const check = (): void => {
      if (!lock.isHeld()) throw new Error(`the lock on ${path} expired`)
    }
    try {
      const bytes = readSharedFile(path)
      const text = change({ bytes, setAside: () => setAside(path, bytes ?? '') })
      if (text === undefined) return
      removeTemporaryFiles(target)
      return replaceFile(target, text, { flush: true, check })
    } catch (error) {
      if (lock.isHeld()) throw error
    } finally {
      lock.release()
    }
  }
}

/** Undefined if there is no such file. Any other error names the file. */
export function readSharedFile(path: string): Buffer | undefined {
  try {
    return readFileSync(path)
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException
    if (code === 'ENOENT') return undefined
    throw new Error(`${path} cannot be read (${message.split(',')[0]})`, { cause })
  }
}

function setAside(path: string, content: string | Uint8Array): string {
  let time = Date.now()
  while (existsSync(`${path}.damaged-${time}`)) time++
  replaceFile(`${path}.damaged-${time}`, content, { flush: true })
  return `${path}.damaged-${time}`
}

/** Those of writers that were killed. */
function removeTemporaryFiles(path: string): void {
  const [folder, file] = [dirname(path), basename(path)]
  for (const name of readdirSync(folder))
    if (name.startsWith(file) && temporarySuffix.test(name.slice(file.length))) removePathSync(join(folder, name))
}
