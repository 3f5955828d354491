import '../../../native-crypto.ts'
import { targets } from './targets.ts'
import { runTrial, trialText, type Trial } from './trial.ts'

function wholeNumber(name: string, otherwise: number): number {
  const text = process.env[name] ?? String(otherwise)
  if (!/^\d{1,9}$/.test(text)) throw new Error(`${name} must be a whole number.`)
  return Number(text)
}

async function main(): Promise<number> {
  const [seed, count, from] = [
    wholeNumber('MUTANT_SEED', 1),
    wholeNumber('MUTANT_COUNT', 20),
    wholeNumber('MUTANT_FROM', 0),
  ]
  const names = process.env.MUTANT_TARGETS?.split(',') ?? Object.keys(targets)
  if (!names.every((name) => Object.hasOwn(targets, name)))
    throw new Error(`MUTANT_TARGETS lists some of: ${Object.keys(targets).join(',')}`)
  const breaking: Trial[] = []
  let number = from
  for (; breaking.length < count; number++) {
    if (number - from > 50 * count) throw new Error('Too few mutants of these targets break the cluster.')
    const trial = await runTrial(seed, number, names)
    console.log(`${String(number).padStart(4)} ${trialText(trial)}`)
    if (trial.verdict !== 'harmless') breaking.push(trial)
  }
  const counted = (test: (trial: Trial) => boolean): number => breaking.filter(test).length
  const [named = 0, symptom, wrong = 0, silent = 0] = ['named', 'symptom', 'wrong', 'silent'].map((name) =>
    counted(({ verdict }) => verdict === name),
  )
  const [failedUndos, otherChanges] = [
    counted(({ undo }) => undo === 'fails'),
    counted(({ change }) => change === 'other'),
  ]
  const { user, system } = process.cpuUsage()
  console.log(
    `\n${count} of ${number - from} broke the cluster: ${named} named, ${symptom} symptom only, ${wrong} wrong, ${silent} silent.`,
  )
  console.log(
    `Undo: ${counted(({ undo }) => undo === 'repairs')} repaired, ${failedUndos} did not. Another change was blamed ${otherChanges} times.`,
  )
  console.log(`CPU: ${Math.round((user + system) / 1e6)} s`)
  return silent + failedUndos + otherChanges > 0 || named < 0.9 * count || wrong >= 0.02 * count ? 1 : 0
}

process.exit(
  await main().catch((error: unknown) => {
    console.error(error instanceof Error ? error.message : error)
    return 2
  }),
)
