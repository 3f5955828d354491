import { expect, test } from 'vitest'
import type { ContainerConfig } from '../../cri.ts'
import { FileSystem } from '../files/file-system.ts'
import { userOf } from '../image-users.ts'
import { NodeUnderTest } from '../testing/node-under-test.ts'
import { bundledCatalogue, bundledImages } from './bundled-catalogue.ts'
import { applyLayers } from './layers.ts'
import { parseReference } from './reference.ts'

const catalogue = bundledCatalogue()
const imageOf = (name: string) => catalogue.find(parseReference(name)!)!
const filesOf = (name: string) => new FileSystem({ root: imageOf(name).root(), now: () => 0 })

async function started(image: string, config: Partial<ContainerConfig> = {}, node = new NodeUnderTest()) {
  const { containerId, logPath } = await node.run(image, config)
  await node.kernel.runFor(8_000)
  const { state, exitCode } = await node.settle(node.client.containerStatus(containerId))
  return {
    outcome: state === 'running' ? state : exitCode,
    log: node.log(logPath),
    sh: async (script: string) => (await node.exec(containerId, 'sh', '-c', script)).out.trim(),
    exec: (...command: string[]) => node.exec(containerId, ...command),
    notes: () => node.kernel.notes.list().entries.map(({ feature }) => feature),
  }
}

test.each([
  ['ubuntu:14.04', 'Ubuntu 14.04.6 LTS'],
  ['ubuntu:16.04', 'Ubuntu 16.04.7 LTS'],
  ['ubuntu:18.04', 'Ubuntu 18.04.6 LTS'],
  ['ubuntu:jammy-20240111', 'Ubuntu 22.04.5 LTS'],
  ['ubuntu:25.10', 'Ubuntu 25.10'],
  ['debian', 'Debian GNU/Linux 13 (trixie)'],
  ['debian:10', 'Debian GNU/Linux 10 (buster)'],
  ['debian:11.6-slim', 'Debian GNU/Linux 11 (bullseye)'],
  ['debian:stretch-20200514', 'Debian GNU/Linux 9 (stretch)'],
  ['debian:forky', 'Debian GNU/Linux forky/sid'],
  ['alpine:3.1', 'Alpine Linux v3.1'],
  ['alpine:3.18', 'Alpine Linux v3.18'],
  ['alpine:edge', 'Alpine Linux edge'],
  ['python:3.9-slim-buster', 'Debian GNU/Linux 10 (buster)'],
  ['python:3.9-slim-bookworm', 'Debian GNU/Linux 12 (bookworm)'],
  ['node:18-alpine', 'Alpine Linux v3.21'],
  ['node:18-alpine3.17', 'Alpine Linux v3.17'],
  ['nginx:1.14.2', 'Debian GNU/Linux 9 (stretch)'],
  ['nginx:1.27', 'Debian GNU/Linux 12 (bookworm)'],
  ['mongo:6.0', 'Ubuntu 22.04.5 LTS'],
  ['mysql:8', 'Oracle Linux Server 9.7'],
  ['centos:7', 'CentOS Linux 7'],
])('%s is %s', (image, name) => {
  expect(filesOf(image).readText('/etc/os-release')).toContain(`PRETTY_NAME="${name}"\n`)
})

test('tags with different files have different IDs, and aliases share one', () => {
  expect(imageOf('python:3.9-slim-buster').id).not.toBe(imageOf('python:3.9-slim-bookworm').id)
  expect(imageOf('ubuntu:jammy').id).toBe(imageOf('ubuntu:22.04').id)
})

test.each([
  ['debian', '1000', ''],
  ['debian', '101', ''],
  ['python:3.12', '999', ''],
  ['ubuntu:22.04', '1000', ''],
  ['ubuntu:24.04', '1000', 'ubuntu'],
  ['mariadb', '1000', ''],
  ['node:20-alpine', '1000', 'node'],
  ['nginx:alpine', '101', 'nginx'],
  ['postgres', '999', 'postgres'],
  ['postgres:17-alpine', '70', 'postgres'],
  ['mysql', '999', 'mysql'],
  ['bitnami/redis', '999', ''],
])('in %s, UID %s is %j', (image, uid, name) => {
  expect(userOf(uid, imageOf(image).root()).name).toBe(name)
})

