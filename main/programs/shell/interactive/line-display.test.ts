import { expect, test } from 'vitest'
import { LineDisplay } from './line-display.ts'

test.each([
  ['a full row', '# 12345678', ''],
  ['three rows', '# 1234567890123456789', '\x1b[2A'],
  ['a coloured prompt', '\x1b[1;32m#\x1b[0m 12345678', ''],
  ['wide characters', '# 日本語日本', '\x1b[1A'],
  ['a multi-line command', '# a\nb', '\x1b[1A'],
])('redrawing %s starts at the prompt', (_name, text, up) => {
  const display = new LineDisplay({ columns: 10 })
  display.append(text)
  expect(display.redraw('# ', '')).toBe(`${up}\r\x1b[J# `)
})

test('the cursor moves back across rows', () => {
  const display = new LineDisplay({ columns: 10 })
  expect(display.redraw('# 1', '234567890')).toBe('\r\x1b[J# 1234567890\x1b[1A\r\x1b[3C')
  expect(display.redraw('# 12345678', '90')).toBe('\r\x1b[J# 1234567890\r')
})
