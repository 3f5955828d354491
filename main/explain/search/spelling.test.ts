import { expect, test } from 'vitest'
import { Spelling } from './spelling.ts'

const spelling = new Spelling()
spelling.read('A pending deployment has a secret and a stack. '.repeat(3) + 'It is sending a rarity.')

test.each([
  ['pendng', 'pending'],
  ['Deploymnet', 'deployment'],
  ['secrret', 'secret'],
  ['secrat', 'secret'],
  ['raritty', 'rarity'],
  ['stcak', 'stack'],
])('corrects %s to %s', (typed, meant) => {
  expect(spelling.correct(typed)).toBe(meant)
})

test.each(['sending', 'Secrets', 'mending', 'slack', 'secret-1'])('leaves %s alone', (typed) => {
  expect(spelling.correct(typed)).toBe(typed)
})
