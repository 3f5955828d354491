// The package `events`, with what Node has added since.
const EventEmitter = require('internal/npm/events')

/** @param {AbortSignal} signal */
const aborted = (signal) =>
  Object.assign(new Error('The operation was aborted', { cause: signal.reason }), {
    name: 'AbortError',
    code: 'ABORT_ERR',
  })

/** @param {AbortSignal} signal @param {() => void} listener */
function addAbortListener(signal, listener) {
  if (signal.aborted) queueMicrotask(listener)
  else signal.addEventListener('abort', listener, { once: true })
  return { [Symbol.dispose]: () => signal.removeEventListener('abort', listener) }
}

/** @param {NodeJS.EventEmitter} emitter @param {string} name @param {{ signal?: AbortSignal, close?: string[] }} [options] */
function on(emitter, name, { signal, close = [] } = {}) {
  const events = new (require('stream').Readable)({ objectMode: true, read() {} })
  /** @type {[string, (...values: any[]) => void][]} */
  const listeners = [
    [name, (...values) => events.push(values)],
    ['error', (error) => events.destroy(error)],
    ...close.map((each) => /** @type {[string, () => void]} */ ([each, () => events.push(null)])),
  ]
  for (const pair of listeners) emitter.on(...pair)
  events.on('close', () => listeners.forEach((pair) => emitter.off(...pair))).on('error', () => {})
  if (signal) addAbortListener(signal, () => events.destroy(aborted(signal)))
  return events[Symbol.asyncIterator]()
}

const { once } = EventEmitter
module.exports = Object.assign(EventEmitter, {
  errorMonitor: Symbol('events.errorMonitor'),
  captureRejectionSymbol: Symbol.for('nodejs.rejection'),
  addAbortListener,
  on,
  /** @param {unknown} emitter @param {string} name @param {{ signal?: AbortSignal }} [options] */
  once: (emitter, name, { signal } = {}) =>
    new Promise((resolve, reject) => {
      once(emitter, name).then(resolve, reject)
      if (signal) addAbortListener(signal, () => reject(aborted(signal)))
    }),
  getEventListeners: (/** @type {any} */ emitter, /** @type {string} */ name) => emitter.listeners?.(name) ?? [],
  /** @param {number} count @param {any[]} emitters */
  setMaxListeners(count, ...emitters) {
    if (emitters.length === 0) EventEmitter.defaultMaxListeners = count
    for (const emitter of emitters) emitter.setMaxListeners?.(count)
  },
})
Object.defineProperty(EventEmitter, '_aborted', { value: aborted })
