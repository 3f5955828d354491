const util = require('./util.cjs')

const { inspect } = util
const isDeepEqual = Reflect.get(util, '_isDeepEqual')

class AssertionError extends Error {
  /** @param {{ message?: string, actual?: unknown, expected?: unknown, operator?: string }} options */
  constructor({ message, actual, expected, operator }) {
    super(message ?? `${inspect(actual)} ${operator} ${inspect(expected)}`)
    Object.assign(this, { code: 'ERR_ASSERTION', actual, expected, operator })
  }
}
Object.defineProperty(AssertionError.prototype, 'name', { value: 'AssertionError', writable: true })

/** @typedef {string | Error | undefined} Message */

/** @param {Message} given @param {string} message @param {object} [fields] @returns {never} */
function fail(given, message, fields) {
  throw given instanceof Error ? given : new AssertionError({ message: given ?? message, ...fields })
}

/** @param {unknown} actual @param {Message} [message] */
const ok = (actual, message) =>
  void (
    actual || fail(message, 'The expression evaluated to a falsy value', { actual, expected: true, operator: '==' })
  )

/** @type {Record<string, [test: (a: any, b: any) => boolean, wanted: string, sign: string]>} */
const comparisons = {
  // eslint-disable-next-line eqeqeq -- This is the comparison of `assert.equal`.
  Equal: [(a, b) => a == b || Object.is(a, b), 'loosely equal', '!='],
  StrictEqual: [Object.is, 'strictly equal', '!=='],
  DeepEqual: [(a, b) => isDeepEqual(a, b, false), 'loosely deep-equal', '!='],
  DeepStrictEqual: [util.isDeepStrictEqual, 'strictly deep-equal', '!=='],
  Match: [(text, pattern) => pattern.test(text), 'a match', 'against'],
}

/** Checks what a function threw, if it did. @param {[unknown] | undefined} thrown @param {any} expected @param {Message} message */
function checkThrown(thrown, expected, message) {
  if (!thrown) fail(typeof expected === 'string' ? expected : message, 'Missing expected exception.')
  const error = /** @type {any} */ (thrown[0])
  /** @param {string} key */
  const hasField = (key) =>
    expected[key] instanceof RegExp ? expected[key].test(error[key]) : util.isDeepStrictEqual(error[key], expected[key])
  if (expected instanceof RegExp) ok(expected.test(String(error)), error)
  else if (typeof expected === 'object') ok(Object.keys(expected).every(hasField), error)
  else if (typeof expected !== 'function' || (expected.prototype && error instanceof expected)) return
  else ok(expected !== Error && !(expected.prototype instanceof Error) && expected(error) === true, error)
}

/** @type {any} */
const assert = Object.assign((/** @type {[unknown, Message]} */ ...given) => ok(...given), {
  AssertionError,
  ok,
  fail: (/** @type {Message} */ message) => fail(message, 'Failed'),
  ifError: (/** @type {any} */ value) =>
    ok(value == null, `ifError got unwanted exception: ${value?.message ?? value}`),
  /** @type {(act: () => void, expected: unknown, message: Message) => void} */
  throws(act, expected, message) {
    try {
      act()
    } catch (error) {
      return checkThrown([error], expected, message)
    }
    checkThrown(undefined, expected, message)
  },
  /** @type {(act: any, expected: unknown, message: Message) => Promise<void>} */
  rejects: async (act, expected, message) =>
    checkThrown(
      await (typeof act === 'function' ? act() : act).then(
        () => {},
        (/** @type {unknown} */ error) => [error],
      ),
      expected,
      message,
    ),
  doesNotThrow: (/** @type {() => void} */ act) => void act(),
  doesNotReject: async (/** @type {any} */ act) => void (await (typeof act === 'function' ? act() : act)),
})
for (const [name, [test, wanted, sign]] of Object.entries(comparisons))
  for (const isWanted of [true, false]) {
    const operator = isWanted
      ? name.replace(/^./, (first) => first.toLowerCase())
      : `${name === 'Match' ? 'doesNot' : 'not'}${name}`
    /** @type {(actual: unknown, expected: unknown, message: Message) => void} */
    assert[operator] = (actual, expected, message) => {
      if (test(actual, expected) === isWanted) return
      const values = isWanted ? `${inspect(actual)} ${sign} ${inspect(expected)}` : inspect(actual)
      fail(message, `Expected values ${isWanted ? '' : 'not '}to be ${wanted}:\n\n${values}\n`, {
        actual,
        expected,
        operator,
      })
    }
  }
assert.strict = Object.assign((/** @type {[unknown, Message]} */ ...given) => ok(...given), assert, {
  equal: assert.strictEqual,
  notEqual: assert.notStrictEqual,
  deepEqual: assert.deepStrictEqual,
  notDeepEqual: assert.notDeepStrictEqual,
})
assert.strict.strict = assert.strict

module.exports = assert
