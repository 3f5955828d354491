/**
 * The WebAssembly that `quickjs.ts` adds to QuickJS. It depends on the package's exact version: on the layout of a C
 * structure, and on the numbers of two functions.
 */
import { joinBytes } from '../../../kernel/bytes.ts'

/** The offsets of `JSRuntime.malloc_state` and `malloc_gc_threshold`. The runtime starts with its `js_malloc`. */
const stateOffset = 16
export const thresholdOffset = 108

/**
 * The numbers of `perform_promise_then` and `JS_EnqueueJob`, which a stack trace from `js_malloc` shows, and of the type
 * `(i32, i32) -> i32`.
 */
const [promiseThen, enqueueJob, importedFunctions, handlersType] = [324, 335, 19, 3]

const encoder = new TextEncoder()
const ascii = (text: string): number[] => [...encoder.encode(text)]
const named = (name: string): number[] => [name.length, ...ascii(name)]
const leb128 = (value: number): number[] => (value < 128 ? [value] : [(value & 127) | 128, ...leb128(value >> 7)])
const section = (id: number, content: readonly number[]): number[] => [id, ...leb128(content.length), ...content]
const [typeSection, importSection, functionSection, tableSection, exportSection, codeSection] = [1, 2, 3, 4, 7, 10]
const [i32, i64, functionType, functionReference] = [0x7f, 0x7e, 0x60, 0x70]

/**
 * A module that exports its imports, a `JSHostPromiseRejectionTracker` and the hook for handlers, since a table takes
 * only typed functions.
 */
export const trackerModule = Uint8Array.from([
  ...ascii('\0asm\x01\0\0\0'),
  ...section(typeSection, [2, functionType, 5, i32, i64, i64, i32, i32, 0, functionType, 2, i32, i32, 1, i32]),
  ...section(importSection, [2, ...named('a'), ...named('tracker'), 0, 0, ...named('a'), ...named('handlers'), 0, 1]),
  ...section(exportSection, [2, ...named('tracker'), 0, 0, ...named('handlers'), 0, 1]),
])

/**
 * This build counts allocations but not their sizes, so large garbage in cycles would fill the memory before it was
 * collected. Each KiB therefore lowers the collector's threshold by 32, as much as four allocations would.
 */
export const [kibShift, weightShift] = [10, 5]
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
export const mallocModule = Uint8Array.from([
  ...ascii('\0asm\x01\0\0\0'),
  ...section(typeSection, [1, functionType, 2, i32, i32, 1, i32]),
  ...section(importSection, [2, ...named('a'), ...named('malloc'), 0, 0, ...named('a'), ...named('memory'), 2, 0, 0]),
  ...section(functionSection, [1, 0]),
  ...section(exportSection, [1, ...named('malloc'), 0, 1]),
  ...section(codeSection, [1, mallocBody.length, ...mallocBody]),
])

/** What `perform_promise_then` gives to the hook as its count, and the count of a job that calls a thenable's `then`. */
export const [reaction, thenableJob] = [0, 3]
const [set, callIndirect] = [0x21, 0x11]
const signedLeb128 = (value: number): number[] =>
  value < 64 ? [value] : [(value & 127) | 128, ...signedLeb128(value >> 7)]

/** The new first instruction of each function that takes a promise's handlers: `values = hook(count, values)`. */
function hookCalls(hookIndex: number): ReadonlyMap<number, readonly number[]> {
  const hook = [constant, ...signedLeb128(hookIndex), callIndirect, handlersType, 0]
  return new Map([
    [promiseThen, [constant, reaction, get, 2, ...hook, set, 2]],
    [enqueueJob, [get, 2, get, 3, ...hook, set, 3]],
  ])
}

/**
 * Exports the function table, lets it grow, and ends it with a place for the hook that `hookCalls` call. Renames the property in which the engine puts an error's frames, so that
 * the library can define `stack` as V8 does.
 */
export function patched(binary: Uint8Array): Uint8Array {
  const names = ascii('\0errors\0stack\0')
  const start = binary.findIndex((_, at) => names.every((byte, offset) => binary[at + offset] === byte))
  binary.set(ascii('\0errors\0$site\0'), start)
  let at = 8
  const number = (): number => (binary[at]! < 128 ? binary[at++]! : (binary[at++]! & 127) + 128 * number())
  const head = [...binary.subarray(0, at)]
  let hookIndex = 0
  for (let id = 0; id !== exportSection;) {
    id = number()
    const end = number() + at
    let content = [...binary.subarray(at, end)]
    if (id === exportSection) content = [...leb128(number() + 1), ...binary.subarray(at, end), ...named('table'), 1, 0]
    if (id === tableSection) {
      at += 3
      hookIndex = number()
      content = [1, functionReference, 0, ...leb128(hookIndex + 1)]
    }
    head.push(...section(id, content))
    at = end
  }
  const headEnd = at
  while (number() !== codeSection) at = number() + at
  const between = binary.subarray(headEnd, at)
  const codeEnd = number() + at
  const calls = hookCalls(hookIndex)
  const code: Uint8Array[] = []
  let copied = at
  for (let index = importedFunctions, count = number(); count > 0; index++, count--) {
    const sizeAt = at
    const bodyEnd = number() + at
    const added = calls.get(index)
    if (added) {
      const bodyAt = at
      for (let locals = number(); locals > 0; locals--, at++) number()
      code.push(
        binary.subarray(copied, sizeAt),
        Uint8Array.from(leb128(bodyEnd - bodyAt + added.length)),
        binary.subarray(bodyAt, at),
        Uint8Array.from(added),
      )
      copied = at
    }
    at = bodyEnd
  }
  const bodies = joinBytes([...code, binary.subarray(copied, codeEnd)])
  const size = Uint8Array.from(leb128(bodies.length))
  return joinBytes([Uint8Array.from(head), between, size, bodies, binary.subarray(codeEnd)])
}
