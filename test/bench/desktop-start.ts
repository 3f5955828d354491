/** Times a launch of the desktop app. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { pathToFileURL } from 'node:url'
import { electronCommand } from '../e2e/support/electron-process.ts'
import type { XDisplay } from '../e2e/support/x-display.ts'

export interface DesktopStart {
  readonly checkout: string
  readonly flags: readonly string[]
  /** What the window shows, beside a terminal, when the start is over. */
  readonly text: string
  readonly home: string
  readonly cache: string
  /** Runs before the app is ended. */
  readonly afterwards?: (pid: number) => Promise<void>
}

/** In ms. */
export async function timeDesktopStart(display: XDisplay, start: DesktopStart): Promise<number> {
  const [program, ...args] = electronCommand(resolve('test/bench/desktop-probe.mjs'))
  const env = {
    ...display.environment,
    PATH: process.env.PATH,
    HOME: start.home,
    ORRERY_CACHE: start.cache,
    PROBE_APP: pathToFileURL(resolve(join(start.checkout, 'out/main/index.js'))).href,
    PROBE_TEXT: start.text,
  }
  const launchedAt = performance.now()
  const app = spawn(program!, [...args, ...start.flags], { env, stdio: ['ignore', 'pipe', 'ignore'] })
  const limit = setTimeout(() => app.kill(), 90_000)
  const exited = once(app, 'exit')
  try {
    for await (const line of createInterface(app.stdout)) {
      if (line !== 'usable') continue
      const usableMs = performance.now() - launchedAt
      clearTimeout(limit)
      await start.afterwards?.(app.pid!)
      return usableMs
    }
    throw new Error(`the window of ${start.checkout} did not show "${start.text}"`)
  } finally {
    clearTimeout(limit)
    app.kill()
    await exited
  }
}
