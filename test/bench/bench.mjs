/** `npm run bench`: lists and runs the benchmarks. */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { delimiter, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { benchmarks } from './benchmarks.mjs'
import { withRatios } from './ratios.mjs'

const usage = `Usage: npm run bench -- [NAME…] [--baseline DIR]   run the named benchmarks, or all
       npm run bench -- NAME -- ARGUMENT…           pass arguments to one
       npm run bench -- --list`
const root = fileURLToPath(new URL('../..', import.meta.url))
const isBuilt = (checkout) => existsSync(join(checkout, 'out', 'main', 'orrery.js'))
const onPath = (program) => process.env.PATH.split(delimiter).some((folder) => existsSync(join(folder, program)))

function refuse(message) {
  console.error(message)
  process.exit(2)
}

function list() {
  console.log(`${usage}\n`)
  const width = Math.max(...benchmarks.map(({ name }) => name.length)) + 2
  for (const { name, measures, args, needs = [], baseline } of benchmarks) {
    const wants = baseline === 'required' ? ['--baseline', ...needs] : needs
    console.log(`${name.padEnd(width)}${measures}${wants.length > 0 ? ` (needs ${wants.join(', ')})` : ''}`)
    if (args) console.log(`${''.padEnd(width + 2)}${args}`)
  }
}

/** Runs a checkout's own copy of a benchmark, since many import the sources beside them. */
function launch(checkout, { name, file, part = [], isPortable }, args, { baseline, capture }) {
  const [script, ...own] = file ? ['in-process.mjs'].concat(part) : ['run.mjs', '--only', name]
  const { status, stdout } = spawnSync(process.execPath, [join('test', 'bench', script), ...own, ...args], {
    cwd: isPortable ? root : checkout,
    env: { ...process.env, ENTRY: file, BASELINE: baseline, SOURCES: isPortable ? checkout : undefined },
    stdio: ['ignore', capture ? 'pipe' : 'inherit', 'inherit'],
    encoding: 'utf8',
  })
  return { ok: status === 0, lines: stdout?.trimEnd().split('\n') ?? [] }
}

function run(benchmark, args, baseline) {
  if (!baseline || benchmark.baseline) return launch(root, benchmark, args, { baseline }).ok
  if (!benchmark.isPortable && !existsSync(join(baseline, 'test', 'bench', benchmark.file ?? 'run.mjs'))) {
    console.log('The baseline does not have this benchmark.')
    return launch(root, benchmark, args, {}).ok
  }
  const [theirs, ours] = [baseline, root].map((checkout) => launch(checkout, benchmark, args, { capture: true }))
  if (!theirs.ok) console.log('The baseline failed.')
  console.log(withRatios(ours.lines, theirs.lines).join('\n'))
  return ours.ok && theirs.ok
}

function missing({ needs = [], baseline: use }, baseline) {
  const programs = needs.filter((program) => !onPath(program)).map((program) => `${program} on PATH`)
  return use === 'required' && !baseline ? ['--baseline DIR', ...programs] : programs
}

const argv = process.argv.slice(2)
const dashes = argv.includes('--') ? argv.indexOf('--') : argv.length
const [own, args] = [argv.slice(0, dashes), argv.slice(dashes + 1)]

if (['--only', '--no-peer', '--api', '--http', '--flags', '--kubeconfig'].includes(own[0])) {
  const script = join(root, 'test', 'bench', 'run.mjs')
  if (own.includes('--baseline')) refuse(`--baseline goes with names, not with ${own[0]}.\n${usage}`)
  process.exit(spawnSync(process.execPath, [script, ...argv], { stdio: 'inherit' }).status ?? 1)
}

function parse() {
  const options = { baseline: { type: 'string' }, list: { type: 'boolean' }, help: { type: 'boolean', short: 'h' } }
  try {
    return parseArgs({ args: own, options, allowPositionals: true })
  } catch (error) {
    return refuse(`${error.message.split('. ')[0]}\n${usage}`)
  }
}

const { values, positionals: names } = parse()
if (values.list || values.help) {
  list()
  process.exit(0)
}
const chosen = names.map(
  (name) =>
    benchmarks.find((benchmark) => benchmark.name === name) ??
    refuse(`No benchmark is named "${name}". There are: ${benchmarks.map((each) => each.name).join(', ')}`),
)
if (args.length > 0 && chosen.length !== 1) refuse(`Arguments after -- need exactly one NAME.\n${usage}`)
const given = values.baseline ?? process.env.BASELINE
// npm runs scripts in the package's folder, and keeps the user's in INIT_CWD.
const baseline = given === undefined ? undefined : resolve(process.env.INIT_CWD ?? '.', given)
for (const checkout of baseline ? [root, baseline] : [root])
  if (!isBuilt(checkout)) refuse(`${checkout} is not a built checkout: run npm run build there.`)

const failed = []
for (const benchmark of chosen.length > 0 ? chosen : benchmarks.filter(({ onlyByName }) => !onlyByName)) {
  console.log(`\n== ${benchmark.name}: ${benchmark.measures}`)
  const lacks = missing(benchmark, baseline)
  if (lacks.length > 0) console.log(`Not run: needs ${lacks.join(' and ')}.`)
  if (lacks.length > 0 ? chosen.length > 0 : !run(benchmark, args, baseline)) failed.push(benchmark.name)
}
if (failed.length > 0) console.error(`\nDid not finish: ${failed.join(', ')}`)
process.exit(failed.length > 0 ? 1 : 0)
