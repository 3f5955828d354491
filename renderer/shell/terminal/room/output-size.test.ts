import { Terminal } from '@xterm/xterm'
import { expect, test } from 'vitest'
import { outputSize } from './output-size.ts'

const screen = { rows: 4, columns: 20 }
const header = 'NAME   READY   STATUS   RESTARTS'

test.each([
  ['a wrapped table', `$ get\r\n${header}\r\nweb    1/1\r\n$ `, 0, { rows: 5, columns: header.length }],
  ['a table whose command was cleared', `${header}\r\nweb    1/1\r\n$ `, 0, { rows: 4, columns: header.length }],
  ['wrapped prose', '$ get\r\nerror: there is no such resource\r\n$ ', 0, { rows: 4, columns: 0 }],
  ['a cleared screen', `${'old\r\n'.repeat(9)}\x1b[H\x1b[2J$ `, undefined, { rows: 1, columns: 0 }],
])('the size of %s', async (_, output, commandRow, size) => {
  const terminal = new Terminal({ rows: screen.rows, cols: screen.columns })
  await new Promise<void>((resolve) => terminal.write(output, resolve))
  expect(outputSize(terminal.buffer.normal, screen, commandRow)).toEqual(size)
})
