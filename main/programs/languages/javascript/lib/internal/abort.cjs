// The web's events, and the abort signals that are built on them.
const { guarded } = require('./loop.cjs')

class DOMException extends Error {
  /** @param {string} [message] @param {string | { name?: string }} [options] */
  constructor(message, options = 'Error') {
    super(message)
    const name = (typeof options === 'string' ? options : options.name) ?? 'Error'
    const code = { InvalidCharacterError: 5, AbortError: 20, TimeoutError: 23, DataCloneError: 25 }[name] ?? 0
    Object.defineProperties(this, { name: { value: name }, code: { value: code } })
  }
}

class Event {
  /** @type {EventTarget | null} */
  target = null
  defaultPrevented = false
  /** @param {string} type */
  constructor(type) {
    this.type = type
  }
  preventDefault() {
    this.defaultPrevented = true
  }
  stopPropagation() {}
}

class CustomEvent extends Event {
  /** @param {string} type @param {{ detail?: unknown }} [options] */
  constructor(type, options) {
    super(type)
    this.detail = options?.detail ?? null
  }
}

class EventTarget {
  /** Whether each listener of a type is called only once. @type {Record<string, Map<any, boolean>>} */
  #listeners = Object.create(null)
  /** @param {string} type @param {unknown} listener @param {{ once?: boolean, signal?: AbortSignal }} [options] */
  addEventListener(type, listener, options) {
    ;(this.#listeners[type] ??= new Map()).set(listener, options?.once === true)
    options?.signal?.addEventListener('abort', () => this.removeEventListener(type, listener))
  }
  /** @param {string} type @param {unknown} listener */
  removeEventListener(type, listener) {
    this.#listeners[type]?.delete(listener)
  }
  /** @param {Event} event */
  dispatchEvent(event) {
    event.target = this
    for (const [listener, isOnce] of [...(this.#listeners[event.type] ?? [])]) {
      if (isOnce) this.removeEventListener(event.type, listener)
      guarded(() => (typeof listener === 'function' ? listener.call(this, event) : listener?.handleEvent(event)))
    }
    return !event.defaultPrevented
  }
}

class AbortSignal extends EventTarget {
  aborted = false
  /** @type {unknown} */
  reason
  /** @type {((event: Event) => void) | null} */
  onabort = null
  throwIfAborted() {
    if (this.aborted) throw this.reason
  }
  /** @param {unknown} [reason] */
  static abort = (reason) => abort(new AbortSignal(), reason)
  /** @param {number} delayMs */
  static timeout(delayMs) {
    const signal = new AbortSignal()
    setTimeout(
      () => abort(signal, new DOMException('The operation was aborted due to timeout', 'TimeoutError')),
      delayMs,
    ).unref()
    return signal
  }
  /** @param {AbortSignal[]} signals */
  static any(signals) {
    const signal = new AbortSignal()
    for (const each of signals)
      if (each.aborted) abort(signal, each.reason)
      else each.addEventListener('abort', () => abort(signal, each.reason))
    return signal
  }
}

/** @param {AbortSignal} signal @param {unknown} reason */
function abort(signal, reason = new DOMException('This operation was aborted', 'AbortError')) {
  if (signal.aborted) return signal
  Object.assign(signal, { aborted: true, reason })
  const event = new Event('abort')
  signal.dispatchEvent(event)
  signal.onabort?.(event)
  return signal
}

class AbortController {
  signal = new AbortSignal()
  /** @param {unknown} [reason] */
  abort(reason) {
    abort(this.signal, reason)
  }
}

module.exports = { AbortController, AbortSignal, CustomEvent, DOMException, Event, EventTarget }
