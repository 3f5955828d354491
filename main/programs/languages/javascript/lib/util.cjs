const { codedError, lazy, load, wrongType } = require('./internal/host.cjs')

/** Node's own formatter, which is large. */
const formatter = () => load('internal/npm/inspect')
const custom = Symbol.for('nodejs.util.promisify.custom')
/** @param {unknown} value */
const tagOf = (value) => Object.prototype.toString.call(value).slice(8, -1)

/** @type {Record<string, (value: any) => boolean>} */
const types = {
  isNativeError: (value) => value instanceof Error,
  isAnyArrayBuffer: (value) => tagOf(value).endsWith('ArrayBuffer'),
  isArrayBufferView: ArrayBuffer.isView,
  isTypedArray: (value) => ArrayBuffer.isView(value) && !(value instanceof DataView),
  isBoxedPrimitive: (value) => [Number, String, Boolean, BigInt, Symbol].some((Kind) => value instanceof Kind),
  // A script cannot tell a proxy from its target.
  isProxy: () => false,
}
for (const tag of 'ArrayBuffer AsyncFunction DataView Date GeneratorFunction Map Promise RegExp Set SharedArrayBuffer Uint8Array WeakMap WeakSet'.split(
  ' ',
))
  types[`is${tag}`] = (value) => tagOf(value) === tag

/** @param {any} act */
function promisify(act) {
  if (typeof act !== 'function') throw wrongType('original', 'of type function', act)
  if (act[custom]) return act[custom]
  /** @this {unknown} @param {unknown[]} values */
  return function (...values) {
    return new Promise((resolve, reject) =>
      act.call(this, ...values, (/** @type {unknown} */ error, /** @type {unknown} */ value) =>
        error ? reject(error) : resolve(value),
      ),
    )
  }
}

/** @type {(a: any, b: any, isStrict: boolean, above?: [unknown, unknown][]) => boolean} */
function isDeepEqual(a, b, isStrict, above = []) {
  if (typeof a !== 'object' || typeof b !== 'object' || !a || !b)
    // eslint-disable-next-line eqeqeq -- This is the comparison of `assert.deepEqual`.
    return Object.is(a, b) || (!isStrict && a == b)
  if (a === b || above.some(([one, other]) => one === a && other === b)) return true
  if (tagOf(a) !== tagOf(b) || (isStrict && Object.getPrototypeOf(a) !== Object.getPrototypeOf(b))) return false
  const same = (/** @type {unknown} */ one, /** @type {unknown} */ other) =>
    isDeepEqual(one, other, isStrict, [...above, [a, b]])
  if ((a instanceof Date || types.isBoxedPrimitive?.(a)) && !Object.is(a.valueOf(), b.valueOf())) return false
  if ((a instanceof RegExp || a instanceof Error) && String(a) !== String(b)) return false
  if (a instanceof ArrayBuffer && !same(new Uint8Array(a), new Uint8Array(b))) return false
  if (Array.isArray(a) && a.length !== b.length) return false
  if (
    (a instanceof Map || a instanceof Set) &&
    (a.size !== b.size || ![...a].every((one) => [...b].some((other) => same(one, other))))
  )
    return false
  const keys = Object.keys(a)
  return keys.length === Object.keys(b).length && keys.every((key) => Object.hasOwn(b, key) && same(a[key], b[key]))
}

/** @param {unknown[]} values */
const format = (...values) => formatter().format(...values)
/** @param {unknown[]} values */
const inspect = (...values) => formatter().inspect(...values)
inspect.custom = Symbol.for('nodejs.util.inspect.custom')
for (const name of ['colors', 'styles', 'defaultOptions']) lazy(inspect, name, () => formatter().inspect[name])

module.exports = {
  format,
  inspect,
  formatWithOptions: (/** @type {unknown[]} */ ...values) => formatter().formatWithOptions(...values),
  stripVTControlCharacters: (/** @type {string} */ text) => formatter().stripVTControlCharacters(text),
  /** @param {string | string[]} styles @param {string} text */
  styleText: (styles, text) =>
    (process.stdout.isTTY ? [styles].flat() : []).reduce((styled, name) => {
      const [on, off] = formatter().inspect.colors[name]
      return `\x1b[${on}m${styled}\x1b[${off}m`
    }, text),
  types,
  promisify: Object.assign(promisify, { custom }),
  /** @param {Function} act */
  callbackify: (act) =>
    /** @this {unknown} @param {any[]} values */
    function (...values) {
      const done = values.pop()
      act.apply(this, values).then(
        (/** @type {unknown} */ value) => process.nextTick(done, null, value),
        (/** @type {unknown} */ error) =>
          process.nextTick(
            done,
            error || codedError('ERR_FALSY_VALUE_REJECTION', 'Promise was rejected with falsy value', Error),
          ),
      )
    },
  /** @param {Function} child @param {Function} parent */
  inherits(child, parent) {
    Object.defineProperty(child, 'super_', { value: parent, writable: true, configurable: true })
    Object.setPrototypeOf(child.prototype, parent.prototype)
  },
  /** @param {Function} act @param {string} message @param {string} [code] */
  deprecate(act, message, code) {
    let hasWarned = false
    /** @this {unknown} @param {unknown[]} values */
    function deprecated(...values) {
      if (!hasWarned) process.emitWarning(message, 'DeprecationWarning', code)
      hasWarned = true
      return new.target ? Reflect.construct(act, values, new.target) : act.apply(this, values)
    }
    return Object.assign(deprecated, { prototype: act.prototype })
  },
  /** @param {string} section */
  debuglog(section) {
    const enabled = (process.env.NODE_DEBUG ?? '').toUpperCase().split(',').includes(section.toUpperCase())
    const log = (/** @type {unknown[]} */ ...values) =>
      void (enabled && process.stderr.write(`${section.toUpperCase()} ${process.pid}: ${format(...values)}\n`))
    return Object.assign(log, { enabled })
  },
  isDeepStrictEqual: (/** @type {unknown} */ a, /** @type {unknown} */ b) => isDeepEqual(a, b, true),
  isArray: Array.isArray,
  _extend: Object.assign,
  _isDeepEqual: isDeepEqual,
}
for (const name of ['TextDecoder', 'TextEncoder']) lazy(module.exports, name, () => load('internal/text')[name])
for (const name of ['parseArgs', 'parseEnv', 'getSystemErrorName'])
  lazy(module.exports, name, () => load('internal/unsimulated').refused(`util.${name}`))
