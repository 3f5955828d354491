import { expect, test } from 'vitest'
import { HttpClient } from '../../../kernel/http.ts'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'

const text = (bytes: unknown): string => new TextDecoder().decode(bytes as Uint8Array)

test('scripts say what they say in Node', async () => {
  const node = new NodeUnderTest()
  const { containerId } = await node.run('node:24', {
    command: ['sleep', '100000'],
    env: [{ name: 'GREETING', value: 'hi' }],
  })
  for (const [code, out, status = 0, err = ''] of [
    ['console.log(Array.isArray(require("module").globalPaths))', 'true\n'],
    [
      'console.log("a", 1, [1, "x"], { b: { c: { d: {} } } }, null, undefined, -0, 3n)',
      "a 1 [ 1, 'x' ] { b: { c: { d: {} } } } null undefined -0 3n\n",
    ],
    ['console.log("%s is %d%%", "x", 5, { a: 1 }); console.error("oops")', 'x is 5% { a: 1 }\n', 0, 'oops\n'],
    [
      'console.log(process.env.GREETING, require("os").hostname(), process.version, process.argv.length)',
      'hi pod-1 v24.11.1 1\n',
    ],
    [
      'const d = new Date(); console.log(d.getTimezoneOffset(), d.getFullYear(), typeof Date.now(), new Date(0).toString())',
      '0 2026 number Thu Jan 01 1970 00:00:00 GMT+0000 (Coordinated Universal Time)\n',
    ],
    ...['Date', 'performance'].map((clock) => [
      `const start = ${clock}.now(); while (${clock}.now() - start < 300); setImmediate(() => console.log(Math.floor((${clock}.now() - start) / 100)))`,
      '3\n',
    ]),
    [
      'setTimeout(() => console.log("later"), 1500); Promise.resolve().then(() => console.log("soon")); console.log("now")',
      'now\nsoon\nlater\n',
    ],
    [
      'const fs = require("node:fs"); fs.writeFileSync("/tmp/f", "één\\n"); console.log(fs.readFileSync("/tmp/f", "utf8").trim(), fs.readdirSync("/tmp"), fs.statSync("/tmp/f").size)',
      "één [ 'f' ] 6\n",
    ],
    [
      'try { require("fs").readFileSync("/nope") } catch (error) { console.log(error.code, error.message) }',
      "ENOENT ENOENT: no such file or directory, open '/nope'\n",
    ],
    [
      'console.log(require("crypto").createHash("sha256").update("abc").digest("hex").slice(0, 8), Buffer.from("hi").toString("base64"), require("path").join("/a", "../b"))',
      'ba7816bf aGk= /b\n',
    ],
    [
      'console.log(require("crypto").createHash("sha1").update(Buffer.from("-é😀").subarray(1)).digest("base64"))',
      'nCht6111Ser9HcsrWOC1c7wbSpc=\n',
    ],
    [
      'require("child_process").exec("echo $GREETING; exit 3", (error, out) => console.log(error.code, out.trim()))',
      '3 hi\n',
    ],
    [
      'require("fs").readFile("/nope", console.log)',
      "[Error: ENOENT: no such file or directory, open '/nope'] {\n  errno: -2,\n  code: 'ENOENT',\n  syscall: 'open',\n  path: '/nope'\n}\n",
    ],
    ['process.exitCode = 4; process.on("exit", (code) => console.log("bye", code))', 'bye 4\n', 4],
    ['process.exit(7); console.log("never")', '', 7],
    [
      'const { a = 1, ...rest } = { b: 2, c: 3 }; class X { #p = a; get p() { return this.#p } }; console.log(new X().p, rest, [..."ab"].at(-1), new Map([[1, 2]]), null ?? "x")',
      '1 { b: 2, c: 3 } b Map(1) { 1 => 2 } x\n',
    ],
  ] as const) {
    expect([code, await node.exec(containerId, 'node', '-e', code)]).toEqual([code, { code: status, out, err }])
  }
  expect((await node.exec(containerId, 'node', '-p', '[1, 2].map((x) => x * 2)')).out).toBe('[ 2, 4 ]\n')
  expect(await node.exec(containerId, 'node', '/nope.js')).toMatchObject({
    code: 1,
    err: expect.stringContaining("Error: Cannot find module '/nope.js'"),
  })
})

