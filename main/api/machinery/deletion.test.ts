import { expect, test } from 'vitest'
import { marksForDeletion } from './deletion.ts'

const pod = (deletionTimestamp?: string, phase = 'Running') => ({ metadata: { deletionTimestamp }, status: { phase } })
const [early, late] = ['2026-01-01T00:00:01Z', '2026-01-01T00:00:30Z']

test.each([
  ['a creation', undefined, pod(), false],
  ['an update', pod(), pod(), false],
  ['a first deletion', pod(), pod(late), true],
  ['the deletion of a pod that has ended', pod(undefined, 'Failed'), pod(late, 'Failed'), true],
  ['an update of a terminating pod', pod(late), pod(late), false],
  ['a shortened grace period', pod(late), pod(early), true],
  ["the kubelet's confirmation", pod(late, 'Succeeded'), pod(early, 'Succeeded'), false],
])('%s', (_name, before, after, expected) => {
  expect(marksForDeletion(before, after)).toBe(expected)
})
