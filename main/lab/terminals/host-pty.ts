import { existsSync, mkdirSync } from 'node:fs'
import { BridgeError } from '../../../preload/contract/bridge.ts'
import { closingDescriptors } from '../host/close-descriptors.ts'
import { userEnvironment } from '../host/user-environment.ts'
import type { Backend, BackendListener, TerminalSize } from './backend.ts'
import { hostShell, type TerminalPlace } from './host-shell.ts'
import { unixControls, windowsControls } from './pty-controls.ts'

/** On Windows node-pty takes up to 5 s to list the console's processes, and then drains their output for 1 s. */
const hangUpGraceMs = process.platform === 'win32' ? 10_000 : 1_000

/** Starts the user's shell. node-pty is native and loads only here, so simulated tabs work without it. */
export async function openHostPty(
  place: TerminalPlace,
  size: TerminalSize,
  listener: BackendListener,
): Promise<Backend> {
  const { spawn } = await import('node-pty').catch((error: Error) => {
    const message = `node-pty could not be loaded: ${error.message.split('\n')[0]}`
    throw new BridgeError({ code: 'unavailable', message })
  })
  const system = { platform: process.platform, variables: userEnvironment(), exists: existsSync }
  const { file, args, environment } = hostShell(place, system)
  mkdirSync(place.workspace, { recursive: true })
  const pty = spawn(...closingDescriptors(file, args, environment), {
    name: 'xterm-256color',
    cols: size.columns,
    rows: size.rows,
    cwd: place.workspace,
    env: environment,
  })
  const controls = process.platform === 'win32' ? windowsControls(pty) : unixControls(pty)
  pty.onData((data) => listener.onData(data))
  pty.onExit(({ exitCode, signal }) => listener.onExit(signal ? 128 + signal : exitCode))
  const exitsOn = (signal?: string): Promise<boolean> =>
    new Promise((resolve) => {
      const timer = setTimeout(resolve, hangUpGraceMs, false)
      pty.onExit(() => {
        clearTimeout(timer)
        resolve(true)
      })
      pty.kill(signal)
    })
  const hangUp = async (): Promise<void> => {
    pty.resume()
    // Windows has no signals: its first kill is final.
    if (!(await exitsOn()) && process.platform !== 'win32') await exitsOn('SIGKILL')
  }
  let closing: Promise<void> | undefined
  return {
    get hostPid() {
      return pty.pid
    },
    ...controls,
    setPaused: (paused) => (paused && !closing ? pty.pause() : pty.resume()),
    close: () => (closing ??= hangUp()),
  }
}
