const { ambient, host, within } = require('./internal/host.cjs')

class AsyncResource {
  #storage = ambient.storage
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
  #defaultValue
  /** @param {{ name?: string, defaultValue?: unknown }} [options] */
  constructor({ name = '', defaultValue } = {}) {
    this.name = name
    this.#defaultValue = defaultValue
  }
  getStore() {
    return ambient.storage?.has(this) ? ambient.storage.get(this) : this.#defaultValue
  }
  /** @param {unknown} store */
  #with(store) {
    // Promises cost more from here on, so they carry the storage only once it has a value.
    if (!ambient.storage) host('wrapHandlers')
    return new Map(ambient.storage).set(this, store)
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
    ambient.storage = this.#with(store)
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
