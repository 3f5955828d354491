#!/usr/bin/env node
// `npm start`: builds what is out of date, then opens the Electron app; where Electron cannot run, says so in one line and
// starts the Node shell, which serves the same window to a browser.
import { spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { findElectron } from './find-electron.mjs'
import { isCurrent } from './is-current.mjs'

const root = fileURLToPath(new URL('../..', import.meta.url))
const node = process.execPath
const parent = process.ppid
const isWindows = process.platform === 'win32'
const isNpmStart = process.env.npm_lifecycle_event === 'start'

function build() {
  // The page is written last, so it is old or missing after a failed build.
  if (isCurrent(root, ['out/main/orrery.js', 'out/renderer/index.html'])) return
  console.error('Building…')
  runStep(['main/api/generate/generate.mjs'])
  runStep(['node_modules/electron-vite/bin/electron-vite.js', 'build', '--logLevel', 'warn'])
}

/** Prints to stderr: scripts read the stdout of `npm pack`. */
function runStep(command) {
  const { status } = spawnSync(node, command, { cwd: root, stdio: ['ignore', 2, 2] })
  if (status !== 0) process.exit(status ?? 1)
}

/** Electron's executable and switches, or the reason why there is none. Fetches the runtime once if it is not there yet. */
function getElectron() {
  if (process.platform === 'linux' && !process.env.DISPLAY && !process.env.WAYLAND_DISPLAY) return { reason: 'there is no display' }
  const folder = join(root, 'node_modules', 'electron')
  if (!findElectron(root)) {
    if (process.env.ELECTRON) return { reason: `ELECTRON names no file: ${process.env.ELECTRON}` }
    if (!existsSync(folder)) return { reason: 'the electron package is not installed' }
    const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
    const installer = join(folder, Object.values(manifest.bin ?? {}).find((file) => /install/.test(file)) ?? 'install.js')
    console.log('Fetching Electron’s runtime, once…')
    const env = { NODE_EXTRA_CA_CERTS: process.env.npm_config_cafile, ...process.env }
    const fetcher = join(root, 'main', 'desktop', 'fetch-electron.mjs')
    const { status, stderr } = spawnSync(node, [fetcher, installer], { cwd: folder, env, stdio: ['ignore', 2, 'pipe'], encoding: 'utf8' })
    const cause = (/^\w*Error\b.*?: (.*)/m.exec(stderr)?.[1] ?? stderr?.trim().split('\n')[0])?.replace(/\/\/[^\s/]*@/g, '//')
    if (status !== 0 && cause) return { reason: `its runtime could not be downloaded: ${cause}` }
  }
  return findElectron(root) ?? { reason: 'its runtime could not be downloaded' }
}

/** npm's `prepare` step. npx runs it too, and must not rebuild under a running lab. */
function prepare() {
  if (process.env.npm_command === 'exec' && existsSync(join(root, 'out', 'main', 'orrery.js'))) return
  if (!existsSync(join(root, 'node_modules', 'electron-vite'))) {
    if (process.env.npm_command !== 'pack') return console.error('Not built: development dependencies are missing.')
    runStep([process.env.npm_execpath, 'ci', '--include=dev', '--ignore-scripts', '--no-dry-run'])
  }
  build()
}

/** Runs a program to its end, forwarding signals. `interrupted` says that one was forwarded. */
function run(program, args, env) {
  return new Promise((resolve) => {
    let interrupted = false
    const child = spawn(program, args, { cwd: root, stdio: 'inherit', env })
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
      process.on(signal, () => {
        interrupted = true
        // On Windows `kill` is TerminateProcess. A console program gets Ctrl-C itself, and the app watches for a file.
        if (!isWindows) child.kill(signal)
        else if (env.ORRERY_STOP_FILE) writeFileSync(env.ORRERY_STOP_FILE, '')
      })
    }
    // npm passes a signal only to its shell, and Debian's sh then dies without passing it on.
    const orphanCheck = setInterval(() => {
      if (!isNpmStart || process.ppid === parent) return
      clearInterval(orphanCheck)
      if (!interrupted) process.emit('SIGTERM')
    }, 100).unref()
    child.on('error', (error) => resolve({ code: 1, cause: error.code, interrupted }))
    child.on('exit', (code, signal) => {
      resolve({ code: code ?? (interrupted ? 0 : 1), cause: signal ?? `exit code ${code}`, interrupted })
    })
  })
}

