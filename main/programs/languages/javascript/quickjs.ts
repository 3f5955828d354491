/**
 * Starts QuickJS with the hooks that its package leaves out. This file depends on the package's exact version: on the
 * layout of two C structures, and on the names of two imports and of a few private members.
 */
import type { QuickJSContext, QuickJSHandle, QuickJSWASMModule } from 'quickjs-emscripten-core'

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
/** The offsets of `JSRuntime.malloc_state` and `malloc_gc_threshold`. The runtime starts with its `js_malloc`. */
const stateOffset = 16
const thresholdOffset = 108

const encoder = new TextEncoder()
const ascii = (text: string): number[] => [...encoder.encode(text)]
const named = (name: string): number[] => [name.length, ...ascii(name)]
const leb128 = (value: number): number[] => (value < 128 ? [value] : [(value & 127) | 128, ...leb128(value >> 7)])
const section = (id: number, content: readonly number[]): number[] => [id, ...leb128(content.length), ...content]
const [typeSection, importSection, functionSection, tableSection, exportSection, codeSection] = [1, 2, 3, 4, 7, 10]
const [i32, i64, functionType, functionReference] = [0x7f, 0x7e, 0x60, 0x70]

/** A module that exports its import as a `JSHostPromiseRejectionTracker`, since a table takes only typed functions. */
const trackerModule = Uint8Array.from([
  ...ascii('\0asm\x01\0\0\0'),
  ...section(typeSection, [1, functionType, 5, i32, i64, i64, i32, i32, 0]),
  ...section(importSection, [1, ...named('a'), ...named('tracker'), 0, 0]),
  ...section(exportSection, [1, ...named('tracker'), 0, 0]),
])

/**
 * This build counts allocations but not their sizes, so large garbage in cycles would fill the memory before it was
 * collected. Each KiB therefore lowers the collector's threshold by 32, as much as four allocations would.
 */
const [kibShift, weightShift] = [10, 5]
const [get, tee, constant, load, store, call, select, end] = [0x20, 0x22, 0x41, 0x28, 0x36, 0x10, 0x1b, 0x0b]
const [subtract, shiftLeft, shiftRight, isGreater] = [0x6b, 0x74, 0x76, 0x4a]
const threshold = [2, thresholdOffset - stateOffset]
const mallocBody = [
  [1, 1, i32],
  [get, 0, get, 0, load, ...threshold],
  [get, 1, constant, kibShift, shiftRight, constant, weightShift, shiftLeft, subtract],
  [tee, 2, constant, 0, get, 2, constant, 0, isGreater, select, store, ...threshold],
  [get, 0, get, 1, call, 0, end],
].flat()

/** A module that does so in `js_malloc(state, size)`, and then calls the engine's own. */
const mallocModule = Uint8Array.from([
  ...ascii('\0asm\x01\0\0\0'),
  ...section(typeSection, [1, functionType, 2, i32, i32, 1, i32]),
  ...section(importSection, [2, ...named('a'), ...named('malloc'), 0, 0, ...named('a'), ...named('memory'), 2, 0, 0]),
  ...section(functionSection, [1, 0]),
  ...section(exportSection, [1, ...named('malloc'), 0, 1]),
  ...section(codeSection, [1, mallocBody.length, ...mallocBody]),
])

/**
 * Exports the function table, and lets it grow. Renames the property in which the engine puts an error's frames, so that
 * the library can define `stack` as V8 does.
 */
function patched(binary: Uint8Array): Uint8Array {
  const names = ascii('\0errors\0stack\0')
  const start = binary.findIndex((_, at) => names.every((byte, offset) => binary[at + offset] === byte))
  binary.set(ascii('\0errors\0$site\0'), start)
  let at = 8
  const number = (): number => (binary[at]! < 128 ? binary[at++]! : (binary[at++]! & 127) + 128 * number())
  const head = [...binary.subarray(0, at)]
  for (let id = 0; id !== exportSection;) {
    id = number()
    const end = number() + at
    let content = [...binary.subarray(at, end)]
    if (id === exportSection) content = [...leb128(number() + 1), ...binary.subarray(at, end), ...named('table'), 1, 0]
    if (id === tableSection) {
      at += 3
      content = [1, functionReference, 0, ...leb128(number())]
    }
    head.push(...section(id, content))
    at = end
  }
  const result = new Uint8Array(head.length + binary.length - at)
  result.set(head)
  result.set(binary.subarray(at), head.length)
  return result
}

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
      const instance = await WebAssembly.instantiate(engine, imports)
      const { table } = instance.exports
      self.#trackerIndex = table.grow(1)
      table.set(self.#trackerIndex, (await WebAssembly.instantiate(tracker, imports)).exports.tracker)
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
