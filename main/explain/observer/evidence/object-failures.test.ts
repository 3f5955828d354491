import { expect, test } from 'vitest'
import type { ObjectFailure } from '../../../../preload/contract/object-failure.ts'
import { ObjectFailures } from './object-failures.ts'

const probe = (subject: string, status: number, container = 'main'): ObjectFailure => ({
  subject,
  container,
  stage: 'readiness',
  failure: { reason: 'status', status },
})

test('a repeat is not news, and a change replaces the failure', () => {
  const failures = new ObjectFailures()
  expect([404, 404, 500].map((status) => failures.record(probe('a', status)))).toEqual([true, false, true])
  expect(failures.list()).toEqual([probe('a', 500)])
})

test('the objects that failed longest ago make room, and one object cannot fill it', () => {
  const failures = new ObjectFailures()
  for (let index = 0; index < 1_000; index++) {
    failures.record(probe(`pod-${index}`, 500))
    failures.record(probe('busy', 500, `container-${index}`))
  }
  const subjects = failures.list().map(({ subject }) => subject)
  expect(subjects).toHaveLength(199 + 24)
  expect(subjects).toContain('pod-999')
  expect(subjects).not.toContain('pod-0')
})
