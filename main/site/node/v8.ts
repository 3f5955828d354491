/** The part of `node:v8` that a lab uses. The serialized format is not V8's: only the page that wrote it reads it. */
import { parse, stringify } from 'devalue'

const lengthBytes = 4
const loneSurrogate = /\p{Surrogate}/gu

/** Objects that the library refuses, and that a structured clone copies as plain objects. */
function isIrregular(value: unknown): value is object {
  if (Object.prototype.toString.call(value) !== '[object Object]') return false
  return (
    Object.getPrototypeOf(value) !== Object.prototype ||
    Object.hasOwn(value as object, '__proto__') ||
    Object.getOwnPropertySymbols(value).length > 0
  )
}

/** Writes the length of the text, the text, and then all byte arrays, which base64 would make slow. */
export function serialize(value: unknown): Buffer {
  const arrays: Uint8Array[] = []
  let end = 0
  const json = stringify(value, {
    Bytes(each: unknown) {
      if (!(each instanceof Uint8Array)) return undefined
      arrays.push(each)
      end += each.length
      return [end - each.length, end, Buffer.isBuffer(each)]
    },
    Entries: (each: unknown) => isIrregular(each) && Object.entries(each),
    Failure: (each: unknown) => each instanceof Error && [each.name, each.message],
  })
  const text = new TextEncoder().encode(json.replace(loneSurrogate, (unit) => JSON.stringify(unit).slice(1, -1)))
  const bytes = Buffer.concat([Buffer.alloc(lengthBytes), text, ...arrays])
  bytes.writeUInt32LE(text.length, 0)
  return bytes
}

export class DefaultDeserializer {
  readonly #bytes: Buffer
  #textEnd = 0

  constructor(bytes: Buffer) {
    this.#bytes = bytes
  }

  readHeader(): void {
    this.#textEnd = lengthBytes + this.#bytes.readUInt32LE(0)
  }

  /** Byte arrays in the result are copies. */
  readValue(): unknown {
    const arrays = this.#bytes.subarray(this.#textEnd)
    return parse(new TextDecoder().decode(this.#bytes.subarray(lengthBytes, this.#textEnd)), {
      Bytes: ([start, end, isBuffer]: [number, number, boolean]) =>
        isBuffer ? Buffer.from(arrays.subarray(start, end)) : new Uint8Array(arrays.subarray(start, end)),
      Entries: (entries: [string, unknown][]) => Object.fromEntries(entries),
      Failure: ([name, message]: [string, string]) =>
        Object.defineProperty(new Error(message), 'name', { value: name }),
    })
  }
}

/** A worker cannot measure its heap, so limits on its size never apply. */
export const getHeapStatistics = (): Record<'total_heap_size' | 'used_heap_size' | 'external_memory', number> => ({
  total_heap_size: 0,
  used_heap_size: 0,
  external_memory: 0,
})
