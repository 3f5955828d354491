import { expect, test } from 'vitest'
import { builtInLesson } from '../format/catalogue.ts'
import { domains } from './curriculum.ts'
import { practice } from './testing/practice.ts'

const examTopics = domains.flatMap(({ topics }) => Object.keys(topics) as (keyof typeof practice)[])

test.each(examTopics)('%s is done in a checked step, not only tagged', (topic) => {
  const lessons = Object.keys(practice[topic]).map((id) => builtInLesson(id))
  expect(lessons.filter(({ kind }) => kind === 'task' || kind === 'repair')).not.toEqual([])
  for (const { id, kind, topics, steps } of lessons) {
    if (kind !== 'tour') expect(topics, id).toContain(topic)
    const solutions = steps.flatMap(({ verify, solution }) => (verify && solution) ?? []).join('\n')
    expect(solutions.replace(/^\s*#.*/gm, ''), id).toMatch(practice[topic][id]!)
  }
})
