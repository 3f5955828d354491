import { expect, test } from 'vitest'
import { errorText } from '../lab/errors/error-text.ts'
import { formatTable } from './table.ts'

test('a full disk is explained once', () => {
  expect(errorText(errorText('ENOSPC: no space left on device, write'))).toBe(
    "this computer's disk is full; free some space and try again (ENOSPC: no space left on device, write)",
  )
})

test('errors and tables send no control character to the terminal', () => {
  expect(errorText('a\x1b]0;b\x07\rc\x9b\n\td')).toBe('a\\u001b]0;b\\u0007\\u000dc\\u009b\n\td')
  expect(formatTable(['A', 'B'], [['\x1b', 'x\ny']])).toBe('A        B\n\\u001b   x\\u000ay\n')
})