test('no image has two accounts with one name or ID, or a default user that it lacks', () => {
  const problems = bundledImages.repositories.flatMap(({ name, versions = {} }) =>
    ['latest', ...Object.keys(versions).filter((tag) => /alpine/.test(tag))].flatMap((tag) => {
      const image = imageOf(`${name}:${tag}`)
      if (!image) return []
      const files = filesOf(`${name}:${tag}`)
      const repeats = ['/etc/passwd', '/etc/group'].filter((path) => {
        const lines = files.exists(path) ? files.readText(path).trim().split('\n') : []
        return [0, 2].some((at) => new Set(lines.map((line) => line.split(':')[at])).size < lines.length)
      })
      const lacksUser = userOf(image.config.user, image.root()).uid < 0
      return [...repeats, ...(lacksUser ? ['user'] : [])].map((problem) => `${name}:${tag} ${problem}`)
    }),
  )
  expect(problems).toEqual([])
})

const passwords = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD'].map((name) => ({ name, value: 'x' }))
const serverUid = "awk '/^Uid/ { print $2 }' /proc/1/status"

test.each([
  ['redis', '999', '/data'],
  ['redis:7-alpine', '999', '/data'],
  ['valkey/valkey', '999', '/data'],
  ['postgres:17', '999', '/var/lib/postgresql/data'],
  ['postgres:17-alpine', '70', '/var/lib/postgresql/data'],
  ['mysql', '999', '/var/lib/mysql'],
  ['mariadb', '999', '/var/lib/mysql'],
  ['mongo', '999', '/data/db'],
  ['rabbitmq', '999', '/var/lib/rabbitmq'],
])('%s takes over a volume that root wrote, and serves as UID %s', async (image, uid, folder) => {
  const node = new NodeUnderTest()
  const old = image.startsWith('postgres') ? {} : { '.old': '' }
  const mounts = [{ ...node.mountOf(folder, old, 0o600), readOnly: false }]
  const { outcome, sh } = await started(image, { env: passwords, mounts }, node)
  expect(outcome).toBe('running')
  expect(await sh(`${serverUid}; id -u; find ${folder} -exec stat -c %u {} + | sort -u`)).toBe(`${uid}\n0\n${uid}`)
})

test('a password file that only root can read reaches the server', async () => {
  const node = new NodeUnderTest()
  const mounts = [node.mountOf('/secret', { password: 'x\n' }, 0o400)]
  const env = [{ name: 'MYSQL_ROOT_PASSWORD_FILE', value: '/secret/password' }]
  const { sh } = await started('mysql', { env, mounts }, node)
  expect(await sh('mysql -uroot -px -N -e "SELECT 7"')).toBe('7')
})

const dropAll = { capabilities: { drop: ['ALL'], add: [] } }

test.each<[string, Partial<ContainerConfig>, number | string, string]>([
  ['postgres', { command: ['postgres'] }, 1, '"root" execution of the PostgreSQL server is not permitted.'],
  ['mariadb', { command: ['mariadbd'] }, 1, 'how to run mysqld as root!'],
  ['mariadb', { command: ['mariadbd', '--user=mysql'] }, 'running', 'ready for connections'],
  ['memcached', { user: '0' }, 64, "must add '-u root' to start as root"],
  ['redis:7', dropAll, 1, 'error: failed switching to "redis": operation not permitted'],
  ['redis:8', dropAll, 'running', 'Ready to accept connections'],
  ['redis:7', { user: '1000' }, 'running', 'Ready to accept connections'],
  ['nginxinc/nginx-unprivileged:alpine', {}, 'running', 'start worker processes'],
])('%s with %j: %s', async (image, config, outcome, line) => {
  const result = await started(image, { env: passwords, ...config })
  expect(result.log).toContain(line)
  expect(result.outcome).toBe(outcome)
})

