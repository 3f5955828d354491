import { expect, onTestFinished, test, vi } from 'vitest'
import type { HostReading } from '../../kernel/host-readings.ts'
import { countingHost } from '../../kernel/host.node.ts'
import { collectGarbage, MemorySlots, SlotOwner } from '../../kernel/memory-slots.node.ts'
import { NodeUnderTest } from '../../node/runtime/testing/node-under-test.ts'
import { jq } from '../languages/jq/jq.ts'
import { standardPrograms } from '../standard-programs.ts'

// SQLite and an idle jq thread stay loaded, so after an earlier file in this worker they would need no new memory.
vi.hoisted(() => vi.resetModules())

const note = /^orrery: one more .* engine is not simulated: .* about 120 at once/m
const idle = { command: ['sleep', '100000'] }
const server = {
  command: [
    'node',
    '-e',
    'console.log("up"); process.on("SIGTERM", () => process.exit()); require("http").createServer().listen(80)',
  ],
}

function nodeWith(count: number): { node: NodeUnderTest; slots: MemorySlots } {
  const slots = new MemorySlots(count, vi.fn())
  return {
    node: new NodeUnderTest(countingHost(slots.addOwner(false)), new Map([...standardPrograms, ['jq', jq()]])),
    slots,
  }
}

/** Takes the only memory, as another cluster would, and returns a function that gives it back. */
async function occupy(slots: MemorySlots): Promise<() => void> {
  const access = slots.addOwner(false)
  await new SlotOwner(access).take()
  return () => slots.removeOwner(access)
}

async function logOf(node: NodeUnderTest, ...container: Parameters<NodeUnderTest['run']>): Promise<string> {
  const { logPath } = await node.run(...container)
  await node.kernel.runFor(10_000)
  return node.log(logPath)
}

function stubMemory(create: (make: () => object) => object): void {
  const { WebAssembly } = globalThis as unknown as { WebAssembly: { Memory: new (pages: object) => object } }
  const { Memory } = WebAssembly
  WebAssembly.Memory = new Proxy(Memory, { construct: (_, [pages]) => create(() => new Memory(pages as object)) })
  onTestFinished(() => void (WebAssembly.Memory = Memory))
}

test('a container past the limit gets the note, and the memory of one that ended is collected and used again', async () => {
  const memories: WeakRef<object>[] = []
  stubMemory((make) => {
    const memory = make()
    memories.push(new WeakRef(memory))
    return memory
  })
  const { node, slots } = nodeWith(2)
  const first = await node.run('node:24', server)
  expect(await logOf(node, 'node:24', server)).toBe('up\n')
  expect(await logOf(node, 'node:24', server)).toMatch(note)
  await node.settle(node.client.stopContainer(first.containerId, 5))
  expect(slots.used).toBe(1)
  expect(await logOf(node, 'node:24', server)).toBe('up\n')
  collectGarbage()
  expect(memories.map((memory) => memory.deref() !== undefined)).toEqual([false, true, true])
})

test('a real failure gives the same note, where nothing is counted', async () => {
  stubMemory(() => {
    throw new RangeError('WebAssembly.Memory(): could not allocate memory')
  })
  expect(await logOf(new NodeUnderTest(), 'node:24', server)).toMatch(note)
})

test.each([
  ['mongosh', 'mongo:8', ['--eval', '1'], 'ECONNREFUSED'],
  ['jq', 'bitnami/kubectl', ['-n', '20 + 22'], '42'],
])('%s is refused, and runs once there is room', async (program, image, args, output) => {
  const { node, slots } = nodeWith(1)
  const release = await occupy(slots)
  const { containerId } = await node.run(image, idle)
  expect(await node.exec(containerId, program, ...args)).toMatchObject({ code: 1, out: '' })
  release()
  const { out, err } = await node.exec(containerId, program, ...args)
  expect(out + err).toContain(output)
  expect(node.kernel.notes.list().entries).toMatchObject([{ count: 1, instead: expect.stringContaining('about 120') }])
})

test('MySQL is refused, and a later server starts', async () => {
  const { node, slots } = nodeWith(1)
  const release = await occupy(slots)
  const env = [{ name: 'MYSQL_ROOT_PASSWORD', value: 'pw' }]
  expect(await logOf(node, 'mysql:8.4', { env })).toMatch(note)
  release()
  expect(await logOf(node, 'mysql:8.4', { env })).toContain('ready for connections')
  expect(await logOf(node, 'mysql:8.4', { env })).toContain('ready for connections')
})

test('PostgreSQL refuses a client with the note, and does not lose its init scripts', async () => {
  const { node, slots } = nodeWith(1)
  const release = await occupy(slots)
  const env = [{ name: 'POSTGRES_PASSWORD', value: 'pw' }]
  const plain = await node.run('postgres:17', { env })
  const mounts = [
    node.mountOf('/docker-entrypoint-initdb.d', { 'a.sql': 'CREATE TABLE t (a int);' }),
    { ...node.mountOf('/var/lib/postgresql/data', {}), readOnly: false },
  ]
  expect(await logOf(node, 'postgres:17', { env, mounts })).toMatch(note)
  for (let attempt = 0; attempt < 2; attempt++)
    expect((await node.exec(plain.containerId, 'psql', '-U', 'postgres', '-c', 'SELECT 1')).err).toMatch(
      /FATAL: {2}orrery: one more .* is not simulated/,
    )
  release()
  const { containerId, logPath } = await node.run('postgres:17', { env, mounts })
  await node.kernel.runWhile(() => !node.log(logPath).includes('ready to accept'), 600_000)
  expect(node.log(logPath)).toContain('CREATE TABLE')
  await node.settle(node.client.stopContainer(containerId, 5))
  expect(slots.used).toBe(0)
})

test('a replay repeats a refusal although it has room, and reports it when it has less room', async () => {
  const run = async (count: number, recorded?: HostReading[]) => {
    const { node } = nodeWith(count)
    const readings: HostReading[] = []
    node.kernel.readings.onReading = (reading) => void readings.push(reading)
    if (recorded) node.kernel.readings.startReplay(recorded)
    const logs = [await logOf(node, 'node:24', server), await logOf(node, 'node:24', server)]
    return { logs, readings, digest: node.kernel.digest.value, mismatch: node.kernel.readings.mismatch }
  }
  const original = await run(1)
  expect(original.logs).toEqual(['up\n', expect.stringMatching(note)])
  expect(await run(5, original.readings)).toEqual({ ...original, mismatch: undefined })
  expect((await run(0, original.readings)).mismatch).toContain('WebAssembly memories')
})
