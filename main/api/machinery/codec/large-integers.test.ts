import { expect, test } from 'vitest'
import { largeIntegerNote } from './large-integers.ts'

test('a snapshot’s creation time gives no note, and other large integers do', () => {
  const status = { snapshotHandle: 'snap-1', creationTime: 2 ** 60 }
  expect(largeIntegerNote({ status })).toBeUndefined()
  for (const other of [{ ...status, restoreSize: 2 ** 60 }, { creationTime: 2 ** 60 }])
    expect(largeIntegerNote({ status: other })?.feature).toBe('an integer of 2^53 or more')
})
