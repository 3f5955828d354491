/** A claim is an empty file whose name identifies a process, so that others can tell when that process has ended. */
import { closeSync, constants, openSync, readFileSync, statSync } from 'node:fs'
import { uptime } from 'node:os'

/** Allows for clock adjustments when the boot time is derived from the uptime. */
const bootToleranceMs = 60_000
/** libuv's UV_FS_O_EXLOCK: on Windows, the file cannot be opened again until it is closed. */
const denySharing = 0x1000_0000
/** Replaces the start time on Windows, where Fast Startup keeps the uptime across a shutdown. */
const heldOpen = 'held'

export interface OpenClaim {
  readonly path: string
  readonly file: number
}

/** Creates `PREFIX.PID.START_TIME` for this process, and leaves it open. */
export function openClaimFile(prefix: string): OpenClaim {
  const isWindows = process.platform === 'win32'
  const path = `${prefix}.${process.pid}.${isWindows ? heldOpen : (startTimeOf(process.pid) ?? 'unknown')}`
  return { path, file: openSync(path, constants.O_CREAT | constants.O_WRONLY | (isWindows ? denySharing : 0)) }
}

export function isLive(pid: number, startTime: string, path: string): boolean {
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
