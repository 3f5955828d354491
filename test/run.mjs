#!/usr/bin/env node
/** Runs every suite, or the named ones. `--quick` runs a fixed sample, and `--ci` what a change needs (`--list` names its
 *  slow files and lessons). `--record` times the slow files that are named or have no duration.
 *  A run of everything leaves out what has passed on the same tree, unless `--fresh` is given, and `--shard=1/3` divides
 *  each suite's files. A suite that cannot run is reported as NOT RUN; in CI that, or a skipped test, is a failure. */
import { spawnSync } from 'node:child_process'
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { findElectron } from '../main/desktop/find-electron.mjs'
import { lintBatches, readChange } from './runner/change.mjs'
import { planForChange } from './runner/ci-plan.mjs'
import { readDurations } from './runner/durations.mjs'
import { runInLanes } from './runner/lanes.mjs'
import { openRecord, readRecord, record, treeDigest } from './runner/passed-record.mjs'
import { publishPlan } from './runner/plan.mjs'
import { lowerPriority, spawnGroup } from './runner/process-group.mjs'
import { quickFiles } from './runner/quick-files.mjs'
import { slowestFiles } from './runner/slowest-files.mjs'
import { isSlow, testFiles } from './runner/test-files.mjs'
import { findBrowser } from './support/find-browser.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))
const node = process.execPath
const mode = ['quick', 'ci', 'record'].find((name) => process.argv.includes(`--${name}`)) ?? 'all'
const times = (process.env.ORRERY_TEST_TIMES = join(root, 'test-results', `times-${mode}.tsv`))
const cores = availableParallelism()
const shard = process.argv.filter((word) => word.startsWith('--shard='))
const wanted = process.argv.slice(2).filter((word) => ![`--${mode}`, '--fresh', ...(mode === 'ci' ? ['--list'] : []), ...shard].includes(word))
const change = mode === 'ci' ? readChange(root) : undefined
const durations = readDurations()
const isToRecord = (file) => isSlow(file) && (wanted.length > 0 ? wanted.some((part) => file.includes(part)) : !durations.has(file))
const plan = {
  quick: () => ({ files: quickFiles, summary: 'This was a sample of each layer. Left out: the other test files, lint, types, lessons and comparisons with real tools.\n`npm run test:ci` runs what a change needs.' }),
  ci: () => planForChange(root, change?.files),
  record: () => ({ files: testFiles(root).filter(isToRecord), lessons: [] }),
  all: () => ({ files: testFiles(root) }),
}[mode]()
process.env.ORRERY_TEST_RECORD = mode === 'record' ? '1' : ''
if (plan.files.length === 0) {
  console.error(wanted.length > 0 ? `no slow file matches ${wanted.join(', ')}` : 'every slow file has a duration; name those to record again')
  process.exit(2)
}
if (mode === 'ci' && process.argv.includes('--list')) {
  await new Promise((resolve) => process.stdout.write(`${plan.chosen.toSorted().join('\n')}\n\n${plan.summary}\n`, resolve))
  process.exit(0)
}
const reports = mkdtempSync(join(tmpdir(), 'orrery-test-'))
const bin = (name, file) => join(root, 'node_modules', name, file)
// Each checker works out the shared types again, which pays only on cores that are free.
const checkers = ['--checkers', String(Math.min(4, Math.ceil(cores / 2)))]
const vueTypes = (folder) => [node, 'test/runner/check-vue-types.mjs', folder, ...checkers]
const tsc = (project) => [node, bin('typescript-7', 'bin/tsc'), '-p', project, ...checkers]

function wantEtcdctl() {
  if (mode !== 'quick' && spawnSync('etcdctl', ['version']).error) console.log('No etcdctl found (Debian: apt-get install etcd-client): the tests that compare with it are skipped.')
}

const noBrowser = 'no Chromium, Chrome or Edge found: install one, or set CHROMIUM_PATH'

/** Answers why a suite cannot run here, or undefined. */
function needChromium() {
  if (mode !== 'quick' && !findElectron(root)) console.log('No Electron found (run .ci/electron, or set ELECTRON): the desktop tests are skipped.')
  return mode === 'quick' || findBrowser() ? undefined : noBrowser
}

function needRealTools() {
  if (process.platform === 'linux' && process.arch === 'x64') return undefined
  return 'the real kubectl and helm come as linux-x64 binaries; run this suite on such a machine'
}

