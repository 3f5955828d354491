/** Keeps what is not a valid escape, where `decodeURIComponent` throws. @param {string} text */
function unescape(text) {
  try {
    return decodeURIComponent(text)
  } catch {
    return text.replace(/(?:%[\da-f]{2})+/gi, (run) => Buffer.from(run.replaceAll('%', ''), 'hex').toString())
  }
}

/** @type {(text: unknown, separator?: string, sign?: string, options?: { maxKeys?: number }) => object} */
function parse(text, separator, sign, { maxKeys = 1000 } = {}) {
  const values = Object.create(null)
  if (typeof text !== 'string') return values
  for (const pair of text.split(separator || '&', maxKeys > 0 && maxKeys < Infinity ? maxKeys : undefined)) {
    if (pair === '') continue
    const [first = '', ...rest] = pair.replaceAll('+', ' ').split(sign || '=')
    const [name, value] = [unescape(first), unescape(rest.join(sign || '='))]
    if (Array.isArray(values[name])) values[name].push(value)
    else values[name] = name in values ? [values[name], value] : value
  }
  return values
}

/** @param {any} value */
const written = (value) =>
  /^(?:string|bigint|boolean)$/.test(typeof value) || Number.isFinite(value) ? encodeURIComponent(value) : ''

/** @type {(values: unknown, separator?: string, sign?: string) => string} */
const stringify = (values, separator, sign) =>
  Object.entries(typeof values === 'object' ? (values ?? {}) : {})
    .flatMap(([name, value]) => [value].flat().map((each) => `${written(name)}${sign || '='}${written(each)}`))
    .join(separator || '&')

module.exports = { parse, stringify, decode: parse, encode: stringify, escape: encodeURIComponent, unescape }
