/** Runs the twin experiment on lessons, given by id, and on generated commands, given as seeds. */
import { experimentOnSeed } from './experiments.ts'
import type { Comparison } from './omissions.ts'
import { builtInLesson } from '../../../../main/lab/lessons/format/catalogue.ts'
import { playSolution } from '../../../lessons/played-solution.ts'

const all: Comparison[] = []
for (const name of process.argv.slice(2)) {
  const results = /^\d+$/.test(name)
    ? await experimentOnSeed(Number(name), 3)
    : (await playSolution(builtInLesson(name), 'twin')).twins
  // Without the labs' histories, which are large.
  all.push(...results.map(({ main: _main, twin: _twin, ...comparison }) => comparison))
  for (const result of results) {
    console.log(`${name}: ${result.name}: ${result.differences} differences, ${result.claims} claims`)
    for (const each of result.omissions) console.log(`  omitted: ${each}`)
    for (const each of result.falseClaims) console.log(`  false: ${each}`)
  }
}
const sum = (read: (result: Comparison) => number): number => all.reduce((total, result) => total + read(result), 0)
const [differences, omitted] = [sum((each) => each.differences), sum((each) => each.omissions.length)]
const [claims, falseClaims] = [sum((each) => each.claims), sum((each) => each.falseClaims.length)]
console.log({ acts: all.length, differences, omitted, claims, falseClaims })
process.exit(falseClaims > 0 || omitted > 0.02 * differences ? 1 : 0)
