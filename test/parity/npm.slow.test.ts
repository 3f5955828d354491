/** The lab's npm against the one on this computer. Both install from a mirror on loopback. */
import { execFile } from 'node:child_process'
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { NpmLab } from '../simulation/support/npm-lab.ts'
import { runInSequence } from '../support/sequence.ts'

const npm = new NpmLab()
let express4: string

runInSequence()
afterAll(() => npm.stop())
beforeAll(async () => {
  await npm.start()
  const { mirror } = npm
  express4 = mirror.publishInstalled('express-4').express!
  mirror.publishInstalled('express', 'koa', 'pg', 'ioredis', 'redis')
  for (const version of ['1.0.0', '1.2.0', '2.0.0', '3.0.0-beta.1']) mirror.publish({ name: 'leaf', version })
  const tool = { 'cli.js': '#!/usr/bin/env node\nconsole.log("tool", process.argv.slice(2).join("|"))' }
  mirror.publish({ name: '@scope/tool', version: '1.0.0', bin: 'cli.js', dependencies: { leaf: '^2' } }, tool)
  mirror.publish({ name: 'plugin', version: '1.0.0', peerDependencies: { leaf: '^1' } })
  mirror.publish({ name: 'other-system', version: '1.0.0', os: ['aix'] })
  mirror.publish({ name: 'watcher', version: '1.0.0', optionalDependencies: { 'other-system': '1' } })
}, 120_000)

function real(cwd: string, script: string): Promise<{ code: number; out: string; err: string }> {
  const env = {
    PATH: process.env.PATH,
    HOME: npm.folder,
    npm_config_registry: npm.mirror.url,
    npm_config_audit: 'false',
    npm_config_fund: 'false',
    npm_config_update_notifier: 'false',
  }
  return new Promise((resolve) =>
    execFile('sh', ['-c', script], { cwd, env }, (error, out, err) =>
      resolve({ code: error ? Number(error.code) : 0, out, err }),
    ),
  )
}

/** Every file with its checksum, and every command with its target. */
const listTree = `find node_modules -type f ! -name .package-lock.json -exec cksum {} + | LC_ALL=C sort
  for link in $(find node_modules -type l | LC_ALL=C sort); do echo $link $(readlink $link); done`
const mixed = {
  dependencies: { plugin: '1', watcher: '1', old: 'npm:leaf@1.0.0' },
  devDependencies: { '@scope/tool': '1' },
}
const servers = () => ({ dependencies: { express: express4, koa: '*' }, devDependencies: { pg: '*' } })

/** Has the real npm write a lock file, and returns a project with it. */
async function locked(fields: object, version = 3, changes = {}) {
  const manifest = { name: 'app', version: '1.0.0', ...fields }
  const { hostPath } = await npm.project({ 'package.json': manifest })
  expect(await real(hostPath, `npm install --package-lock-only --lockfile-version ${version}`)).toMatchObject({
    code: 0,
  })
  const lock = readFileSync(join(hostPath, 'package-lock.json'), 'utf8').replaceAll(
    npm.mirror.url,
    'https://registry.npmjs.org',
  )
  return npm.project({ 'package.json': { ...manifest, ...changes }, 'package-lock.json': lock })
}

test.each([
  [
    'Express 5 and database clients',
    3,
    '',
    () => ({ dependencies: { express: '5', pg: '*', ioredis: '*', redis: '*' } }),
  ],
  ['Express 4 beside Koa', 2, '--omit=dev', servers],
  ['Express 4 beside Koa', 1, '', servers],
  ['peers, an alias, a command and an optional package', 3, '', () => mixed],
  ['peers, an alias, a command and an optional package', 1, '--only=production', () => mixed],
  ['an override', 3, '', () => ({ ...mixed, dependencies: {}, overrides: { leaf: '1.0.0' } })],
])(
  'npm ci gives the same files for %s, from lock file version %i %s',
  { timeout: 120_000 },
  async (_, version, flags, fields) => {
    const { hostPath, sh } = await locked(fields(), version)
    const script = `npm ci --silent ${flags} && ${listTree}`
    const expected = await real(hostPath, script)
    rmSync(hostPath, { recursive: true })
    expect(expected.out).toContain('/package.json\n')
    expect(await sh(script)).toEqual(expected)
  },
)

