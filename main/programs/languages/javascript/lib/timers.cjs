const { callbacks, host, lastHandle, setRef, wrongType } = require('./internal/host.cjs')
const { state, task } = require('./internal/loop.cjs')

/** The timers that have been turned into numbers. @type {Map<number, Timeout>} */
const numbered = new Map()

class Timer {
  #isReferenced = true
  /** @type {() => void} */
  #act
  /** @param {unknown} act @param {unknown[]} values */
  constructor(act, values) {
    if (typeof act !== 'function') throw wrongType('callback', 'of type function', act)
    this.#act = task(act, values, this)
  }
  _run() {
    this.#act()
  }
  hasRef() {
    return this.#isReferenced
  }
  ref() {
    this.#isReferenced = true
    return this
  }
  unref() {
    this.#isReferenced = false
    return this
  }
}

class Timeout extends Timer {
  /** The host's number for the pending timer, and the number of its handle. */
  #id = 0
  #handle = 0
  #isClosed = false
  #onDue = () => {
    if (this._repeat) this.refresh()
    this._run()
  }

  /** @param {unknown} act @param {unknown} delay @param {unknown[]} values @param {boolean} repeats */
  constructor(act, delay, values, repeats) {
    super(act, values)
    const delayMs = Number(delay)
    this._idleTimeout = delayMs >= 1 && delayMs < 2 ** 31 ? Math.trunc(delayMs) : 1
    this._repeat = repeats ? this._idleTimeout : null
    this.refresh()
  }
  #stop() {
    if (callbacks.delete(this.#handle)) host('stopTimer', this.#id)
  }
  refresh() {
    if (this.#isClosed) return this
    this.#stop()
    this.#id = host('startTimer', this._idleTimeout, this.#onDue)
    this.#handle = lastHandle()
    return this
  }
  close() {
    this.#isClosed = true
    this.#stop()
    return this
  }
  /** @override */
  ref() {
    setRef(this.#onDue, true)
    return super.ref()
  }
  /** @override */
  unref() {
    setRef(this.#onDue, false)
    return super.unref()
  }
  [Symbol.toPrimitive]() {
    numbered.set(this.#id, this)
    return this.#id
  }
}

class Immediate extends Timer {}

/** @param {unknown} timer */
function clearTimeout(timer) {
  if (timer instanceof Timeout) return void timer.close()
  numbered.get(Number(timer))?.close()
  numbered.delete(Number(timer))
}
/** @type {(act: unknown, delay?: number, ...values: unknown[]) => Timeout} */
const setTimeout = (act, delay, ...values) => new Timeout(act, delay, values, false)
/** @type {(act: unknown, delay?: number, ...values: unknown[]) => Timeout} */
const setInterval = (act, delay, ...values) => new Timeout(act, delay, values, true)
/** @param {unknown} act @param {unknown[]} values */
function setImmediate(act, ...values) {
  const immediate = new Immediate(act, values)
  state.immediates.add(immediate)
  return immediate
}
const clearImmediate = (/** @type {Immediate} */ immediate) => void state.immediates.delete(immediate)

/** @typedef {{ signal?: AbortSignal, ref?: boolean }} Options */
const promises = {
  /** @type {(delay?: number, value?: unknown, options?: Options) => Promise<unknown>} */
  setTimeout: (delay, value, { signal, ref = true } = {}) =>
    new Promise((resolve, reject) => {
      const abort = () => {
        timer.close()
        reject(Reflect.get(require('events'), '_aborted')(signal))
      }
      const timer = setTimeout(() => {
        signal?.removeEventListener('abort', abort)
        resolve(value)
      }, delay)
      if (!ref) timer.unref()
      if (signal?.aborted) abort()
      else signal?.addEventListener('abort', abort)
    }),
  setImmediate: (/** @type {unknown} */ value) => new Promise((resolve) => setImmediate(resolve, value)),
  /** @type {(delay?: number, value?: unknown, options?: Options) => AsyncGenerator<unknown>} */
  async *setInterval(delay, value, options) {
    for (;;) yield promises.setTimeout(delay, value, options)
  },
}
Reflect.set(setTimeout, Symbol.for('nodejs.util.promisify.custom'), promises.setTimeout)
Reflect.set(setImmediate, Symbol.for('nodejs.util.promisify.custom'), promises.setImmediate)

module.exports = {
  setTimeout,
  setInterval,
  setImmediate,
  clearTimeout,
  clearInterval: clearTimeout,
  clearImmediate,
  promises,
}
