import type { QuickJSContext, QuickJSHandle } from 'quickjs-emscripten-core'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { memoryRefusal } from '../../lib/engine-memory.ts'
import { libraryCalls } from './library.ts'
import { QuickJs } from './quickjs.ts'
import { textCalls } from './text-calls.ts'
import { Code, pack, type HostCalls } from './values.ts'

export type { HostCalls }

/** Simulated CPU time per tick. A tick is one call of QuickJS's interrupt handler, every 10,000 steps. */
const tickMs = 0.12
/** A script that runs for this many ticks without yielding is treated as an infinite loop. */
export const ticksMax = 4_000
const tickHostMs = 0.3
/** A host call costs `callTicks`, plus the same again for every `callBytes` of its arguments and result. */
export const callTicks = 0.025
const callBytes = 4_000
/** Reading the clock costs more than it really does, so that a loop which waits for a time needs few steps. */
const clockReadMs = 0.01
/** Compiling takes no steps, and is charged by the size of the source. */
const compileBytesPerMs = 12_000
/** Built-ins such as `repeat` run without ticks, so a turn also has a limit on the host's CPU time. */
export const turnHostMs = 3_000
const startHostMs = 30
const pageBytes = 65_536
const initialPages = 256
export const memoryBytesMax = 128 * 1_048_576
const stackBytesMax = 512 * 1024

/** The result of a turn: one synchronous run of script code. */
export type Turn =
  | { readonly type: 'done'; readonly value: unknown }
  | { readonly type: 'thrown'; readonly text: string }
  /** The script exceeded the compute limit. */
  | { readonly type: 'endless' }

export const endlessMessage = 'script exceeded the simulation limit for computing without returning to the event loop'

/** A function that the library gave to a host call. It keeps the process alive until it is closed. */
export interface Callback<Values extends readonly unknown[] = []> {
  call(...values: Values): void
  last(...values: Values): void
  close(): void
}

/** Finds and reads what `import` asks for. */
export interface Imports {
  resolve(specifier: string, from: string): string
  source(name: string, exportsOf: (builtIn: string) => readonly string[]): string
}

export interface SandboxOptions {
  readonly calls: HostCalls & { readonly now: () => number }
  readonly imports: Imports
  /** Whether the clock shows the CPU time that the current turn has used. Otherwise it stands still during a turn. */
  readonly hasRunningClock?: boolean
  readonly callback?: (id: number) => Callback<unknown[]>
  /** The source of a function that gets `host`, the value formatter and the entry points, and may add to those. */
  readonly addition?: string
}

declare const WebAssembly: {
  Memory: new (pages: { initial: number; maximum: number }) => {
    readonly buffer: ArrayBuffer
    grow(pages: number): number
  }
}

export interface Engine {
  readonly quickJs: QuickJs
  readonly process: ProcessContext
}

/** Each process has its own instance of QuickJS, whose memory is charged to it and freed with it. */
export async function loadEngine(process: ProcessContext, startMs: number): Promise<Engine> {
  await process.work(0, startHostMs)
  const loading = instantiate(process)
  const outcome = loading.catch((error: unknown) => error)
  // Pause virtual time while the engine loads, so that the run does not depend on the host's speed.
  process.stack.network.kernel.hold(outcome)
  await process.sleep(startMs)
  const refusal = memoryRefusal(process, await outcome)
  if (refusal) throw refusal
  return { quickJs: await loading, process }
}

async function instantiate(process: ProcessContext): Promise<QuickJs> {
  process.scope.onClose(await process.stack.network.kernel.reserveMemory())
  const memory = new WebAssembly.Memory({ initial: initialPages, maximum: memoryBytesMax / pageBytes })
  const grow = memory.grow.bind(memory)
  memory.grow = (pages) => {
    if (memory.buffer.byteLength + pages * pageBytes > memoryBytesMax)
      process.outOfMemory(`a JavaScript heap is limited to ${memoryBytesMax / 1_048_576} MiB`)
    process.growHeap(pages * pageBytes)
    if (process.ended) throw new RangeError('out of memory')
    return grow(pages)
  }
  return QuickJs.start(memory)
}

type Result = ReturnType<QuickJSContext['callFunction']>

/**
 * An isolated JavaScript context. Time, randomness and I/O are available only through `calls`. Code runs in turns, and
 * the process waits between them.
 */
