const { refusing } = require('./internal/unsimulated.cjs')

/** @param {any} value @param {Map<unknown, unknown>} copies @returns {any} */
function clone(value, copies) {
  if (typeof value === 'function' || typeof value === 'symbol')
    throw new DOMException(`${String(value)} could not be cloned.`, 'DataCloneError')
  if (typeof value !== 'object' || value === null) return value
  if (copies.has(value)) return copies.get(value)
  if (value instanceof ArrayBuffer) return value.slice(0)
  if (value instanceof Uint8Array) return new Uint8Array(value)
  if (value instanceof Date || value instanceof RegExp || ArrayBuffer.isView(value))
    return Reflect.construct(value.constructor, [value])
  if (value instanceof Error) return Object.assign(new Error(value.message), { stack: value.stack })
  const Kind = [Map, Set, Array].find((each) => value instanceof each) ?? Object
  /** @type {any} */
  const copy = Reflect.construct(Kind, [])
  copies.set(value, copy)
  if (value instanceof Map) for (const [key, each] of value) copy.set(clone(key, copies), clone(each, copies))
  else if (value instanceof Set) for (const each of value) copy.add(clone(each, copies))
  else for (const key of Object.keys(value)) copy[key] = clone(value[key], copies)
  return copy
}

module.exports = {
  structuredClone: (/** @type {unknown} */ value) => clone(value, new Map()),
  startupSnapshot: { isBuildingSnapshot: () => false },
  ...refusing(
    'v8',
    'serialize deserialize getHeapStatistics getHeapSpaceStatistics setFlagsFromString writeHeapSnapshot',
  ),
}
