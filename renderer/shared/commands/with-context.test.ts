import { expect, test } from 'vitest'
import type { LabState } from '../../../preload/contract/lab.ts'
import { withContext } from './with-context.ts'

test('adds the context to every kubectl command of a line, except in quoted text', () => {
  const state = { remote: { context: 'a $&' } } as LabState
  expect(withContext("kubectl get role '; kubectl x'; kubectl get pods", state)).toBe(
    "kubectl '--context=a $&' get role '; kubectl x'; kubectl '--context=a $&' get pods",
  )
})
