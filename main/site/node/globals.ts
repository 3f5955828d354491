import { Buffer } from 'buffer'
import { EventEmitter } from 'events'
import { fetchSiteFile } from '../../../preload/contract/site-files.ts'
import { homeFolder } from '../folders.ts'
import { scope } from '../scope.ts'

/** Node's timer object. The browser's `clearTimeout` converts it to its number. */
class Timer {
  readonly #id: number

  constructor(id: number) {
    this.#id = id
  }

  ref(): this {
    return this
  }

  unref(): this {
    return this
  }

  valueOf(): number {
    return this.#id
  }
}

function withTimerObject(start: (...values: never[]) => unknown): (...values: never[]) => Timer {
  return (...values) => new Timer(start(...values) as number)
}

/** A message, since browsers delay nested timeouts by 4 ms, and throttle them in a hidden tab. */
function immediates(): (run: (...values: unknown[]) => void, ...values: unknown[]) => void {
  const { port1, port2 } = new scope.MessageChannel()
  const queue: (() => void)[] = []
  port1.onmessage = () => queue.shift()?.()
  return (run, ...values) => {
    queue.push(() => run(...values))
    port2.postMessage(null)
  }
}

/** A library such as SQLite fetches its own WebAssembly. */
function waitingForWasm(native: typeof fetch): (url: string | URL, options?: RequestInit) => Promise<Response> {
  return (url, options) => (String(url).endsWith('.wasm') ? fetchSiteFile(url) : native(url, options))
}

function newProcess(): EventEmitter {
  // The locks of an earlier page load then belong to a process that has ended.
  const pid = Date.now()
  const process = Object.assign(new EventEmitter(), {
    pid,
    platform: 'browser',
    arch: '',
    versions: {},
    execArgv: [],
    env: { ORRERY_HOME: homeFolder },
    // eslint-disable-next-line no-console -- A worker has no other error stream.
    stderr: { write: (text: string): void => console.error(text.trimEnd()) },
    cwd: (): string => '/',
    constrainedMemory: (): number => 0,
    nextTick: (run: (...values: unknown[]) => void, ...values: unknown[]): void => queueMicrotask(() => run(...values)),
    kill(target: number): void {
      if (target !== pid) throw Object.assign(new Error('kill ESRCH'), { code: 'ESRCH' })
    },
  })
  for (const type of ['error', 'unhandledrejection'] as const) {
    scope.addEventListener(type, (event) => {
      if (process.emit('uncaughtException', event.error ?? event.reason ?? event.message)) event.preventDefault()
    })
  }
  return process
}

/** Gives a worker the globals of Node that the lab and its threads use. */
export function installGlobals(): void {
  Object.assign(globalThis, {
    Buffer,
    fetch: waitingForWasm(fetch),
    process: newProcess(),
    setImmediate: immediates(),
    setTimeout: withTimerObject(setTimeout),
    setInterval: withTimerObject(setInterval),
  })
}
