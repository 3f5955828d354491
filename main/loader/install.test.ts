import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

const locked = { '': {}, 'node_modules/a': { version: '2.0.0' }, 'node_modules/b-win32': { optional: true } }

function install(installed?: object, npmExit = 0) {
  const root = mkdtempSync(join(tmpdir(), 'orrery install-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const files = {
    'main/loader/install.mjs': readFileSync(new URL('./install.mjs', import.meta.url)),
    'package-lock.json': JSON.stringify({ packages: locked }),
    'npm-cli.js': `console.log('npm', ...process.argv.slice(2)); process.exit(${npmExit})`,
    ...(installed && { 'node_modules/.package-lock.json': JSON.stringify({ packages: installed }) }),
  }
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true })
    writeFileSync(join(root, name), content)
  }
  const env = { npm_execpath: join(root, 'npm-cli.js') }
  return spawnSync(process.execPath, [join(root, 'main/loader/install.mjs')], { env, encoding: 'utf8' })
}

test.each([
  ['a fresh clone', undefined],
  ['a missing package', {}],
  ['an outdated package', { 'node_modules/a': { version: '1.0.0' } }],
])('installs for %s, and keeps standard output empty', (_name, installed) => {
  expect(install(installed)).toMatchObject({ status: 0, stdout: '', stderr: expect.stringContaining('npm ci') })
})

test('does nothing when the locked versions are installed', () => {
  expect(install({ 'node_modules/a': { version: '2.0.0' } })).toMatchObject({ status: 0, stdout: '', stderr: '' })
})

test('stops with a message when npm fails', () => {
  expect(install(undefined, 7)).toMatchObject({ status: 7, stderr: expect.stringContaining('Could not install') })
})
