import { expect, test } from 'vitest'
import { hasChangedData } from './changed-data.ts'

test.each([
  { command: 'LPOP jobs', reply: null, changed: false },
  { command: 'LPOP jobs', reply: '0', changed: true },
  { command: 'del a', reply: 0, changed: false },
  { command: 'DEL a', reply: 1, changed: true },
  { command: 'DECR a', reply: 0, changed: true },
  { command: 'HSET a field value', reply: 0, changed: true },
  { command: 'SET lock me nx', reply: null, changed: false },
  { command: 'SET a nx GET', reply: null, changed: true },
])('$command with the reply $reply has changed data: $changed', ({ command, reply, changed }) => {
  expect(hasChangedData(command.split(' '), reply)).toBe(changed)
})
