// What Node has and ECMAScript has not. A global's module is loaded when the global is first read.
const { host, lazy, load } = require('./host.cjs')
const { guarded, state, task } = require('./loop.cjs')
require('./stack.cjs')

/** The globals that each built-in module provides. */
const table = {
  buffer: 'Buffer atob btoa',
  perf_hooks: 'performance',
  timers: 'setTimeout setInterval setImmediate clearTimeout clearInterval clearImmediate',
  v8: 'structuredClone',
  'internal/abort': 'AbortController AbortSignal CustomEvent DOMException Event EventTarget',
  'internal/blob': 'Blob File FormData',
  'internal/fetch': 'fetch Headers Request Response',
  'internal/text': 'TextDecoder TextEncoder',
  'internal/unsimulated':
    'Atomics BroadcastChannel Intl MessageChannel MessagePort ReadableStream TransformStream WebAssembly WebSocket WritableStream',
  'internal/whatwg-url': 'URL URLSearchParams',
}
for (const [module, names] of Object.entries(table))
  for (const name of names.split(' ')) lazy(globalThis, name, () => load(module)[name], false)
for (const name of ['console', 'process']) lazy(globalThis, name, () => load(name), false)
lazy(globalThis, 'crypto', () => load('crypto').webcrypto, false)

/** @param {object} owner @param {Record<string, unknown>} values */
function define(owner, values) {
  for (const [name, value] of Object.entries(values))
    Object.defineProperty(owner, name, { value, writable: true, configurable: true })
}

define(globalThis, {
  global: globalThis,
  navigator: { userAgent: 'Node.js', platform: 'linux', language: 'en-US' },
  /** @param {() => void} act */
  queueMicrotask: (act) => void Promise.resolve(task(act, [])).then(guarded),
})
define(Math, { random: () => host('random') })
for (const name of ['dispose', 'asyncDispose'])
  if (!(name in Symbol)) define(Symbol, { [name]: Symbol.for(`nodejs.${name}`) })

define(Promise.prototype, {
  /** @this {Promise<unknown>} @param {any} handler */
  catch(handler) {
    if (typeof handler !== 'function') return this.then(undefined, handler)
    return this.then(undefined, (error) => {
      state.handled = error?.syscall ? String(error.message) : ''
      try {
        return handler(error)
      } finally {
        state.handled = ''
      }
    })
  },
})

// Dates and numbers as V8 writes them in UTC and for en-US.
const { toString, toTimeString } = Date.prototype
/** @param {string} text */
const zoned = (text) => (text === 'Invalid Date' ? text : `${text} (Coordinated Universal Time)`)
/** @param {Date} date */
const day = (date) => `${date.getMonth() + 1}/${date.getDate()}/${date.getFullYear()}`
/** @param {Date} date */
const time = (date) =>
  `${date.getHours() % 12 || 12}${toTimeString.call(date).slice(2, 8)} ${date.getHours() < 12 ? 'AM' : 'PM'}`
/** @param {(value: any) => string} write */
const localized = (write) =>
  /** @this {unknown} @param {unknown} locale @param {unknown} options */
  function (locale, options) {
    if (options || (locale && locale !== 'en-US')) host('note', 'Intl', 'locales and their options are ignored')
    return write(this)
  }
define(Date.prototype, {
  toString() {
    return zoned(toString.call(this))
  },
  toTimeString() {
    return zoned(toTimeString.call(this))
  },
  toLocaleDateString: localized(day),
  toLocaleTimeString: localized(time),
  toLocaleString: localized((date) => `${day(date)}, ${time(date)}`),
})
define(Number.prototype, {
  toLocaleString: localized((value) =>
    String(Number(value.toFixed(3))).replace(/\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ',')),
  ),
})
