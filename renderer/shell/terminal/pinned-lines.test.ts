import type { IBuffer } from '@xterm/xterm'
import { expect, test } from 'vitest'
import { pinnedLines } from './pinned-lines.ts'

/** A row that starts with `+` continues the one before it. */
const bufferOf = (rows: readonly string[], viewportY: number, type = 'normal'): IBuffer =>
  ({
    type,
    viewportY,
    getLine: (row: number) => ({ isWrapped: rows[row]?.startsWith('+'), translateToString: () => rows[row] ?? '' }),
  }) as unknown as IBuffer
const table = ['# kubectl get pods', 'NAME', 'a', 'b', 'c', 'd']

test('the header is pinned once it has scrolled away, with a count of the rows out of sight', () => {
  expect(pinnedLines(bufferOf(table, 1), 0, 6)).toBeUndefined()
  expect(pinnedLines(bufferOf(table, 2), 0, 6)).toEqual({ lines: ['NAME'], skipped: 1 })
  expect(pinnedLines(bufferOf(table, 3), 0, 10)).toEqual({ lines: ['# kubectl get pods', 'NAME'], skipped: 3 })
})

test('neither the rest of a long command nor an empty line is the first line', () => {
  expect(pinnedLines(bufferOf(['# kubectl get', '+pods', '', 'NAME', 'a'], 5), 0, 6)?.lines).toEqual(['NAME'])
})

test('nothing covers an editor', () => {
  expect(pinnedLines(bufferOf(table, 3, 'alternate'), 0, 6)).toBeUndefined()
})
