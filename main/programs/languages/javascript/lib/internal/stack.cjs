// V8's stack traces. The engine puts an error's frames in `$site`, and `stack` is made from them when it is first read.

/** The engine's words for the commonest errors, and V8's. @type {[RegExp, string][]} */
const wordings = [
  [/^(ReferenceError: )'(.*)'( is not defined)$/, '$1$2$3'],
  [/^(TypeError: )cannot read property '(.*)' of (null|undefined)$/, "$1Cannot read properties of $3 (reading '$2')"],
  [/^(TypeError: )cannot set property '(.*)' of (null|undefined)$/, "$1Cannot set properties of $3 (setting '$2')"],
  [/^InternalError: stack overflow$/, 'RangeError: Maximum call stack size exceeded'],
]

class CallSite {
  /** @param {string} text */
  constructor(text) {
    const [, name = '', place = text] = /^(.*?) \((.*)\)$/.exec(text) ?? []
    const [, file = place, line, column] = /^(.*):(\d+):(\d+)$/.exec(place) ?? []
    this.name = name.startsWith('<') ? '' : name
    this.place = place
    this.file = file
    this.line = Number(line ?? 0)
    this.column = Number(column ?? 0)
  }
  getFileName() {
    return this.isNative() ? undefined : this.file
  }
  getLineNumber() {
    return this.line || null
  }
  getColumnNumber() {
    return this.column || null
  }
  getFunctionName() {
    return this.name || null
  }
  isNative() {
    return this.place === 'native'
  }
  toString() {
    const place = this.isNative() ? '<anonymous>' : this.place
    return this.name ? `${this.name} (${place})` : place
  }
}
// The engine keeps nothing else about a frame.
for (const name of ['getThis', 'getFunction', 'getTypeName', 'getMethodName', 'getEvalOrigin'])
  Reflect.set(CallSite.prototype, name, () => null)
for (const name of ['isEval', 'isToplevel', 'isConstructor', 'isAsync'])
  Reflect.set(CallSite.prototype, name, () => false)

/** @param {unknown} frames */
const linesOf = (frames) => (typeof frames === 'string' ? frames.split('\n').slice(0, -1) : [])
/** @param {string} line */
const siteOf = (line) => new CallSite(line.slice('    at '.length))
/** @param {string} line */
const isShown = (line) => !/\(node:internal\/(?:host|loop|main):|^ +at (?:apply|call) \(native\)/.test(line)

/** @param {any} error @param {string[]} lines */
function stackOf(error, lines) {
  const sites = lines.filter(isShown).slice(0, Error.stackTraceLimit).map(siteOf)
  if (typeof Error.prepareStackTrace === 'function') return Error.prepareStackTrace(error, /** @type {any} */ (sites))
  const head = wordings.reduce((text, [from, to]) => text.replace(from, to), Error.prototype.toString.call(error))
  return [head, ...sites].join('\n    at ')
}

/** @param {(error: any) => string[]} framesOf */
const accessor = (framesOf) => ({
  configurable: true,
  /** @this {object} */
  get() {
    if (this === Error.prototype) return undefined
    const value = stackOf(this, framesOf(this))
    Reflect.defineProperty(this, 'stack', { value, writable: true, configurable: true })
    return value
  },
  /** @this {object} @param {unknown} value */
  set(value) {
    Reflect.defineProperty(this, 'stack', { value, writable: true, configurable: true })
  },
})

Object.defineProperty(
  Error.prototype,
  'stack',
  accessor((error) => linesOf(error.$site)),
)
Error.stackTraceLimit = 10
Error.captureStackTrace = (target, above) => {
  const frames = Reflect.get(new Error(), '$site')
  const framesOf = () => {
    const lines = linesOf(frames).slice(1)
    return lines.slice(above?.name ? lines.findIndex((line) => line.startsWith(`    at ${above.name} (`)) + 1 : 0)
  }
  Object.defineProperty(target, 'stack', accessor(framesOf))
}

/** The first place in a program's own code among an error's frames. @param {any} error */
exports.placeOf = (error) =>
  linesOf(error?.$site)
    .map(siteOf)
    .find(({ file, line }) => line > 0 && !file.startsWith('node:'))
