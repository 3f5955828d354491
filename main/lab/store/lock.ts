import { closeSync, constants, mkdirSync, openSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { uptime } from 'node:os'
import { join } from 'node:path'
import { LabUsageError } from '../errors/usage-error.ts'

/** Allows for clock adjustments when the boot time is derived from the uptime. */
const bootToleranceMs = 60_000
/** libuv's UV_FS_O_EXLOCK: on Windows, the file cannot be opened again until it is closed. */
const denySharing = 0x1000_0000
/** Replaces the start time on Windows, where Fast Startup keeps the uptime across a shutdown. */
const heldOpen = 'held'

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
export function openClaim(home: string, name: string): { readonly path: string; readonly file: number } {
  const isWindows = process.platform === 'win32'
  const identity = isWindows ? heldOpen : (startTimeOf(process.pid) ?? 'unknown')
  const path = join(home, 'locks', `${name}.${process.pid}.${identity}`)
  mkdirSync(join(home, 'locks'), { recursive: true })
  return { path, file: openSync(path, constants.O_CREAT | constants.O_WRONLY | (isWindows ? denySharing : 0)) }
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

function isLive(pid: number, startTime: string, path: string): boolean {
  try {
    process.kill(pid, 0)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EPERM') return false
  }
  if (startTime === heldOpen) return isHeldOpen(path)
  // Process IDs are reused: compare start times, or at least rule out a claim from before the last boot.
  const actual = startTimeOf(pid)
  if (actual !== undefined) return actual === startTime
  const claimedAt = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0
  return claimedAt > Date.now() - uptime() * 1000 - bootToleranceMs
}

function isHeldOpen(path: string): boolean {
  try {
    closeSync(openSync(path, 'r'))
    return false
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ENOENT'
  }
}

/** Linux only: `starttime` of proc_pid_stat(5). */
function startTimeOf(pid: number): string | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    return fields[0] === 'Z' ? 'exited' : fields[19]
  } catch {
    return undefined
  }
}
