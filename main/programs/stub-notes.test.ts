import { expect, test } from 'vitest'
import { NodeUnderTest } from '../node/runtime/testing/node-under-test.ts'

/** Starts a container, and returns a function that runs a command there and also gives its notes. */
async function containerOf(
  image: string,
  config: Parameters<NodeUnderTest['run']>[1] = { command: ['sleep', '9999'] },
) {
  const node = new NodeUnderTest()
  const { containerId } = await node.run(image, config)
  await node.kernel.runFor(5_000)
  const counts = () => new Map(node.kernel.notes.list().entries.map(({ feature, count }) => [feature, count]))
  return async (...command: string[]) => {
    const before = counts()
    const result = await node.exec(containerId, ...command)
    const notes = [...counts()].filter(([feature, count]) => count !== before.get(feature)).map(([feature]) => feature)
    return { ...result, notes: notes.join('; ') }
  }
}

async function expectNotes(image: string, prefix: string[], cases: (readonly [string, string])[]) {
  const run = await containerOf(image)
  for (const [code, note] of cases)
    expect
      .soft(await run(...prefix, code), code)
      .toMatchObject({ code: 0, notes: note && expect.stringContaining(note) })
}

test("Node's stubs run, with a note", async () => {
  const serve = (handler: string) =>
    `const s = http.createServer((q, r) => { ${handler} }).listen(80, () => fetch('http://127.0.0.1').then(() => s.close()))`
  await expectNotes(
    'node:24',
    ['node', '-e'],
    [
      ['process.cpuUsage()', ''],
      ['process.memoryUsage()', 'heap'],
      ['os.loadavg()', 'loadavg'],
      ['os.freemem()', 'freemem'],
      ['os.cpus().length', ''],
      [serve('r.write("a"); setTimeout(() => r.end(), 1000)'), 'streamed'],
      [serve('r.write("a"); r.end()'), ''],
    ],
  )
})

test("Python's stubs run, with a note", async () => {
  await expectNotes(
    'python:3.13',
    ['python', '-c'],
    [
      ['import abc, copy, dataclasses, enum, functools, gc, pprint, queue, warnings, concurrent.futures, asyncio', ''],
      ['import abc; abc.abstractmethod(len)', 'abstractmethod'],
      ['import functools; functools.total_ordering(int)', 'total_ordering'],
      ['import random; random.seed(1)', 'seed'],
      ['import socket; socket.socket().setblocking(False)', 'non-blocking'],
      ['import socket; socket.socket().shutdown(1)', 'shutdown'],
      ['import socket; socket.socket().settimeout(1)', 'timeout'],
      ['import threading; threading.Thread(target=threading.get_ident).start()', 'identity'],
      ['import queue; queue.LifoQueue()', 'LifoQueue'],
      ['import copy; copy.deepcopy({"a": [1, None]})', ''],
      ['import copy; copy.copy(object())', 'copy'],
      ['import pprint; pprint.pprint(1)', 'pprint'],
      ['id(1)', 'id()'],
    ],
  )
})

test('fixed figures of the system come with a note', async () => {
  await expectNotes(
    'busybox',
    ['sh', '-c'],
    [
      ['time true', 'CPU time'],
      ['uptime', 'load'],
      ['free', 'memory'],
      ['top -bn1', 'top'],
      ['lsof', 'sockets'],
    ],
  )
})

test("MySQL's stubs give a note, and fail where the answer would be wrong", async () => {
  const run = await containerOf('mysql:8.4', { env: [{ name: 'MYSQL_ALLOW_EMPTY_PASSWORD', value: '1' }] })
  const sql = (text: string) => run('mysql', '-N', '-e', text)
  await sql('create database d; create table d.t (a int); insert into d.t values (1), (2)')
  for (const text of ['select sleep(1)', "select get_lock('a', 1)", 'lock tables d.t write', 'check table d.t'])
    expect.soft(await sql(text), text).toMatchObject({ code: 0, notes: expect.stringContaining('MySQL') })
  expect((await sql('set transaction read only; show warnings')).out).toContain('SET TRANSACTION is not simulated')
  for (const text of [
    "select sha2('a', 512)",
    "select str_to_date('31/01/2024', '%d/%m/%Y')",
    `select json_contains('{"a":1,"b":2}', '{"a":1}')`,
    'select sql_calc_found_rows a from d.t limit 1; select found_rows()',
    "select crc32('a')",
  ])
    expect.soft((await sql(text)).err, text).toMatch(/^ERROR 1235 .*: orrery: .* is not simulated/)
  expect(
    await sql("select length(sha2('a', 256)), str_to_date('2024-01-31', '%Y-%m-%d'), json_contains('[1,2]', '3')"),
  ).toMatchObject({ out: '64\t2024-01-31\t0\n', notes: '' })
  expect((await sql('use d; select no_such(1)')).err).toContain('FUNCTION d.no_such does not exist')
})