const server = `const http = require('http')
const { greet } = require('./lib/greet')
const server = http.createServer((req, res) => {
  if (req.url === '/boom') throw new Error('boom')
  if (req.url === '/peer') return http.get('http://peer/', (answer) => { let all = ''; answer.on('data', (data) => { all += data }); answer.on('end', () => res.end('peer says ' + all)) }).on('error', (error) => { res.writeHead(502); res.end(error.code) })
  let body = ''
  req.on('data', (data) => { body += data })
  req.on('end', () => { res.writeHead(201, { 'Content-Type': 'text/plain', 'X-Method': req.method }); res.end(greet(req.headers['x-name'] ?? 'you') + body) })
})
server.listen(process.env.PORT || 3000, () => console.log('listening on', server.address().port))
process.on('SIGTERM', () => server.close(() => { console.log('closed'); process.exit(0) }))
`

test('a server from a ConfigMap answers, asks others, stops in order, and dies of its mistakes', async () => {
  const node = new NodeUnderTest()
  const sources: Readonly<Record<string, string>> = {
    'server.js': server,
    'lib/greet.js': 'exports.greet = (name) => `hello ${name} `\n',
  }
  await node.exec((await node.run('node:24', { command: ['sleep', '1000'] })).containerId, 'true')
  const start = async (): Promise<{ containerId: string; logPath: string; ip: string }> =>
    node.run('node:24-alpine', {
      command: [
        'sh',
        '-c',
        `mkdir -p /app/lib; ${Object.entries(sources)
          .map(([path, source]) => `echo ${btoa(source)} | base64 -d > /app/${path}`)
          .join('; ')}; cd /app; exec node server.js`,
      ],
    })
  const app = await start()
  await node.kernel.runFor(300)
  const http = new HttpClient(node.machine.process('kubelet')!, { address: app.ip, port: 3000 })
  const answer = await node.settle(
    http.request({ method: 'POST', path: '/', headers: { 'x-name': 'pod' }, body: new TextEncoder().encode('!') }),
  )
  expect([answer.status, answer.headers['x-method'], text(answer.body)]).toEqual([201, 'POST', 'hello pod !'])
  expect(text((await node.settle(http.request({ method: 'GET', path: '/peer', headers: {} }))).body)).toBe('ENOTFOUND')
  node.names = {
    'peer.default.svc.cluster.local': (
      await node.run('registry.k8s.io/e2e-test-images/agnhost:2.63.0', {
        args: ['netexec', '--http-port=80', '--http-override=/echo?msg=me'],
      })
    ).ip,
  }
  await node.kernel.runFor(300)
  expect(text((await node.settle(http.request({ method: 'GET', path: '/peer', headers: {} }))).body)).toBe(
    'peer says me',
  )
  await node.settle(node.client.stopContainer(app.containerId, 30))
  expect(node.log(app.logPath)).toBe('listening on 3000\nclosed\n')
  const other = await start()
  await node.kernel.runFor(300)
  void new HttpClient(node.machine.process('kubelet')!, { address: other.ip, port: 3000 })
    .request({ method: 'GET', path: '/boom', headers: {} })
    .catch(() => {})
  await node.kernel.runFor(300)
  expect(node.log(other.logPath)).toMatch(
    /\/app\/server\.js:4\n.*throw new Error\('boom'\)\n *\^\n\nError: boom\n {4}at [\s\S]*\n\nNode\.js v24/,
  )
  expect(await node.settle(node.client.containerStatus(other.containerId))).toMatchObject({
    state: 'exited',
    exitCode: 1,
  })
})

