const { host, load } = require('./internal/host.cjs')
const { uptimeMs } = require('./internal/loop.cjs')

/** Most lines hold only text and numbers, and need not load the formatter. @param {unknown[]} values */
const format = (values) =>
  values.every((each, at) =>
    typeof each === 'string'
      ? at > 0 || values.length === 1 || !each.includes('%')
      : typeof each === 'number' && !Object.is(each, -0),
  )
    ? values.join(' ')
    : load('util').format(...values)

/** @typedef {{ write(text: string): unknown }} Output */

/** It also works with `new`. @param {any} out @param {Output} [error] */
function Console(out, error) {
  const [stdout, stderr = stdout] = out.stdout ? [out.stdout, out.stderr] : [out, error]
  let indent = ''
  const [counts, times] = [new Map(), new Map()]
  /** @type {(output: Output) => (...values: unknown[]) => void} */
  const printer =
    (output) =>
    (...values) =>
      void output.write(`${indent && format(values) ? format(values).replace(/^/gm, indent) : format(values)}\n`)
  const [log, warn] = [printer(stdout), printer(stderr)]
  const timeLog = (label = 'default') => log(`${label}: ${Number((uptimeMs() - times.get(label)).toFixed(3))}ms`)
  const group = (/** @type {unknown[]} */ ...values) => {
    if (values.length > 0) log(...values)
    indent += '  '
  }
  return {
    log,
    info: log,
    debug: log,
    warn,
    error: warn,
    trace: (/** @type {unknown[]} */ ...values) =>
      warn(Object.assign(new Error(format(values)), { name: 'Trace' }).stack),
    dir: (/** @type {unknown} */ value, /** @type {object} */ options) => log(load('util').inspect(value, options)),
    /** @param {unknown} value @param {unknown[]} rest */
    assert: (value, ...rest) => void (value || warn(`Assertion failed${rest.length > 0 ? `: ${format(rest)}` : ''}`)),
    group,
    groupCollapsed: group,
    groupEnd: () => void (indent = indent.slice(2)),
    count: (label = 'default') => log(`${label}: ${counts.set(label, (counts.get(label) ?? 0) + 1).get(label)}`),
    countReset: (label = 'default') => void counts.delete(label),
    time: (label = 'default') => void times.set(label, uptimeMs()),
    timeLog,
    timeEnd(label = 'default') {
      timeLog(label)
      times.delete(label)
    },
    clear() {},
    table(/** @type {unknown} */ rows) {
      host('note', 'console.table', 'it prints as console.log does')
      log(rows)
    },
  }
}

/** Goes through the stream only once a script has it, and may have replaced its `write`. @type {(name: 'stdout' | 'stderr', descriptor: number) => Output} */
const standard = (name, descriptor) => ({
  write: (text) =>
    Object.getOwnPropertyDescriptor(process, name)?.get ? host('print', descriptor, text) : process[name].write(text),
})

module.exports = Object.assign(Console(standard('stdout', 1), standard('stderr', 2)), { Console })
