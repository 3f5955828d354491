#!/usr/bin/env node
/** Runs every suite, or the named ones. `--quick`, `--rest` or `--slow` runs one part of the files (see test/tiers.ts),
 *  and `--shard=1/3` divides each suite's files.
 *  A suite that cannot run is reported as NOT RUN; in CI that, or a skipped test, is a failure. */
import { spawn, spawnSync } from 'node:child_process'
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism, constants, getPriority, setPriority, tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { runInLanes } from './runner/lanes.mjs'
import { readHistory } from './runner/recent-files.mjs'
import { slowestFiles } from './runner/slowest-files.mjs'
import { findBrowser } from './support/find-browser.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))
const node = process.execPath
const tier = ['quick', 'rest', 'slow'].find((name) => process.argv.includes(`--${name}`))
process.env.ORRERY_TEST_TIER = tier ?? ''
const times = (process.env.ORRERY_TEST_TIMES = join(root, 'test-results', `times-${tier ?? 'all'}.tsv`))
const cores = availableParallelism()
const shard = process.argv.filter((word) => word.startsWith('--shard='))
const reports = mkdtempSync(join(tmpdir(), 'orrery-test-'))
const bin = (name, file) => join(root, 'node_modules', name, file)
const vueTsc = (project) => [node, bin('vue-tsc', 'bin/vue-tsc.js'), '-p', project, '--noEmit']
const tsc = (project) => [node, bin('typescript-7', 'bin/tsc'), '-p', project]

function wantEtcdctl() {
  if (tier !== 'quick' && spawnSync('etcdctl', ['version']).error) console.log('No etcdctl found (Debian: apt-get install etcd-client): the tests that compare with it are skipped.')
}

const noBrowser = 'no Chromium, Chrome or Edge found: install one, or set CHROMIUM_PATH'

/** Answers why a suite cannot run here, or undefined. */
function needChromium() {
  return tier === 'quick' || findBrowser() ? undefined : noBrowser
}

function needRealTools() {
  if (process.platform === 'linux' && process.arch === 'x64') return undefined
  return 'the real kubectl and helm come as linux-x64 binaries; run this suite on such a machine'
}

const vitest = (project) => ({ vitest: project })
const types = [vueTsc('renderer/tsconfig.json'), tsc('main/tsconfig.json'), tsc('main/tsconfig.pure.json'), tsc('preload/tsconfig.json')]
const eslint = [node, '--max-semi-space-size=64', bin('eslint', 'bin/eslint.js'), '--cache', '--cache-location', 'node_modules/.cache/eslint', '.']
const oxlint = [node, bin('oxlint', 'bin/oxlint'), '--type-aware']
// A file's format depends on no other file, so CI checks the latest changes only.
const recentSources = tier === 'rest' ? readHistory(root, ['*.ts', '*.vue'])?.changed.filter((file) => existsSync(join(root, file))).slice(0, 600) : undefined
const formatted = recentSources ?? ['**/*.{ts,vue}']
const prettier = [node, '--max-semi-space-size=64', bin('prettier', 'bin/prettier.cjs'), '--check', '--cache', ...formatted]
const suites = [
  { name: 'generate', notIn: ['quick', 'rest', 'slow'], run: [[node, 'main/api/generate/generate.mjs']] },
  { name: 'build', run: [[node, 'main/desktop/start.mjs', '--prepare']] },
  // Longest time limits first: this lane gets little CPU until the other has finished.
  { name: 'source', lane: 'cpu', notIn: ['quick', 'slow'], run: [eslint, ...types, oxlint, ...(formatted.length > 0 ? [prettier] : [])] },
  { name: 'lessons', lane: 'cpu', notIn: ['quick'], ...vitest('lessons') },
  { name: 'simulation', lane: 'cpu', ...vitest('simulation') },
  { name: 'unit', lane: 'cpu', need: wantEtcdctl, ...vitest('unit') },
  { name: 'parity', lane: 'realTime', notIn: ['quick'], need: needRealTools, ...vitest('parity') },
  { name: 'e2e', lane: 'realTime', need: needChromium, ...vitest('e2e') },
  { name: 'window', lane: 'realTime', ...vitest('window') },
]

/** How many characters of a command's last output are kept, to say at the end what failed. */
const keptOutput = 20_000

/** Runs a command, shows what it prints while it prints, and keeps the end of that. */
function execute(command, suite) {
  return new Promise((resolve) => {
    const child = spawn(command[0], command.slice(1), { cwd: root, stdio: ['ignore', 'pipe', 'pipe'], env: { ...process.env, FORCE_COLOR: process.env.FORCE_COLOR ?? '0' } })
    // The suites that run in real time get the processor first, because their tests wait with deadlines.
    if (suite.lane === 'cpu' && child.pid) setPriority(child.pid, Math.min(getPriority() + 10, constants.priority.PRIORITY_LOW))
    let output = ''
    for (const [from, to] of [[child.stdout, process.stdout], [child.stderr, process.stderr]])
      createInterface({ input: from }).on('line', (line) => {
        to.write(`${line}\n`)
        output = `${output}${line}\n`.slice(-2 * keptOutput)
      })
    child.on('close', (code) => resolve({ code: code ?? 1, output }))
  })
}

/** The tests of a file that failed, and the file itself where it could not be loaded: a line or a few each. */
function failuresOf(file) {
  const failed = file.assertionResults.filter((test) => test.status === 'failed')
  if (failed.length === 0 && file.status === 'failed') return [`${file.name}: ${file.message}`]
  return failed.map((test) => `${file.name}: ${test.fullName}\n${(test.failureMessages[0] ?? '').slice(0, 2_000)}`)
}

