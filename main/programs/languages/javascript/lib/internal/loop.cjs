// The sandbox's half of the event loop: the queues within a turn, and the errors that nothing caught.
const { ambient, callbacks, codedError, facts, hasReferences, host, load, loaded, storageOf } = require('./host.cjs')

const state = {
  /** @type {(() => void)[]} */
  ticks: [],
  /** @type {Set<{ _run(): void, hasRef(): boolean }>} */
  immediates: new Set(),
  /** The REPL reports an error and goes on. */
  isPrompt: false,
  isExiting: false,
  /** The message of the system error that a `catch` handler is given. An exit from there follows from that error. */
  handled: '',
}
/** @type {Map<Promise<unknown>, unknown>} */
const rejections = new Map()

/** @type {(promise: Promise<unknown>, reason: unknown, isHandled: boolean) => void} */
function track(promise, reason, isHandled) {
  if (!isHandled) return void rejections.set(promise, reason)
  rejections.delete(promise)
  if (reason instanceof Error && rejections.size < 16) forget(reason)
}

/** For a module that throws, the engine also rejects promises that no script can reach. @param {unknown} reason */
function forget(reason) {
  for (const [promise, each] of rejections) if (each === reason) rejections.delete(promise)
}

/** Binds a function to its arguments and to the current storage. @type {(act: Function, values: unknown[], self?: unknown) => () => void} */
function task(act, values, self) {
  const { storage } = ambient
  return () => {
    ambient.storage = storage
    act.apply(self, values)
  }
}

/** @param {() => void} act */
function guarded(act) {
  try {
    act()
  } catch (error) {
    uncaught(error, 'uncaughtException')
  }
  ambient.storage = undefined
}

/** Runs one task of the loop, then the ticks, the promise jobs and the check for rejections. @param {() => void} act */
function run(act) {
  guarded(act)
  do {
    while (state.ticks.length > 0) for (const tick of state.ticks.splice(0)) guarded(tick)
    host('runJobs')
    if (state.ticks.length > 0 || rejections.size === 0) continue
    for (const [promise, reason] of [...rejections])
      if (rejections.delete(promise)) guarded(() => unhandled(promise, reason))
    state.ticks.push(() => {})
  } while (state.ticks.length > 0)
}

/** @param {Promise<unknown>} promise @param {unknown} reason */
function unhandled(promise, reason) {
  if (process.emit('unhandledRejection', reason, promise)) return
  if (typeof reason === 'object' && reason !== null && 'stack' in reason) return uncaught(reason, 'unhandledRejection')
  const message = `A promise was rejected with the reason "${load('util').format('%s', reason)}", and nothing handled it.`
  const error = Object.assign(codedError('ERR_UNHANDLED_REJECTION', message, Error), { $site: '' })
  uncaught(Object.defineProperty(error, 'name', { value: 'UnhandledPromiseRejection' }), 'unhandledRejection')
}

/** @param {unknown} error @param {string} origin */
function uncaught(error, origin) {
  const events = /** @type {NodeJS.EventEmitter} */ (process)
  forget(error)
  try {
    events.emit('uncaughtExceptionMonitor', error, origin)
    if (events.emit('uncaughtException', error, origin)) return
  } catch (second) {
    return fail(second, 7)
  }
  if (!state.isPrompt) return fail(error, 1)
  const text = error instanceof Error ? String(error.stack).split('\n    at ')[0] : load('util').inspect(error)
  host('print', 1, `Uncaught ${text}\n`)
}

/** @param {unknown} error @param {number} code */
function fail(error, code) {
  const report = host('describeUncaught', textOf(error), load('internal/stack').placeOf(error))
  process.exitCode = code
  try {
    if (code === 1) announceExit()
  } catch {
    // The first error is the one to report.
  }
  const names = [...loaded].filter(([name]) => !name.startsWith('internal/'))
  const exported = names.map(([name, { exports }]) => [name, Object.getOwnPropertyNames(exports)])
  host('fail', report, Number(process.exitCode ?? code), Object.fromEntries(exported))
  halt()
}

/** @param {unknown} error */
function textOf(error) {
  try {
    return typeof error === 'string' ? error : load('util').inspect(error)
  } catch {
    return String(error)
  }
}

function announceExit() {
  if (state.isExiting) return
  state.isExiting = true
  process.emit('exit', Number(process.exitCode ?? 0))
}

/** Waits for the engine's interrupt, which no `catch` or `finally` sees. @returns {never} */
function halt() {
  for (;;);
}

/** @param {number | string | null} [code] */
function exit(code) {
  if (code != null) process.exitCode = Number(code)
  announceExit()
  host('exit', Number(process.exitCode ?? 0), state.handled)
  halt()
}

/** Runs the callbacks that the host has queued, then the immediates. @param {[number, unknown[] | null, boolean][]} events */
function turn(events) {
  for (const [id, values, closes] of events) {
    const callback = callbacks.get(id)
    if (closes) callbacks.delete(id)
    if (!callback || !values) continue
    ambient.storage = storageOf.get(callback)
    run(() => callback(...values))
  }
  if (state.immediates.size > 0)
    for (const immediate of [...state.immediates]) if (state.immediates.delete(immediate)) run(() => immediate._run())
  for (const immediate of state.immediates) if (immediate.hasRef()) return 'busy'
  return state.isPrompt || hasReferences() ? 'waiting' : 'idle'
}

/** Milliseconds since the process started. */
const uptimeMs = () => host('now') - facts.startedAt

module.exports = { state, track, forget, task, guarded, run, uncaught, exit, turn, uptimeMs }
