// require, the console, and the ways in which the host calls.
;(host, { wake }, { inspect, format }, { modules, process }, { requested }) => {
  const { path, fs } = modules
  const cache = new Map()
  const missing = (id, from) => Object.assign(new Error(`Cannot find module '${id}'${from ? `\nRequire stack:\n- ${from}` : ''}`), { code: 'MODULE_NOT_FOUND', requireStack: from ? [from] : [] })
  const isFile = (name) => fs.existsSync(name) && fs.statSync(name).isFile()

  /** The file that a name stands for, as CommonJS looks for it. */
  const resolve = (id, from) => {
    const at = (name) => {
      for (const each of [name, `${name}.js`, `${name}.json`, `${name}.cjs`, `${name}.mjs`]) if (isFile(each)) return each
      if (isFile(`${name}/package.json`)) { const { main = 'index.js' } = JSON.parse(fs.readFileSync(`${name}/package.json`, 'utf8')); if (isFile(path.join(name, main))) return path.join(name, main) }
      return isFile(`${name}/index.js`) ? `${name}/index.js` : undefined
    }
    if (/^\.{0,2}\//.test(id) || id === '.' || id === '..') return at(path.resolve(path.dirname(from), id))
    for (let folder = path.dirname(from); ; folder = path.dirname(folder)) {
      const found = at(path.join(folder, 'node_modules', id))
      if (found || folder === '/') return found
    }
  }

  const requireFrom = (from) => {
    const require = (id) => {
      const own = modules[id.replace(/^node:/, '')]
      if (own) return own
      const file = resolve(id, from)
      if (!file) { host('missing', id); throw missing(id, from) }
      return load(file)
    }
    return Object.assign(require, { resolve: (id) => resolve(id, from) ?? id, cache: {}, main: cache.values().next().value })
  }

  const load = (file) => {
    if (cache.has(file)) return cache.get(file).exports
    const module = { id: cache.size === 0 ? '.' : file, filename: file, exports: {}, loaded: false, children: [], paths: [] }
    cache.set(file, module)
    const source = fs.readFileSync(file, 'utf8').replace(/^#!.*/, '')
    if (file.endsWith('.json')) module.exports = JSON.parse(source)
    else host('compile', `(function (exports, require, module, __filename, __dirname) {${source}\n})`, file).call(module.exports, module.exports, requireFrom(file), module, file, path.dirname(file))
    module.loaded = true
    return module.exports
  }

  const print = (descriptor) => (...values) => process[descriptor].write(`${groups}${format(...values).replaceAll('\n', `\n${groups}`)}\n`)
  let groups = ''
  const counts = new Map()
  const times = new Map()
  const console = {
    log: print('stdout'), info: print('stdout'), debug: print('stdout'), error: print('stderr'), warn: print('stderr'), trace: (...values) => console.error('Trace:', ...values),
    dir: (value, options) => console.log(inspect(value, options)), assert: (value, ...rest) => { if (!value) console.error('Assertion failed', ...rest) },
    group: (...values) => { if (values.length > 0) console.log(...values); groups += '  ' }, groupEnd: () => { groups = groups.slice(2) },
    count: (label = 'default') => { counts.set(label, (counts.get(label) ?? 0) + 1); console.log(`${label}: ${counts.get(label)}`) },
    time: (label = 'default') => void times.set(label, host('now')), timeEnd: (label = 'default') => { console.log(`${label}: ${(host('now') - times.get(label)).toFixed(3)}ms`); times.delete(label) },
    table: (rows) => { host('note', 'console.table', 'it prints as console.log does'); console.log(rows) },
  }
  Object.assign(globalThis, { console })
  // What generated modules begin with.
  Object.defineProperty(globalThis, Symbol.for('require'), { value: requireFrom('/[module]') })

  return {
    wake, requested,
    called: (act, value) => act(value),
    signalled: (name) => process.emit(`SIG${name}`, `SIG${name}`),
    typed: (text) => (text === null ? process.stdin.finish() : process.stdin.emit('data', process.stdin.encoding ? text : Buffer.from(text))),
    main: (file) => void load(file),
    /** The names in each of Node's modules. */
    exported: () => Object.fromEntries(Object.entries(modules).map(([id, each]) => [id, Object.keys(each)])),
    /** -e and the prompt: everything that a module has is at hand. */
    evaluate: (source, shown) => {
      Object.assign(globalThis, { require: requireFrom(`${process.cwd()}/[eval]`), module: { exports: {} } })
      for (const [name, each] of Object.entries(modules)) if (/^\w+$/.test(name) && !(name in globalThis)) Object.defineProperty(globalThis, name, { get: () => each, configurable: true })
      const value = host('compile', source, '[eval]')
      return shown === 'value' ? (typeof value === 'string' ? value : inspect(value)) : shown === 'inspect' ? inspect(value) : ''
    },
    describe: (error) => ({ text: inspect(error), stack: String(error?.stack ?? '') }),
    ending: () => { process.emit('beforeExit', process.exitCode ?? 0) },
    exitCode: () => { process.emit('exit', process.exitCode ?? 0); return process.exitCode ?? 0 },
  }
}