/** Errors that belong to no test: they fail a run whose tests all passed. */
function unhandledErrors(output) {
  // eslint-disable-next-line no-control-regex -- colours
  const plain = output.replace(/\u001b\[[0-9;]*m/g, '')
  const at = plain.search(/Unhandled (Errors|Rejection|Error)/)
  return [(at < 0 ? plain : plain.slice(at)).slice(0, 6_000)]
}

const fileResults = []

async function runVitest(suite) {
  const project = suite.vitest
  const report = join(reports, `${project}.json`)
  // A real-time test keeps a lab and a browser busy too.
  const workers = suite.lane === 'cpu' ? cores : Math.max(2, cores >> 1)
  const options = [`--maxWorkers=${workers}`, '--reporter=./test/runner/reporter.ts', ...shard, ...(tier === 'slow' ? ['--passWithNoTests'] : [])]
  const { code, output } = await execute([node, bin('vitest', 'vitest.mjs'), 'run', '--project', project, '--reporter=default', '--reporter=json', `--outputFile.json=${report}`, ...options], suite)
  if (!existsSync(report)) return { passed: 0, failed: 1, skipped: 0, failures: [output.slice(-keptOutput)] }
  const result = JSON.parse(readFileSync(report, 'utf8'))
  fileResults.push(...result.testResults)
  const failed = result.numFailedTests + (code !== 0 && result.numFailedTests === 0 ? 1 : 0)
  const failures = result.testResults.flatMap(failuresOf)
  if (failed > failures.length) failures.push(...unhandledErrors(output))
  return { passed: result.numPassedTests, failed, skipped: result.numPendingTests + (result.numTodoTests ?? 0), failures }
}

/** Runs commands that do not need each other, two at a time. */
async function runCommands(suite) {
  const result = { passed: 0, failed: 0, skipped: 0, failures: [] }
  const waiting = [...suite.run]
  const lane = async () => {
    for (let command = waiting.shift(); command; command = waiting.shift()) {
      const started = Date.now()
      const { code, output } = await execute(command, suite)
      const name = command.slice(1).filter((word) => !word.startsWith('--max-')).slice(0, 3).join(' ').replace(root, '')
      appendFileSync(times, `${((Date.now() - started) / 1000).toFixed(1)}\t\t${code === 0 ? 'passed' : 'failed'}\t${name}\n`)
      if (code === 0) result.passed++
      else {
        result.failed++
        console.log(`FAILED ${name}`)
        result.failures.push(`${name}\n${output.slice(-6_000)}`)
      }
    }
  }
  await Promise.all([lane(), lane()])
  return result
}

const wanted = process.argv.slice(2).filter((word) => ![`--${tier}`, ...shard].includes(word))
const unknown = wanted.filter((name) => !suites.some((suite) => suite.name === name))
if (unknown.length > 0) {
  console.error(`no such suite: ${unknown.join(', ')}; there are ${suites.map((suite) => suite.name).join(', ')}`)
  process.exit(2)
}
const total = { passed: 0, failed: 0, skipped: 0 }
const failures = []
const chosen = suites.filter((suite) => (wanted.length === 0 || wanted.includes(suite.name)) && !suite.notIn?.includes(tier))
mkdirSync(join(root, 'test-results'), { recursive: true })
writeFileSync(times, 'seconds\tworker CPU seconds\tresult\tfile\n')
const runStarted = Date.now()
const lines = await runInLanes(chosen, async (suite) => {
  const started = Date.now()
  const reason = suite.need?.()
  if (reason) {
    total.skipped++
    return `${suite.name.padEnd(12)} NOT RUN: ${reason}`
  }
  console.log(`\n== ${suite.name}`)
  const result = await (suite.vitest ? runVitest(suite) : runCommands(suite))
  for (const key of Object.keys(total)) total[key] += result[key]
  failures.push(...result.failures.map((failure) => `-- ${suite.name}: ${failure}`))
  const seconds = ((Date.now() - started) / 1000).toFixed(1)
  return `${suite.name.padEnd(12)} ${result.failed > 0 ? 'FAILED' : 'ok'}: ${result.passed} passed, ${result.failed} failed${result.skipped ? `, ${result.skipped} skipped` : ''} (${seconds} s)`
})
lines.push(`${'total'.padEnd(12)} ${((Date.now() - runStarted) / 1000).toFixed(1)} s`)
rmSync(reports, { recursive: true })
if (fileResults.length > 0) console.log(`\n== slowest files (all are in ${relative(root, times)})\n${slowestFiles(fileResults, root).join('\n')}`)
if (failures.length > 0) console.log(`\n== what failed\n${failures.join('\n')}`)
console.log(`\n${lines.join('\n')}\n`)
if (tier === 'quick' && !findBrowser()) console.log(`Skipped the window in a browser: ${noBrowser}.`)
if (tier === 'quick') console.log('This was a sample of each layer. Left out: the other test files, lint, types, lessons and comparisons with real tools.')
if (tier === 'rest') console.log('Left out: the slow files in test/tiers.ts, and the lessons outside the sample.')
if (tier) console.log('`npm run test:all` runs everything.\n')
console.log(`${total.passed} passed, ${total.failed} failed, ${total.skipped} skipped`)
const incomplete = process.env.CI && total.skipped > 0
if (incomplete) console.error('In CI every suite and test has to run.')
process.exit(total.failed > 0 || incomplete ? 1 : 0)
