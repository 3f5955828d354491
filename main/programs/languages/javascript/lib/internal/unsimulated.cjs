// What is not simulated. It loads, so that a package can test for it, and fails with a note when it is used.
const { unsupported } = require('./host.cjs')

/** A function that can also be extended as a class. @param {string} feature */
const refused = (feature) =>
  function () {
    throw unsupported(feature)
  }

/** @param {string} owner @param {string} names */
const refusing = (owner, names) =>
  Object.fromEntries(names.split(' ').map((name) => [name, refused(`${owner}.${name}`)]))

/** @param {string} names */
const classes = (names) => Object.fromEntries(names.split(' ').map((name) => [name, refused(name)]))

const streams = classes('ReadableStream TransformStream WritableStream')
const channels = classes('BroadcastChannel MessageChannel MessagePort')

module.exports = {
  refused,
  refusing,
  ...streams,
  ...channels,
  WebSocket: refused('WebSocket'),
  Atomics: refusing('Atomics', 'add compareExchange load notify store wait'),
  Intl: refusing(
    'Intl',
    'Collator DateTimeFormat DisplayNames ListFormat Locale NumberFormat PluralRules RelativeTimeFormat Segmenter',
  ),
  WebAssembly: refusing('WebAssembly', 'compile instantiate validate Instance Memory Module Table'),
  modules: {
    cluster: {
      isPrimary: true,
      isMaster: true,
      isWorker: false,
      workers: {},
      ...refusing('cluster', 'fork on setupPrimary'),
    },
    dgram: refusing('dgram', 'createSocket Socket'),
    domain: refusing('domain', 'create Domain'),
    http2: {
      constants: {},
      ...refusing('http2', 'connect createServer createSecureServer Http2ServerRequest Http2ServerResponse'),
    },
    inspector: { url: () => undefined, ...refusing('inspector', 'open Session') },
    punycode: {
      ucs2: refusing('punycode', 'decode encode'),
      ...refusing('punycode', 'decode encode toASCII toUnicode'),
    },
    repl: refusing('repl', 'start'),
    sqlite: refusing('sqlite', 'DatabaseSync'),
    'stream/consumers': refusing('stream/consumers', 'arrayBuffer blob buffer json text'),
    'stream/web': streams,
    test: Object.assign(refused('test runner'), refusing('test', 'test describe it before after beforeEach afterEach')),
    tls: refusing('tls', 'connect createServer createSecureContext checkServerIdentity Server TLSSocket'),
    trace_events: refusing('trace_events', 'createTracing'),
    vm: refusing('vm', 'Script compileFunction createContext runInContext runInNewContext runInThisContext'),
    wasi: refusing('wasi', 'WASI'),
    worker_threads: {
      isMainThread: true,
      threadId: 0,
      parentPort: null,
      workerData: null,
      ...channels,
      ...refusing('worker_threads', 'Worker'),
    },
  },
}
