import { expect, test } from 'vitest'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'

/** Runs a script in a container of the Redis image, where `start` and `stop` control servers. */
async function run(script: string): Promise<string> {
  const node = new NodeUnderTest()
  const { containerId } = await node.run('redis:8', { command: ['sleep', 'infinity'] })
  const helpers = `start() { redis-server "$@" >>/tmp/log & sleep 2; }; stop() { redis-cli "$@" shutdown; sleep 1; }`
  return (await node.exec(containerId, 'sh', '-c', `${helpers}\n${script}`)).out.trim().replace(/\s+/g, ' ')
}

const write =
  '{ redis-cli -n 1 set a one; redis-cli set a zero; redis-cli -u redis://localhost/2 set a two; } >/dev/null'
const read = (flags = ''): string => `for n in 0 1 2; do redis-cli ${flags} -n $n get a; done`

test.each(['', '--appendonly yes --save ""'])('databases stay apart after a restart with "%s"', async (flags) => {
  const restart = `stop; start ${flags}`
  const swap = '{ redis-cli set a new; redis-cli swapdb 1 2; } >/dev/null'
  expect(await run(`start ${flags}; ${write}; ${restart}; ${read()}; ${swap}; ${restart}; ${read()}`)).toBe(
    'zero one two new two one',
  )
})

test('INFO lists each database that has keys', async () => {
  expect(await run(`start; ${write}; redis-cli -n 1 flushdb; redis-cli info keyspace 2>/dev/null`)).toBe(
    'OK # Keyspace db0:keys=1,expires=0,avg_ttl=0 db2:keys=1,expires=0,avg_ttl=0',
  )
})

test('a replica gets each database, in the full sync and after it', async () => {
  const replica = 'start --port 6380 --dir /tmp --replicaof 127.0.0.1 6379'
  const change = '{ redis-cli -n 2 set a later; redis-cli set a last; } >/dev/null; sleep 1'
  expect(await run(`start; ${write}; ${replica}; ${read('-p 6380')}; ${change}; ${read('-p 6380')}`)).toBe(
    'zero one two last one later',
  )
})

test('a snapshot whose keys have no database loads into database 0', async () => {
  expect(await run(`echo '[["a","s","kept",null]]' >dump.rdb; start; ${read()}`)).toBe('kept')
})

test('a server with too few databases for its snapshot exits, and leaves the snapshot alone', async () => {
  expect(await run(`start; ${write}; stop; redis-server --databases 2 | tail -1; start; ${read()}`)).toMatch(
    /configured to handle more than 2 databases\. Exiting zero one two$/,
  )
})

test("Python's client takes the database from a URL", async () => {
  const node = new NodeUnderTest()
  const { ip } = await node.run('redis:8')
  const { containerId } = await node.run('python', { command: ['sleep', 'infinity'] })
  const code = `import redis
redis.from_url('redis://${ip}/1').set('a', 'one')
print([redis.from_url('redis://${ip}' + end).get('a') for end in ['', '/1', '?db=1']])`
  const { out } = await node.exec(containerId, 'sh', '-c', 'pip install -q redis; python -c "$0"', code)
  expect(out).toBe("[None, b'one', b'one']\n")
})
