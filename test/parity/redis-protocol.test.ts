/** The bytes of Redis's replies in both protocols, and redis-cli's text for them, compared with the real programs. */
import { execFileSync, spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { text } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { NodeUnderTest } from '../../main/node/runtime/testing/node-under-test.ts'
import { helpOf } from './option-help.ts'

const hasRedis = /v=8\.8\./.test(helpOf('redis-server', '--version') ?? '')

const data = `FLUSHALL; GET none; SET a é; MGET a none; HSET h f 1 g 2; HGETALL h; HGETALL none; HKEYS h; SADD s x; SMEMBERS s
  SMEMBERS none; ZADD z 1.5 m 2 n; ZSCORE z m; ZSCORE z none; ZINCRBY z 2 m; ZRANGE z 0 -1; ZRANGE z 0 -1 WITHSCORES
  CONFIG GET appendonly; MULTI; HGETALL h; GET none; EXEC; LPOP none; CLIENT GETNAME; CLIENT SETNAME web; CLIENT GETNAME`
const connection = `CLIENT SETINFO LIB-NAME test; CLIENT MAINT_NOTIFICATIONS ON; INFO none; %1 a; UNSUBSCRIBE; SUBSCRIBE a b; PING
  UNSUBSCRIBE a; UNSUBSCRIBE; PING`
const databases = `FLUSHALL; SET a 0; SELECT 1; GET a; SET a 1; SET b 1 EX 1000; DBSIZE; KEYS b; MOVE a 0; MOVE b 2; MOVE none 2
  MOVE a 1; MOVE a 16; MOVE a x; MOVE a; SELECT 2; TTL b; SWAPDB 2 0; GET a; TTL b; SWAPDB 3 3; SWAPDB x 0; SWAPDB 0 x
  SWAPDB 0 16; SWAPDB 0; SELECT 16; SELECT -1; SELECT x; SELECT 01; SELECT 3000000000; SELECT; GET a; FLUSHDB now; FLUSHDB; DBSIZE
  SELECT 0; DBSIZE; MULTI; SELECT 1; GET a; EXEC; GET a; FLUSHALL ASYNC; SELECT 0; DBSIZE; CONFIG GET databases`
const refusals = `HELLO 3; HELLO 4; HELLO x; HELLO 3 AUTH default;
  CLIENT SETINFO LIB-NAME test; CLIENT MAINT_NOTIFICATIONS ON; GET a; AUTH secret; GET none; HELLO; HELLO 3 SETNAME web
  CLIENT GETNAME; HELLO; HELLO 2; GET none`

const lines = (script: string): string => `${script.replace(/\s*[;\n]\s*/g, '\r\n')}\r\n`
/** Masks the release, the connection's number and the modules in the reply to HELLO. */
const masked = (replies: string): string =>
  replies.replace(/(version\r\n)\S+\r\n\S+|(\nid\r\n):\d+|(modules\r\n)(?:\*1[^]*?args\r\n)?/g, '$1$2$3')

describe.skipIf(!hasRedis)('Redis', () => {
  const node = new NodeUnderTest()
  let socket: string
  let server: { readonly containerId: string; readonly ip: string }
  let stop: () => void
  afterAll(() => stop())
  beforeAll(async () => {
    const folder = mkdtempSync(`${tmpdir()}/redis-`)
    socket = `${folder}/socket`
    const options = ['--save', '', '--requirepass', 'secret']
    const real = spawn('redis-server', ['--port', '0', '--unixsocket', socket, ...options], { stdio: 'ignore' })
    stop = () => {
      real.kill('SIGKILL')
      rmSync(folder, { recursive: true })
    }
    server = await node.run('redis:8-alpine', { command: ['redis-server', ...options] })
    await node.kernel.runFor(1000)
    while (!helpOf('redis-cli', '-s', socket, 'ping')?.includes('NOAUTH'))
      await new Promise((wake) => setTimeout(wake, 50))
  })
  const simulated = async (input: string, command: string): Promise<string> =>
    (await node.exec(server.containerId, 'sh', '-c', `printf %s "$0" | ${command}`, input)).out

  test.each([
    ['version 2', `AUTH secret; ${data}; ${connection}`],
    ['version 3', `HELLO 3 AUTH default secret; ${data}; ${connection}`],
    ['databases', `AUTH secret; ${databases}`],
    // The real one drops this error if it has other replies to send, so it comes first.
    ['a wrong password', 'HELLO 3 AUTH default wrong; GET a'],
    ['a refused or repeated HELLO', refusals],
  ])('replies: %s', async (_, script) => {
    const input = lines(`${script}; QUIT`)
    const real = connect(socket)
    real.write(input)
    expect(masked(await simulated(input, 'nc 127.0.0.1 6379'))).toBe(masked(await text(real)))
  })

  test.each(['3', '16', 'x'])('redis-cli -n %s', async (database) => {
    const words = `-n ${database} -a secret --no-auth-warning`
    const input = lines('FLUSHALL; SET a 1; SELECT 0; GET a; SELECT 3; GET a')
    const real = execFileSync('redis-cli', ['-s', socket, ...words.split(' ')], {
      input,
      encoding: 'utf8',
      stdio: 'pipe',
    })
    expect(await simulated(input, `redis-cli ${words}`)).toBe(real)
  })

  test.each(['-2 --raw', '-2 --no-raw', '-3 --raw', '-3 --no-raw'])('redis-cli %s', async (flags) => {
    const words = `${flags} -a secret --no-auth-warning`
    const input = lines(data.replace('é', 'e'))
    const real = execFileSync('redis-cli', ['-s', socket, ...words.split(' ')], { input, encoding: 'utf8' })
    expect(await simulated(input, `redis-cli ${words}`)).toBe(real)
  })
})
