import { expect, test } from 'vitest'
import { hintState, withNextHint } from './hints.ts'

const step = { hints: ['make it', 'any time', 'use it'], hintsUntil: { 0: 'It exists', 2: 'It is used' } }
const result = (exists: boolean) => ({
  passed: false,
  output: '',
  checks: [
    { text: 'It exists', passed: exists },
    { text: 'It is used', passed: false },
  ],
})

test('a hint is withdrawn while its check passes, and returns when the check fails again', () => {
  const page = { ...step, ...withNextHint(step) }
  expect(hintState({ ...page, result: result(true) })).toEqual({ hints: ['any time', 'use it'], hintsShown: 0 })
  expect(hintState({ ...page, result: result(false) })).toEqual({ hints: step.hints, hintsShown: 1 })
})

test('a withdrawn hint is passed over, and is not counted or shown as opened', () => {
  const opened = withNextHint({ ...step, result: result(true) })
  expect(opened.hintsShown).toBe(1)
  expect(hintState({ ...step, ...opened, result: result(false) })).toEqual({
    hints: ['any time', 'make it', 'use it'],
    hintsShown: 1,
  })
})

test('an attempt that stored only a count has opened the first hints', () => {
  expect(withNextHint({ ...step, hintsShown: 2 })).toEqual({ hintsShown: 3, openedHints: [0, 1, 2] })
  expect(withNextHint({ ...step, hintsShown: 3 })).toEqual({})
})
