// Commands whose output is read when they have ended. A turn cannot wait, so nothing here is synchronous.
const { host } = require('./internal/host.cjs')
const { refusing } = require('./internal/unsimulated.cjs')

/** @param {string[]} argv @param {string} line @param {any[]} rest */
function execute(argv, line, rest) {
  const { env = process.env, cwd, encoding = 'utf8' } = rest.find((each) => each?.constructor === Object) ?? {}
  const done = rest.find((each) => typeof each === 'function')
  const child = new (require('events'))()
  const variables = Object.fromEntries(Object.entries(env).map(([name, value]) => [name, String(value)]))
  host('execute', { argv, env: variables, cwd }, (code, output) => {
    const [stdout, stderr] = [0, 1]
      .map((at) => Buffer.from(output[at] ?? []))
      .map((bytes) => (encoding === 'buffer' ? bytes : bytes.toString(encoding)))
    const message = typeof code === 'string' ? `spawn ${argv[0]} ${code}` : `Command failed: ${line}\n${stderr}`
    done?.(code === 0 ? null : Object.assign(new Error(message), { code, cmd: line }), stdout, stderr)
    for (const event of ['exit', 'close']) child.emit(event, code, null)
  })
  return child
}

/** @type {(line: string, ...rest: any[]) => unknown} */
const exec = (line, ...rest) => execute(['/bin/sh', '-c', line], line, rest)
/** @type {(file: string, ...rest: any[]) => unknown} */
function execFile(file, ...rest) {
  const argv = [file, ...(rest.find(Array.isArray) ?? []).map(String)]
  return execute(argv, argv.join(' '), rest)
}

for (const act of [exec, execFile])
  Reflect.set(
    act,
    Symbol.for('nodejs.util.promisify.custom'),
    (/** @type {[string]} */ ...given) =>
      new Promise((resolve, reject) =>
        act(
          ...given,
          (/** @type {Error | null} */ error, /** @type {string} */ stdout, /** @type {string} */ stderr) =>
            error ? reject(Object.assign(error, { stdout, stderr })) : resolve({ stdout, stderr }),
        ),
      ),
  )

module.exports = { exec, execFile, ...refusing('child_process', 'spawn fork execSync execFileSync spawnSync') }
