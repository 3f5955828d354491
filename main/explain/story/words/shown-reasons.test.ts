import { expect, test } from 'vitest'
import { barePod, outcome, webPod } from '../outcome/testing/outcomes.ts'
import { reasonTexts, shownReasons } from './shown-reasons.ts'

const textsOf = (reasons) => reasons.map(({ text }) => text)
const long = 'word '.repeat(50)

test('the first explanation is shown whole, however long it is', () => {
  const reasons = [
    { text: 'a' },
    { text: long, isContinuation: true },
    { text: 'c', isContinuation: true },
    { text: 'd' },
  ]
  expect(textsOf(shownReasons(reasons))).toEqual(['a', long, 'c'])
})

test('one more reason follows if it fits, or else its short form', () => {
  expect(textsOf(shownReasons([{ text: 'a' }, { text: 'a' }, { text: 'b' }, { text: 'c' }]))).toEqual(['a', 'b'])
  expect(textsOf(shownReasons([{ text: 'a' }, { text: long, short: 'b' }]))).toEqual(['a', 'b'])
  expect(textsOf(shownReasons([{ text: 'a' }, { text: long }]))).toEqual(['a'])
})

const textsUnder = (heading, ...reasons) => reasonTexts(reasons, heading, outcome())

test('a finding gets the name of its object, unless the reader sees that name or its workload’s', () => {
  const text = 'The pod needs a key.'
  expect(textsUnder('Deployment `web`', { text, subject: barePod }).sentence).toBe(`Pod \`solo\`: ${text}`)
  expect(textsUnder('Pod `solo`', { text, subject: barePod }).sentence).toBe(text)
  expect(textsUnder('Deployment `web`', { text, subject: webPod }).sentence).toBe(text)
})

test('a reason that has ended stands unchanged under its label', () => {
  const [ended, holding] = [{ text: 'It finishes, and restarts.', label: 'Before' }, { text: 'It runs.' }]
  expect(textsUnder('', holding, ended)).toEqual({
    sentence: holding.text,
    ended: { label: ended.label, sentence: ended.text, isFirst: false },
  })
  expect(textsUnder('', ended)).toMatchObject({ sentence: '', ended: { isFirst: true } })
  expect(shownReasons([ended, { text: 'It waits.', label: 'Meanwhile' }, holding])).toEqual([ended, holding])
})
