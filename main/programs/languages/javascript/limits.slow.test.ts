import { expect, test, vi } from 'vitest'
import { nodeHost } from '../../../kernel/host.node.ts'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'

vi.setConfig({ testTimeout: 60_000 })

async function started(source: string, overrides: Parameters<NodeUnderTest['run']>[1] = {}) {
  const node = new NodeUnderTest()
  const { containerId, logPath } = await node.run('node:24', { command: ['node', '-e', source], ...overrides })
  await node.kernel.runFor(10_000)
  const status = () => node.settle(node.client.containerStatus(containerId))
  const stop = () => node.settle(node.client.stopContainer(containerId, 5)).then(status)
  return { log: () => node.log(logPath), status, stop }
}

test.each([
  ['new (require("worker_threads").Worker)("a.js")', 'worker_threads.Worker'],
  ['require("cluster").fork()', 'cluster.fork'],
  ['new Intl.NumberFormat()', 'Intl.NumberFormat'],
  ['new WebAssembly.Module()', 'WebAssembly.Module'],
  ['fs.writeFileSync("/tmp/a.node", ""); require("/tmp/a")', 'native add-on loader'],
  ['fs.writeFileSync("/tmp/a.ts", ""); import("/tmp/a.ts")', 'TypeScript support'],
  ['fs.statfsSync("/")', 'fs.statfsSync'],
])('%s is refused by name', async (source, feature) => {
  const { log, status } = await started(source)
  expect(log()).toContain(`orrery: Node's ${feature} is not simulated`)
  expect(await status()).toMatchObject({ exitCode: 1 })
})

test('every built-in module loads without a note', async () => {
  const { log } = await started('for (const name of require("module").builtinModules) import(name); console.log("ok")')
  expect(log()).toBe('ok\n')
})

test.each([
  'for (;;) try { for (;;); } catch {}',
  '(async () => { for (;;) await null })()',
  'const again = () => (async () => { for (;;); })().catch(again); again()',
  'const again = () => process.nextTick(again); again()',
  '/^(a+)+$/.test("a".repeat(60) + "b")',
])('%s leaves the lab running', async (source) => {
  const { log, status } = await started(source)
  expect(log()).toContain('it now only uses CPU')
  expect(await status()).toMatchObject({ state: 'running' })
})

test('time that the computer spends on other work does not count against a turn', () => {
  const hasExpired = nodeHost.watchdog(500, (expired) => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_100)
    return expired()
  })
  expect(hasExpired).toBe(false)
})

test('as PID 1, node ignores SIGTERM unless it has a listener', async () => {
  const idle = 'setInterval(() => {}, 1000)'
  expect(await (await started(idle)).stop()).toMatchObject({ exitCode: 137 })
  const listening = await started(`${idle}; process.on('SIGTERM', () => process.exit(0))`)
  expect(await listening.stop()).toMatchObject({ exitCode: 0 })
})

test('a leak ends at the memory limit', async () => {
  const leak = 'const kept = []; setInterval(() => kept.push(Buffer.alloc(4e6, 1)), 100)'
  const { status } = await started(leak, {
    resources: { cpuRequestMillis: 0, cpuLimitMillis: 0, memoryLimitBytes: 80 * 1_048_576 },
  })
  expect(await status()).toMatchObject({ exitCode: 137, reason: 'OOMKilled' })
})

test.each(['new Uint8Array(1e6)', 'fs.readFileSync("/tmp/a")'])('garbage in cycles is collected: %s', async (bytes) => {
  const { log } = await started(`const kept = Array.from({ length: 50000 }, () => ({}))
    fs.writeFileSync('/tmp/a', new Uint8Array(1e6))
    for (let count = 0; count < 200; count++) { const cycle = { bytes: ${bytes} }; cycle.self = cycle }
    console.log(process.memoryUsage.rss() < 70 * 2 ** 20)`)
  expect(log()).toBe('true\n')
})

test('a server on 127.0.0.1 is out of reach at the address of its pod', async () => {
  const { log } = await started(`http.createServer((_, res) => res.end()).listen(80, '127.0.0.1', () =>
    fetch('http://' + os.networkInterfaces().eth0[0].address).catch((error) => console.log(error.cause.code)))`)
  expect(log()).toBe('ECONNREFUSED\n')
})
