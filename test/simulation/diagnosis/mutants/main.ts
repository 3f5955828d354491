import { parseArgs } from 'node:util'
import '../../../native-crypto.ts'
import { isInfrastructure, readApplications } from './application.ts'
import { runBatch, type Batch, type Mode } from './batch.ts'
import { findingText, summarize, trialText } from './report.ts'

const usage = `Options: [--seed N] [--count BREAKING] [--app NAME]… [--mode live|latent|restarted] [--batch SIZE] [--verbose]
Run it from the repository's root. MUTANT_APPS names a folder of further applications.
Exits with 1 if an aim is missed, and with 2 if it could not judge.`
const modes: readonly Mode[] = ['live', 'latent', 'restarted']
/** A larger batch would push its own faults out of the lab's bounded record of writes. */
const batchSizeMax = 24
/** So many harmless mutants in a row mean that a file has no more breaking ones. */
const harmlessMax = 30

function wholeNumber(option: string, text: string, min: number, max = 2 ** 31): number {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text)
  throw new Error(`--${option} takes a whole number from ${min} to ${max}.\n${usage}`)
}

function readOptions() {
  const { values } = parseArgs({
    options: {
      seed: { type: 'string', default: '1' },
      count: { type: 'string', default: '30' },
      batch: { type: 'string' },
      app: { type: 'string', multiple: true },
      mode: { type: 'string' },
      verbose: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  })
  const folders = [
    ...['applications', 'secrets', 'paths', 'infrastructure'].map(
      (name) => `test/simulation/diagnosis/mutants/${name}`,
    ),
    process.env.MUTANT_APPS,
  ]
  const known = folders.flatMap((folder) => (folder ? readApplications(folder) : []))
  const names = known.map(({ name }) => name)
  const unknown = values.app?.find((name) => !names.includes(name))
  if (unknown !== undefined) throw new Error(`No application is named "${unknown}". There are: ${names.join(', ')}`)
  const chosenModes = modes.filter((mode) => mode === (values.mode ?? mode))
  if (chosenModes.length === 0) throw new Error(`--mode is live, latent or restarted.\n${usage}`)
  return {
    ...values,
    seed: wholeNumber('seed', values.seed, 0),
    count: wholeNumber('count', values.count, 1),
    batch: values.batch === undefined ? undefined : wholeNumber('batch', values.batch, 1, batchSizeMax),
    applications: known.filter(({ name }) => values.app?.includes(name) ?? true),
    modes: chosenModes,
  }
}

async function main(): Promise<number> {
  const options = readOptions()
  const { seed, count, verbose } = options
  if (options.help) {
    console.log(usage)
    return 0
  }
  const halves = [false, true]
    .map((half) => options.applications.filter((application) => isInfrastructure(application) === half))
    .filter(({ length }) => length > 0)
  const shareOf = (total: number, index: number, parts: number): number =>
    Math.floor((total + parts - 1 - index) / parts)
  // Applications and infrastructure have half of the breaking mutants each. In a half, each file and mode has an equal share.
  const shares = halves.flatMap((applications, half) =>
    applications
      .flatMap((application) => options.modes.map((mode) => ({ application, mode })))
      .map((group, index, { length }) => ({
        group,
        share: shareOf(shareOf(count, half, halves.length), index, length),
      })),
  )
  const batches: Batch[] = []
  // A file that has run out of breaking mutants passes the rest of its share on.
  let left = 0
  for (const { group, share } of shares) {
    left = Math.max(0, left) + share
    let harmless = 0
    const tried = new Set<string>()
    const isAlone = isInfrastructure(group.application)
    // Infrastructure has its control in round 0, and in one mode only.
    for (let round = isAlone && group.mode !== options.modes[0] ? 1 : 0; left > 0 && harmless < harmlessMax; round++) {
      const isControl = isAlone && round === 0
      const size = isControl ? 0 : (options.batch ?? Math.min(batchSizeMax, 2 * left + 2))
      const batch = await runBatch({ ...group, seed, round, size, tried })
      if (batch.mutants.length === 0 && !isControl) break
      harmless = batch.mutants.some(({ judgement }) => judgement) ? 0 : harmless + batch.mutants.length
      const mutants = batch.mutants.filter(({ judgement }) => (judgement ? left-- > 0 : left > 0))
      batches.push({ ...batch, mutants })
      const controls = batch.control?.entries.length ? [batch.control] : []
      for (const trial of [...controls, ...mutants]) console.log(trialText(trial, verbose))
      for (const stray of batch.strays) console.log(`stray   ${findingText(stray.diagnosis, verbose)}`)
    }
  }
  if (left > 0) console.log(`${left} of the ${count} breaking mutants were not found.`)
  const { lines, missed } = summarize(batches)
  const { user, system } = process.cpuUsage()
  console.log(['', ...lines, `CPU: ${Math.round((user + system) / 1e6)} s`].join('\n'))
  for (const aim of missed) console.log(`Aim missed: ${aim}`)
  return missed.length > 0 ? 1 : 0
}

process.exit(
  await main().catch((error: unknown) => {
    console.error(error instanceof Error ? error.message : error)
    return 2
  }),
)
