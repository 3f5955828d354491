import { expect, test } from 'vitest'
import { entropyOf } from './entropy.node.ts'
import { RandomSource } from './random.ts'

const start = (key: string, isRestart = false) => new RandomSource(1, { entropy: entropyOf(key), isRestart })

function draw(source: RandomSource) {
  const random = source.stream('a')
  return { unique: [random.uuid(), random.suffix(5), random.uint32(), random.secure.float()], choice: random.float() }
}

test('a seed alone gives the values of earlier releases, which replay files rely on', () => {
  expect(new RandomSource(1).stream('a').uuid()).toBe('7c580ed1-3da8-423c-9da6-641409daf5cb')
})

test('entropy changes identifiers and secrets, and a restart changes choices too', () => {
  const runs = [new RandomSource(1), start('a'), start('b'), start('c', true), start('d', true)].map(draw)
  expect(new Set(runs.flatMap(({ unique }) => unique)).size).toBe(20)
  expect(runs.map(({ choice }) => runs.findIndex((run) => run.choice === choice))).toEqual([0, 0, 0, 3, 4])
})

test('a replay draws the same values, whatever other streams drew', () => {
  const replay = start('a', true)
  replay.stream('b').uuid()
  expect(draw(replay)).toEqual(draw(start('a', true)))
})

test('a stable stream is the same at every start', () => {
  expect(start('a', true).stableStream('a').uuid()).toBe(new RandomSource(1).stream('a').uuid())
})
