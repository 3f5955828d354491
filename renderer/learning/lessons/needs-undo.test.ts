import { expect, test } from 'vitest'
import type { TraceGroup } from '../../shared/stores/group-traces.ts'
import { needsUndo } from './needs-undo.ts'

const deletion = {
  shown: [{ root: { name: 'kubectl: DELETE /api/v1/namespaces/default/pods/web' } }],
} as unknown as TraceGroup
const misses = (name: string) => [{ passed: false, text: 'It runs', found: `There is no pod ${name}.` }]

test('Go back is offered for a deleted object or a broken guard, and not for work still to do', () => {
  expect(needsUndo(misses('web'), [deletion])).toBe(true)
  expect(needsUndo([{ passed: false, text: 'It is the same pod', guard: true }], [])).toBe(true)
  expect(needsUndo(misses('web'), [])).toBe(false)
  expect(needsUndo(misses('db'), [deletion])).toBe(false)
})