test.each([
  ...'python:3.12 node:22 golang perl ruby rust buildpack-deps'.split(' ').map((image) => [image, true] as const),
  ...'python:3.12-slim node:22-slim perl:slim ruby:3-slim rust:1-slim debian'
    .split(' ')
    .map((image) => [image, false] as const),
])('%s has ps, wget and git: %s', (image, has) => {
  expect(['ps', 'wget', 'git'].map((name) => filesOf(image).exists(`/usr/bin/${name}`))).toEqual([has, has, has])
})

test('the names that tutorials use for a missing image do not exist', () => {
  for (const name of 'foo bar test app myapp my-app example invalid properties'.split(' '))
    expect(imageOf(name), name).toBeUndefined()
})

test('nginx:1.14.2 has no entry script', async () => {
  expect(await started('nginx:1.14.2')).toMatchObject({ outcome: 'running', log: '' })
})

test.each([
  ['python:2.7', 'python -V', ['Python 2.7.18']],
  ['python:2.7', 'true', []],
  ['python:3.9', 'python -V', []],
  ['node:10', 'node -v', ['Node.js 10.24.1']],
  ['postgres:12', 'postgres -V', ['PostgreSQL 12.22']],
  ['redis:5', 'redis-server -v', ['Redis 5.0.14']],
  ['redis:7', 'redis-server -v', []],
  ['nginx:1.14.2', 'nginx -v', []],
])('%s notes a stand-in version for %s: %j', async (image, script, notes) => {
  const result = await started(image, { command: ['sh', '-c', script] })
  expect([result.outcome, result.notes()]).toEqual([0, notes])
})

test('a distroless image runs its interpreter, and has a shell only in its debug tags', async () => {
  const args = ['-e', 'console.log(6 * 7); setInterval(() => {}, 1000)']
  const plain = await started('gcr.io/distroless/nodejs22-debian12', { args })
  expect(plain.log).toBe('42\n')
  await expect(plain.exec('/bin/sh')).rejects.toThrow('no such file or directory')
  const debug = await started('gcr.io/distroless/nodejs22-debian12:debug-nonroot', { args })
  expect(await debug.sh('whoami; which sh')).toBe('nonroot\n/busybox/sh')
})

test('a placeholder without a shell runs none', async () => {
  const { exec } = await started('registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.17.0')
  await expect(exec('sh')).rejects.toThrow('executable file not found')
})

test('a placeholder names its image on every path', async () => {
  const { sh, notes } = await started('grafana/grafana:12.3.0')
  const page = 'Placeholder for grafana/grafana:12.3.0 on pod-1'
  const pages = await sh(
    'for path in shipping delivery healthz metrics; do wget -qO- localhost:3000/$path | sed -n 1p; done',
  )
  expect(pages.split('\n')).toEqual([page, page, page, `# ${page}`])
  expect(notes()).toEqual(['the image grafana/grafana:12.3.0'])
})

test('/proc has maps, and says which of its real files it lacks', async () => {
  const { sh, notes } = await started('busybox', { command: ['sleep', '99'] })
  expect(await sh("awk '{ print $6 }' /proc/1/maps")).toBe('/bin/sleep\n[heap]\n[stack]')
  await sh('cat /proc/self/smaps /proc/vmstat /proc/1/invented /proc/77/io; echo >/proc/1/fd/1')
  expect(notes()).toEqual(['the file /proc/PID/smaps', 'the file /proc/vmstat'])
})

test.each(['alpine', 'nginx:alpine', 'postgres:alpine', 'debian'])('in %s, /var/run is /run', (image) => {
  expect(filesOf(image).realPath('/var/run')).toBe('/run')
})

test('a stored layer in which /var/run is a directory keeps its files', () => {
  const layer = [
    { type: 'directory', path: 'var/run' },
    { type: 'file', path: 'var/run/app.pid', content: '7' },
  ] as const
  const files = new FileSystem({ root: applyLayers(imageOf('alpine').root(), [layer]), now: () => 0 })
  expect(['/var/run/app.pid', '/run/app.pid'].map((path) => files.readText(path))).toEqual(['7', '7'])
})
