// The one way out of the sandbox, and the loader of the other built-in modules. The engine evaluates this file first.
const { parse, stringify } = JSON

/** The open handles by number. @type {Map<number, Function>} */
const callbacks = new Map()
/** @type {WeakSet<Function>} */
const unreferenced = new WeakSet()
let lastCallback = 0

/** @typedef {Map<object, unknown> | undefined} Storage */
/** The values of AsyncLocalStorage, which promises, timers, ticks and handles carry along. @type {{ storage: Storage }} */
const ambient = { storage: undefined }
/** The storage at the time when each handle was opened. @type {WeakMap<Function, Storage>} */
const storageOf = new WeakMap()

/** @type {(storage: Storage, act: Function, self: unknown, values: unknown[]) => any} */
function within(storage, act, self, values) {
  const former = ambient.storage
  ambient.storage = storage
  try {
    return Reflect.apply(act, self, values)
  } finally {
    ambient.storage = former
  }
}

/** Reads what `pack` in values.ts made. @param {string | [string, ...ArrayBuffer[]]} packed @returns {any[]} */
function unpack(packed) {
  if (packed[0] === '=') return [packed.slice(1)]
  const values = parse(typeof packed === 'string' ? packed : packed[0])
  let index = 0
  for (const path of values.pop()) {
    let owner = values
    for (let at = 0; at < path.length - 1; at++) owner = owner[path[at]]
    owner[path.at(-1)] = new Uint8Array(/** @type {ArrayBuffer} */ (packed[++index]))
  }
  return values
}

/** @type {import('./host-types.d.ts').Host} */
const host = (name, ...given) => {
  const values = /** @type {any[]} */ (given)
  const places = []
  const buffers = []
  for (let at = 0; at < values.length; at++) {
    const value = values[at]
    if (typeof value === 'function') {
      callbacks.set(++lastCallback, value)
      if (ambient.storage) storageOf.set(value, ambient.storage)
      places.push([at, lastCallback])
    } else if (value instanceof Uint8Array) {
      const { buffer, byteOffset, length } = value
      buffers.push(length === buffer.byteLength ? buffer : buffer.slice(byteOffset, byteOffset + length))
      places.push([at, 0])
    } else continue
    values[at] = null
  }
  try {
    const answer = native(stringify([name, values, places]), ...buffers)
    return answer === undefined ? answer : unpack(answer)[0]
  } catch (error) {
    for (const [, id = 0] of places) callbacks.delete(id)
    throw error
  }
}

/** Makes a host call whose result may be `Code`, and returns its value. @type {(name: string, ...values: string[]) => any} */
const evaluate = (name, ...values) => native(stringify([name, values, []]))

/** @type {Map<string, { exports: any }>} */
const loaded = new Map([['internal/host', module]])

/** @param {string} name */
function builtIn(name) {
  let found = loaded.get(name)
  if (found) return found
  const start = evaluate('builtIn', name)
  loaded.set(name, (found = { exports: {} }))
  // Some modules call `require` for each object that they make.
  const known = Object.create(null)
  const require = (/** @type {string} */ id) => (known[id] ??= builtIn(nameOf(id, name))).exports
  try {
    start.call(found.exports, found.exports, require, found)
  } catch (error) {
    loaded.delete(name)
    throw error
  }
  return found
}

/** @param {string} id @param {string} from */
function nameOf(id, from) {
  const parts = id.startsWith('.') ? from.split('/').slice(0, -1) : []
  for (const part of id.replace(/\.c?js$/, '').split('/'))
    if (part === '..') parts.pop()
    else if (part !== '.' && part !== '') parts.push(part)
  // readable-stream reaches its own entry from above its folder.
  return parts.join('/').replace(/^internal\/lib\//, 'internal/stream/')
}

/** @param {string} name */
const load = (name) => builtIn(name).exports

/** Notes a feature that is not simulated, and returns the error to throw. @param {string} name */
function unsupported(name) {
  host('unsupported', name)
  return Object.assign(new Error(`Node's ${name} is not simulated`), { code: 'ERR_NOT_SIMULATED' })
}

/** Defines a property whose value is made when it is first read. @type {(owner: object, name: string, make: () => unknown, enumerable?: boolean) => void} */
function lazy(owner, name, make, enumerable = true) {
  const set = (/** @type {unknown} */ value) =>
    Object.defineProperty(owner, name, { value, enumerable, writable: true, configurable: true })
  const get = () => {
    const value = make()
    set(value)
    return value
  }
  Object.defineProperty(owner, name, { get, set, enumerable, configurable: true })
}

/** @type {(code: string, message: string, Kind?: ErrorConstructor) => Error} */
const codedError = (code, message, Kind = TypeError) => Object.assign(new Kind(message), { code })

/** @param {string} name @param {string} expected @param {unknown} value */
function wrongType(name, expected, value) {
  const received = value == null ? value : `type ${typeof value} (${load('util').inspect(value, { depth: 0 })})`
  return codedError('ERR_INVALID_ARG_TYPE', `The "${name}" argument must be ${expected}. Received ${received}`)
}

module.exports = {
  host,
  evaluate,
  unpack,
  load,
  loaded,
  lazy,
  unsupported,
  codedError,
  wrongType,
  callbacks,
  ambient,
  storageOf,
  within,
  lastHandle: () => lastCallback,
  facts: host('facts'),
  /** @param {Function} callback @param {boolean} isReferenced */
  setRef: (callback, isReferenced) => void (isReferenced ? unreferenced.delete(callback) : unreferenced.add(callback)),
  hasReferences() {
    for (const callback of callbacks.values()) if (!unreferenced.has(callback)) return true
    return false
  },

  // The engine calls these four.
  /** @param {string} packed */
  enter(packed) {
    const [name, values] = unpack(packed)
    try {
      return stringify({ type: 'done', value: load('internal/main')[name](...values) })
    } catch (error) {
      const isPlain = error instanceof Error && Object.keys(error).length === 0
      return stringify({ type: 'thrown', text: isPlain ? String(error) : load('util').inspect(error) })
    }
  },
  /** @param {string} packed */
  errorOf(packed) {
    const [name, message, fields] = unpack(packed)
    const Kind = [TypeError, RangeError, SyntaxError].find((each) => each.name === name) ?? Error
    return Object.assign(new Kind(message), fields)
  },
  /** @type {(promise: Promise<unknown>, reason: unknown, isHandled: boolean) => void} */
  onRejection: (promise, reason, isHandled) => load('internal/loop').track(promise, reason, isHandled),
  /** @param {unknown} handler */
  wrapHandler(handler) {
    if (typeof handler !== 'function') return handler
    const { storage } = ambient
    /** @this {unknown} @param {unknown[]} values */
    return function (...values) {
      return within(storage, handler, this, values)
    }
  },
}
