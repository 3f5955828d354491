import { expect, test } from 'vitest'
import { largeIntegerPath } from './large-integers.ts'

test.each([
  [2 ** 53 - 1, undefined],
  [2 ** 53, 'spec.ids[1]'],
  [-(2 ** 63), 'spec.ids[1]'],
  [1e30, undefined],
])('%d is found at %s', (id, path) => expect(largeIntegerPath('Thing', { spec: { ids: [1, id] } })).toBe(path))

test.each([
  ['CustomResourceDefinition', 'maximum'],
  ['VolumeSnapshotContent', 'creationTime'],
])('only a %s may have a large %s', (kind, field) => {
  expect(largeIntegerPath(kind, { [field]: 2 ** 60 })).toBeUndefined()
  expect(largeIntegerPath(kind, { [field]: { default: 2 ** 60 } })).toBe(`${field}.default`)
  expect(largeIntegerPath('Thing', { [field]: 2 ** 60 })).toBe(field)
})

test('a stored object keeps its large integer in an update, but gains no other', () => {
  const stored = { ids: [2 ** 60] }
  expect(largeIntegerPath('Thing', { ids: [1, 2 ** 60] }, stored)).toBeUndefined()
  expect(largeIntegerPath('Thing', { ids: [2 ** 60, 2 ** 61] }, stored)).toBe('ids[1]')
})
