import { createHash } from 'node:crypto'
import { closeSync, existsSync, lstatSync, mkdtempSync, readdirSync, readlinkSync } from 'node:fs'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { isBusy, removePathSync } from '../../kernel/busy-files.node.ts'
import { isAbandoned, openClaim } from './lock.ts'

type Prefix = 'orrery-' | 'orrery-transfer-'
const ownName = /^orrery-(?:transfer-)?[A-Za-z0-9]{6}$/

/** This process's folders, with their open claim files. Shared, so that any number of labs need one exit listener. */
const remaining = new Map<string, number | undefined>()

/**
 * A process ID means something only on one computer and in one PID namespace, and containers can share a temporary
 * directory. A claim from elsewhere has another name, and so is never judged.
 */
function claimName(): string {
  if (process.platform !== 'linux') return 'owner'
  const namespace = existsSync('/proc/self/ns/pid') ? readlinkSync('/proc/self/ns/pid') : ''
  return `owner-${createHash('sha256').update(`${hostname()} ${namespace}`).digest('hex').slice(0, 16)}`
}

/** Creates a private folder that is removed when the process exits, or after a kill by `removeAbandonedFolders`. */
export function createTemporaryFolder(prefix: Prefix): string {
  const folder = mkdtempSync(join(tmpdir(), prefix))
  if (remaining.size === 0) process.on('exit', removeRemaining)
  remaining.set(folder, undefined)
  remaining.set(folder, openClaim(folder, claimName()).file)
  return folder
}

/** A folder that is in use is tried again at exit. */
export function removeTemporaryFolder(folder: string): void {
  try {
    removeContents(folder)
    const claim = remaining.get(folder)
    if (claim !== undefined) {
      remaining.set(folder, undefined)
      closeSync(claim)
    }
    removePathSync(folder)
  } catch (error) {
    if (isBusy(error)) return
    throw error
  }
  remaining.delete(folder)
  if (remaining.size === 0) process.off('exit', removeRemaining)
}

/** Removes this user's temporary folders whose process has ended. One without a claim may be anybody's, and stays. */
export function removeAbandonedFolders(directory = tmpdir()): void {
  let names: string[]
  try {
    names = readdirSync(directory).filter((name) => ownName.test(name))
  } catch {
    return
  }
  for (const folder of names.map((name) => join(directory, name))) {
    try {
      const stats = lstatSync(folder)
      const isOurs = stats.isDirectory() && stats.uid === (process.getuid?.() ?? stats.uid)
      if (!isOurs || !isAbandoned(folder, claimName())) continue
      removeContents(folder)
      removePathSync(folder)
    } catch {
      // Another start is removing it, or it is in use and is tried again next time.
    }
  }
}

/** Leaves the claim, so that a removal that is cut short is finished later. */
function removeContents(folder: string): void {
  for (const name of existsSync(folder) ? readdirSync(folder) : [])
    if (name !== 'locks') removePathSync(join(folder, name))
}

function removeRemaining(): void {
  for (const folder of remaining.keys()) removeTemporaryFolder(folder)
}
