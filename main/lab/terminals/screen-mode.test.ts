import { expect, test } from 'vitest'
import { ScreenMode } from './screen-mode.ts'

test.each([
  [['# vim\r\n\x1b[?1049h', 'text'.repeat(20)], true],
  [['\x1b[?10', '49h'], true],
  [['\x1b[?1049h', '\x1b[?1049l# '], false],
  [['\x1b[?1049h', '\x1b[?1047l'], false],
  [['\x1b[?1049h', '\x1bc'], false],
  [['\x1b[7m--More--(12%)\x1b[m'], true],
  [['\x1b[7m--More--(12%)\x1b[m', '\r\x1b[K'], false],
])('after %j the screen is taken: %s', (output, isTaken) => {
  const screen = new ScreenMode()
  for (const data of output) screen.read(data)
  expect(screen.isTaken).toBe(isTaken)
})
