/** Unchanged npm packages in a pod, with the lab's databases, compared with Node and the real databases. */
import { execFile, execFileSync, spawn, spawnSync, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { NodeUnderTest } from '../../main/node/runtime/testing/node-under-test.ts'
import { packageFiles } from '../support/package-files.ts'

const root = join(import.meta.dirname, '../..')
const programs = join(import.meta.dirname, 'node-packages')
const hasRedis = !spawnSync('redis-server', ['--version']).error
// Debian keeps PostgreSQL's server programs off the PATH.
const postgresFolder = spawnSync('pg_config', ['--bindir'], { encoding: 'utf8' }).stdout?.trim()
const hasPostgres = existsSync(`${postgresFolder}/initdb`)

/** Starts a pod that has the programs and one package in /app. Returns a function that compares a run with Node's. */
async function podWith(node: NodeUnderTest, name?: string) {
  const mount = node.mountOf('/app', {})
  const own = readdirSync(programs).map((file) => [file, readFileSync(join(programs, file), 'utf8')] as const)
  for (const [file, text] of [...own, ...Object.entries(name ? packageFiles(root, name) : {})]) {
    node.files.makeDirectory(dirname(`${mount.hostPath}/${file}`), { parents: true })
    node.files.write(`${mount.hostPath}/${file}`, text)
  }
  const { containerId } = await node.run('node:24', { command: ['sleep', '1d'], mounts: [mount] })
  const outcome = (code: unknown, out: string, err: string) => {
    const masked = (text: string): string => text.replace(/\d+(?:\.\d+){3}:\d+/g, 'ADDRESS')
    return { code, out: masked(out), error: /^\[?\w*[eE]rror\b.*/m.exec(masked(err))?.[0] }
  }
  return async (program: string, realArgument = '', argument = realArgument) => {
    const real = await new Promise((resolve) =>
      execFile(process.execPath, [join(programs, program), realArgument], { env: {} }, (error, out, err) =>
        resolve(outcome(error?.code ?? 0, out, err)),
      ),
    )
    const { code, out, err } = await node.exec(containerId, 'node', `/app/${program}`, argument)
    expect(outcome(code, out, err), err).toEqual(real)
    expect(node.kernel.notes.list().entries).toEqual([])
    return code
  }
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  return port
}

/** Resolves when a real server has logged that it is ready. */
function untilReady(server: ChildProcess): Promise<void> {
  return new Promise((resolve, reject) => {
    for (const output of [server.stdout!, server.stderr!])
      output.on('data', (text) => /ready to accept connections/i.test(String(text)) && resolve())
    server.on('exit', (code) => reject(new Error(`${server.spawnfile} exited with ${code}`)))
  })
}

test.each([
  ['modules.cjs', undefined],
  ['express.cjs', 'express-4'],
  ['express.cjs', 'express'],
  ['koa.cjs', 'koa'],
])('%s with %s', { timeout: 60_000 }, async (program, name) => {
  const compare = await podWith(new NodeUnderTest(), name)
  expect(await compare(program, name)).toBe(0)
})

const redis = {
  isInstalled: hasRedis,
  url: (password: string, host: string) => `redis://:${password}@${host}`,
  port: 6379,
  image: 'redis:8',
  container: { args: ['--requirepass', 'secret'] },
  start: (cwd: string, port: number) =>
    spawn('redis-server', ['--bind', '127.0.0.1', '--port', `${port}`, '--requirepass', 'secret'], { cwd }),
}

const postgres = {
  isInstalled: hasPostgres,
  url: (password: string, host: string) => `postgres://postgres:${password}@${host}/postgres`,
  port: 5432,
  image: 'postgres:18',
  container: { env: [{ name: 'POSTGRES_PASSWORD', value: 'secret' }] },
  start(cwd: string, port: number) {
    // PostgreSQL refuses to run as root.
    const options = { cwd, env: {}, ...(process.getuid?.() === 0 && { uid: 65534, gid: 65534 }) }
    chmodSync(cwd, 0o777)
    writeFileSync(`${cwd}/password`, 'secret')
    execFileSync(
      `${postgresFolder}/initdb`,
      '-D data -N -E UTF8 -U postgres -A scram-sha-256 --pwfile password'.split(' '),
      options,
    )
    return spawn(`${postgresFolder}/postgres`, ['-D', 'data', '-h', '127.0.0.1', '-p', `${port}`, '-k', ''], options)
  },
}

for (const [name, program, database] of [
  ['pg', 'pg.cjs', postgres],
  ['ioredis', 'ioredis.cjs', redis],
  ['redis', 'redis.mjs', redis],
] as const)
  describe.skipIf(!database.isInstalled)(name, { timeout: 60_000 }, () => {
    const node = new NodeUnderTest()
    let compare: Awaited<ReturnType<typeof podWith>>
    let server: ChildProcess
    let folder: string
    let port: number
    beforeAll(async () => {
      folder = mkdtempSync(`${tmpdir()}/database-`)
      port = await freePort()
      server = database.start(folder, port)
      await untilReady(server)
      node.names = { 'db.default.svc.cluster.local': (await node.run(database.image, database.container)).ip }
      await node.kernel.runFor(20_000)
      compare = await podWith(node, name)
    }, 60_000)
    afterAll(async () => {
      if (server.kill('SIGINT')) await once(server, 'exit')
      rmSync(folder, { recursive: true })
    })
    const run = (password: string, realPort = port, labPort = database.port) =>
      compare(program, database.url(password, `127.0.0.1:${realPort}`), database.url(password, `db:${labPort}`))

    test('queries', async () => expect(await run('secret')).toBe(0))
    test('has a wrong password', async () => expect(await run('wrong')).toBe(1))
    test('finds the database down', async () => expect(await run('secret', await freePort(), 1)).toBe(1))
    // No name with an empty label exists, and the real resolver knows that without a query.
    test('has an unknown host', async () => expect(await compare(program, database.url('secret', 'no..db'))).toBe(1))
  })
