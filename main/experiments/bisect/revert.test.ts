import { expect, it } from 'vitest'
import { reverted, revertedText } from './revert.ts'

const env = (...names: string[]) => ({ env: names.map((name) => ({ name, value: '1' })) })

it.each([
  ['keeps another field', { a: 1 }, { a: 2 }, { a: 2, b: 3 }, { a: 1, b: 3 }],
  ['overrides a later value of its own field', { a: 1 }, { a: 2 }, { a: 3 }, { a: 1 }],
  ['removes its key from a map that it began', {}, { m: { x: 1 } }, { m: { x: 1, y: 2 } }, { m: { y: 2 } }],
  ['removes its item from a list that it began', {}, env('A'), env('A', 'B'), env('B')],
  ['finds an item by name after the list has shifted', env('A'), env('A', 'B'), env('C', 'A', 'B'), env('C', 'A')],
  [
    'puts back a removed word',
    { args: ['-v', '-q'] },
    { args: ['-v'] },
    { args: ['-v', '-x', '-y'] },
    { args: ['-v', '-x', '-y', '-q'] },
  ],
  [
    'removes an item that it added and a later edit changed',
    env('A'),
    env('B', 'A'),
    { env: [{ name: 'B', value: '1', more: 2 }, ...env('A').env] },
    env('A'),
  ],
])('an undo %s', (_, before, after, current, wanted) => {
  expect(reverted(before, after, current)).toEqual(wanted)
})

it('takes back one line of a file, and keeps a later edit of another', () => {
  const file = (port: string, log: string): string => `a\nport=${port}\nb\nc\nd\nlog=${log}\n`
  expect(revertedText(file('80', 'info'), file('81', 'info'), file('81', 'debug'))).toBe(file('80', 'debug'))
  expect(revertedText(undefined, 'new\n', 'newer\n')).toBeUndefined()
  expect(revertedText('old\n', undefined, undefined)).toBe('old\n')
})
