/**
 * Starts QuickJS with the hooks that its package leaves out. This file depends on the package's exact version: on the
 * layout of two C structures, and on the names of two imports and of a few private members.
 */
import type { QuickJSContext, QuickJSHandle, QuickJSWASMModule } from 'quickjs-emscripten-core'
import {
  kibShift,
  mallocModule,
  patched,
  reaction,
  thenableJob,
  thresholdOffset,
  trackerModule,
  weightShift,
} from './quickjs-binary.ts'

export interface Memory {
  readonly buffer: ArrayBuffer
  grow(pages: number): number
}
interface Instance {
  readonly exports: {
    readonly table: {
      grow(count: number): number
      get(index: number): unknown
      set(index: number, value: unknown): void
    }
    readonly tracker: unknown
    readonly handlers: unknown
    readonly malloc: unknown
  }
}
type Imports = { readonly a: Record<string, unknown> }

declare const WebAssembly: {
  compile(bytes: Uint8Array): Promise<object>
  instantiate(source: object, imports: Imports): Promise<Instance>
  Instance: new (module: object, imports: Imports) => Instance
}

/** The offsets of `JSRuntime.host_promise_rejection_tracker` and `JSContext.interrupt_counter`. */
const trackerOffset = 160
const counterOffset = 232
const valueBytes = 8

const encoder = new TextEncoder()

async function compile() {
  const [core, { default: variant }] = await Promise.all([
    import('quickjs-emscripten-core'),
    import('@jitl/quickjs-singlefile-mjs-release-sync'),
  ])
  // The package embeds its binary, and shows it only to `WebAssembly.instantiate`. That one call is never answered.
  const binary = await new Promise<Uint8Array>((resolve, reject) => {
    const { instantiate } = WebAssembly
    const wasmMemory = { buffer: new ArrayBuffer(0) }
    WebAssembly.instantiate = (source, imports) => {
      if (imports?.a?.a !== wasmMemory) return instantiate(source, imports)
      WebAssembly.instantiate = instantiate
      resolve(source as Uint8Array)
      return new Promise(() => {})
    }
    core.newQuickJSWASMModuleFromVariant(core.newVariant(variant, { wasmMemory: wasmMemory as never })).catch(reject)
  })
  const [engine, tracker, malloc] = await Promise.all(
    [patched(binary), trackerModule, mallocModule].map((each) => WebAssembly.compile(each)),
  )
  return { core, variant, engine: engine!, tracker: tracker!, malloc: malloc! }
}

let compiled: ReturnType<typeof compile> | undefined

/** One instance of the engine. It runs one context at a time. */
export class QuickJs {
  module!: QuickJSWASMModule
  /** The source of `Date`. */
  now = (): number => 0
  readonly #memory: Memory
  #view: DataView
  #trackerIndex = 0
  /** Takes the index of `js_malloc` in the function table, and returns that of its wrapper. */
  #wrapMalloc = (index: number): number => index
  #onRejection = (_promise: bigint, _reason: bigint, _isHandled: number): void => {}
  #onHandlers: ((count: number, values: number) => number) | undefined

  private constructor(memory: Memory) {
    this.#memory = memory
    this.#view = new DataView(memory.buffer)
  }

