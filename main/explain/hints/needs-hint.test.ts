import { expect, test } from 'vitest'
import { isWorthExamining } from './needs-hint.ts'

test.each([
  ['helm list', true],
  ['helm -n shop list', true],
  ['helm --namespace=shop --debug ls', true],
  ['helm repo list', false],
  ['helm --namespace=shop status list', false],
  ['helm version', false],
])('after it succeeds, %j is examined: %s', (line, expected) => {
  expect(isWorthExamining({ argv: line.split(' '), exitCode: 0, cwd: '/', env: new Map() })).toBe(expected)
})
