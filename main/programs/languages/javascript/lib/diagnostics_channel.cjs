// Channels between packages. The built-in modules publish nothing.
const { unsupported } = require('./internal/host.cjs')

/** @typedef {(message: unknown, name: string) => void} Subscriber */

class Channel {
  /** @type {Subscriber[]} */
  #subscribers = []
  /** @param {string} name */
  constructor(name) {
    this.name = name
  }
  get hasSubscribers() {
    return this.#subscribers.length > 0
  }
  /** @param {Subscriber} subscriber */
  subscribe(subscriber) {
    this.#subscribers.push(subscriber)
  }
  /** @param {Subscriber} subscriber */
  unsubscribe(subscriber) {
    const at = this.#subscribers.indexOf(subscriber)
    return at >= 0 && this.#subscribers.splice(at, 1).length > 0
  }
  /** @param {unknown} message */
  publish(message) {
    for (const subscriber of [...this.#subscribers]) subscriber(message, this.name)
  }
  /** @param {unknown} message @param {Function} act @param {unknown} self @param {unknown[]} values */
  runStores(message, act, self, ...values) {
    this.publish(message)
    return act.apply(self, values)
  }
}

const channels = new Map()
/** @param {string} name @returns {Channel} */
const channel = (name) => channels.get(name) ?? channels.set(name, new Channel(name)).get(name)

/** Nothing can subscribe to a trace, so tracing a function only calls it. @param {string} name */
function tracingChannel(name) {
  /** @type {(act: Function, message: unknown, self: unknown, ...values: unknown[]) => unknown} */
  const trace = (act, _message, self, ...values) => act.apply(self, values)
  const events = ['start', 'end', 'asyncStart', 'asyncEnd', 'error']
  return {
    ...Object.fromEntries(events.map((event) => [event, channel(`tracing:${name}:${event}`)])),
    hasSubscribers: false,
    traceSync: trace,
    tracePromise: trace,
    /** @type {(act: Function, position: number, ...rest: [unknown, unknown, ...unknown[]]) => unknown} */
    traceCallback: (act, _position, ...rest) => trace(act, ...rest),
    subscribe() {
      throw unsupported('tracingChannel.subscribe')
    },
  }
}

module.exports = {
  Channel,
  channel,
  tracingChannel,
  hasSubscribers: (/** @type {string} */ name) => channel(name).hasSubscribers,
  subscribe: (/** @type {string} */ name, /** @type {Subscriber} */ subscriber) => channel(name).subscribe(subscriber),
  unsubscribe: (/** @type {string} */ name, /** @type {Subscriber} */ subscriber) =>
    channel(name).unsubscribe(subscriber),
}