test('modules, and a script that computes for ever', async () => {
  const node = new NodeUnderTest()
  const { containerId } = await node.run('node:24', { command: ['sleep', '100000'] })
  await node.exec(
    containerId,
    'sh',
    '-c',
    'mkdir /m; cd /m; echo "export const x = 2" > x.mjs; echo "import os, { hostname } from \'node:os\'; import { x } from \'./x.mjs\'; await null; console.log(x, hostname() === os.hostname())" > main.mjs',
  )
  expect(await node.exec(containerId, 'node', '/m/main.mjs')).toEqual({ code: 0, out: '2 true\n', err: '' })
  const hog = await node.run('node:24', { command: ['node', '-e', 'while (true) {}'] })
  await node.kernel.runFor(5_000)
  expect(await node.settle(node.client.containerStatus(hog.containerId))).toMatchObject({ state: 'running' })
  await node.kernel.runFor(20_000)
  const usage = (await node.settle(node.client.usage())).find((each) => each.id === hog.containerId)!
  expect(usage.cpuNanoCores).toBeGreaterThan(900_000_000)
  await node.settle(node.client.stopContainer(hog.containerId, 1))
})

test('https.createServer serves TLS, and https.get verifies it', async () => {
  const node = new NodeUnderTest()
  const { containerId } = await node.run('node:24', { command: ['sleep', '1000'] })
  const run = async (script: string): Promise<string> => {
    const { out, err } = await node.exec(containerId, 'sh', '-c', `cd /tmp; ${script}`)
    return (out + err).trim()
  }
  const withModules = (code: string): string =>
    `node -e "const https = require('https'), read = require('fs').readFileSync; ${code}"`
  const serve = (key: string): string =>
    withModules(
      `https.createServer({ cert: read('a.crt'), key: read('${key}') }, (_, res) => res.end('hi')).listen(443)`,
    )
  await run(`for name in a b; do
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=localhost -keyout $name.key -out $name.crt
    done; ${serve('a.key')} >/dev/null 2>&1 & sleep 1`)
  expect(await run('curl -sS --cacert a.crt https://localhost')).toBe('hi')
  expect(await run('curl -s http://localhost:443')).not.toBe('hi')
  expect(await run(serve('b.key'))).toContain('key values mismatch')
  const get = (options: string): string =>
    withModules(
      `https.get({ host: 'localhost', ${options} }, (res) => console.log(res.statusCode)).on('error', (error) => console.log(error.code))`,
    )
  expect(await run(get(''))).toBe('DEPTH_ZERO_SELF_SIGNED_CERT')
  for (const script of [
    get("ca: read('a.crt')"),
    get('rejectUnauthorized: false'),
    get('agent: new https.Agent({ rejectUnauthorized: false })'),
    `NODE_EXTRA_CA_CERTS=a.crt ${get('')}`,
    `NODE_TLS_REJECT_UNAUTHORIZED=0 ${get('')}`,
  ])
    expect(await run(script), script).toBe('200')
})

test('the REPL loads modules, and goes on after an error', async () => {
  const node = new NodeUnderTest()
  const mounts = [node.mountOf('/app', { 'two.mjs': 'export const two = 2' })]
  const { containerId, logPath } = await node.run('node:24', { command: ['node'], stdin: true, tty: true, mounts })
  const session = await node.settle(node.client.attach(containerId, { stdin: true, tty: true }))
  for (const line of ['const { two } = require("/app/two.mjs")', 'misspelt', '[two * 21]', '.exit']) {
    await node.kernel.runFor(1_000)
    session.writeStdin(new TextEncoder().encode(`${line}\r`))
  }
  await node.kernel.runFor(1_000)
  expect(node.log(logPath)).toMatch(
    /\nundefined\r\n> misspelt\r\nUncaught ReferenceError: misspelt is not defined\r\n[^]*\[ 42 \]/,
  )
  expect(await node.settle(node.client.containerStatus(containerId))).toMatchObject({ state: 'exited', exitCode: 0 })
})
