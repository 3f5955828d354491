import { expect, test } from 'vitest'
import { ChangeSet } from './file-change.ts'

const at = (offset: number, text = '') => ({ disk: 'a', path: 'f', offset, chunks: [Buffer.from(text)] })

test.each([
  ['appends', [at(2, 'ab'), at(4, 'cd')], 2, 'abcd'],
  ['a replacement', [at(2, 'ab'), at(0, 'new')], 0, 'new'],
  ['a truncation within the change', [at(2, 'abcd'), at(3), at(3, 'x')], 2, 'ax'],
  ['a truncation before it', [at(2, 'abcd'), at(1, 'x')], 1, 'x'],
])('changes to one file are merged: %s', (_, changes, offset, text) => {
  const merged = [...new ChangeSet().addAll(changes)]
  expect(merged.map((change) => [change.offset, Buffer.concat(change.chunks).toString()])).toEqual([[offset, text]])
})
