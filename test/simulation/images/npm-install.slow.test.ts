/** What npm does with bad packages, a bad connection and the lab's limits. test/parity has the ordinary cases. */
import { randomBytes } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import { npmRegistry } from '../../support/npm-mirror.ts'
import { runInSequence } from '../../support/sequence.ts'
import { NpmLab } from '../support/npm-lab.ts'

const npm = new NpmLab()
const needing = (...names: string[]) => ({
  'package.json': { dependencies: Object.fromEntries(names.map((name) => [name, '1'])) },
})
const publish = (name: string, files = {}, fields = {}) =>
  npm.mirror.publish({ name, version: '1.0.0', ...fields }, files)
const snapshot = 'find /tmp /usr/local -type f -exec cksum {} + | sort'

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 })
runInSequence()
beforeAll(async () => {
  await npm.start()
  publish('good', { 'index.js': 'console.log("good")' })
})
afterEach(() => {
  npm.mirror.faults.clear()
  npm.useGate()
})
afterAll(() => npm.stop())

test.each([
  ['a path with ../', { '../../escaped': 'x' }, /TAR_ENTRY_ERROR.*leads outside the package's folder/s],
  ['an absolute path', { a: { name: '/tmp/escaped' } }, /TAR_ENTRY_ERROR/],
  ['a link that leads out', { out: { type: 'symlink', target: '../..' }, 'out/escaped': 'x' }, /TAR_ENTRY_ERROR/],
  ['a file in place of a folder', { a: 'x', 'a/b/c': 'x' }, /TAR_BAD_ARCHIVE.*both a file and a folder/s],
  ['too much in it', { zeros: new Uint8Array(120 * 2 ** 20) }, /^orrery: a node_modules folder of over 112 MiB is not/],
  ['a native add-on', { 'binding.gyp': '{}' }, /^orrery: the native add-on a-native-add-on is not simulated/],
])('a tarball with %s is refused, and no file changes', async (what, files, error) => {
  const name = what.replace(/\W+/g, '-')
  publish(name, files)
  const { sh } = await npm.project(needing('good'))
  const before = await sh(`npm install --silent && ${snapshot}`)
  expect(await sh(`npm install ${name}`)).toMatchObject({ code: 1, err: expect.stringMatching(error) })
  expect(await sh(snapshot)).toEqual(before)
  expect(await sh('npm ci --silent && node node_modules/good')).toMatchObject({ code: 0, out: 'good\n' })
})

test.each([
  ['changes', /code EINTEGRITY.*wanted sha512-\S+ but got sha512-/s],
  ['stops', /code ECONNRESET.*closed the connection after \d+ bytes/s],
])('a tarball that the mirror %s halfway is refused, and is not cached', async (name, error) => {
  const path = publish(name, { data: randomBytes(100_000) })
  const { sh } = await npm.project(needing(name))
  const before = await sh(`npm install --silent --package-lock-only && ${snapshot}`)
  const cached = readdirSync(join(npm.folder, 'cache'))
  npm.mirror.faults.set(path, (response, body) => {
    const half = body.subarray(0, body.length / 2)
    response.writeHead(200, { 'content-length': body.length })
    if (name === 'stops') response.write(half, () => response.destroy())
    else response.end(Buffer.concat([half, Buffer.alloc(body.length - half.length)]))
  })
  expect(await sh('npm ci')).toMatchObject({ code: 1, err: expect.stringMatching(error) })
  expect([await sh(snapshot), readdirSync(join(npm.folder, 'cache'))]).toEqual([before, cached])
  npm.mirror.faults.clear()
  expect(await sh(`npm ci --silent && wc -c <node_modules/${name}/data`)).toMatchObject({ out: '100000\n' })
})

test('cached packages install while the mirror drops every connection, and npm ci asks it nothing', async () => {
  const { sh } = await npm.project(needing('good'))
  await sh('npm install')
  for (const path of npm.mirror.requests.splice(0)) npm.mirror.faults.set(path, (response) => response.destroy())
  expect(await sh('npm ci --silent && node node_modules/good')).toMatchObject({ out: 'good\n' })
  expect(npm.mirror.requests).toEqual([])
  const again = 'rm -r node_modules package-lock.json && npm install --silent && node node_modules/good'
  expect(await sh(again)).toMatchObject({ out: 'good\n' })
})

test('"Allow once" covers one whole command', async () => {
  const names = Array.from({ length: 20 }, (_, index) => `many-${index}`)
  for (const name of names) publish(name)
  const { sh } = await npm.project(needing(...names))
  await sh('npm install')
  // A mirror needs no consent, so this gate has none. It has only its cache, and no way to connect.
  const refuse = () => Promise.reject(new Error('no network'))
  const transport = { proxyFor: refuse, resolve: refuse, send: refuse, verifiesCertificates: () => true }
  npm.useGate({ mirrors: {}, transport })
  expect((await sh('npm ci')).err).toContain(`orrery: downloads from ${npmRegistry} are not allowed`)
  const asked: string[] = []
  npm.gate.consent.listen(({ prompts: [prompt] }) => {
    if (!prompt || asked.length > 0) return
    asked.push(prompt.requester)
    setTimeout(() => npm.gate.consent.answer(prompt.origin, 'once'))
  })
  expect(await sh('npm ci')).toMatchObject({ code: 0, out: expect.stringContaining('added 20 packages') })
  expect(asked).toEqual(['npm in pod js'])
})

test('a host without downloads says that it cannot install packages', async () => {
  npm.useGate({ isUnavailable: true })
  expect((await (await npm.project(needing('good'))).sh('npm install')).err).toBe(
    'orrery: installing npm packages in a browser is not simulated: nothing is installed; downloads need the desktop app\n',
  )
})

test("a package's install script is skipped, and a compiler is refused by name", async () => {
  publish('scripted', {}, { scripts: { postinstall: 'touch /tmp/ran' } })
  publish('typescript', { 'bin/tsc': '#!/usr/bin/env node' }, { bin: { tsc: 'bin/tsc' } })
  publish('nodemon', { cli: '#!/usr/bin/env node' }, { bin: 'cli' })
  const { dependencies } = needing('scripted', 'typescript', 'nodemon')['package.json']
  const { sh } = await npm.project({
    'package.json': { dependencies, scripts: { build: 'tsc -p .', start: 'nodemon' } },
  })
  expect(await sh('npm install >/dev/null && test ! -e /tmp/ran')).toMatchObject({
    code: 0,
    err: expect.stringMatching(
      /^orrery: the install script of scripted .*skipped\norrery: the file watcher nodemon .*\n$/,
    ),
  })
  for (const script of ['npm run build', 'node_modules/.bin/tsc', 'npm i -g typescript && tsc'])
    expect(await sh(script)).toMatchObject({ code: 1, err: expect.stringMatching(/^orrery: the compiler tsc is not/) })
})

test('an image with 40 MiB of packages builds, is pushed, and runs npm start in a pod', async () => {
  const text = Buffer.from(`${randomBytes(18 * 2 ** 20).toString('base64')}${' '.repeat(16 * 2 ** 20)}`)
  publish('large', { text })
  const { nodePath } = await npm.project({
    ...needing('good', 'large'),
    'server.js': "require('good'); setInterval(() => {}, 1000)",
    Dockerfile: `FROM node:22-alpine\nWORKDIR /app\nCOPY . .\nRUN npm install --production && npm cache clean --force
      USER node\nCMD ["npm", "start"]`,
  })
  const { ok, eventually } = npm.shell
  await ok(`minikube addons enable registry; docker build -t localhost:5000/app ${nodePath}`)
  await eventually('docker push localhost:5000/app')
  await ok('kubectl run app --image=localhost:5000/app')
  await eventually('kubectl logs app | grep -x good')
  expect(await ok('kubectl logs app')).toBe('> start\n> node server.js\n\ngood')
})
