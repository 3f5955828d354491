import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { describeVerdict, judgeManifests, summary } from './judge.ts'

/** `MANIFEST_SEEDS=1,2,3` takes the full measurement. `MANIFEST_VERDICTS=PREFIX` saves each seed's verdicts. */
const { MANIFEST_SEEDS: seeds, MANIFEST_VERDICTS: prefix } = process.env

test.each((seeds ?? '1').split(',').map(Number))(
  'with seed %i, nothing that the server accepts has an error, and what it refuses is marked on the mutated line',
  async (seed) => {
    const verdicts = await judgeManifests(seed, seeds ? 1 : 0.15)
    const { figures, falseErrors, dumps, misses } = summary(verdicts)
    if (seeds) console.log(misses.map(describeVerdict).join('\n'), `\nSeed ${seed}:`, figures)
    if (prefix) writeFileSync(`${prefix}${seed}.json`, JSON.stringify(verdicts))

    expect(falseErrors.map(describeVerdict)).toEqual([])
    expect(dumps.map(describeVerdict)).toEqual([])
    expect(figures.refusedMutants).toBeGreaterThan(50)
    // A sample is too small to hold to the aim, which chance alone would miss.
    expect(
      figures.markedOnLine / figures.refusedMutants,
      misses.map(describeVerdict).join('\n'),
    ).toBeGreaterThanOrEqual(seeds ? 0.95 : 0.88)
  },
  900_000,
)
