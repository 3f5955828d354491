/** Judges lessons by id, seeded faults by number, and seeded rollouts as `r7`. Without arguments, it judges every lesson. */
import { builtInIds, builtInLesson, examTaskIds } from '../../../main/lab/lessons/format/catalogue.ts'
import { judgeRollouts } from './generated-rollouts.ts'
import { judgeFaults } from './runs.ts'
import { playSolution } from '../../lessons/played-solution.ts'
import type { Verdict } from './story-judge.ts'

async function judgeLesson(id: string): Promise<Verdict> {
  const { stories, falseHints } = await playSolution(builtInLesson(id), 'stories')
  return { ...stories!, faults: [...stories!.faults, ...falseHints.map((hint) => `hint: ${hint}`)] }
}

function judgeNamed(name: string): Promise<Verdict> {
  if (/^r\d+$/.test(name)) return judgeRollouts(Number(name.slice(1)))
  return /^\d+$/.test(name) ? judgeFaults(Number(name), 12) : judgeLesson(name)
}

const claims = {
  order: 0,
  number: 0,
  count: 0,
  wait: 0,
  state: 0,
  end: 0,
  outcome: 0,
  picture: 0,
  countdown: 0,
  legibility: 0,
  finality: 0,
}
const lengths: number[] = []
let faultCount = 0
const given = process.argv.slice(2)
for (const name of given.length > 0 ? given : [...builtInIds(), ...examTaskIds()]) {
  const verdict = await judgeNamed(name).catch((error: Error) => void console.log(name, 'could not run:', error.stack))
  faultCount += verdict?.faults.length ?? 1
  if (!verdict) continue
  for (const kind of Object.keys(claims)) claims[kind] += verdict.claims[kind]
  lengths.push(...verdict.lengths.map(([, length]) => length))
  console.log(name, JSON.stringify(verdict.claims), 'chapters:', verdict.lengths.map(([, length]) => length).join(' '))
  for (const fault of verdict.faults) console.log(`  ${fault}`)
}
lengths.sort((a, b) => a - b)
console.log({ claims, faultCount, stories: lengths.length, median: lengths[lengths.length >> 1], most: lengths.at(-1) })
process.exit(faultCount > 0 ? 1 : 0)
