/** The values that cross from the host to the sandbox. `lib/internal/host.cjs` is the other side. */

/** The host functions that the sandbox can call by name. The README says how their values cross. */
export type HostCalls = Readonly<Record<string, (...values: never[]) => unknown>>

/** A result of a host call that the engine evaluates. The caller gets its value, or a module's exports. */
export class Code {
  readonly source: string
  readonly file: string
  readonly type: 'global' | 'module'

  constructor(source: string, file: string, type: Code['type'] = 'global') {
    this.source = source
    this.file = file
    this.type = type
  }
}

export const nodeError = (message: string, fields: object, Kind: ErrorConstructor = Error): Error =>
  Object.assign(new Kind(message), fields)

/** Returns the values as JSON, followed by the path of each byte array among them, and the bytes apart. */
export function pack(values: readonly unknown[]): { readonly text: string; readonly buffers: readonly ArrayBuffer[] } {
  const buffers: ArrayBuffer[] = []
  const paths: string[][] = []
  const strip = (value: unknown, path: string[]): unknown => {
    if (typeof value !== 'object' || value === null) return value
    if (value instanceof Uint8Array) {
      paths.push(path)
      buffers.push(new Uint8Array(value).buffer)
      return null
    }
    if (Array.isArray(value)) return value.map((each, at) => strip(each, [...path, String(at)]))
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, strip(each, [...path, key])]))
  }
  const plain = strip(values, []) as unknown[]
  return { text: JSON.stringify([...plain, paths]), buffers }
}
