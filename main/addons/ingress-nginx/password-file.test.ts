import { expect, test } from 'vitest'
import { readPasswordFile } from './password-file.ts'

function read(bytes: Uint8Array) {
  const said: string[] = []
  const warning = (text: string) => void said.push(text)
  const users = readPasswordFile(bytes, 'S', { warning, error: warning, note: ({ feature }) => warning(feature) })
  return { users: Object.fromEntries(users), said }
}
const text = '# staff\r\nada:{PLAIN}x:a comment\r\n\r\nada:{PLAIN}y\r\n'
const users = { ada: '{PLAIN}x' }

test("takes a user's first line, without comments or line ends", () => {
  expect(read(Buffer.from(text))).toEqual({ users, said: [] })
})

test.each(['utf8', 'utf16le'] as const)(
  'reads %s with a byte order mark, and says that nginx would not',
  (encoding) => {
    expect(read(Buffer.from(`\uFEFF${text}`, encoding))).toEqual({
      users,
      said: [expect.stringContaining('byte order mark')],
    })
  },
)

test.each([
  [Buffer.from('\npractice'), 'line 2 of S does not have the form user:hash'],
  [Buffer.from(''), 'S is empty'],
  [Buffer.from('ada:practice'), 'line 1 of S has no password hash'],
  [Buffer.from('ada:{PLAIN}x '), 'line 1 of S has spaces'],
  [Buffer.from('josé:{PLAIN}x', 'latin1'), 'line 1 of S is not valid UTF-8'],
  [Buffer.from(text, 'utf16le'), 'S contains NUL bytes'],
])('names what can never match: %#', (bytes, warning) => {
  expect(read(bytes).said).toEqual([expect.stringContaining(warning)])
})
