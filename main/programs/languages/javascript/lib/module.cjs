// CommonJS modules and their cache. The host finds and compiles the files.
const { codedError, evaluate, host, load, unpack, wrongType } = require('./internal/host.cjs')

const builtinModules = host('builtInNames')
const builtIns = new Set(builtinModules)
/** @param {string} file */
const folderOf = (file) => file.slice(0, file.lastIndexOf('/')) || '/'
/** @param {string | URL} place */
const pathOf = (place) => (String(place).startsWith('file:') ? load('url').fileURLToPath(place) : String(place))
/** @type {Module | undefined} */
let main

class Module {
  /** @type {Record<string, Module>} */
  static _cache = Object.create(null)
  static _extensions = Object.create(null)
  static builtinModules = builtinModules
  /** No global folder is searched for modules. @type {string[]} */
  static globalPaths = []
  static Module = Module
  /** @type {any} */
  exports = {}
  loaded = false
  /** @type {Module[]} */
  children = []
  /** @type {string[]} */
  paths = []
  /** What this module's names have resolved to. @type {Record<string, string>} */
  #resolved = Object.create(null)

  /** @param {string} id @param {Module} [parent] */
  constructor(id = '', parent) {
    this.id = this.filename = id
    this.path = folderOf(id)
    Object.defineProperty(this, 'parent', { value: parent ?? null, writable: true })
  }

  /** @param {string} id */
  require(id) {
    if (typeof id !== 'string') throw wrongType('id', 'of type string', id)
    return Module._load(id, this)
  }

  /** @param {string} id */
  static isBuiltin = (id) => builtIns.has(id.replace(/^node:/, ''))

  /** @param {string | URL} place */
  static createRequire = (place) => requireOf(new Module(pathOf(place).replace(/\/$/, '/[module]')))

  /** @param {string} id @param {Module} [parent] @returns {string} */
  static _resolveFilename(id, parent) {
    if (builtIns.has(id)) return id
    const file = (parent && parent.#resolved[id]) ?? host('resolveModule', id, parent?.filename ?? '', 'require')
    if (file) return parent ? (parent.#resolved[id] = file) : file
    const requireStack = []
    for (let each = parent; each; each = Reflect.get(each, 'parent')) requireStack.push(each.filename)
    const stack = parent ? ['\nRequire stack:', ...requireStack].join('\n- ') : ''
    throw Object.assign(codedError('MODULE_NOT_FOUND', `Cannot find module '${id}'${stack}`, Error), { requireStack })
  }

  /** @param {string} id @param {Module} [parent] */
  static _load(id, parent, isMain = false) {
    const file = Module._resolveFilename(id, parent)
    if (file[0] !== '/') return load(file.replace(/^node:/, ''))
    const cached = Module._cache[file]
    if (cached) return cached.exports
    const module = (Module._cache[file] = new Module(file, parent))
    if (isMain) main = process.mainModule = /** @type {any} */ (Object.assign(module, { id: '.' }))
    parent?.children.push(module)
    try {
      const code = evaluate('loadModule', file)
      if (typeof code === 'function')
        code.call(module.exports, module.exports, requireOf(module), module, file, module.path)
      else module.exports = typeof code === 'string' ? parseJson(unpack(code)[0], file) : exportsOf(code)
      module.loaded = true
    } catch (error) {
      load('internal/loop').forget(error)
      delete Module._cache[file]
      throw error
    }
    return module.exports
  }
}

/** @param {string} text @param {string} file */
function parseJson(text, file) {
  try {
    return JSON.parse(text)
  } catch (error) {
    throw new SyntaxError(`${file}: ${/** @type {Error} */ (error).message}`)
  }
}

/** What `require` gives for an ES module. @param {Promise<unknown> | { namespace: any }} result */
function exportsOf(result) {
  if (result instanceof Promise)
    throw codedError('ERR_REQUIRE_ASYNC_MODULE', 'require() cannot load a module with top-level await', Error)
  const { namespace } = result
  if ('module.exports' in namespace) return namespace['module.exports']
  if (!('default' in namespace)) return namespace
  const live = Object.create(null, { [Symbol.toStringTag]: { value: 'Module' } })
  for (const name of Object.keys(namespace))
    Object.defineProperty(live, name, { get: () => namespace[name], enumerable: true })
  return Object.assign(live, '__esModule' in live ? {} : { __esModule: true })
}

/** @param {Module} module */
function requireOf(module) {
  const require = (/** @type {string} */ id) => module.require(id)
  /** @param {string} id @param {{ paths?: string[] }} [options] */
  require.resolve = (id, options) => {
    for (const folder of options?.paths ?? []) {
      const file = host('resolveModule', id, load('path').resolve(folder, '[module]'), 'require')
      if (file) return file
    }
    return Module._resolveFilename(id, module)
  }
  require.main = main
  require.cache = Module._cache
  require.extensions = Module._extensions
  return require
}

// The ES modules that module-loader.ts writes call these.
Object.defineProperty(globalThis, Symbol.for('module'), {
  value: {
    load: (/** @type {string} */ name) => Module._load(name),
    describe: (/** @type {string} */ file) => (/** @type {object} */ meta) => {
      const urlOf = (/** @type {string} */ path) => (path[0] === '/' ? `file://${encodeURI(path)}` : path)
      const resolve = (/** @type {string} */ id) => urlOf(host('resolveModule', id, file, 'import') ?? id)
      Object.assign(meta, {
        dirname: folderOf(file),
        filename: file,
        main: file === process.argv[1],
        resolve,
        url: urlOf(file),
      })
    },
  },
})

module.exports = Module
