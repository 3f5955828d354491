import { expect, test } from 'vitest'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'
import { classOf } from '../directive-table.ts'
import { postgresParameters } from './parameters.ts'

const env = [{ name: 'POSTGRES_PASSWORD', value: 'pw' }]
const flags = (parameters: Readonly<Record<string, string>>): string[] =>
  Object.entries(parameters).flatMap(([name, value]) => ['-c', `${name}=${value}`])

async function server(args: readonly string[], node = new NodeUnderTest()) {
  const mounts = [{ ...node.mountOf('/var/lib/postgresql/data', {}), hostPath: '/srv/data', readOnly: false }]
  const { containerId, logPath } = await node.run('postgres:17', { env, args, mounts })
  await node.kernel.runFor(3_000)
  const sql = async (...statements: string[]): Promise<string> => {
    const words = statements.flatMap((each) => ['-c', each])
    const { out, err } = await node.exec(containerId, 'psql', '-U', 'postgres', '-qAt', ...words)
    return (out + err).trim()
  }
  return { node, containerId, logPath, sql }
}

test('SHOW, current_setting and pg_settings give what the command line set', async () => {
  const parameters = {
    shared_buffers: '4GB',
    max_connections: '200',
    wal_level: 'logical',
    fsync: 'on',
    synchronous_commit: 'off',
    checkpoint_completion_target: '0.7',
    cluster_name: 'main',
    work_mem: '1GB',
    maintenance_work_mem: '2GB',
    lc_messages: 'en_US.utf8',
    log_timezone: 'Asia/Tokyo',
    wal_compression: 'zstd',
    unix_socket_permissions: '0770',
    shared_preload_libraries: 'pg_stat_statements',
    timezone: 'Europe/Berlin',
    'shop.colour': 'teal',
  }
  const { node, containerId, sql } = await server(flags(parameters))
  const shown = Object.keys(parameters).map((name) => `SHOW ${name}`)
  const values = Object.values(parameters).join('\n')
  expect(await sql(...shown)).toBe(values)
  expect(await sql("SELECT current_setting('max_connections')", 'SHOW data_directory')).toBe(
    '200\n/var/lib/postgresql/data',
  )
  expect(await sql("SELECT setting, unit, source FROM pg_settings WHERE name = 'shared_buffers'")).toBe(
    '524288|8kB|command line',
  )
  const noon = "SELECT '2020-01-01 12:00Z'::timestamptz"
  expect(await sql("SET timezone = 'UTC'", noon, 'RESET ALL', noon)).toBe(
    '2020-01-01 12:00:00+00\n2020-01-01 13:00:00+01',
  )
  expect(await sql('CREATE DATABASE other', '\\c other', ...shown)).toContain(values)

  // The backend still writes each commit, so a crash loses none.
  await sql('CREATE TABLE t AS SELECT 42')
  await node.settle(node.client.stopContainer(containerId, 0))
  expect(await (await server([], node)).sql('TABLE t', 'SHOW max_connections')).toBe('42\n100')
}, 120_000)

test('every parameter takes the value that it already has, and shows it', async () => {
  const all = "SELECT name, current_setting(name) FROM pg_settings WHERE context <> 'internal' ORDER BY name"
  const rows = (await (await server([])).sql(all)).split('\n').map((row) => row.split('|') as [string, string])
  // The files are the engine's own, and a disabled archive_command shows no value.
  const settable = rows.filter(
    ([name, value]) =>
      !/^(?:(?:config|hba)_file|archive_command)$/.test(name) &&
      classOf(postgresParameters, name.toLowerCase(), value) !== 'notSimulated',
  )
  expect(settable.length).toBeGreaterThan(350)
  const { sql } = await server(flags(Object.fromEntries(settable)))
  expect((await sql(all)).split('\n')).toEqual(expect.arrayContaining(settable.map((row) => row.join('|'))))
  expect(await sql('CREATE TABLE t AS SELECT 42', 'CHECKPOINT', 'TABLE t')).toBe('42')
}, 120_000)

test('an invalid value ends the server', async () => {
  const { node, containerId, logPath } = await server(flags({ work_mem: 'plenty' }))
  await node.exec(containerId, 'psql', '-U', 'postgres', '-c', 'SELECT 1')
  await node.kernel.runFor(1_000)
  expect(await node.settle(node.client.containerStatus(containerId))).toMatchObject({ exitCode: 1 })
  expect(node.log(logPath)).toContain('FATAL:  invalid value for parameter "work_mem": "plenty"')
}, 120_000)