/** On Windows, Electron exits in silence if an argument follows one like a URL. `--flag=URL` does not count as one. */
function joinUrlValues(args) {
  const words = []
  for (const word of args) {
    if (/^[a-z][^\s:]+:/i.test(word) && /^--[^=]+$/.test(words.at(-1) ?? '')) words.push(`${words.pop()}=${word}`)
    else words.push(word)
  }
  return words
}

const sandboxFailure = (helper) => ({
  reason: 'Chromium’s sandbox may not create user namespaces, which AppArmor restricts since Ubuntu 24.04',
  remedy: `To use the desktop app with its sandbox on, install the deb (docs/installers.md), or run this in the clone and start again:
  sudo chown root:root ${helper}
  sudo chmod 4755 ${helper}`,
})

/** Starts Electron again to read its error, because the app's own stderr has to stay a terminal. */
function lacksSandbox(path, extra, env) {
  if (process.platform !== 'linux') return false
  const { stderr } = spawnSync(path, [...extra, '--version'], { env, encoding: 'utf8', timeout: 10_000, killSignal: 'SIGKILL' })
  return /SUID sandbox helper binary|No usable sandbox/.test(stderr ?? '')
}

/** Exits with the app, or returns the reason why it did not launch. `crashed` says that it was started. */
async function runElectron(args) {
  if (process.env.ORRERY_SHELL === 'node') return { reason: 'ORRERY_SHELL=node asks for the Node shell' }
  const { path, switches: extra, reason } = getElectron()
  if (!path) return { reason }
  const folder = mkdtempSync(join(tmpdir(), 'orrery-launch-'))
  const env = { ...process.env, ORRERY_LAUNCH_MARKER: join(folder, 'launched') }
  if (isWindows) env.ORRERY_STOP_FILE = join(folder, 'stop')
  // Editors built on Electron pass this on, and it would turn the app into plain Node.
  delete env.ELECTRON_RUN_AS_NODE
  const { code, cause, interrupted } = await run(path, [...extra, root, ...joinUrlValues(args)], env)
  const launched = existsSync(env.ORRERY_LAUNCH_MARKER)
  rmSync(folder, { recursive: true, force: true })
  // 2 is a usage error, which the app has printed.
  if (launched || interrupted || code === 0 || code === 2) process.exit(code)
  if (lacksSandbox(path, extra, env)) return { ...sandboxFailure(join(dirname(path), 'chrome-sandbox').replace(root, '')), crashed: true }
  return { reason: `it failed at launch with ${cause}`, crashed: true }
}

async function start(args) {
  runStep(['main/loader/install.mjs'])
  build()
  let failedSelfTest = false
  if (!args.some((word) => /^(-h|--help|--headless|--no-open|--window-port(=.*)?)$/.test(word))) {
    const { reason, remedy, crashed } = await runElectron(args)
    const isSelfTest = args.includes('--self-test')
    console.log(`Electron cannot run here (${reason}): ${isSelfTest ? 'testing Orrery under Node' : 'opening Orrery in the browser'} instead.`)
    if (remedy) console.log(remedy)
    if (!isSelfTest) args.unshift('--resume')
    failedSelfTest = isSelfTest && crashed
  }
  const { code } = await run(node, [join(root, 'out', 'main', 'orrery.js'), 'serve', ...args], process.env)
  if (failedSelfTest) console.log('The desktop app failed the self-test: Electron did not launch.')
  process.exit(failedSelfTest ? 1 : code)
}

if (process.argv[2] === '--prepare') prepare()
else await start(process.argv.slice(2))
