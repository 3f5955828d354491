#!/usr/bin/env node
// `npm start`: builds what is out of date, then opens the Electron app; where Electron cannot run, says so in one line and
// starts the Node shell, which serves the same window to a browser.
import { spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../..', import.meta.url))
const node = process.execPath

function newest(path) {
  const stat = statSync(path, { throwIfNoEntry: false })
  if (!stat) return 0
  if (!stat.isDirectory()) return stat.mtimeMs
  return Math.max(0, ...readdirSync(path).filter((name) => name !== 'generated').map((name) => newest(join(path, name))))
}

function build() {
  const bundle = join(root, 'out', 'main', 'orrery.js')
  const sources = ['main', 'preload', 'renderer', 'resources', 'docs', 'package.json', 'electron.vite.config.ts'].map((name) => newest(join(root, name)))
  if (existsSync(bundle) && existsSync(join(root, 'out', 'renderer', 'index.html')) && statSync(bundle).mtimeMs > Math.max(...sources)) return
  console.error('Building…')
  runStep(['main/api/generate/generate.mjs'])
  runStep(['node_modules/electron-vite/bin/electron-vite.js', 'build', '--logLevel', 'warn'])
}

/** Prints to stderr: scripts read the stdout of `npm pack`. */
function runStep(command) {
  const { status } = spawnSync(node, command, { cwd: root, stdio: ['ignore', 2, 2] })
  if (status !== 0) process.exit(status ?? 1)
}

/** Path of Electron's executable, or the reason why there is none. Fetches the runtime once if it is not there yet. */
function findElectron() {
  if (process.platform === 'linux' && !process.env.DISPLAY && !process.env.WAYLAND_DISPLAY) return { reason: 'there is no display' }
  const folder = join(root, 'node_modules', 'electron')
  if (!existsSync(folder)) return { reason: 'the electron package is not installed' }
  const pathFile = join(folder, 'path.txt')
  const executable = () => (existsSync(pathFile) ? join(folder, 'dist', readFileSync(pathFile, 'utf8').trim()) : undefined)
  let path = executable()
  if (!path || !existsSync(path)) {
    const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
    const installer = join(folder, Object.values(manifest.bin ?? {}).find((file) => /install/.test(file)) ?? 'install.js')
    console.log('Fetching Electron’s runtime, once…')
    const env = { NODE_EXTRA_CA_CERTS: process.env.npm_config_cafile, ...process.env }
    const fetcher = join(root, 'main', 'desktop', 'fetch-electron.mjs')
    const { status, stderr } = spawnSync(node, [fetcher, installer], { cwd: folder, env, stdio: ['ignore', 2, 'pipe'], encoding: 'utf8' })
    const cause = (/^\w*Error\b.*?: (.*)/m.exec(stderr)?.[1] ?? stderr?.trim().split('\n')[0])?.replace(/\/\/[^\s/]*@/g, '//')
    if (status !== 0 && cause) return { reason: `its runtime could not be downloaded: ${cause}` }
    path = executable()
  }
  return path && existsSync(path) ? { path } : { reason: 'its runtime could not be downloaded' }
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
        child.kill(signal)
      })
    }
    child.on('error', (error) => resolve({ code: 1, cause: error.code, interrupted }))
    child.on('exit', (code, signal) => {
      resolve({ code: code ?? (interrupted ? 0 : 1), cause: signal ?? `exit code ${code}`, interrupted })
    })
  })
}

/** Exits with the app, or returns the reason why it did not launch. */
async function runElectron(args) {
  if (process.env.ORRERY_SHELL === 'node') return 'ORRERY_SHELL=node asks for the Node shell'
  const { path, reason } = findElectron()
  if (!path) return reason
  // Chromium's own sandbox cannot start as root, and Electron then refuses to run at all.
  const extra = process.platform === 'linux' && process.getuid() === 0 ? ['--no-sandbox'] : []
  const folder = mkdtempSync(join(tmpdir(), 'orrery-launch-'))
  const env = { ...process.env, ORRERY_LAUNCH_MARKER: join(folder, 'launched') }
  // Editors built on Electron pass this on, and it would turn the app into plain Node.
  delete env.ELECTRON_RUN_AS_NODE
  const { code, cause, interrupted } = await run(path, [...extra, root, ...args], env)
  const launched = existsSync(env.ORRERY_LAUNCH_MARKER)
  rmSync(folder, { recursive: true, force: true })
  // 2 is a usage error, which the app has printed.
  if (launched || interrupted || code === 0 || code === 2) process.exit(code)
  return `it failed at launch with ${cause}`
}

async function start(args) {
  build()
  if (!args.some((word) => /^(-h|--help|--headless|--no-open|--window-port(=.*)?)$/.test(word))) {
    console.log(`Electron cannot run here (${await runElectron(args)}): opening Orrery in the browser instead.`)
    args.unshift('--resume')
  }
  const { code } = await run(node, [join(root, 'out', 'main', 'orrery.js'), 'serve', ...args], process.env)
  process.exit(code)
}

if (process.argv[2] === '--prepare') prepare()
else await start(process.argv.slice(2))
