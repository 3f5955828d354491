// The entry points that the host calls. Each of node's returns the state of the event loop.
require('./globals.cjs')
const { evaluate, host, lazy, load } = require('./host.cjs')
const { exit, run, state, turn, uncaught } = require('./loop.cjs')
const Module = require('../module.cjs')

const { builtinModules, createRequire } = Module

/** Set while the top level of the main ES module waits. */
let isUnsettled = false

/** @param {unknown} value @param {object} [options] */
const inspect = (value, options) => load('util').inspect(value, options)

/** @param {string} name */
const here = (name) => `${process.cwd().replace(/\/$/, '')}/${name}`

/** @param {string[]} preloads @param {() => void} main */
function start(preloads, main) {
  run(() => {
    for (const name of preloads) createRequire(here('[eval]'))(name)
    main()
  })
  return turn([])
}

/** @param {Promise<unknown>} evaluation */
function awaitMain(evaluation) {
  isUnsettled = true
  evaluation.catch((error) => uncaught(error, 'uncaughtException')).finally(() => (isUnsettled = false))
}

/** Code without a file has what a module has, and every built-in module, as globals. @param {string} name */
function exposeModules(name) {
  const module = new Module(here(name))
  const require = createRequire(module.filename)
  Object.assign(globalThis, { require, module, exports: module.exports, __filename: name, __dirname: '.' })
  for (const each of builtinModules)
    if (/^\w+$/.test(each) && (each === 'crypto' || !(each in globalThis)))
      lazy(globalThis, each, () => load(each), false)
}

const entries = {
  turn,
  exit,
  /** @param {string[]} preloads @param {string} path */
  runFile: (preloads, path) =>
    start(preloads, () => {
      const file = Module._resolveFilename(path)
      if (host('isModule', file)) awaitMain(import(file.replace(/[%?#]/g, encodeURIComponent)))
      else Module._load(file, undefined, true)
    }),
  /** @type {(preloads: string[], source: string, name: string, prints: boolean) => string} */
  runSource: (preloads, source, name, prints) =>
    start(preloads, () => {
      exposeModules(name)
      const value = evaluate('evaluate', source, name)
      if (prints) load('console').log(value)
    }),
  /** @param {string[]} preloads */
  startPrompt: (preloads) =>
    start(preloads, () => {
      state.isPrompt = true
      exposeModules('REPL')
      host('print', 1, '> ')
    }),
  /** @param {string} line */
  runLine(line) {
    if (line.trim() !== '') run(() => host('print', 1, `${inspect(evaluate('compile', line, 'REPL1'))}\n`))
    host('print', 1, '> ')
    return turn([])
  },
  /** Exits, unless a listener of `beforeExit` starts more work. */
  end() {
    let next = 'idle'
    run(() => process.emit('beforeExit', Number(process.exitCode ?? 0)))
    if (state.immediates.size === 0) next = turn([])
    else if ([...state.immediates].some((each) => each.hasRef())) next = 'busy'
    if (next === 'idle') run(() => exit(process.exitCode ?? (isUnsettled ? 13 : undefined)))
    return next
  },
  /** @param {string} name */
  exportsOf: (name) => Object.keys(load(name.replace(/^node:/, ''))),
  /** Lets another program add entry points. @param {string} source */
  extend(source) {
    /** @type {(name: any, ...values: any[]) => unknown} */
    const call = (name, ...values) => (name === 'compile' ? evaluate(name, ...values) : host(name, ...values))
    /** @type {Record<string, Function>} */
    const added = {}
    Object.assign(globalThis, { require: createRequire(here('[eval]')) })
    evaluate('compile', source, 'node:internal/addition')(call, { inspect }, added)
    for (const [name, act] of Object.entries(added))
      Reflect.set(entries, name, (/** @type {unknown[]} */ ...values) => {
        const value = act(...values)
        for (const tick of state.ticks.splice(0)) tick()
        host('runJobs')
        return value
      })
  },
}

module.exports = entries
