import { describe, expect, test } from 'vitest'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'
import { statementsOf } from './statements.ts'

interface Output {
  readonly code: number
  readonly out: string
  readonly err: string
}

test('psql: aligned and bare output, errors with their place, meta commands, passwords', async () => {
  const node = new NodeUnderTest()
  const { containerId, ip } = await node.run('postgres:17', {
    env: [
      { name: 'POSTGRES_PASSWORD', value: 'pw' },
      { name: 'POSTGRES_DB', value: 'app' },
    ],
  })
  expect((await node.exec(containerId, 'pg_isready')).code).toBe(2)
  await node.kernel.runFor(3_000)

  expect((await node.exec(containerId, 'pg_isready', '-U', 'postgres')).out).toBe(
    '/var/run/postgresql:5432 - accepting connections\n',
  )
  const sql = (...words: string[]): Promise<Output> =>
    node.exec(containerId, 'psql', '-U', 'postgres', '-d', 'app', ...words)
  expect(
    await sql('-c', "CREATE TABLE t (id serial PRIMARY KEY, name text); INSERT INTO t (name) VALUES ('a'), ('bc')"),
  ).toEqual({ code: 0, out: 'CREATE TABLE\nINSERT 0 2\n', err: '' })
  expect((await sql('-c', 'SELECT * FROM t')).out).toBe(' id | name \n----+------\n  1 | a\n  2 | bc\n(2 rows)\n\n')
  expect((await sql('-tAc', 'SELECT count(*) FROM t')).out).toBe('2\n')
  expect(await sql('-c', 'SELECT * FROM x')).toEqual({
    code: 1,
    out: '',
    err: 'ERROR:  relation "x" does not exist\nLINE 1: SELECT * FROM x\n                      ^\n',
  })
  expect((await sql('-c', '\\d t')).out).toBe(`                            Table "public.t"
 Column |  Type   | Collation | Nullable |            Default            
--------+---------+-----------+----------+-------------------------------
 id     | integer |           | not null | nextval('t_id_seq'::regclass)
 name   | text    |           |          | 
Indexes:
    "t_pkey" PRIMARY KEY, btree (id)

`)
  expect((await node.exec(containerId, 'psql', '-h', ip, '-U', 'postgres', '-c', 'SELECT 1')).err).toContain(
    'no password supplied',
  )
  expect((await node.exec(containerId, 'psql', `postgresql://postgres:no@${ip}/app`, '-c', 'SELECT 1')).err).toContain(
    'FATAL:  password authentication failed for user "postgres"',
  )
  expect((await node.exec(containerId, 'psql', `postgresql://postgres:pw@${ip}/app`, '-tAc', 'SELECT 1')).out).toBe(
    '1\n',
  )
}, 120_000)

