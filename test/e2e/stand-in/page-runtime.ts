// These functions run in Chromium from their source text, so each may use only its arguments and page globals.

type Callable = (...values: unknown[]) => unknown
type Tagged = readonly [tag: string, value?: unknown]

/** Carries structured-clone values over the DevTools protocol, which takes only text. */
export function ipcCodec() {
  const pack = (value: unknown): Tagged => {
    if (value === undefined) return ['undefined']
    if (typeof value === 'number' && !Number.isFinite(value)) return ['number', String(value)]
    if (typeof value === 'bigint') return ['bigint', String(value)]
    if (typeof value !== 'object' || value === null) return ['json', value]
    if (value instanceof Date) return ['date', value.getTime()]
    if (value instanceof Uint8Array) return ['bytes', [...value]]
    if (value instanceof Map) return ['map', [...value].map(pack)]
    if (value instanceof Set) return ['set', [...value].map(pack)]
    if (Array.isArray(value)) return ['array', Array.from(value, pack)]
    if (Object.getPrototypeOf(value) === Object.prototype) return ['object', Object.entries(value).map(pack)]
    throw new Error(`The stand-in does not carry ${value.constructor.name} over IPC`)
  }
  const unpack = ([tag, value]: Tagged): unknown => {
    if (tag === 'json' || tag === 'undefined') return value
    if (tag === 'number') return Number(value)
    if (tag === 'bigint') return BigInt(value as string)
    if (tag === 'date') return new Date(value as number)
    if (tag === 'bytes') return new Uint8Array(value as number[])
    const items = (value as Tagged[]).map(unpack)
    if (tag === 'array') return items
    if (tag === 'set') return new Set(items)
    return tag === 'map' ? new Map(items as [unknown, unknown][]) : Object.fromEntries(items as [string, unknown][])
  }
  return {
    /** Throws for functions, symbols, promises and proxies. */
    encode: (values: unknown[]): string => JSON.stringify(pack(structuredClone(values))),
    decode: (text: string): unknown[] => unpack(JSON.parse(text) as Tagged) as unknown[],
  }
}

/**
 * One side of contextBridge, after `PassValueToOtherContext` in Electron's electron_api_context_bridge.cc. Returns a
 * function that defines a global in the other world. Chromium clones an event's detail when another world reads it.
 */
export function contextBridgeSide(own: string, other: string): (name: string, api: unknown) => void {
  const functions: Callable[] = []
  const proxies = new WeakSet<object>()
  let reply: Tagged | undefined
  // A page cannot otherwise tell a proxy from its target.
  globalThis.Proxy = new Proxy(Proxy, {
    construct(target, values) {
      const proxy = Reflect.construct(target, values) as object
      proxies.add(proxy)
      return proxy
    },
  })
  const post = (type: string, detail: unknown): boolean =>
    dispatchEvent(new CustomEvent(`${other}-${type}`, { detail }))
  const listen = <T>(type: string, handle: (detail: T) => void): void =>
    addEventListener(`${own}-${type}`, (event) => handle((event as CustomEvent<T>).detail))

  const pack = (value: unknown, depth = 0): Tagged => {
    if (depth >= 1000) throw new TypeError('Electron contextBridge recursion depth exceeded.')
    if (typeof value === 'function') return ['function', functions.push(value as Callable) - 1]
    if (typeof value === 'symbol' || value instanceof Promise || value instanceof Node)
      throw new Error('The stand-in does not carry symbols, promises or elements over contextBridge')
    if (typeof value !== 'object' || value === null) return ['clone', value]
    if (!proxies.has(value)) {
      if (value instanceof Error) return ['error', value.message]
      if (Array.isArray(value)) return ['array', Array.from(value, (item) => pack(item, depth + 1))]
      if (Object.prototype.toString.call(value) === '[object Object]')
        return ['object', Object.entries(value).map(([key, item]) => [key, pack(item, depth + 1)])]
    }
    try {
      return ['clone', structuredClone(value)]
    } catch {
      throw new Error('An object could not be cloned.')
    }
  }
  const unpack = ([tag, value]: Tagged): unknown => {
    if (tag === 'clone') return value
    if (tag === 'error') return new Error(value as string)
    if (tag === 'array') return (value as Tagged[]).map(unpack)
    if (tag === 'object')
      return Object.fromEntries((value as [string, Tagged][]).map(([key, item]) => [key, unpack(item)]))
    return (...values: unknown[]): unknown => {
      post('call', [value, pack(values)])
      if (reply![0] === 'thrown') throw new Error(reply![1] as string)
      return unpack(reply!)
    }
  }
  const freeze = (value: unknown): unknown => {
    if (typeof value === 'object' && value !== null && !ArrayBuffer.isView(value))
      Object.values(Object.freeze(value)).forEach(freeze)
    return value
  }

  listen<Tagged>('reply', (detail) => (reply = detail))
  listen<[number, Tagged]>('call', ([id, values]) => {
    try {
      post('reply', pack(functions[id]!(...(unpack(values) as unknown[]))))
    } catch (error) {
      post('reply', ['thrown', (error as Error).message])
    }
  })
  listen<[string, Tagged]>('expose', ([name, api]) =>
    Object.defineProperty(globalThis, name, { value: freeze(unpack(api)), enumerable: true }),
  )
  return (name, api) => void post('expose', [name, pack(api)])
}

export function restrictPage(): void {
  window.prompt = () => {
    throw new Error('prompt() is not supported.')
  }
}

/** The `require` of a sandboxed preload. */
export function preloadRequire(
  codec: ReturnType<typeof ipcCodec>,
  exposeInMainWorld: ReturnType<typeof contextBridgeSide>,
): (name: string) => unknown {
  const world = globalThis as unknown as Record<'__electronSend' | '__electronReceive', (text: string) => void>
  const listeners: (readonly [string, Callable])[] = []
  world.__electronReceive = (text) => {
    const [channel, ...values] = codec.decode(text)
    for (const [name, listener] of listeners) {
      try {
        if (name === channel) listener({}, ...values)
      } catch (error) {
        console.error(error)
      }
    }
  }
  const ipcRenderer = {
    send: (...values: unknown[]): void => world.__electronSend(codec.encode(values)),
    on: (channel: string, listener: Callable): void => void listeners.push([channel, listener]),
  }
  return (name) => {
    if (name !== 'electron') throw new Error(`module not found: ${name}`)
    return { contextBridge: { exposeInMainWorld }, ipcRenderer }
  }
}
