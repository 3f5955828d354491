import { expect, test } from 'vitest'
import { needsUndo } from './needs-undo.ts'

const deletion = { deleted: ['pods/web', 'networkpolicies/deny'] }
const misses = (object: string) => [{ passed: false, text: 'It runs', found: `There is no ${object}.` }]

test('Go back is offered for a deleted object or a broken guard, and not for work still to do', () => {
  expect(needsUndo(misses('pod web'), [deletion], [])).toBe(true)
  expect(needsUndo(misses('NetworkPolicy deny'), [deletion], [])).toBe(true)
  expect(needsUndo([{ passed: false, text: 'It is the same pod', guard: true }], [], [])).toBe(true)
  expect(needsUndo(misses('pod web'), [], [])).toBe(false)
  expect(needsUndo(misses('pod db'), [deletion], [])).toBe(false)
})

test('an object of another kind with the same name is not the deleted one', () => {
  expect(needsUndo(misses('Service web'), [deletion], [])).toBe(false)
  expect(needsUndo(misses('PodDisruptionBudget web'), [deletion], [])).toBe(false)
})

test('a deletion that the step asked for is no mistake', () => {
  expect(needsUndo(misses('pod web'), [deletion], ['Remove it with kubectl delete pod web'])).toBe(false)
  expect(needsUndo(misses('pod web'), [deletion], ['Remove it with kubectl delete service web'])).toBe(true)
})
