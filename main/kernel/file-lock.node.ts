/**
 * A lock on a file, for the moments that one change takes. Each contender writes a claim beside the file and then looks
 * for others, so two can never both win, and a killed holder's claim is simply removed. The earliest contender keeps its
 * claim while later ones withdraw, so none starves.
 */
import { randomBytes } from 'node:crypto'
import { closeSync, existsSync, readdirSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { removePathSync } from './busy-files.node.ts'
import { isLive, openClaimFile, type OpenClaim } from './claim-file.node.ts'

const pollMs = 2
/** A claim this old is from a suspended process or a terminated thread, or its process ID has been reused. */
const expiryMs = 10_000

export interface FileLock {
  /** False once another process has removed the claim as expired. */
  isHeld(): boolean
  release(): void
}

/** Blocks until the lock is free. */
export function lockFile(path: string): FileLock {
  const arrivedAt = Date.now()
  for (;;) {
    const prefix = `${path}.lock-${arrivedAt}-${Date.now()}-${randomBytes(6).toString('hex')}`
    const claim = openClaimFile(prefix)
    const name = basename(claim.path)
    const rivals = (): string[] => liveClaims(path, name)
    const hasEarlier = (names: readonly string[]): boolean => names.some((rival) => rival < name)
    try {
      let others = rivals()
      for (; others.length > 0 && !hasEarlier(others); others = rivals()) pause()
      if (others.length === 0) return { isHeld: () => existsSync(claim.path), release: () => withdraw(claim) }
    } catch (error) {
      withdraw(claim)
      throw error
    }
    withdraw(claim)
    while (hasEarlier(rivals())) pause()
  }
}

/** Removes the others. */
function liveClaims(path: string, except: string): string[] {
  const [folder, file] = [dirname(path), basename(path)]
  return readdirSync(folder).filter((name) => {
    const match = name.startsWith(file) && /^\.lock-\d+-(\d+)-\w+\.([1-9]\d*)\.(\w+)$/.exec(name.slice(file.length))
    if (!match || name === except) return false
    const [, claimedAt, pid, startTime] = match
    const claim = join(folder, name)
    if (Math.abs(Date.now() - Number(claimedAt)) < expiryMs && isLive(Number(pid), startTime!, claim)) return true
    removePathSync(claim)
    return false
  })
}

function withdraw({ path, file }: OpenClaim): void {
  closeSync(file)
  removePathSync(path)
}

function pause(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pollMs)
}