const vitest = (project) => ({ vitest: project })
const types = [vueTypes('renderer'), tsc('main/tsconfig.json'), tsc('main/tsconfig.pure.json'), tsc('preload/tsconfig.json'), tsc('main/programs/languages/javascript/lib/tsconfig.json')]
const eslint = lintBatches(root, change, /\.([cm]?[jt]sx?|vue)$/, '.').map((files) => [node, '--max-semi-space-size=64', bin('eslint', 'bin/eslint.js'), '--cache', '--cache-location', 'node_modules/.cache/eslint', '--no-warn-ignored', ...files])
const oxlint = [node, bin('oxlint', 'bin/oxlint'), '--type-aware']
const prettier = lintBatches(root, change, /\.(ts|vue)$/, '**/*.{ts,vue}').map((files) => [node, '--max-semi-space-size=64', bin('prettier', 'bin/prettier.cjs'), '--check', '--cache', ...files])
const quickTranscripts = ['basics/deploy-and-expose', 'basics/image-typo', 'basics/mistyped-commands']
const suites = [
  { name: 'generate', notIn: ['quick', 'ci', 'record'], run: [[node, 'main/api/generate/generate.mjs']] },
  { name: 'build', run: [[node, 'main/desktop/start.mjs', '--prepare']] },
  // Longest time limits first: this lane gets little CPU until the other has finished.
  { name: 'source', lane: 'cpu', notIn: ['quick', 'record'], run: [...eslint, ...types, oxlint, ...prettier] },
  { name: 'lessons', lane: 'cpu', notIn: ['quick'], ...vitest('lessons') },
  { name: 'transcripts', lane: 'cpu', notIn: ['record'], run: [[node, 'test/transcripts/run.mjs', ...(mode === 'quick' ? ['--jobs=1', ...quickTranscripts] : [])]] },
  { name: 'simulation', lane: 'cpu', ...vitest('simulation') },
  { name: 'unit', lane: 'cpu', need: wantEtcdctl, ...vitest('unit') },
  { name: 'mocked', lane: 'cpu', notIn: ['quick'], ...vitest('mocked') },
  // Parity waits the most, so it comes last, when the other lane has reached its shorter time limits.
  { name: 'window', lane: 'realTime', ...vitest('window') },
  { name: 'e2e', lane: 'realTime', need: needChromium, ...vitest('e2e') },
  { name: 'site', lane: 'realTime', notIn: ['quick'], need: needChromium, ...vitest('site') },
  { name: 'parity', lane: 'realTime', notIn: ['quick'], need: needRealTools, ...vitest('parity') },
]

/** Slow real-time files keep every core busy. At 10, the other lane would get a tenth of a core, and its tests time out. */
const cpuLaneNiceness = 4

/** How many characters of a command's last output are kept, to say at the end what failed. */
const keptOutput = 20_000

/**
 * Ends a build, a linter or the transcripts if they hang. Test files have limits of their own. Beside the real-time lane, the
 * transcripts get less than half of the processor, and may need half an hour.
 */
const commandLimitMs = 50 * 60_000