test.each(['ci', 'install'])(
  'npm %s gives the same files from a lock file of npm 5.0',
  { timeout: 120_000 },
  async (command) => {
    const source = await locked({ dependencies: { express: express4 } }, 1)
    const read = (name: string): string => readFileSync(join(source.hostPath, name), 'utf8')
    const lock: unknown = JSON.parse(read('package-lock.json'), (key, value: unknown) =>
      key === 'requires' ? undefined : value,
    )
    const files = { 'package.json': read('package.json'), 'package-lock.json': JSON.stringify(lock) }
    const { hostPath, sh } = await npm.project(files)
    const script = `npm ${command} --silent && ${listTree}`
    const expected = await real(hostPath, script)
    expect(expected.out).toContain('/merge-descriptors/package.json\n')
    expect(await sh(script)).toEqual(expected)
  },
)

test.each([
  ['npm install', servers],
  ['npm install', () => mixed],
  ['npm i leaf@1 && npm i -D @scope/tool && npm i -E plugin && npm uninstall @scope/tool', () => ({})],
])('`%s` picks and saves the same versions', { timeout: 120_000 }, async (command, fields) => {
  const { hostPath, sh } = await npm.project({ 'package.json': { name: 'app', version: '1.0.0', ...fields() } })
  const script = `{ ${command}; } >/dev/null && cat package.json && echo --- && cat package-lock.json`
  const summary = ({ out }: { out: string }) => {
    const [manifest, lock] = out.split('---\n').map((text) => JSON.parse(text) as { packages: object })
    const entries = Object.entries(lock!.packages) as [string, Record<string, unknown>][]
    return [
      manifest,
      entries.map(([at, { version, integrity, dev, optional, peer }]) => ({
        at,
        version,
        integrity,
        dev,
        optional,
        peer,
      })),
    ]
  }
  expect(summary(await sh(script))).toEqual(summary(await real(hostPath, script)))
})

test.each([
  ['Missing: plugin@1.0.0 from lock file', { leaf: '1', plugin: '1' }],
  ["Invalid: lock file's leaf@1.2.0 does not satisfy leaf@2.0.0", { leaf: '2' }],
])('a lock file that does not match gives "%s"', { timeout: 120_000 }, async (line, dependencies) => {
  const { hostPath, sh } = await locked({ dependencies: { leaf: '1' } }, 3, { dependencies })
  const [ours, theirs] = [await sh('npm ci'), await real(hostPath, 'npm ci')]
  expect(ours).toMatchObject({ code: theirs.code, err: expect.stringContaining(line) })
  // The real one goes on with its usage.
  expect(theirs.err.replaceAll('npm ERR!', 'npm error').slice(0, ours.err.length)).toBe(ours.err)
})

const scripts = {
  prestart: 'echo before',
  start: 'echo $npm_package_name $npm_package_version $npm_lifecycle_event',
  poststart: 'echo after',
  test: 'exit 3',
  posttest: 'echo never',
  tool: 'tool a',
  absent: 'no-such-command 2>/dev/null',
  postinstall: 'echo installed',
}

test.each([
  'npm start',
  'npm --silent run-script start',
  'npm start --ignore-scripts',
  'npm test',
  'npm run absent',
  'npm run missing',
  'npm run missing --if-present',
  'mkdir below; cd below; npm start',
  `npm install --silent && npm run tool -- 'b c' --d`,
  'NODE_ENV=production npm install --silent; ls node_modules/@scope/tool',
  'npm ci',
  'npm install --silent no-such-package',
  'npm install --silent leaf@9',
  'rm package.json; npm start',
  'echo { >package.json; npm start',
])('`%s` prints and exits alike', { timeout: 120_000 }, async (script) => {
  const manifest = { name: 'app', version: '1.0.0', scripts, devDependencies: { '@scope/tool': '1' } }
  const { hostPath, sh } = await npm.project({ 'package.json': manifest })
  const [ours, theirs] = [await sh(script), await real(hostPath, script)]
  const firstError = ({ err }: { err: string }) => /^npm (?:error|ERR!) (.*)/m.exec(err)?.[1]
  expect([ours.code, ours.out, firstError(ours)]).toEqual([theirs.code, theirs.out, firstError(theirs)])
})
