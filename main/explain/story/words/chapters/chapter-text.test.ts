import { expect, test } from 'vitest'
import { deedSentence } from '../../acts/phrases.ts'
import { chapterText } from './chapter-text.ts'

/** Each line is shown with its cause, if it has one. */
const textOf = (...steps) =>
  chapterText(
    steps.map(({ actor = 'kubeadm', kind = 'Pod', ...deed }, order) => ({
      deed,
      forms: [deedSentence(actor, deed)],
      events: [{ actor, write: { kind }, order, act: { type: 'created' } }],
    })),
  )
const timesIn = (text, word) => text.split(word).length - 1

test('an actor that goes on is named once, and again after another actor', () => {
  const [first, second] = [{ action: 'reads' }, { action: 'writes' }]
  expect(timesIn(textOf(first, second, first), 'kubeadm')).toBe(1)
  expect(timesIn(textOf(first, { ...second, actor: 'etcd' }, first), 'kubeadm')).toBe(2)
})

test('a cause is given once, and only a step of the same sort counts its objects as others', () => {
  const step = { cause: '`disk` is full', action: 'deletes 2 Pods', repeated: 'deletes 2 other Pods' }
  expect(['`disk`', 'other'].map((word) => timesIn(textOf(step, step), word))).toEqual([1, 1])
  expect(textOf({ ...step, kind: 'Service' }, step)).not.toContain('other')
  expect(timesIn(textOf(step, { ...step, actor: 'etcd' }), '`disk`')).toBe(2)
})
