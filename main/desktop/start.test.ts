import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { has } from '../../test/support/host.ts'
import { testThatNeeds } from '../../test/support/test-that-needs.ts'

const test = testThatNeeds('posix')

/** A built project whose Electron is the given shell script. */
function project(electron: string, mode = 0o755): string {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'orrery-start-')))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const files = {
    'main/desktop/start.mjs': readFileSync(new URL('./start.mjs', import.meta.url)),
    'main/desktop/is-current.mjs': readFileSync(new URL('./is-current.mjs', import.meta.url)),
    'main/desktop/find-electron.mjs': readFileSync(new URL('./find-electron.mjs', import.meta.url)),
    'main/loader/install.mjs': '',
    'package.json': readFileSync(new URL('../../package.json', import.meta.url)),
    'node_modules/electron/path.txt': 'electron',
    'node_modules/electron/dist/electron': `#!/bin/sh\n${electron}\n`,
    'out/renderer/index.html': '',
    'out/main/orrery.js': 'console.log(...process.argv.slice(2))',
  }
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true })
    writeFileSync(join(root, name), content, { mode })
    if (!name.startsWith('out/')) utimesSync(join(root, name), 1, 1)
  }
  return root
}

/** Runs `npm start`'s script. */
function start(electron: string, flags = ['--cloud'], mode = 0o755) {
  return startIn(project(electron, mode), flags)
}

function startIn(root: string, flags: string[], variables = {}) {
  const script = join(root, 'main/desktop/start.mjs')
  const env = { DISPLAY: 'unused', ELECTRON_RUN_AS_NODE: '1', ...variables }
  const { status, stdout } = spawnSync(process.execPath, [script, ...flags], { env, encoding: 'utf8' })
  return { status, stdout }
}

test.each([
  ['kill -KILL $$', 0o755, 'SIGKILL'],
  ['exit 127', 0o755, 'exit code 127'],
  ['exit 0', 0o644, 'EACCES'],
])('falls back to the browser when Electron fails at launch: %s', (script, mode, cause) => {
  const line = `Electron cannot run here (it failed at launch with ${cause}): opening Orrery in the browser instead.`
  expect(start(script, ['--cloud'], mode)).toEqual({ status: 0, stdout: `${line}\nserve --resume --cloud\n` })
})

test.each([
  ['a normal exit', 'exit 0', 0],
  ['a usage error', 'exit 2', 2],
  ['a later crash', ': > "$ORRERY_LAUNCH_MARKER"; kill -KILL $$', 1],
])('does not fall back after %s', (_name, script, status) => {
  expect(start(script)).toEqual({ status, stdout: '' })
})

test('builds again after a build that wrote no new page', () => {
  const root = project('exit 0')
  utimesSync(join(root, 'out/renderer/index.html'), 0, 0)
  const { stderr } = spawnSync(process.execPath, [join(root, 'main/desktop/start.mjs')], { encoding: 'utf8' })
  expect(stderr).toContain('Building…')
})

test.each([[[]], [['--prepare']]])('builds the desktop app and no site, with the flags %j', (flags) => {
  const root = project('exit 0')
  for (const step of ['main/api/generate/generate.mjs', 'node_modules/electron-vite/bin/electron-vite.js']) {
    mkdirSync(dirname(join(root, step)), { recursive: true })
    writeFileSync(join(root, step), '')
  }
  rmSync(join(root, 'out/renderer/index.html'))
  const spy = join(root, 'spy.cjs')
  writeFileSync(spy, "require('fs').appendFileSync(`${__dirname}/ran`, `${process.argv[1]}\\n`)")
  expect(startIn(root, flags, { NODE_OPTIONS: `--require ${JSON.stringify(spy)}` }).status).toBe(0)
  const ran = readFileSync(join(root, 'ran'), 'utf8').match(/[^/\n]+$/gm)!
  expect(ran.filter((name) => name !== 'install.mjs')).toEqual(['start.mjs', 'generate.mjs', 'electron-vite.js'])
})

test('neither npm’s hooks nor the desktop’s build configuration name the site', () => {
  const read = (file: string): string => readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8')
  const { scripts } = JSON.parse(read('package.json')) as { scripts: Record<string, string> }
  expect(Object.keys(scripts).filter((name) => /\bsite\b/.test(scripts[name]!))).toEqual(['site'])
  expect(read('electron.vite.config.ts')).not.toMatch(/\/site\b/)
})

test('passes flags to Electron, but not ELECTRON_RUN_AS_NODE', () => {
  expect(start('echo "[$ELECTRON_RUN_AS_NODE] $*"').stdout).toMatch(/^\[\] .* --cloud\n$/)
})

test('takes the Electron that ELECTRON names, and says if there is none', () => {
  const ELECTRON = join(project('echo named'), 'node_modules/electron/dist/electron')
  expect(startIn(project('echo own'), [], { ELECTRON }).stdout).toBe('named\n')
  expect(startIn(project('echo own'), [], { ELECTRON: '/none' }).stdout).toContain('(ELECTRON names no file: /none)')
})

