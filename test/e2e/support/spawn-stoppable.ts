import { spawn, type ChildProcessByStdio } from 'node:child_process'
import type { Readable, Writable } from 'node:stream'
import { has } from '../../support/host.ts'

const withSigterm = `process.execArgv = []
process.stdin.on('end', () => process.emit('SIGTERM')).resume().unref()
import(require('node:url').pathToFileURL(process.argv[1]))`

/**
 * Starts a Node program whose handler of SIGTERM runs on every system. On Windows, `kill` would end it at once, so the
 * end of its input stands in for the signal.
 */
export function spawnStoppable(
  args: readonly string[],
  env: NodeJS.ProcessEnv,
): ChildProcessByStdio<Writable | null, Readable, Readable> {
  if (has('posix')) return spawn(process.execPath, args, { env, stdio: ['ignore', 'pipe', 'pipe'] })
  const child = spawn(process.execPath, ['-e', withSigterm, ...args], { env })
  const kill = child.kill.bind(child)
  child.kill = (signal = 'SIGTERM') => {
    if (signal !== 'SIGTERM' || child.exitCode !== null) return kill(signal)
    child.stdin.end()
    return Object.assign(child, { killed: true }).killed
  }
  return child
}
