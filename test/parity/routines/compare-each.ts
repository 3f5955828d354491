import { expect, test } from 'vitest'
import { sampleLessons } from '../../lessons/sample.ts'
import { readPlan } from '../../runner/plan.mjs'
import { differences } from './compare.ts'
import type { Subject } from './subjects.ts'

const timeLimitMs = 300_000
const isShort = ({ name }: Subject): boolean => !name.startsWith('tour/')

/**
 * Declares a test for each subject in one of several parts, which can run side by side. CI has time for only one
 * short one.
 */
export function compareEach(all: readonly Subject[], part = 1, partCount = 1): void {
  const inPart = all.filter((_, index) => index % partCount === part - 1)
  const [sampled] = sampleLessons(
    inPart.filter(isShort).map(({ name }) => name),
    1,
  )
  const subjects = readPlan()?.lessons ? inPart.filter(({ name }) => name === sampled) : inPart

  test.for(subjects.map((subject) => [subject.name, subject] as const))(
    '%s',
    { timeout: timeLimitMs },
    async ([, { observe }]) => {
      const [real, builtIn] = [await observe('real'), await observe('built-in')]
      expect(Object.values(real).some(({ runs }) => runs > 0)).toBe(true)
      const byPlace = (tool: 'real' | 'builtIn'): object =>
        Object.fromEntries(found.map(([name, difference]) => [`${name}: ${difference.place}`, difference[tool]]))
      const found = Object.keys(real).flatMap((name) =>
        differences(real[name]!, builtIn[name]!).map((difference) => [name, difference] as const),
      )
      expect(byPlace('builtIn')).toEqual(byPlace('real'))
      // This leaves the lines that end with neither tool.
      expect(found).toEqual([])
    },
  )
}