export class Sandbox {
  readonly #quickJs: QuickJs
  readonly #process: ProcessContext
  readonly #context: QuickJSContext
  readonly #options: SandboxOptions
  readonly #calls: ReadonlyMap<string, HostCalls[string]>
  /** The functions that `lib/internal/host.cjs` gives to the host. */
  readonly #bridge: Readonly<Record<'enter' | 'errorOf' | 'onRejection' | 'wrapHandler', QuickJSHandle>>
  #unresolved: unknown
  #stopWrapping: (() => void) | undefined
  #ticks = 0
  #compiledBytes = 0
  #clockReads = 0
  #latestTime = 0
  #stopped = false
  #isInside = false
  #expired = (): boolean => false
  /** Set when a turn was aborted inside QuickJS. The engine cannot be used after that. */
  #broken: Turn | undefined

  constructor({ quickJs, process }: Engine, options: SandboxOptions) {
    this.#quickJs = quickJs
    this.#process = process
    this.#options = options
    const now = options.hasRunningClock ? () => this.#now() : options.calls.now
    const runJobs = (): void => quickJs.runJobs(context)
    const wrapHandlers = (): void =>
      void (this.#stopWrapping ??= quickJs.wrapHandlers(context, this.#bridge.wrapHandler))
    this.#calls = new Map(
      Object.entries({ ...libraryCalls, ...textCalls, ...options.calls, now, runJobs, wrapHandlers }),
    )
    quickJs.now = now
    const runtime = quickJs.module.newRuntime()
    runtime.setMaxStackSize(process.stack.network.kernel.engineStackBytes ?? stackBytesMax)
    runtime.setInterruptHandler(() => this.#tick(1))
    runtime.setModuleLoader(
      (name) => this.#sourceOf(name),
      (from, specifier) => this.#resolve(specifier, from),
    )
    const context = (this.#context = runtime.newContext())
    quickJs.weighAllocations(context)
    const native = context.newFunction('native', (call, ...buffers) => this.#answer(call, buffers))
    const start = context.unwrapResult(this.#evaluate(libraryCalls.builtIn('internal/host')))
    const module = context.newObject()
    context.unwrapResult(context.callFunction(start, module, module, context.undefined, module, native)).dispose()
    const exported = context.getProp(module, 'exports')
    const take = (name: string): QuickJSHandle => context.getProp(exported, name)
    this.#bridge = {
      enter: take('enter'),
      errorOf: take('errorOf'),
      onRejection: take('onRejection'),
      wrapHandler: take('wrapHandler'),
    }
    for (const handle of [native, start, module, exported]) handle.dispose()
    quickJs.trackRejections(context, this.#bridge.onRejection)
    if (options.addition !== undefined) this.#call('extend', [options.addition])
    this.#compiledBytes = 0
  }

  /** Returns the simulated CPU time used since the last call, and resets the counter. */
  takeCpuMs(): number {
    const compileMs = this.#compiledBytes / compileBytesPerMs
    const spent = this.#runMs() + compileMs
    this.#process.charge(0, (this.#ticks + 1) * tickHostMs + compileMs)
    this.#ticks = this.#compiledBytes = this.#clockReads = 0
    return spent
  }

  /** Calls one of the entry points of `lib/internal/main.cjs`, as one turn. */
  enter(name: string, ...values: unknown[]): Turn {
    if (this.#broken) return this.#broken
    const { kernel } = this.#process.stack.network
    const elapsedMs = kernel.stopwatch()
    this.#isInside = true
    try {
      const turn = kernel.watchdog(turnHostMs, (expired) => {
        this.#expired = expired
        return this.#call(name, values)
      })
      const wallMs = kernel.readings.take('the duration of a JavaScript program', elapsedMs)
      this.#process.chargeMeasured(Math.min(wallMs, turnHostMs))
      if (!turn) this.#broken = { type: 'endless' }
      else if (this.#stopped) return { type: 'done', value: undefined }
      else if (this.#ticks <= ticksMax) return turn
      this.#ticks = ticksMax + 1
      return { type: 'endless' }
    } catch (error) {
      // The host's stack overflowed inside the engine, or the engine trapped.
      return (this.#broken = { type: 'thrown', text: String(error) })
    } finally {
      this.#isInside = false
    }
  }

  /** Stops the script at its next step. It cannot catch that. */
  stop(): void {
    this.#stopped = true
    this.#quickJs.interruptSoon(this.#context)
  }

  /** Frees the context, so that its engine can run another. */
  dispose(): void {
    this.#stopped = true
    if (this.#isInside || this.#broken || this.#process.ended) return
    this.#stopWrapping?.()
    for (const handle of Object.values(this.#bridge)) handle.dispose()
    this.#context.dispose()
    this.#context.runtime.dispose()
  }

  #runMs(): number {
    return this.#ticks * tickMs + this.#clockReads * clockReadMs
  }

  /** A short turn is paid for later, so the lab's clock can be behind a time that the script has seen. */
  #now(): number {
    this.#clockReads++
    return (this.#latestTime = Math.max(this.#latestTime, this.#options.calls.now() + this.#runMs()))
  }

  /** Adds ticks to the current turn. Returns whether the turn must end. */
  #tick(ticks: number): boolean {
    const isOver = this.#stopped || this.#process.ended || this.#ticks > ticksMax
    if (!isOver) this.#ticks = this.#expired() ? ticksMax + 1 : this.#ticks + ticks
    if (!isOver && this.#ticks <= ticksMax) return false
    // An async function turns the interrupt into a rejection, so its handlers must be interrupted too.
    this.#quickJs.interruptSoon(this.#context)
    return true
  }

  #call(name: string, values: readonly unknown[]): Turn {
    const context = this.#context
    const result = this.#invoke('enter', [name, values])
    if (!result.error) return JSON.parse(result.value.consume((text) => context.getString(text))) as Turn
    result.dispose()
    return { type: 'thrown', text: 'InternalError: the script could not go on' }
  }

  #invoke(name: 'enter' | 'errorOf', values: readonly unknown[]): Result {
    const context = this.#context
    return this.#send(values).consume((given) => context.callFunction(this.#bridge[name], context.undefined, given))
  }

  #exportsOf(builtIn: string): string[] {
    const turn = this.#call('exportsOf', [builtIn])
    return turn.type === 'done' ? (turn.value as string[]) : []
  }

  /** The package loses an error from here, so the name is empty, and loading it throws the error. */
  #resolve(specifier: string, from: string): string {
    try {
      return this.#options.imports.resolve(specifier, from)
    } catch (error) {
      this.#unresolved = error
      return ''
    }
  }

  #sourceOf(name: string): string | { error: QuickJSHandle } {
    try {
      if (name === '') throw this.#unresolved
      const text = this.#options.imports.source(name, (builtIn) => this.#exportsOf(builtIn))
      this.#compiledBytes += text.length
      return text
    } catch (error) {
      return { error: this.#errorOf(error) }
    }
  }

  #evaluate({ source, file, type }: Code): Result {
    // Node has its library compiled already.
    if (!file.startsWith('node:')) this.#compiledBytes += source.length
    return this.#context.evalCode(source, file, { type })
  }

  #answer(call: QuickJSHandle, buffers: readonly QuickJSHandle[]): QuickJSHandle | Result | { error: QuickJSHandle } {
    const context = this.#context
    const text = context.getString(call)
    // Reject host calls once the script is over its limit, so that the watchdog never interrupts a side effect.
    if (this.#tick(callTicks * (1 + text.length / callBytes))) return { error: context.null }
    const [name, given, places] = JSON.parse(text) as [string, unknown[], [at: number, callback: number][]]
    const values = given.map((value) => value ?? undefined)
    let taken = 0
    for (const [at, id] of places) values[at] = id ? this.#options.callback?.(id) : this.#bytesOf(buffers[taken++]!)
    try {
      const value = (this.#calls.get(name) as (...values: unknown[]) => unknown)(...values)
      if (value instanceof Code) return this.#evaluate(value)
      if (value === undefined) return context.undefined
      // Long text crosses faster without JSON, unless it has what a C string cannot hold.
      if (typeof value !== 'string' || /[\0\p{Cs}]/u.test(value)) return this.#send([value])
      this.#ticks += (callTicks * value.length) / callBytes
      return context.newString(`=${value}`)
    } catch (error) {
      return { error: this.#errorOf(error) }
    }
  }

  #bytesOf(buffer: QuickJSHandle): Uint8Array {
    const bytes = this.#context.getArrayBuffer(buffer).consume((view) => view.value.slice())
    this.#ticks += (callTicks * bytes.length) / callBytes
    return bytes
  }

  #errorOf(error: unknown): QuickJSHandle {
    const { name, message } = error as Error
    const made = this.#invoke('errorOf', [name, message, { ...(error as object) }])
    return made.error ?? made.value
  }

  /** Makes what `unpack` in `lib/internal/host.cjs` reads. */
  #send(values: readonly unknown[]): QuickJSHandle {
    const context = this.#context
    const { text, buffers } = pack(values)
    const size = buffers.reduce((sum, { byteLength }) => sum + byteLength, text.length)
    this.#ticks += (callTicks * size) / callBytes
    if (buffers.length === 0) return context.newString(text)
    const all = context.newArray()
    for (const [at, handle] of [
      context.newString(text),
      ...buffers.map((each) => this.#quickJs.newArrayBuffer(context, each)),
    ].entries())
      handle.consume((part) => context.setProp(all, at, part))
    return all
  }
}
