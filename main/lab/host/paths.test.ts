import { expect, test } from 'vitest'
import { unpacked } from './paths.ts'

test.each([
  ['/opt/app.asar', '/opt/app.asar.unpacked'],
  ['C:\\app.asar\\bin', 'C:\\app.asar.unpacked\\bin'],
  ['/opt/app.asar.unpacked/bin', '/opt/app.asar.unpacked/bin'],
  ['/opt/my-app.asar/bin', '/opt/my-app.asar/bin'],
])('%s is on disk at %s', (path, expected) => {
  expect(unpacked(path)).toBe(expected)
})