  static async start(memory: Memory): Promise<QuickJs> {
    compiled ??= compile()
    compiled.catch(() => (compiled = undefined))
    const { core, variant, engine, tracker, malloc } = await compiled
    const self = new QuickJs(memory)
    const instantiate = async (imports: Imports): Promise<Instance> => {
      // These are the clock and `localtime_r`. QuickJS reads only `tm_gmtoff`, and containers live in UTC.
      imports.a.p = () => self.now()
      imports.a.m = (_time: bigint, parts: number) => self.#data.setInt32(parts + 36, 0, true)
      imports.a.tracker = (_context: number, promise: bigint, reason: bigint, isHandled: number) =>
        self.#onRejection(promise, reason, isHandled)
      imports.a.handlers = (count: number, values: number) => self.#onHandlers?.(count, values) ?? values
      const instance = await WebAssembly.instantiate(engine, imports)
      const { table } = instance.exports
      const hooks = (await WebAssembly.instantiate(tracker, imports)).exports
      self.#trackerIndex = table.grow(1)
      table.set(self.#trackerIndex, hooks.tracker)
      table.set(self.#trackerIndex - 1, hooks.handlers)
      const wrapper = table.grow(1)
      self.#wrapMalloc = (index) => {
        table.set(wrapper, new WebAssembly.Instance(malloc, { a: { malloc: table.get(index), memory } }).exports.malloc)
        return wrapper
      }
      return instance
    }
    self.module = await new Promise((resolve, reject) => {
      const instantiateWasm = (imports: Imports, done: unknown) => instantiate(imports).then(done as never, reject)
      const options = { wasmMemory: memory, emscriptenModule: { instantiateWasm } }
      core.newQuickJSWASMModuleFromVariant(core.newVariant(variant, options as never)).then(resolve, reject)
    })
    // The package's own encodes one character at a time. `size` includes the closing zero.
    const { module: emscripten } = self.module as unknown as { module: { stringToUTF8: unknown } }
    emscripten.stringToUTF8 = (text: string, at: number, size: number): void =>
      self.#data.setUint8(at + encoder.encodeInto(text, new Uint8Array(memory.buffer, at, size - 1)).written, 0)
    return self
  }

  /** Calls `listener(promise, reason, isHandled)` when a promise without a handler is rejected, and when it gets one. */
  trackRejections(context: QuickJSContext, listener: QuickJSHandle): void {
    this.#data.setUint32(pointerOf(context, 'rt') + trackerOffset, this.#trackerIndex, true)
    this.#onRejection = (promise, reason, isHandled) => {
      // A handle points to a value. These two borrow the engine's values for the call.
      const handles = [context.newNumber(0), context.newNumber(0)]
      const point = (...values: bigint[]): void =>
        handles.forEach((handle, index) => this.#data.setBigInt64(handle.value, values[index]!, true))
      point(promise, reason)
      context.callFunction(listener, context.undefined, ...handles, isHandled ? context.true : context.false).dispose()
      point(0n, 0n)
      for (const handle of handles) handle.dispose()
    }
  }

  /**
   * Replaces each function that is to handle a promise's outcome, also for `await`, and each thenable's `then`, with
   * `wrap(function)`. Returns a function that ends this, which must be called before the context is freed.
   */
  wrapHandlers(context: QuickJSContext, wrap: QuickJSHandle): () => void {
    const { module: heap } = this.module as unknown as {
      module: { _malloc(size: number): number; _free(at: number): void }
    }
    // The engine's own array may be a caller's arguments, so it gets a copy.
    const copy = heap._malloc(thenableJob * valueBytes)
    const borrowed = context.newNumber(0)
    /** The engine takes references of its own after the hook has returned. */
    const wrappers: QuickJSHandle[] = []
    const release = (): void => wrappers.splice(0).forEach((each) => each.dispose())
    this.#onHandlers = (count, values) => {
      if (count !== reaction && count !== thenableJob) return values
      release()
      // A reaction has its two handlers. The job has a promise, the thenable and its `then`.
      for (const [index, isHandler] of (count === reaction ? [true, true] : [false, false, true]).entries()) {
        let value = this.#data.getBigInt64(values + index * valueBytes, true)
        if (isHandler) {
          this.#data.setBigInt64(borrowed.value, value, true)
          const result = context.callFunction(wrap, context.undefined, borrowed)
          this.#data.setBigInt64(borrowed.value, 0n, true)
          wrappers.push(result.error ?? result.value)
          // The call fails when the script is being interrupted.
          if (!result.error) value = this.#data.getBigInt64(result.value.value, true)
        }
        this.#data.setBigInt64(copy + index * valueBytes, value, true)
      }
      return copy
    }
    return () => {
      this.#onHandlers = undefined
      release()
      borrowed.dispose()
      heap._free(copy)
    }
  }

  /** Makes the garbage collector count the sizes of allocations. */
  weighAllocations(context: QuickJSContext): void {
    const at = pointerOf(context, 'rt')
    this.#data.setUint32(at, this.#wrapMalloc(this.#data.getUint32(at, true)), true)
  }

  /** Copies bytes into the engine. The package allocates them past the collector, so they are counted here. */
  newArrayBuffer(context: QuickJSContext, buffer: ArrayBuffer): QuickJSHandle {
    const at = pointerOf(context, 'rt') + thresholdOffset
    const weight = (buffer.byteLength >> kibShift) << weightShift
    this.#data.setUint32(at, Math.max(0, this.#data.getUint32(at, true) - weight), true)
    return context.newArrayBuffer(buffer)
  }

  /** Makes the next step call the interrupt handler, which otherwise runs every 10,000 steps. */
  interruptSoon(context: QuickJSContext): void {
    this.#data.setInt32(pointerOf(context, 'ctx') + counterOffset, 0, true)
  }

  /** Runs the promise jobs. The package's own method makes a stray context if the memory grows meanwhile. */
  runJobs(context: QuickJSContext): void {
    const [ffi, runtime] = [this.module.getFFI(), pointerOf(context, 'rt') as never]
    if (!ffi.QTS_IsJobPending(runtime)) return
    const unread = context.newNumber(0)
    ffi.QTS_FreeValuePointerRuntime(runtime, ffi.QTS_ExecutePendingJob(runtime, -1, unread.value as never))
    unread.dispose()
  }

  get #data(): DataView {
    const { buffer } = this.#memory
    return this.#view.buffer === buffer ? this.#view : (this.#view = new DataView(buffer))
  }
}

const pointerOf = (context: QuickJSContext, name: 'rt' | 'ctx'): number =>
  (context as unknown as Record<typeof name, { readonly value: number }>)[name].value
