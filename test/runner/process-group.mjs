import { spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { constants, getPriority, setPriority } from 'node:os'

const hasGroups = process.platform !== 'win32'

/**
 * Starts a command whose workers, labs and displays end with it, or with this process.
 *
 * @param {readonly string[]} command
 * @param {import('node:child_process').SpawnOptions} options
 * @returns {import('node:child_process').ChildProcess}
 */
export function spawnGroup([program, ...args], options) {
  const child = spawn(program, args, { ...options, detached: hasGroups })
  const endGroup = () => {
    process.off('exit', endGroup)
    try {
      if (hasGroups && child.pid) process.kill(-child.pid, 'SIGKILL')
    } catch {
      // Nothing was left of it.
    }
  }
  process.on('exit', endGroup)
  return child.on('exit', endGroup)
}

/** @type {(pid: number, niceness: number) => void} */
export function lowerPriority(pid, niceness) {
  const priority = Math.min(getPriority() + niceness, constants.priority.PRIORITY_LOW)
  setPriority(pid, priority)
  try {
    // Linux may share the processor among sessions first, and a detached command has its own.
    writeFileSync(`/proc/${pid}/autogroup`, String(priority))
  } catch {
    // This system does not.
  }
}
