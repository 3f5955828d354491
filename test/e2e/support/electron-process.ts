import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import type * as Electron from 'electron'
import { chromium, type Browser } from 'playwright-core'
import { WebSocket } from 'ws'
import { findElectron } from '../../../main/desktop/find-electron.mjs'
import { until } from '../../support/until.ts'
import { root } from './lab-process.ts'

export const electron: { readonly path: string; readonly switches: readonly string[] } | undefined = findElectron(root)

/** The command that runs a folder or script in Electron. */
export function electronCommand(entry = root): string[] {
  if (!electron) throw new Error('No Electron found: run .ci/electron, or set ELECTRON')
  return [electron.path, ...electron.switches, entry]
}

/** Runs in the main process, so it can use nothing from the test but its argument. Both ends go through JSON. */
export type MainFunction<Argument, Result> = (electron: typeof Electron, argument: Argument) => Result

interface Evaluation {
  readonly result: { readonly value?: unknown }
  readonly exceptionDetails?: { readonly exception?: { readonly description?: string } }
}

/** What Chromium, GTK and the debuggers print on their own. */
const runtimeLine =
  /^(\[\d+:\d+\/[\d.]+:|\(\S+:\d+\): |DevTools listening|Debugger |For help, see|Waiting for the debugger|Fontconfig |$).*\n?/gm

export const withoutRuntimeLines = (text: string): string => text.replace(runtimeLine, '')

/** A running Electron, with debuggers on its pages and its main process. */
export class ElectronProcess {
  readonly child: ChildProcess
  /** Resolves with the exit code. */
  readonly exited: Promise<number | null>
  #output = ''

  constructor([program, ...args]: readonly string[], cwd: string, env: NodeJS.ProcessEnv) {
    this.child = spawn(program!, [...args, '--inspect=0', '--remote-debugging-port=0'], {
      cwd,
      env: { ...env, ELECTRON_RUN_AS_NODE: undefined },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    for (const stream of [this.child.stdout!, this.child.stderr!])
      stream.on('data', (chunk: Buffer) => (this.#output += chunk.toString()))
    this.exited = once(this.child, 'exit').then(([code]) => code as number | null)
  }

  get isRunning(): boolean {
    return this.child.exitCode === null && this.child.signalCode === null
  }

  /** What the app itself has printed. */
  output(): string {
    return withoutRuntimeLines(this.#output)
  }

  /** Waits for something that only a running process can bring about. */
  async waitFor<T>(what: string, find: () => T | undefined | Promise<T | undefined>): Promise<T> {
    let found: T | undefined
    const failure = (): string => `Waiting for ${what}. Electron printed:\n${this.#output}\n`
    await until(failure, 90_000, async () => {
      found = await find()
      if (found === undefined && !this.isRunning) throw new Error(`${failure()}It has exited.`)
      return found !== undefined
    })
    return found!
  }

  /** Playwright's defaults would take over downloads, the focus and the colour scheme. */
  async attach({ noDefaults } = { noDefaults: true }): Promise<Browser> {
    return chromium.connectOverCDP(await this.#address('DevTools'), { noDefaults, timeout: 90_000 })
  }

  /** Connects for each call, because Node does not exit while a debugger is attached. */
  async evaluate<Result, Argument = undefined>(
    code: MainFunction<Argument, Result>,
    argument?: Argument,
  ): Promise<Awaited<Result>> {
    const socket = new WebSocket(await this.#address('Debugger'))
    try {
      await once(socket, 'open')
      // The inspector interrupts running code, so the call waits for a turn of the event loop.
      const expression = `((electron) => globalThis.evaluation = new Promise(setImmediate).then(() =>
        (${String(code)})(electron, ${JSON.stringify(argument)})))(require('electron'))`
      const params = { expression, includeCommandLineAPI: true, awaitPromise: true, returnByValue: true }
      socket.send(JSON.stringify({ id: 1, method: 'Runtime.evaluate', params }))
      const [message] = (await Promise.race([once(socket, 'message'), once(socket, 'close')])) as [unknown]
      if (!Buffer.isBuffer(message)) throw new Error('Electron exited before it answered')
      const { result, error } = JSON.parse(message.toString()) as { result: Evaluation; error?: { message: string } }
      if (error ?? result.exceptionDetails)
        throw new Error(`In the main process: ${error?.message ?? result.exceptionDetails?.exception?.description}`)
      return result.result.value as Awaited<Result>
    } finally {
      socket.terminate()
    }
  }

  /** Sends SIGTERM, and SIGKILL if that has not ended it in time. Resolves with the exit code. */
  async stop(): Promise<number | null> {
    this.child.kill()
    const timer = setTimeout(() => this.child.kill('SIGKILL'), 45_000)
    return this.exited.finally(() => clearTimeout(timer))
  }

  #address(server: 'DevTools' | 'Debugger'): Promise<string> {
    const line = new RegExp(String.raw`${server} listening on (ws:\S+)\s`)
    return this.waitFor(`the address of ${server}`, () => line.exec(this.#output)?.[1])
  }
}
