import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** As in Chromium, a second instance notifies the first, and the lock of a dead process is taken over. */
export function takeSingleInstanceLock(userData: string, onSecondInstance: () => void): boolean {
  const lock = join(userData, 'SingletonLock')
  if (existsSync(lock) && notify(Number(readFileSync(lock, 'utf8')))) return false
  process.on('SIGUSR2', onSecondInstance)
  writeFileSync(lock, String(process.pid))
  process.on('exit', () => rmSync(lock, { force: true }))
  return true
}

function notify(pid: number): boolean {
  try {
    return pid > 0 && process.kill(pid, 'SIGUSR2')
  } catch {
    return false
  }
}
