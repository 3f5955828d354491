/** Small programs in a pod and under this Node: their output, exit code, and the error that ends them. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { NodeUnderTest } from '../../main/node/runtime/testing/node-under-test.ts'

const support: Record<string, string> = {
  'data.json': '\uFEFF{ "a": 1 }',
  'package.json': '{ "name": "app", "imports": { "#own": "./plain.js" } }',
  'plain.js': '#!/usr/bin/env node\r\nexports.one = 1; console.log("plain")',
  'esm.mjs': 'export let count = 0; export const add = () => count++; export default "d"; console.log("esm")',
  'waits.mjs': 'await null',
  'throws.mjs': 'throw new Error("in a module")',
  'cycle.js': 'exports.early = 1; exports.seen = { ...require("./cycle-back") }',
  'cycle-back.js': 'exports.back = { ...require("./cycle") }',
  'node_modules/old/package.json': '{ "main": "lib" }',
  'node_modules/old/lib/index.js': 'module.exports = "old"',
  'node_modules/@a/dual/package.json':
    '{ "exports": { ".": { "import": "./i.mjs", "require": "./r.js" }, "./x/*": "./*.js" } }',
  'node_modules/@a/dual/i.mjs': 'export default "import"',
  'node_modules/@a/dual/r.js': 'module.exports = "require"',
}

const programs: Record<string, string> = {
  'require.js': `console.log(require('old'), require('@a/dual'), require('@a/dual/x/r'), require('#own'), require('./data'))
    console.log(require('./cycle'), require.main === module, require('./esm.mjs').default, require.resolve('old'))
    for (const id of ['@a/dual/r.js', 'none', './none', '#none', 'node:none', './waits.mjs', './throws.mjs'])
      try { require(id) } catch (error) { console.log(id, error.code) }
    import('@a/dual').then(console.log)`,
  'import.mjs': `import { count, add } from './esm.mjs'; import { one } from './plain.js'; import dual from '@a/dual'
    import { join } from 'node:path'; import { createRequire } from 'module'
    add(); console.log(count, one, dual, join('a', 'b'), import.meta.url, createRequire(import.meta.url)('old'))
    console.log((await import('./data.json', { with: { type: 'json' } })).default)
    for (const id of ['none', './plain', './throws.mjs']) await import(id).catch((error) => console.log(error.code))`,
  'detected.js': 'import dual from "@a/dual"; console.log(dual)',
  'unsettled.mjs': 'await new Promise(() => {})',
  'order.js': `setTimeout(() => { console.log('timer'); setImmediate(console.log, 'immediate'); process.nextTick(console.log, 'tick 2') }, 5)
    Promise.resolve().then(() => console.log('promise')); process.nextTick(console.log, 'tick')
    clearTimeout(setTimeout(console.log, 1, 'never')); setInterval(console.log, 1e6, 'never').unref()
    process.once('beforeExit', () => setTimeout(console.log, 1, 'more')); process.on('exit', (code) => console.log('exit', code))`,
  'throw.js': 'process.on("exit", console.log)\nsetTimeout(() => {\n  throw new RangeError("bad")\n})',
  'reject.js':
    'async function main() {\n  await null\n  throw new Error("down")\n}\nmain(); setTimeout(console.log, 500)',
  'reject.mjs': '\nawait Promise.reject(new Error("down"))',
  'undefined.js': '\nconst a = {}; a.b.c',
  'reference.js': '\nmisspelt()',
  'caught.js': `const late = Promise.reject(new Error('a')); process.nextTick(() => late.catch(() => console.log('late')))
    process.on('unhandledRejection', (error) => console.log('unhandled', error.message)); Promise.reject(new Error('b'))
    process.on('uncaughtException', (error, origin) => console.log(origin, error.message)); setTimeout(() => { throw new Error('c') })`,
  'exit.js': `(async () => { try { await null; process.exit(3) } finally { console.log('never') } })().catch(console.log)`,
  'signal.js': `const timer = setInterval(() => {}, 1000)
    process.once('SIGTERM', (name) => { console.log(name); clearInterval(timer) }); process.kill(process.pid)`,
  'stack.js': `function outer() { const held = {}; Error.captureStackTrace(held); return held.stack }
    console.log(new TypeError('a').stack.split('\\n')[0]); Error.prepareStackTrace = (_, sites) => sites
    const [site] = outer(); console.log(site.getFunctionName(), site.getFileName(), site.getLineNumber())`,
  'text.js': `const bytes = Buffer.from('\\ufeffé\\0😀?>'); const { StringDecoder } = require('string_decoder'); const decoder = new StringDecoder()
    console.log(bytes, bytes.toString('base64url'), [bytes.toString()], Buffer.byteLength('é'), Buffer.alloc(3).write('éé'), Buffer.from(''))
    console.log([decoder.write(bytes.subarray(3, 4)), decoder.end(bytes.subarray(4, 5))], new TextDecoder().decode(bytes).length, btoa('é'))
    const url = new URL('../b?x=1 2#h', 'postgres://u:p@db:5432/a/c'); url.searchParams.append('y', 'é&'); console.log(url.href, url.port)
    console.log(require('url').parse('/a?b=1&b=2', true).query, require('url').parse('http://é.fr:81/').host, require('querystring').stringify({ a: [1, 'x y'] }))
    console.log('%s %d %o', 'a', 1, 'b', new Map([[1, { a: new Set([2]) }]]), Array(30).fill(7), structuredClone({ d: new Date(0) }), (1234.5).toLocaleString())`,
  'streams.js': `const fs = require('fs'), { pipeline } = require('stream/promises'), { Readable } = require('stream')
    const file = fs.mkdtempSync(require('os').tmpdir() + '/a') + '/f'
    ;(async () => {
      await pipeline(Readable.from(['ab\\n', 'cd\\nef']), fs.createWriteStream(file))
      for await (const line of require('readline').createInterface({ input: fs.createReadStream(file, { start: 1, end: 6 }) })) console.log(line)
      console.log((await fs.promises.stat(file)).isFile(), await fs.promises.readFile(file + 'x').catch((error) => error.code))
      fs.rmSync(require('path').dirname(file), { recursive: true })
      await require('timers/promises').setTimeout(1e6, 0, { signal: AbortSignal.timeout(1) }).catch((error) => console.log(error.name))
      process.stdout.write('end\\n')
    })()`,
  'async-storage.js': `const { AsyncLocalStorage } = require('async_hooks'), http = require('http'), storage = new AsyncLocalStorage()
    const seen = {}, see = (name, step) => (seen[name] ??= []).push(step + '=' + storage.getStore())
    const sleep = require('timers/promises').setTimeout, shared = sleep(5)
    shared.then(() => see('before', 'then'))
    const server = http.createServer((request, response) =>
      storage.run(request.url, async () => { await sleep(2); response.end(storage.getStore()) }))
    async function* numbers(name) { yield 1; await null; see(name, 'generator'); yield 2 }
    const work = (name, url) => storage.run(name, async () => {
      await 1; see(name, 'value')
      await shared; see(name, 'shared')
      await { then(done) { see(name, 'thenable'); setTimeout(done, 1) } }
      try { await Promise.reject(new Error('no')) } catch { see(name, 'catch') }
      await Promise.resolve().then(() => see(name, 'then')).finally(() => see(name, 'finally'))
      for await (const each of numbers(name)) see(name, each)
      await storage.run('inner', async () => { await sleep(1); see(name, 'nested') }); see(name, 'outer')
      await storage.exit(async () => { await 1; see(name, 'exit') })
      await require('fs').promises.readFile(__filename); see(name, 'file')
      see(name, await (await fetch(url + name)).text())
      await new Promise((done) => http.get(url, { agent: false }, (response) => {
        see(name, 'response'); response.resume().on('end', () => done(see(name, 'end'))) }))
    })
    server.listen(0, '127.0.0.1', async () => {
      await Promise.all(['a', 'b'].map((name) => work(name, 'http://127.0.0.1:' + server.address().port + '/')))
      see('after', 'all')
      for (const name of Object.keys(seen).sort()) console.log(name, seen[name].join(' '))
      process.exit()
    })`,
  'assert.js': `const assert = require('assert'), { AsyncLocalStorage } = require('async_hooks'), storage = new AsyncLocalStorage()
    storage.run(1, () => setTimeout(() => console.log(storage.getStore())))
    for (const [a, b] of [[{ a: [1] }, { a: [1] }], [[1], ['1']], [new Set([1]), new Set([2])]])
      for (const name of ['deepEqual', 'deepStrictEqual', 'notEqual']) try { assert[name](a, b) } catch (error) { console.log(name, error.code) }`,
}

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'node-runtime-')))
const node = new NodeUnderTest()
let containerId: string

beforeAll(async () => {
  const mount = node.mountOf('/app', {})
  for (const [path, text] of Object.entries({ ...support, ...programs })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
    node.files.makeDirectory(dirname(`${mount.hostPath}/${path}`), { parents: true })
    node.files.write(`${mount.hostPath}/${path}`, text)
  }
  ;({ containerId } = await node.run('node:24', { command: ['sleep', '1d'], mounts: [mount] }))
})
afterAll(() => rmSync(folder, { recursive: true }))

const outcome = (code: number | null, out: string, err: string) => ({
  code,
  out: out.replaceAll(folder, '/app'),
  error: /^\w*Error: .*/m.exec(err)?.[0],
  place: /\w+\.m?js:\d+\n.*/.exec(err)?.[0],
})

test.skipIf(process.platform === 'win32').each(Object.keys(programs))('%s', { timeout: 30_000 }, async (name) => {
  const real = spawnSync(process.execPath, ['--no-warnings', join(folder, name)], { encoding: 'utf8', env: {} })
  const { code, out, err } = await node.exec(containerId, 'node', `/app/${name}`)
  expect(outcome(code, out, err), err).toEqual(outcome(real.status, real.stdout, real.stderr))
  expect(node.kernel.notes.list().entries).toEqual([])
})
