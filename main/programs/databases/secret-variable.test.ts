import { expect, test } from 'vitest'
import type { ContainerConfig } from '../../node/cri.ts'
import { NodeUnderTest } from '../../node/runtime/testing/node-under-test.ts'

type Variables = Readonly<Record<string, string>>

async function started(
  image: string,
  variables: Variables,
  node = new NodeUnderTest(),
  more: ContainerConfig['mounts'] = [],
) {
  const env = Object.entries(variables).map(([name, value]) => ({ name, value }))
  const mounts = [node.mountOf('/secret', { password: 'p \r\n\n' }, 0o444), ...more]
  const { containerId, logPath } = await node.run(image, { env, mounts })
  await node.kernel.runFor(8_000)
  const { state, exitCode } = await node.settle(node.client.containerStatus(containerId))
  const exec = async (...command: string[]): Promise<string> => {
    const { out, err } = await node.exec(containerId, ...command)
    return (out + err).trim()
  }
  return { outcome: state === 'running' ? state : exitCode, log: node.log(logPath), exec }
}

const root = { MYSQL_ROOT_PASSWORD: 'x' }
const mongoUser = { MONGO_INITDB_ROOT_USERNAME: 'root' }
const file = '/secret/password'

test.each<[string, Variables, number, string]>([
  ['mysql', { MYSQL_ROOT_PASSWORD: 'x\n', MYSQL_DATABASE: 'shop' }, 2, `mysql: [ERROR] unknown option '--"'.`],
  ['mysql', { MYSQL_ROOT_PASSWORD: 'x\r\n' }, 1, `mysqladmin: [ERROR] unknown option '--"'.`],
  ['mysql', { MYSQL_ROOT_PASSWORD: "pass'word" }, 1, "right syntax to use near 'word'"],
  ['mysql', { MYSQL_ROOT_PASSWORD: 'x\\J', MYSQL_DATABASE: 'shop' }, 1, "Access denied for user 'root'@'localhost'"],
  ['mysql', { ...root, MYSQL_USER: 'app', MYSQL_PASSWORD: "it's" }, 1, 'ERROR 1064'],
  ['mysql', { ...root, MYSQL_USER: 'root' }, 1, 'cannot be used for the root user'],
  ['mysql', { ...root, MYSQL_ROOT_PASSWORD_FILE: file }, 1, 'Both MYSQL_ROOT_PASSWORD and MYSQL_ROOT_PASSWORD_FILE'],
  ['mariadb', { MARIADB_ROOT_PASSWORD_FILE: '/none' }, 1, '/none: No such file or directory'],
  ['postgres', { POSTGRES_PASSWORD: 'x', POSTGRES_PASSWORD_FILE: file }, 1, 'are set (but are exclusive)'],
  ['mongo', { ...mongoUser, MONGO_INITDB_ROOT_PASSWORD: 'x\n' }, 1, 'U_STRINGPREP_PROHIBITED_ERROR'],
  ['mongo', { ...mongoUser, MONGO_INITDB_ROOT_PASSWORD: '' }, 1, 'both must be specified'],
])('%s with %j fails at its first start', async (image, variables, outcome, line) => {
  expect(await started(image, variables)).toMatchObject({ outcome, log: expect.stringContaining(line) as string })
})

test.each<[string, Variables, user: string, password: string]>([
  ['mysql', { ...root, MYSQL_USER: 'app', MYSQL_PASSWORD: 'x\n' }, 'app', 'x\n'],
  ['mysql', { MYSQL_ROOT_PASSWORD: 'a\\\\b' }, 'root', 'a\\b'],
  ['mariadb', { MARIADB_ROOT_PASSWORD: "it's\\\n" }, 'root', "it's\\\n"],
  ['mariadb', { MARIADB_ROOT_PASSWORD_FILE: file }, 'root', 'p \r'],
  ['bitnami/mysql', { MYSQL_ROOT_PASSWORD: 'x\n' }, 'root', 'x\n'],
])('%s with %j lets %s in with %j', async (image, variables, user, password) => {
  const { exec } = await started(image, variables)
  expect(await exec('mysql', `-u${user}`, `-p${password}`, '-N', '-e', 'SELECT 7')).toMatch(/^7$/m)
})

test('mysql creates no user without a password', async () => {
  const { exec, log } = await started('mysql', { ...root, MYSQL_USER: 'app' })
  expect(log).toContain('MYSQL_USER will not be created')
  expect(await exec('mysql', '-uapp', '-e', 'SELECT 7')).toContain('Access denied')
})

test('after a failed first start, mysql runs on the same volume, without its database', async () => {
  const node = new NodeUnderTest()
  const mounts = [{ ...node.mountOf('/var/lib/mysql', {}), readOnly: false }]
  const variables = { MYSQL_ROOT_PASSWORD: 'x\n', MYSQL_DATABASE: 'shop' }
  expect((await started('mysql', variables, node, mounts)).outcome).toBe(2)
  const { exec } = await started('mysql', variables, node, mounts)
  expect(await exec('mysql', '-px\n', 'shop', '-e', 'SELECT 7')).toContain("Unknown database 'shop'")
})

test.each([
  ['postgres', '/var/lib/postgresql/18/docker', 'x '],
  ['bitnami/postgresql', '/bitnami/postgresql/data', 'x \r\ny'],
])('%s stores as much of a password with a newline as the real image', async (image, folder, password) => {
  const { exec } = await started(image, { POSTGRES_PASSWORD: 'x \r\ny' })
  expect(JSON.parse(await exec('cat', `${folder}/initial.json`))).toMatchObject({ password })
})
