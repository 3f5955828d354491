// First step of `npm start` and `npm test`: installs the locked dependencies when they are missing or outdated.
// Plain JavaScript with no imports from npm, since nothing is installed yet.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../..', import.meta.url))

/** @type {(path: string) => Record<string, { version?: string, optional?: boolean }>} */
const packagesIn = (path) => JSON.parse(readFileSync(join(root, path), 'utf8')).packages

/** @returns {boolean} */
function isInstalled() {
  // npm writes this file last, so an interrupted installation has none.
  const record = 'node_modules/.package-lock.json'
  if (!existsSync(join(root, record))) return false
  const installed = packagesIn(record)
  return Object.entries(packagesIn('package-lock.json')).every(
    ([path, { version, optional }]) => path === '' || optional || installed[path]?.version === version,
  )
}

/** @returns {number} */
function install() {
  process.stderr.write('Installing dependencies…\n')
  // The remaining engine warnings concern packages that work on Node 20: see test/architecture/engines.test.ts.
  const flags = ['ci', '--include=dev', '--ignore-scripts', '--loglevel=error']
  // Standard output is kept for the ready line.
  const options = { cwd: root, stdio: ['ignore', 2, 2] }
  const npm = process.env.npm_execpath
  const { status } = npm?.endsWith('npm-cli.js')
    ? spawnSync(process.execPath, [npm, ...flags], options)
    : spawnSync(`npm ${flags.join(' ')}`, { ...options, shell: true })
  if (status !== 0) process.stderr.write('Could not install the dependencies. Check the network and try again.\n')
  return status ?? 1
}

const [major, minor] = process.versions.node.split('.').map(Number)
if (major < 20 || (major === 20 && minor < 19)) {
  process.stderr.write(`Orrery needs Node 20.19 or newer; this is ${process.versions.node}.\n`)
  process.exitCode = 1
} else if (!isInstalled()) process.exitCode = install()