test.runIf(has('linux'))('turns the GPU off only for the runtime from conda-forge', () => {
  const root = project('echo "$*"')
  const downloaded = join(root, 'node_modules/electron/dist')
  // Like that runtime, Electron 45 has this file and no libEGL.so.
  writeFileSync(join(downloaded, 'resources.pak'), '')
  const disablesGpu = (variables: object): boolean => {
    const { stdout } = startIn(root, [], variables)
    expect(stdout).toContain(root)
    return stdout.includes('--disable-gpu')
  }
  expect(disablesGpu({ XDG_CACHE_HOME: root })).toBe(false)
  expect(disablesGpu({ ELECTRON: join(downloaded, 'electron') })).toBe(false)
  const cached = join(root, 'orrery-ci/electron')
  mkdirSync(dirname(cached))
  renameSync(downloaded, cached)
  expect(disablesGpu({ XDG_CACHE_HOME: root })).toBe(true)
  expect(disablesGpu({ ELECTRON: join(cached, 'electron') })).toBe(true)
})

test.runIf(has('npm', 'seq', 'sleep'))(
  'npm start runs the app in the clone, and SIGTERM to npm stops the app',
  async () => {
    const root = project(`trap 'echo stopped; exit' TERM; pwd; for _ in $(seq 500); do sleep 0.1; done`)
    const cwd = join(root, 'out')
    const npm = spawn('npm', ['start', '--silent'], { cwd, env: { PATH: process.env.PATH, DISPLAY: 'unused' } })
    let output = ''
    npm.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()))
    await once(npm.stdout, 'data')
    npm.kill()
    await once(npm.stdout, 'end')
    expect(output).toBe(`${root}\nstopped\n`)
  },
)

test.runIf(has('sleep')).each([
  ['the app', []],
  ['the Node shell', ['--headless']],
])('on Windows, Ctrl-C kills nothing, and waits for %s to stop', async (_name, flags) => {
  const root = project(`echo started; until [ -f "$ORRERY_STOP_FILE" ]; do sleep 0.05; done; echo stopped`)
  // It stops after the launcher's handler has run, as it would by the console's own Ctrl-C.
  const nodeShell = `console.log('started'); process.stdin.on('end', () => console.log('stopped')).resume()`
  writeFileSync(join(root, 'out/main/orrery.js'), nodeShell)
  writeFileSync(
    join(root, 'windows.cjs'),
    `Object.defineProperty(process, 'platform', { value: 'win32' })
    process.on('SIGINT', () => setImmediate(() => console.error('handled')))`,
  )
  const args = ['--require', join(root, 'windows.cjs'), join(root, 'main/desktop/start.mjs'), ...flags]
  const launcher = spawn(process.execPath, args, { env: { PATH: process.env.PATH, TEMP: root } })
  let output = ''
  launcher.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()))
  const closed = once(launcher, 'close')
  await once(launcher.stdout, 'data')
  launcher.kill('SIGINT')
  await once(launcher.stderr, 'data')
  launcher.stdin.end()
  expect([(await closed)[0], output]).toEqual([0, 'started\nstopped\n'])
})

test('--headless needs no Electron', () => {
  expect(start('echo electron', ['--headless']).stdout).toBe('serve --headless\n')
})

test
  .runIf(has('linux'))
  .each([
    'FATAL:setuid_sandbox_host.cc(158)] The SUID sandbox helper binary was found, but is not configured correctly.',
    'FATAL:zygote_host_impl_linux.cc(128)] No usable sandbox!',
  ])('names the cause, and a remedy that keeps the sandbox on, after %s', (line) => {
  const { status, stdout } = start(`echo '${line}' >&2; kill -KILL $$`)
  expect(status).toBe(0)
  expect(stdout).toMatch(/AppArmor.*Ubuntu 24.04[^]*chown root:root .*chrome-sandbox\n.*chmod 4755 .*chrome-sandbox\n/)
  expect(stdout).toMatch(/\nserve --resume --cloud\n$/)
  expect(stdout).not.toContain('--no-sandbox')
})

test('no argument that Electron for Windows takes for a URL stands alone', () => {
  const flags = '--allow-downloads https://k8s.io --mirror docker.io=http://127.0.0.1:1 --spec C:/a.yaml --cloud'
  expect(start('echo "$*"', flags.split(' ')).stdout).toMatch(
    / --allow-downloads=https:\/\/k8s.io --mirror=docker.io=http:\/\/127.0.0.1:1 --spec C:\/a.yaml --cloud\n$/,
  )
})

test('a failed self-test in Electron is not repeated under Node', () => {
  expect(start(': > "$ORRERY_LAUNCH_MARKER"; exit 1', ['--self-test'])).toEqual({ status: 1, stdout: '' })
})

test('if Electron dies at launch, the self-test runs under Node, and fails', () => {
  const { status, stdout } = start('exit 127', ['--self-test'])
  expect(stdout).toMatch(/testing Orrery under Node instead.\nserve --self-test\nThe desktop app failed/)
  expect(status).toBe(1)
})
