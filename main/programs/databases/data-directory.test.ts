import { beforeEach, describe, expect, test } from 'vitest'
import type { Mount } from '../../node/cri.ts'
import { RunFiles } from '../../node/runtime/inspection/run-files.ts'
import { runtimeState } from '../../node/runtime/state.ts'
import { NodeUnderTest } from '../../node/runtime/testing/node-under-test.ts'

let node: NodeUnderTest
beforeEach(() => void (node = new NodeUnderTest()))

const volume = (path: string): Mount[] => [{ ...node.mountOf(path, {}), readOnly: false }]
const ready = /ready for connections|Waiting for connections|ready to accept connections/i

async function start(image: string, mounts: Mount[] = [], variables: Record<string, string> = {}) {
  const all = { MYSQL_ROOT_PASSWORD: 'x', POSTGRES_PASSWORD: 'x', ...variables }
  const env = Object.entries(all).map(([name, value]) => ({ name, value }))
  const { containerId, logPath } = await node.run(image, { env, mounts })
  await node.kernel.runFor(5_000)
  return {
    log: () => node.log(logPath),
    exitCode: async () => (await node.settle(node.client.containerStatus(containerId))).exitCode,
    kill: () => node.settle(node.client.stopContainer(containerId, 0)),
    sh: (script: string) => node.exec(containerId, 'sh', '-c', script),
  }
}

describe('two servers', () => {
  test.each([
    ['mysql:8.0', '/var/lib/mysql', 1, '[InnoDB] Unable to lock ./ibdata1 error: 11'],
    ['mysql:5.7', '/var/lib/mysql', 1, 'InnoDB: Unable to lock ./ibdata1 error: 11'],
    ['mariadb', '/var/lib/mysql', 1, "Can't lock aria control file"],
    ['mongo', '/data/db', 100, 'DBPathInUse'],
  ])('%s locks %s until it is killed', async (image, path, exitCode, error) => {
    const first = await start(image, volume(path))
    const second = await start(image, volume(path))
    await node.kernel.runFor(100_000)
    expect(second.log()).toContain(error)
    expect(second.log()).not.toMatch(ready)
    expect(await second.exitCode()).toBe(exitCode)
    await first.kill()
    expect((await start(image, volume(path))).log()).toMatch(ready)
  })

  test.each(['mysql', 'mariadb'])('a waiting %s takes over the data, unless it was killed', async (image) => {
    const mounts = volume('/var/lib/mysql')
    const [first, killed, last] = [await start(image, mounts), await start(image, mounts), await start(image, mounts)]
    await first.sh('mysql -px -e "CREATE DATABASE kept"')
    await killed.kill()
    await first.kill()
    await node.kernel.runFor(3_000)
    expect((await last.sh('mysql -px -e "SHOW DATABASES"')).out).toContain('kept')
  })

  test.each(['mysql', 'mongo', 'bitnami/mongodb'])('%s without a volume shares no lock', async (image) => {
    const variables = { ALLOW_EMPTY_PASSWORD: 'yes' }
    await start(image, [], variables)
    expect((await start(image, [], variables)).log()).toMatch(ready)
  })

  test('PostgreSQL detects only a server whose process it can see', async () => {
    const first = await start('postgres', volume('/var/lib/postgresql'))
    expect(await first.sh('gosu postgres postgres -p 5433')).toMatchObject({
      code: 1,
      err: expect.stringMatching(/lock file "postmaster.pid" already exists\n.*\(PID 1\)/),
    })
    const second = await start('postgres', volume('/var/lib/postgresql'))
    expect(second.log()).toMatch(/orrery: the corruption[^]*ready to accept/)
  })
})

describe("PostgreSQL 18's data directory", () => {
  const home = '/var/lib/postgresql'
  const earlier = `${home}/data`

  test.each(['postgres', 'postgres:alpine', 'postgres:18', 'postgres:18.1-alpine'])(
    '%s refuses an empty volume at the earlier path',
    async (image) => {
      const server = await start(image, volume(earlier))
      expect(server.log()).toContain(`${earlier} (unused mount/volume)`)
      expect(await server.exitCode()).toBe(1)
    },
  )

  test.each([
    ['postgres:18', home, {}, `${home}/18/docker`],
    ['postgres:18', earlier, { PGDATA: earlier }, earlier],
    ['postgres:17', earlier, {}, earlier],
    ['postgres', home, {}, `${home}/18/docker`],
  ])('%s with a volume at %s and %j uses %s', async (image, path, variables, folder) => {
    const server = await start(image, volume(path), variables)
    expect(server.log()).toMatch(ready)
    expect(node.files.exists(`/srv${folder}/PG_VERSION`)).toBe(true)
  })

  test.each([
    [earlier, earlier, earlier],
    [home, home, earlier],
    [earlier, home, home],
  ])('data from a volume at %s is refused at %s, until PGDATA is %s', async (before, containerPath, folder) => {
    const mounts = volume(before)
    await (await start('postgres', mounts, { PGDATA: earlier })).kill()
    const moved = [{ ...mounts[0]!, containerPath }]
    const refused = await start('postgres', moved)
    expect(refused.log()).toMatch(new RegExp(`PostgreSQL data in:\\s+${folder}\\n`))
    expect(await refused.exitCode()).toBe(1)
    const server = await start('postgres', moved, { PGDATA: folder })
    expect(server.log()).toMatch(/Skipping initialization[^]*ready to accept/)
  })
})

describe("a volume above an image's VOLUME", () => {
  test.each([
    ['postgres:16', '/var/lib/postgresql', 'data'],
    ['mysql', '/var/lib', 'mysql'],
    ['mongo', '/data', 'db'],
  ])('does not get the files of %s', async (image, parent, name) => {
    const mounts = volume(parent)
    const first = await start(image, mounts)
    expect(first.log()).toMatch(ready)
    await first.sh(`touch ${parent}/beside ${parent}/${name}/inside`)
    await first.kill()
    const state = runtimeState(node.machine)
    const ended = [...state.containers.values()].at(-1)!
    const run = new RunFiles(state, state.sandboxes.get(ended.sandboxId)!, ended)
    const layerOf = (path: string): string => run.layerOf(path, run.files.get(path))
    expect([`${parent}/beside`, `${parent}/${name}/inside`].map(layerOf)).toEqual(['volume', 'written'])
    expect(node.files.list(`/srv${parent}/${name}`)).toEqual([])
    const second = await start(image, mounts)
    expect((await second.sh(`ls ${parent}/beside ${parent}/${name}/inside`)).out).toBe(`${parent}/beside\n`)
  })
})