/** Runs a command, shows what it prints while it prints, and keeps the end of that. */
function execute(command, suite, limitMs) {
  return new Promise((resolve) => {
    const child = spawnGroup(command, { cwd: root, timeout: limitMs, killSignal: 'SIGKILL', stdio: ['ignore', 'pipe', 'pipe'], env: { ...process.env, FORCE_COLOR: process.env.FORCE_COLOR ?? '0' } })
    // The suites that run in real time get the processor first, because their tests wait with deadlines.
    if (suite.lane === 'cpu' && child.pid) lowerPriority(child.pid, cpuLaneNiceness)
    let output = ''
    for (const [from, to] of [[child.stdout, process.stdout], [child.stderr, process.stderr]])
      createInterface({ input: from }).on('line', (line) => {
        to.write(`${line}\n`)
        output = `${output}${line}\n`.slice(-2 * keptOutput)
      })
    child.on('close', (code) => resolve({ code: code ?? 1, output: child.killed ? `${output}It exceeded its time limit of ${limitMs / 1000} s.` : output }))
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

/** The start of a command that runs with only loopback. Empty where the system does not allow that. */
function loopbackOnly() {
  const script = join(root, 'test/e2e/site/loopback-only')
  return spawnSync(script, ['true']).status === 0 ? [script] : []
}

async function runVitest(suite) {
  const isSite = suite.vitest === 'site'
  if (isSite && !plan.files.some((file) => file.startsWith('test/e2e/site/'))) return { passed: 0, failed: 0, skipped: 0, failures: [] }
  const built = isSite && (await execute([node, 'test/e2e/site/support/build-site.mjs'], suite, commandLimitMs))
  if (built && built.code !== 0) return { passed: 0, failed: 1, skipped: 0, failures: [`npm run site\n${built.output}`] }
  const report = join(reports, `${suite.vitest}.json`)
  // A real-time test keeps a lab and a browser busy too.
  const workers = suite.lane === 'cpu' ? cores : Math.max(2, cores >> 1)
  const options = [`--maxWorkers=${workers}`, '--reporter=./test/runner/reporter.ts', '--reporter=./test/runner/time-limits.ts', ...shard, ...(plan.lessons || remembered.size > 0 ? ['--passWithNoTests'] : [])]
  const { code, output } = await execute([...(isSite ? loopbackOnly() : []), node, bin('vitest', 'vitest.mjs'), 'run', '--project', suite.vitest, '--reporter=default', '--reporter=json', `--outputFile.json=${report}`, ...options], suite)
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
      const name = command.slice(1).filter((word) => !word.startsWith('--max-')).slice(0, 3).join(' ').replace(root, '')
      if (remembered.has(name)) continue
      const { code, output } = await execute(command, suite, commandLimitMs)
      // The build's output is no part of the tree, so it always runs.
      if (code === 0 && recordPath && suite.lane) record(recordPath, { suite: suite.name, name, count: 1 })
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

const unknown = mode === 'record' ? [] : wanted.filter((name) => !suites.some((suite) => suite.name === name))
if (unknown.length > 0) {
  console.error(`no such suite: ${unknown.join(', ')}; there are ${suites.map((suite) => suite.name).join(', ')}`)
  process.exit(2)
}
const total = { passed: 0, failed: 0, skipped: 0 }
const failures = []
const leftToWorkflow = []
const isNamed = (suite) => wanted.length === 0 || mode === 'record' || wanted.includes(suite.name)
const chosen = suites.filter((suite) => isNamed(suite) && !suite.notIn?.includes(mode))
mkdirSync(join(root, 'test-results'), { recursive: true })
writeFileSync(times, 'seconds\tworker CPU seconds\tresult\tfile\n')
// A shard's files depend on the whole list, so it cannot leave any out.
const digest = mode === 'all' && shard.length === 0 ? treeDigest(root) : undefined
const recordPath = digest && join(root, 'test-results', 'passed-all.tsv')
if (recordPath && process.argv.includes('--fresh')) rmSync(recordPath, { force: true })
if (recordPath) openRecord(recordPath, digest)
process.env.ORRERY_TEST_PASSED = recordPath ?? ''
const remembered = readRecord(recordPath)
publishPlan(join(reports, 'plan.json'), { files: plan.files.filter((file) => !remembered.has(file)), lessons: plan.lessons })
let rememberedCount = 0
// The exit handlers stop the process groups.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(130))
const runStarted = Date.now()
const lines = await runInLanes(chosen, async (suite) => {
  const started = Date.now()
  const reason = suite.need?.()
  if (reason) {
    total.skipped++
    leftToWorkflow.push(`the suite ${suite.name}`)
    return `${suite.name.padEnd(12)} NOT RUN: ${reason}`
  }
  console.log(`\n== ${suite.name}`)
  const runSuite = suite.vitest ? runVitest : runCommands
  const result = await runSuite(suite)
  const earlier = [...remembered.values()].reduce((sum, entry) => sum + (entry.suite === suite.name ? entry.count : 0), 0)
  result.passed += earlier
  rememberedCount += earlier
  for (const key of Object.keys(total)) total[key] += result[key]
  failures.push(...result.failures.map((failure) => `-- ${suite.name}: ${failure}`))
  const seconds = ((Date.now() - started) / 1000).toFixed(1)
  return `${suite.name.padEnd(12)} ${result.failed > 0 ? 'FAILED' : 'ok'}: ${result.passed} passed, ${result.failed} failed${result.skipped ? `, ${result.skipped} skipped` : ''} (${seconds} s)`
})
lines.push(`${'total'.padEnd(12)} ${((Date.now() - runStarted) / 1000).toFixed(1)} s`)
rmSync(reports, { recursive: true })
if (fileResults.length > 0) console.log(`\n== slowest files (all are in ${relative(root, times)})\n${slowestFiles(fileResults, root).join('\n')}`)
for (const { name, assertionResults } of fileResults) {
  const skipped = assertionResults.filter(({ status }) => status !== 'passed' && status !== 'failed').length
  if (skipped > 0) leftToWorkflow.push(`${relative(root, name)}: ${skipped} of ${assertionResults.length} tests`)
}
if (leftToWorkflow.length > 0) console.log(`\n== skipped on this computer, and left to the hosted workflow\n${leftToWorkflow.join('\n')}`)
if (plan.summary) console.log(`\n${plan.summary}`)
// A log may keep only its end, so nothing long follows the failures.
if (failures.length > 0) console.log(`\n== what failed\n${failures.join('\n')}`)
console.log(`\n${lines.join('\n')}\n`)
if (mode === 'quick' && !findBrowser()) console.log(`Skipped the window in a browser: ${noBrowser}.`)
if (rememberedCount > 0) console.log(`${rememberedCount} of these passed in an earlier run on the same tree; --fresh runs them again.`)
if (digest && treeDigest(root) !== digest) {
  rmSync(recordPath)
  console.log('Files changed during this run, so its results are not remembered.')
}
console.log(`${total.passed} passed, ${total.failed} failed, ${total.skipped} skipped`)
const incomplete = process.env.CI && total.skipped > 0
if (incomplete) console.error('In CI every suite and test has to run.')
process.exit(total.failed > 0 || incomplete ? 1 : 0)