test('sessions in turns: transactions, settings, roles; what was committed outlives a crash', async () => {
  const node = new NodeUnderTest()
  const env = [{ name: 'POSTGRES_PASSWORD', value: 'pw' }]
  const mounts = [{ ...node.mountOf('/var/lib/postgresql/data', {}), readOnly: false }]
  const { containerId, ip } = await node.run('postgres:17', { env, mounts })
  await node.kernel.runFor(3_000)
  const sql = (...words: string[]): Promise<Output> => node.exec(containerId, 'psql', '-U', 'postgres', ...words)
  await sql(
    '-c',
    'CREATE TABLE t (a int)',
    '-c',
    "CREATE ROLE guest LOGIN PASSWORD 'in'",
    '-c',
    'ALTER ROLE guest SET search_path = elsewhere',
  )
  const script = `psql -U postgres -c BEGIN -c 'INSERT INTO t VALUES (1)' -c 'SELECT pg_sleep(2)' -c COMMIT & sleep 0.5; psql -U postgres -tAc 'SELECT count(*) FROM t'; wait`
  const started = node.kernel.now()
  expect((await node.exec(containerId, 'sh', '-c', script)).out).toMatch(
    /^BEGIN\nINSERT 0 1\n pg_sleep \n[^]*COMMIT\n1\n$/,
  )
  expect(node.kernel.now() - started).toBeGreaterThan(2_000)
  // An open transaction that has only read does not block other sessions.
  const reader = `(echo BEGIN\\;; echo 'SELECT count(*) FROM t;'; sleep 3; echo 'SELECT count(*) FROM t;'; echo 'INSERT INTO t VALUES (5);'; echo ROLLBACK\\;) | psql -U postgres -tA & sleep 1; psql -U postgres -tAc 'INSERT INTO t VALUES (1) RETURNING 99'; wait`
  expect((await node.exec(containerId, 'sh', '-c', reader)).out).toBe(
    'BEGIN\n1\n99\nINSERT 0 1\n2\nINSERT 0 1\nROLLBACK\n',
  )
  await sql('-c', 'DELETE FROM t', '-c', 'INSERT INTO t VALUES (1)')
  await sql('-c', 'BEGIN', '-c', 'INSERT INTO t VALUES (2)')
  expect((await sql('-tAc', 'SELECT count(*) FROM t')).out).toBe('1\n')
  const guest = (...words: string[]): Promise<Output> =>
    node.exec(containerId, 'psql', `postgresql://guest:in@${ip}/postgres`, ...words)
  expect((await guest('-tAc', "SELECT current_user, current_setting('search_path')")).out).toBe('guest|elsewhere\n')
  expect((await guest('-c', 'SELECT * FROM public.t')).err).toBe('ERROR:  permission denied for table t\n')
  await node.exec(containerId, 'sh', '-c', 'printf "COPY t FROM stdin;\\n7\\n8\\n\\\\.\\n" | psql -U postgres')
  expect((await sql('-tAc', 'SELECT sum(a) FROM t')).out).toBe('16\n')
  await node.settle(node.client.stopContainer(containerId, 0))
  const next = await node.run('postgres:17', { env, mounts })
  await node.kernel.runFor(3_000)
  expect(
    (
      await node.exec(
        next.containerId,
        'psql',
        `postgresql://guest:in@${next.ip}/postgres`,
        '-c',
        'SELECT * FROM public.t',
      )
    ).err,
  ).toContain('permission denied')
  expect((await node.exec(next.containerId, 'psql', '-U', 'postgres', '-tAc', 'SELECT sum(a) FROM t')).out).toBe('16\n')
}, 120_000)

test("time and chance are the simulation's: the same run answers the same", async () => {
  const answer = async (): Promise<string> => {
    const node = new NodeUnderTest()
    const { containerId } = await node.run('postgres:17', { env: [{ name: 'POSTGRES_PASSWORD', value: 'pw' }] })
    await node.kernel.runFor(3_000)
    return (
      await node.exec(
        containerId,
        'psql',
        '-U',
        'postgres',
        '-tAc',
        'SELECT now(), random(), gen_random_uuid(), pg_sleep(1), clock_timestamp()',
      )
    ).out
  }
  const first = await answer()
  expect(first).toMatch(/^2026-01-02 03:04:1/)
  expect(await answer()).toBe(first)
}, 120_000)

describe('statements are told apart', () => {
  test.each([
    ["SELECT ';'; SELECT 2", ["SELECT ';'"], 'SELECT 2', ''],
    ['DO $$ BEGIN NULL; END $$;', ['DO $$ BEGIN NULL; END $$'], '', ''],
    ["SELECT E'\\';' ;-- ; no\n/* ; */ SELECT 1;", ["SELECT E'\\';'", '-- ; no\n/* ; */ SELECT 1'], '', ''],
    ['CREATE TABLE t (a int', [], 'CREATE TABLE t (a int', '('],
    ["INSERT INTO t VALUES ('a", [], "INSERT INTO t VALUES ('a", "'"],
  ])('%s', (script, statements, rest, opened) => {
    expect(statementsOf(script)).toEqual({ statements, rest, opened })
  })
})
