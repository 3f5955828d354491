import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { plan, type CheckName } from '../../../main/lab/self-test/plan.ts'
import { has } from '../../support/host.ts'
import { hasDesktop, launchApp } from '../support/desktop-app.ts'
import { orrery, root, run } from '../support/lab-process.ts'
import { runtimePackages } from '../support/runtime-packages.ts'

const timeout = 600_000
const user = 'zoe-tester'
const secret = 'open-sesame'

function scratch(): string {
  const folder = fs.mkdtempSync(join(tmpdir(), `orrery-${user}-`))
  onTestFinished(() => fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 }))
  return folder
}

/** An installation that a test can damage. */
class Installation {
  readonly #folder = scratch()
  readonly #product = join(this.#folder, 'app')

  constructor() {
    for (const path of ['package.json', 'out/main', 'resources', ...runtimePackages(), 'node_modules/@lydell'])
      fs.cpSync(join(root, path), join(this.#product, path), { recursive: true })
    for (const name of ['home', 'temp']) fs.mkdirSync(join(this.#folder, name))
  }

  remove(path: string): void {
    fs.rmSync(join(this.#product, path), { recursive: true })
  }

  append(path: string, text: string): void {
    fs.appendFileSync(join(this.#product, path), text)
  }

  /** Cuts every file below `path` whose name matches to half its length. */
  truncate(path: string, name: RegExp): void {
    const folder = join(this.#product, path)
    const files = fs.readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => name.test(file))
    expect(files).not.toEqual([])
    for (const file of files) fs.truncateSync(join(folder, file), fs.statSync(join(folder, file)).size >> 1)
  }

  /** `faults` is a script that runs first in every process and thread, and makes the runtime misbehave. */
  async expectFailures(expected: Partial<Record<CheckName, RegExp>>, faults = '', nodeOptions = ''): Promise<string> {
    const [home, temp, preload] = [join(this.#folder, 'home'), join(this.#folder, 'temp'), join(this.#folder, 'f.cjs')]
    fs.writeFileSync(preload, faults)
    const { code, stdout, stderr } = await run(
      process.execPath,
      [`${this.#product}/out/main/orrery.js`, '--self-test'],
      {
        NODE_OPTIONS: `--require=${preload} ${nodeOptions}`,
        HOME: home,
        ORRERY_HOME: join(home, '.orrery'),
        ORRERY_CACHE: join(this.#folder, 'cache'),
        TMPDIR: temp,
        SHELL: '/bin/bash',
        USER: user,
        REGISTRY_TOKEN: secret,
      },
    )
    const failures = plan.flatMap(({ name, title }) => {
      const block = stdout.split(/\n(?! )/).find((text) => text.startsWith(`FAIL  ${title} `))
      return block ? [[name, block] as const] : []
    })
    const matchers = Object.entries(expected).map(([name, pattern]) => [name, expect.stringMatching(pattern)] as const)
    expect(Object.fromEntries(failures), stdout).toEqual(Object.fromEntries(matchers))
    expect(stdout.match(/^(PASS|FAIL|SKIP) /gm)).toHaveLength(plan.length)
    expect({ code, stderr }).toEqual({ code: 1, stderr: '' })
    for (const text of [user, secret, dirname(home)]) expect(stdout).not.toContain(text)
    expect([...fs.readdirSync(home), ...fs.readdirSync(temp)]).toEqual([])
    return stdout
  }
}

test.runIf(has('posix'))('damaged files fail their own lines', { timeout }, async () => {
  const installation = new Installation()
  for (const name of ['jq-wasm', '@sqlite.org', '@electric-sql/pglite'])
    installation.truncate(`node_modules/${name}`, /\.wasm$/)
  installation.truncate('node_modules/@jitl/quickjs-singlefile-mjs-release-sync', /emscripten-module.*\.mjs$/)
  installation.remove('out/main/rehearsal-process.cjs')
  installation.append('resources/shell/bashrc', 'stty intr undef\n')
  await installation.expectFailures({
    interrupt: /kubectl still runs/,
    jq: /While running jq/,
    quickJs: /While running node/,
    sqlite: /While querying mysql/,
    pglite: /While querying postgres/,
    childProcess: /its process ended with exit code 1/,
  })
})

test.runIf(has('posix'))(
  'faults of the runtime fail their own lines, and a crash loses no other',
  { timeout },
  async () => {
    const installation = new Installation()
    installation.remove('node_modules/@lydell')
    const faults = `
    const [fs, tls, threads, zlib] = ['fs', 'tls', 'worker_threads', 'zlib'].map(require)
    const before = (object, name, change) => {
      const original = object[name]
      Object.defineProperty(object, name, { value: (...args) => (change(...args), original(...args)) })
    }
    // TLS without version 1.2 and without HTTP/2.
    before(tls, 'createServer', (options) => Object.assign(options, { ALPNProtocols: ['http/1.1'] }))
    const { setSecureContext } = tls.Server.prototype
    tls.Server.prototype.setSecureContext = function (options) {
      return setSecureContext.call(this, { ...options, minVersion: 'TLSv1.3' })
    }
    // SPDY's headers need a dictionary.
    before(zlib, 'createDeflate', (options) => { if (options?.dictionary) throw new Error('no dictionaries') })
    // A child process's standard input is lost.
    if (process.argv.includes('exec')) Object.defineProperty(process, 'stdin', { value: require('stream').Readable.from([]) })
    before(fs, 'renameSync', (_, to) => {
      if (to.endsWith('settings.json')) throw new Error('${user} may not replace ' + to + ' with ${secret}')
    })
    const { postMessage } = threads.Worker.prototype
    threads.Worker.prototype.postMessage = function (message) {
      if (message?.type === 'stop') throw new Error('the thread takes no more messages')
      return postMessage.apply(this, arguments)
    }
    // A full heap ends the process.
    const { emit } = threads.Worker.prototype
    threads.Worker.prototype.emit = function (name, error) {
      if (error?.code === 'ERR_WORKER_OUT_OF_MEMORY') process.kill(process.pid, 'SIGKILL')
      return emit.apply(this, arguments)
    }`
    const report = await installation.expectFailures(
      {
        mutualTls: /over TLSv1.2/,
        http2: /While negotiating/,
        exec: /expected "ORRERY", but got ""/,
        portForward: /While (starting kubectl port-forward|requesting a page)/,
        hostTerminal: /node-pty could not be loaded/,
        stop: /takes no more messages/,
        settings: /<user> may not replace <temp>.*settings.json with \(hidden\)/,
        outOfMemory: /the process ended with SIGKILL/,
      },
      faults,
    )
    expect(report).toMatch(/SKIP {2}Ctrl-C.*needs "Host terminal"/)
  },
)

test.runIf(has('posix'))('without a lab, the checks that need none still run', { timeout }, async () => {
  const installation = new Installation()
  installation.remove('out/main/worker.cjs')
  const expected = { lab: /Cannot find module '<app>/, outOfMemory: /the worker allocated 512 MiB/ }
  const report = await installation.expectFailures(expected, '', '--max-old-space-size=2048')
  expect(report).toContain('2 failed, 11 not run, 2 passed.')
})

test('it takes no other arguments', async () => {
  for (const args of [
    ['--self-test', '--cloud'],
    ['serve', '--cloud', '--self-test'],
  ])
    expect(await orrery(args)).toEqual({
      code: 2,
      stdout: '',
      stderr: 'orrery: --self-test takes no other arguments\n',
    })
})

test.runIf(hasDesktop)('it passes in the desktop app, from the menu and beside the window', { timeout }, async () => {
  const app = await launchApp(['--spec', 'single'])
  onTestFinished(async () => void (await app.stop()))
  const passed = new RegExp(String.raw`self-test \(desktop app\)[^]*All ${plan.length} checks passed`)

  const { code, stdout } = await app.runAgain(['--self-test'])
  expect(stdout).toMatch(passed)
  expect(code).toBe(0)

  await app.evaluate(({ Menu }) => {
    Reflect.apply(Menu.getApplicationMenu()!.getMenuItemById('help.selfTest')!.click, undefined, [])
  })
  expect(await app.answerMessageBox('Run')).toMatchObject({ message: 'Run the self-test?' })
  await expect.poll(() => app.messageBoxes(), { timeout, interval: 500 }).toHaveLength(2)
  expect((await app.answerMessageBox('Copy Report')).detail).toMatch(passed)
  await expect.poll(() => app.readClipboard(), { timeout: 30_000 }).toMatch(passed)
  expect(fs.readdirSync(join(app.home, 'labs'))).toEqual(['standard'])
})
