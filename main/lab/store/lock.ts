import { closeSync, mkdirSync, readdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { isLive, openClaimFile, type OpenClaim } from '../../kernel/claim-file.node.ts'
import { LabUsageError } from '../errors/usage-error.ts'

const releases = new Set<() => void>()

interface Claim {
  readonly pid: number
  readonly path: string
  readonly live: boolean
}

/**
 * Takes a lab's exclusive lock and returns its release function. Each process writes its own claim file and then
 * looks for others, so two can never both win, and the claim of a crashed process needs no takeover.
 * Claims are outside the lab's folder, so they also cover creating, renaming and deleting it.
 */
export function lockLab(home: string, name: string): () => void {
  const inUse = ({ pid }: Claim): Error => new LabUsageError(`lab "${name}" is in use by process ${pid}`)
  for (const claim of claimsOn(home, name)) {
    if (claim.live) throw inUse(claim)
    rmSync(claim.path, { force: true })
  }
  const { path, file } = openClaim(home, name)
  const release = (): void => {
    if (!releases.delete(release)) return
    closeSync(file)
    rmSync(path, { force: true })
  }
  releases.add(release)
  const rival = claimsOn(home, name).find((claim) => claim.live && claim.path !== path)
  if (!rival) return release
  release()
  throw inUse(rival)
}

/** Writes this process's claim file, and leaves it open. */
export function openClaim(home: string, name: string): OpenClaim {
  mkdirSync(join(home, 'locks'), { recursive: true })
  return openClaimFile(join(home, 'locks', name))
}

/** Whether there are claims, and all their processes have ended. */
export function isAbandoned(home: string, name: string): boolean {
  const claims = claimsOn(home, name)
  return claims.length > 0 && !claims.some(({ live }) => live)
}

/** For a process that is about to be killed. */
export function releaseAllLocks(): void {
  for (const release of releases) release()
}

/** The ID of the process that holds a lab's lock. */
export function lockHolder(home: string, name: string): number | undefined {
  return claimsOn(home, name).find(({ live }) => live)?.pid
}

function claimsOn(home: string, name: string): Claim[] {
  const folder = join(home, 'locks')
  if (!statSync(folder, { throwIfNoEntry: false })) return []
  return readdirSync(folder).flatMap((file) => {
    const [, lab, pid, startTime] = /^([^.]+)\.([1-9]\d*)\.(\w+)$/.exec(file) ?? []
    const path = join(folder, file)
    return lab === name ? [{ pid: Number(pid), path, live: isLive(Number(pid), startTime!, path) }] : []
  })
}
