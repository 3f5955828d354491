import { posix, win32 } from 'node:path'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { platformPaths } from './host-paths.node.ts'
import { posixPaths } from './host-paths.ts'

test("a simulated node's paths agree with node:path", () => {
  const reference = platformPaths(posix)
  const path = fc
    .array(fc.constantFrom('', '.', '..', '..data', 'a', 'ab', 'c\\d', 'C:'), { maxLength: 5 })
    .map((parts) => parts.join('/'))
  fc.assert(
    fc.property(path, path, (first, second) => {
      const folder = reference.resolve('/', first)
      const resolved = reference.resolve(folder, second)
      expect(posixPaths.resolve(folder, second)).toBe(resolved)
      expect(posixPaths.basename(second)).toBe(reference.basename(second))
      expect(posixPaths.contains(folder, resolved)).toBe(reference.contains(folder, resolved))
    }),
  )
})

test.each([
  ['C:\\work', true],
  ['c:\\WORK\\a', true],
  ['C:\\work\\..data', true],
  ['C:\\work2', false],
  ['C:\\', false],
  ['D:\\work\\a', false],
  ['\\\\server\\share\\work', false],
])('on Windows, C:\\work contains %s: %s', (path, expected) => {
  expect(platformPaths(win32).contains('C:\\work', path)).toBe(expected)
})
