import { Unicode11Addon } from '@xterm/addon-unicode11'
import { Terminal } from '@xterm/xterm'
import { describe, expect, it } from 'vitest'
import { joinOutput, splitOutput } from '../../../../main/text/marked-output.ts'
import type { MarkedOutput } from '../../../../preload/contract/terminal-marks.ts'
import { MarkedWriter } from '../marked-writer.ts'
import { cellsOf } from '../cells/buffer-lines.ts'
import { SpanIndex } from './span-index.ts'

const row = (name: string, before = ''): MarkedOutput => ({
  data: `${before}${name}   1/1   Running\r\n`,
  marks: [
    [before.length, name.length, { type: 'object', apiVersion: 'v1', kind: 'Pod', namespace: 'default', name }],
    [before.length + name.length + 9, 7, { type: 'state', tone: 'running', kind: 'Pod' }],
  ],
})
const names = (count: number): string[] => Array.from({ length: count }, (_, index) => `web-${index}`)
const table = (count: number): MarkedOutput => joinOutput(names(count).map((name) => row(name)))

function screen(cols = 40, scrollback = 1_000) {
  const terminal = new Terminal({ allowProposedApi: true, cols, rows: 8, scrollback })
  terminal.loadAddon(new Unicode11Addon())
  terminal.unicode.activeVersion = '11'
  const writer = new MarkedWriter(terminal)
  const index = new SpanIndex(terminal, writer)
  const write = async (...outputs: (MarkedOutput | string)[]): Promise<void> => {
    for (const output of outputs)
      await new Promise<void>((done) =>
        writer.write(typeof output === 'string' ? { data: output } : output, false, done),
      )
  }
  const lines = () => index.read(0, Infinity)
  const linked = (): string[] =>
    lines().flatMap(({ spans }) => spans.flatMap(([, , meaning]) => (meaning.type === 'object' ? meaning.name : [])))
  const shown = (): string[] => lines().flatMap(({ text }) => /^web-\d+/.exec(text) ?? [])
  return { terminal, writer, index, write, lines, linked, shown }
}

describe('the index of spans', () => {
  it('gives the text and spans of a range of rows, with one marker for 50 lines', async () => {
    const { terminal, index, write, linked } = screen()
    await write('$ kubectl get pods\r\n', ...splitOutput(table(200), 900))
    expect(linked()).toEqual(names(200))
    const { data, marks } = row('web-120')
    expect(index.read(121)).toEqual([{ firstRow: 121, lastRow: 121, text: data.trimEnd(), spans: marks }])
    expect(terminal.markers.length).toBeLessThanOrEqual(5)
  })

  it('survives wrapping inside a name, narrowing and widening', async () => {
    const { terminal, write, linked, lines } = screen(5)
    await write(table(120))
    for (const cols of [5, 60, 7, 21]) {
      terminal.resize(cols, 8)
      expect(linked()).toEqual(names(120))
      expect(lines().flatMap(({ spans }) => spans)).toHaveLength(240)
    }
  })

  it('finds the cells after wide characters, also one that wraps early', async () => {
    const { terminal, index, write } = screen(7)
    await write('日本', row('web', '語😀 '))
    const [line] = index.read(0)
    const [at, length] = line!.spans[0]!
    expect(cellsOf(terminal.buffer.normal, line!, at, length)).toEqual({ start: { x: 4, y: 2 }, end: { x: 6, y: 2 } })
  })

  it('follows a watch with typing, tabs and escapes between its rows', async () => {
    const { terminal, write, linked } = screen()
    for (const name of names(60)) await write('typed\r\nab', row(name))
    await write(joinOutput([row('a'), { data: 'x\r\n\x1b[A\x1b[K' }, row('b', '\t')]))
    expect(linked()).toEqual([...names(60), 'a', 'b'])
    expect(terminal.markers.length).toBeLessThanOrEqual(3)
  })

  it('links every row of a full scrollback, also after narrowing, and frees what scrolls out', async () => {
    const { terminal, index, write, linked, shown } = screen(40, 300)
    await write(table(1_020))
    expect(linked()).toEqual(shown())
    expect(index.size).toBe(307)
    terminal.resize(10, 8)
    expect(shown().length).toBeGreaterThan(90)
    expect(linked()).toEqual(shown())
    terminal.resize(40, 8)
    await write('\r\n', 'log\r\n'.repeat(100), 'log\r\n'.repeat(190))
    expect(shown().length).toBeGreaterThan(10)
    expect(linked()).toEqual(shown())
    await write('log\r\n'.repeat(100))
    expect(index.size).toBe(0)
    expect(terminal.markers).toEqual([])
  })

  it('drops the link of overwritten text', async () => {
    const { write, linked } = screen()
    await write(table(3), '\x1b[2Aevil!\r\n\r\n')
    expect(linked()).toEqual(['web-0', 'web-2'])
  })

  it('makes no link of a printed hyperlink or of a copy of a row', async () => {
    const { write, lines } = screen()
    await write(row('web-0'), row('web-0').data, '\x1b]8;;orrery://Pod/default/web-0\x07web-0\x1b]8;;\x07\r\n')
    expect(lines().flatMap(({ firstRow, spans }) => (spans.length > 0 ? firstRow : []))).toEqual([0])
  })

  it('keeps the scrollback’s links when the screen is cleared, and gives none to what is printed there', async () => {
    const { write, linked } = screen()
    await write(table(20), '\x1b[H\x1b[2J', row('web-13').data, row('new'))
    expect(linked()).toEqual([...names(13), 'new'])
  })

  it.each(['clear', 'reset'] as const)('starts again after the terminal’s %s', async (method) => {
    const { terminal, write, linked } = screen()
    await write(table(70))
    terminal[method]()
    await write(table(2).data, row('new'))
    expect(linked()).toEqual(['new'])
  })
})

it('draws a key’s echo without waiting for a timer, wherever its moments are', () => {
  const { terminal, writer } = screen()
  const columns: number[] = []
  writer.onMoment(() => columns.push(terminal.buffer.active.cursorX))
  const moment = { type: 'line', text: 'ab', cursor: 2 } as const
  terminal.input('b')
  writer.write({ data: 'ab', marks: [0, 1, 2].map((at) => [at, 0, moment]) }, false, () => columns.push(-1))
  expect(columns).toEqual([0, 1, 2, -1])
})
