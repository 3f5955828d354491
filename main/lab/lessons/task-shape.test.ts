import { expect, test } from 'vitest'
import { builtInIds, builtInLesson } from './format/catalogue.ts'

// test/e2e/lessons/task-steps.slow.test.ts opens the same steps in the window.
const lessons = builtInIds().map(builtInLesson)
const tasks = lessons.filter(({ kind }) => kind === 'task')

test('every task lesson says whether it teaches or tests', () => {
  expect(tasks.filter(({ purpose }) => !purpose).map(({ id }) => id)).toEqual([])
})

test('every step of a task lesson has one "Your turn"', () => {
  const others = tasks.flatMap(({ id, steps }) =>
    steps.flatMap(({ text, prediction }, index) => {
      const count = `${text}\n${prediction?.experiment ?? ''}`.match(/^\*\*Your turn\b/gm)?.length ?? 0
      return count === 1 ? [] : `${id}, step ${index + 1}: ${count}`
    }),
  )
  expect(others).toEqual([])
})

test('the `until` of every hint is the text of one of its step’s checks', () => {
  const unknown = lessons.flatMap(({ id, steps }) =>
    steps.flatMap(({ hintsUntil = {}, verify = '' }, index) => {
      const checks = [...verify.matchAll(/\bcheck +(['"])(.*?)\1/g)].map(([, , text]) => text)
      return Object.values(hintsUntil).flatMap((text) =>
        checks.includes(text) ? [] : `${id}, step ${index + 1}: ${text}`,
      )
    }),
  )
  expect(unknown).toEqual([])
})
