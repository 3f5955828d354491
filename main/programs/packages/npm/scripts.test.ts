import { expect, test } from 'vitest'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'

const manifest = (scripts: object, more = {}) => JSON.stringify({ name: 'app', version: '1.0.0', scripts, ...more })

async function inProject(files: Record<string, string>, script: string) {
  const node = new NodeUnderTest()
  const mounts = [{ ...node.mountOf('/app', files), readOnly: false }]
  const { containerId } = await node.run('node:22-alpine', { command: ['sleep', '1d'], mounts, workingDir: '/app' })
  const result = await node.exec(containerId, 'sh', '-c', script)
  return { ...result, notes: node.kernel.notes.list().entries.map(({ feature }) => feature) }
}

test('npm ci and npm start need no download for a project without dependencies', async () => {
  const files = {
    'package.json': manifest({ start: 'node answer.js' }),
    'package-lock.json': '{"lockfileVersion":3,"packages":{}}',
    'answer.js': 'console.log(6 * 7)',
  }
  expect(await inProject(files, 'npm ci --silent && npm start')).toEqual({
    code: 0,
    out: '\n> app@1.0.0 start\n> node answer.js\n\n42\n',
    err: '',
    notes: [],
  })
})

test.each([
  ['handles it', "process.on('SIGTERM', () => { console.log('closing'); process.exit(0) })", 0, 'closing'],
  ['exits with a code', "process.on('SIGTERM', () => process.exit(7))", 7, '> node server.js'],
  ['dies of it', '', 1, 'npm error signal SIGTERM'],
])('as PID 1, npm start passes SIGTERM to a server that %s', async (_, handler, exitCode, logged) => {
  const node = new NodeUnderTest()
  const files = { 'package.json': manifest({}), 'server.js': `${handler}; setInterval(() => {}, 1000)` }
  const config = { args: ['npm', 'start'], mounts: [node.mountOf('/app', files)], workingDir: '/app' }
  const { containerId, logPath } = await node.run('node:22-alpine', config)
  await node.exec(containerId, 'sleep', '3')
  await node.settle(node.client.stopContainer(containerId, 30))
  expect(await node.settle(node.client.containerStatus(containerId))).toMatchObject({ exitCode })
  expect(node.log(logPath)).toContain(logged)
})

test.each([
  ['npm install', { workspaces: ['packages/*'] }, 'a project with npm workspaces'],
  ['npm install', { dependencies: { a: 'github:me/a' } }, 'the git dependency a'],
  ['npm install', { dependencies: { a: 'git+https://example.com/a.git#v1' } }, 'the git dependency a'],
  ['npm install', { dependencies: { a: 'file:../a' } }, 'the local dependency a'],
  ['npm install', { dependencies: { a: 'workspace:*' } }, 'the workspace dependency a'],
  ['npm install --registry https://me:secret@npm.example.com a', {}, 'the private registry npm.example.com'],
  ['npm install -g yarn', {}, 'the package manager yarn'],
  ['npm i -g pnpm@9', {}, 'the package manager pnpm'],
  ['npm publish', {}, 'npm publish'],
  ['npm start --workspace web', {}, 'npm --workspace'],
])('`%s` with %j names what is not simulated', async (script, fields, feature) => {
  expect(await inProject({ 'package.json': manifest({}, fields) }, script)).toMatchObject({
    code: 1,
    err: '',
    notes: [feature],
  })
})

test('the commands that Dockerfiles put around an installation succeed', async () => {
  const script = `npm init -y >/dev/null && npm config set fund false && npm config set registry https://registry.npmjs.org/ &&
    npm install --only=production --no-audit --quiet --unsafe-perm >/dev/null && npm prune --production -s &&
    npm cache clean --force && npm config get fund && npm -v && ls`
  expect(await inProject({}, script)).toEqual({
    code: 0,
    out: 'false\n10.9.4\npackage-lock.json\npackage.json\n',
    err: 'npm warn using --force Recommended protections disabled.\n',
    notes: [],
  })
})

test('a mistyped value in .npmrc gets a warning, also with a BOM and CRLF', async () => {
  expect(await inProject({ '.npmrc': '\ufeffomit=DEV\r\n', 'package.json': '{}' }, 'npm install')).toMatchObject({
    code: 0,
    err: 'npm warn invalid config omit="DEV". Must be one or more of: dev, optional, peer\n',
  })
})
