const EventEmitter = require('./events.cjs')
const { facts, host, lazy, load, setRef, unsupported, wrongType } = require('./internal/host.cjs')
const { exit, state, task, uptimeMs } = require('./internal/loop.cjs')

/** @type {any} */
const process = Object.assign(new EventEmitter(), facts.process, {
  [Symbol.toStringTag]: 'process',
  env: new Proxy(facts.process.env, { set: (env, name, value) => Reflect.set(env, name, String(value)) }),
  exitCode: undefined,
  exit,
  /** @param {Function} act @param {unknown[]} values */
  nextTick(act, ...values) {
    if (typeof act !== 'function') throw wrongType('callback', 'of type function', act)
    state.ticks.push(task(act, values))
  },
  cwd: () => host('cwd'),
  chdir: (/** @type {string} */ path) => host('chdir', path),
  umask: (/** @type {number | string} */ mask) => host('umask', typeof mask === 'string' ? parseInt(mask, 8) : mask),
  uptime: () => uptimeMs() / 1000,
  /** @param {number} pid @param {string | number} signal */
  kill(pid, signal = 'SIGTERM') {
    host('kill', pid, String(signal))
    return true
  },
  abort: () => exit(134),
  getuid: () => facts.uid,
  geteuid: () => facts.uid,
  getgid: () => facts.gid,
  getegid: () => facts.gid,
  getBuiltinModule: (/** @type {string} */ id) => (load('module').isBuiltin(id) ? load('module')._load(id) : undefined),
  hrtime([seconds = 0, nanoseconds = 0] = []) {
    const elapsed = Math.round(uptimeMs() * 1e6) - seconds * 1e9 - nanoseconds
    return [Math.floor(elapsed / 1e9), elapsed % 1e9]
  },
  cpuUsage: ({ user = 0 } = {}) => ({ user: Math.round(host('cpuMs') * 1000) - user, system: 0 }),
  memoryUsage() {
    host('note', 'heap accounting', 'of process.memoryUsage(), only rss is measured')
    const rss = host('memory')
    return { rss, heapTotal: rss >> 1, heapUsed: rss >> 2, external: 1048576, arrayBuffers: 10000 }
  },
  /** @param {string | Error} warning @param {any} [type] @param {string} [code] */
  emitWarning(warning, type, code) {
    const name = (typeof type === 'string' ? type : type?.type) ?? 'Warning'
    /** @type {Error & { code?: string }} */
    const error =
      typeof warning === 'string' ? Object.assign(new Error(warning), { name, code: type?.code ?? code }) : warning
    process.nextTick(() => {
      host('print', 2, `(node:${process.pid}) ${typeof error.code === 'string' ? `[${error.code}] ` : ''}${error}\n`)
      process.emit('warning', error)
    })
  },
})
process.hrtime.bigint = () => BigInt(Math.round(uptimeMs() * 1e6))
process.memoryUsage.rss = () => host('memory')
for (const name of ['binding', 'dlopen', 'setuid', 'setgid', 'loadEnvFile', 'resourceUsage'])
  process[name] = () => {
    throw unsupported(name === 'dlopen' ? 'native add-on loader' : `process.${name}`)
  }

// A signal has its default action unless it has a listener, which does not keep the process alive.
process.on('newListener', (/** @type {string} */ name) => {
  if (!Object.hasOwn(facts.signals, name) || process.listenerCount(name) > 0) return
  const listener = () => process.emit(name, name, facts.signals[name])
  setRef(listener, false)
  host('onSignal', name, listener)
})
process.on('removeListener', (/** @type {string} */ name) => {
  if (Object.hasOwn(facts.signals, name) && process.listenerCount(name) === 0) host('onSignal', name)
})

lazy(process, 'stdin', () => new (load('tty').ReadStream)(0))
lazy(process, 'stdout', () => new (load('tty').WriteStream)(1))
lazy(process, 'stderr', () => new (load('tty').WriteStream)(2))

module.exports = process
