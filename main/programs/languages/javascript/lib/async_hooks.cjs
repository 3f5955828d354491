// The engine has no hook for promises, so a stored value follows timers and ticks, but not `await`.
const { host } = require('./internal/host.cjs')
const { state } = require('./internal/loop.cjs')

/** @type {(storage: typeof state.storage, act: Function, self: unknown, values: unknown[]) => any} */
function within(storage, act, self, values) {
  const former = state.storage
  state.storage = storage
  try {
    return act.apply(self, values)
  } finally {
    state.storage = former
  }
}

class AsyncResource {
  #storage = state.storage
  /** @param {Function} act @param {unknown} self @param {unknown[]} values */
  runInAsyncScope(act, self, ...values) {
    return within(this.#storage, act, self, values)
  }
  /** @param {Function} act @param {unknown} [self] */
  bind(act, self) {
    const storage = this.#storage
    /** @this {unknown} @param {unknown[]} values */
    return function (...values) {
      return within(storage, act, self ?? this, values)
    }
  }
  emitDestroy() {
    return this
  }
  static bind = (/** @type {Function} */ act) => new AsyncResource().bind(act)
}

class AsyncLocalStorage {
  #isUsed = false
  getStore() {
    if (this.#isUsed && !state.storage?.has(this))
      host('note', 'AsyncLocalStorage across await', 'the store is undefined after a promise or a network event')
    return state.storage?.get(this)
  }
  /** @param {unknown} store */
  #with(store) {
    this.#isUsed = true
    return new Map(state.storage).set(this, store)
  }
  /** @param {unknown} store @param {Function} act @param {unknown[]} values */
  run(store, act, ...values) {
    return within(this.#with(store), act, undefined, values)
  }
  /** @param {Function} act @param {unknown[]} values */
  exit(act, ...values) {
    return this.run(undefined, act, ...values)
  }
  /** @param {unknown} store */
  enterWith(store) {
    state.storage = this.#with(store)
  }
  disable() {
    this.enterWith(undefined)
  }
  static bind = AsyncResource.bind
  static snapshot = () =>
    AsyncResource.bind((/** @type {Function} */ act, /** @type {unknown[]} */ ...values) => act(...values))
}

const hook = {
  enable: () => (host('note', 'async_hooks.createHook', 'its callbacks are never called'), hook),
  disable: () => hook,
}

module.exports = {
  AsyncLocalStorage,
  AsyncResource,
  createHook: () => hook,
  executionAsyncId: () => 0,
  triggerAsyncId: () => 0,
}
