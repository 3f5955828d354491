import { beforeAll, describe, expect, test } from 'vitest'
import { runInSequence } from '../support/sequence.ts'

describe('the steps of a sequence', { shuffle: true }, () => {
  const done: number[] = []
  // As a filter by name does.
  beforeAll(({}, { tasks }) => void (tasks[0]!.mode = 'skip'))
  runInSequence()

  test('include one that was not chosen', () => expect(done.push(0)).toBe(1))
  test.each([1, 2, 3, 4, 5, 6])('keep their order: %i', (step) => expect(done.push(step)).toBe(step + 1))
})
