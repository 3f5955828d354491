#!/usr/bin/env node
/** Runs the tests nearest to the named files, or else to what differs from the branch `main`. `--list` only names them. */
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { readSources } from './runner/test-files.mjs'
import { touchedTests } from './runner/touched-tests.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))
const named = process.argv.slice(2).filter((word) => word !== '--list').map((path) => relative(root, resolve(process.env.INIT_CWD ?? '.', path)).replaceAll('\\', '/'))
process.chdir(root)
const git = (...args) => execFileSync('git', args, { encoding: 'utf8', maxBuffer: 2 ** 26 })
const paths = (command, ...args) => git(command, '-z', ...args).split('\0').filter(Boolean)
const filesIn = (...pathspecs) => paths('ls-files', '--cached', '--others', '--exclude-standard', '--', ...pathspecs)

function changedFiles() {
  const base = ['refs/heads/main', 'refs/remotes/origin/main'].find((name) => git('for-each-ref', name)) ?? 'HEAD'
  return [...paths('diff', '--name-only', '--no-renames', '--merge-base', base, '--'), ...paths('ls-files', '--others', '--exclude-standard')]
}

const unknown = named.find((path) => !path || path.startsWith('..') || filesIn(path).length === 0)
if (unknown !== undefined) {
  console.error(`"${unknown}" is not a file or folder inside the repository. Usage: npm run test:changed -- [--list] [PATH...]`)
  process.exit(2)
}
const changed = named.length > 0 ? filesIn(...named) : changedFiles()
if (changed.length === 0) {
  console.log('Nothing differs from the branch main, so no test ran. Name files or folders to test them.')
  process.exit(0)
}
const { run, leftOut, untested } = touchedTests(changed, readSources(root))

const matching = (pattern) => [...new Set(changed.flatMap((file) => pattern.exec(file)?.[1] ?? []))]
const lessons = matching(/^(resources\/lessons\/[^/]+\/[^/]+)\//).filter((folder) => existsSync(`${folder}/index.json`))
const cards = matching(/^resources\/cards\/(.+\/.+)\.yaml$/).filter((card) => existsSync(`resources/cards/${card}.yaml`))
const needsBuild = lessons.length > 0 || run.some((file) => /^test\/(e2e|parity)\//.test(file))
const vitest = ['node_modules/vitest/vitest.mjs', 'run']
const steps = [
  ...(needsBuild ? [{ name: 'build', args: ['main/desktop/start.mjs', '--prepare'] }] : []),
  ...(run.length > 0 ? [{ name: `test files: ${run.length}`, args: [...vitest, ...run] }] : []),
  ...lessons.map((folder) => ({ name: folder, args: ['main/server/orrery.mjs', 'lesson', 'test', folder] })),
  ...cards.map((card) => ({ name: `card ${card}`, args: [...vitest, 'every-card'], env: { CARDS: card } })),
]

const printList = (title, lines) => lines.length > 0 && console.log(`\n${title}\n${lines.map((line) => `  ${line}`).join('\n')}`)
const failed = []
if (process.argv.includes('--list')) printList('Would run:', [...run, ...lessons, ...cards.map((card) => `card ${card}`)])
else
  for (const { name, args, env } of steps) {
    console.log(`\n== ${name}`)
    if (spawnSync(process.execPath, args, { stdio: 'inherit', env: { ...process.env, ...env } }).status !== 0) failed.push(name)
  }
printList('Near the change, but left out because they take long:', leftOut)
printList('No test was found for:', untested)
console.log('\nAlso left out: tests further from the change, types, lint and transcripts. `npm run test:ci` runs those too.')
printList('FAILED:', failed)
process.exit(failed.length > 0 ? 1 : 0)
