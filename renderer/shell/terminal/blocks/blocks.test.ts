import { Terminal } from '@xterm/xterm'
import { expect, test } from 'vitest'
import { joinOutput } from '../../../../main/text/marked-output.ts'
import type { Moment } from '../../../../preload/contract/terminal-marks.ts'
import { MarkedWriter } from '../marked-writer.ts'
import { Blocks, dotRow } from './blocks.ts'
import { logSizeMax } from './output-log.ts'
import { findMatches } from './output-search.ts'
import { outputText } from './output.ts'

type Piece = string | Moment
const prompt = (shell = 'a', isContinued = false): Piece[] => [
  { type: 'prompt', shell, machine: 'm', isContinued },
  '$ ',
]
const run = (text: string, shell = 'a'): Piece => ({ type: 'run', shell, text })
const end = (status = 0, shell = 'a'): Piece => ({ type: 'end', shell, status })
const enter = (text: string, shell = 'a'): Piece[] => [...prompt(shell), `${text}\n`, run(text, shell)]
const clear = '\x1b[H\x1b[2J'
const numbers = (count: number): string => Array.from({ length: count }, (_, index) => `${index}\n`).join('')

function screen() {
  const terminal = new Terminal({ allowProposedApi: true, cols: 20, rows: 8, scrollback: 20 })
  const writer = new MarkedWriter(terminal)
  const blocks = new Blocks(terminal)
  writer.onMoment((moment) => blocks.take(moment))
  const print = (...pieces: (Piece | Piece[])[]) => {
    const output = joinOutput(
      pieces
        .flat()
        .map((piece) =>
          typeof piece === 'string' ? { data: piece.replaceAll('\n', '\r\n') } : { data: '', marks: [[0, 0, piece]] },
        ),
    )
    blocks.record(output)
    return new Promise<void>((resolve) => writer.write(output, false, resolve))
  }
  const each = <T>(read: (block) => T) => blocks.all.value.map(read)
  return { terminal, blocks, print, each }
}

test('a command has its rows, stories and status, also after its rows wrap anew', async () => {
  const { terminal, blocks, print, each } = screen()
  await print(enter('get pods --all-namespaces'), { type: 'command', id: 's1' }, `one\n${'x'.repeat(30)}\n`, end())
  await print(enter('false'), end(1), prompt())
  expect(each(({ state, status, storyIds }) => [state, status, storyIds])).toEqual([
    ['succeeded', 0, ['s1']],
    ['failed', 1, []],
  ])
  expect(each((block) => blocks.rowsOf(block))).toEqual([
    { top: 0, first: 2, last: 4 },
    { top: 5, first: 6, last: 5 },
  ])
  terminal.resize(40, 8)
  expect(blocks.rowsOf(blocks.all.value[0])).toEqual({ top: 0, first: 1, last: 2 })
  expect([0, 2, 3, 4].map((row) => blocks.at(row)?.id)).toEqual([0, 0, 1, undefined])
})

test('each command of a paste has its own row, and a comment has none', async () => {
  const { print, each } = screen()
  await print(prompt(), '# two\nls\n\ncat <<E\nls\nE\nls\n', run('# two'), end(), run('ls'), 'a\n', end())
  await print(run('cat <<E\nls\nE'), 'ls\n', end(), run('ls'), 'a\n', end())
  expect(each(dotRow)).toEqual([1, 3, 6])
})

test('clearing the screen moves the command that goes on, and the next prompt', async () => {
  const { terminal, blocks, print, each } = screen()
  await print(enter('ls'), 'a\n', end(), enter('clear; seq 12'), clear, numbers(12), end())
  expect(each(dotRow)).toEqual([undefined, 0])
  expect(blocks.rowsOf(blocks.last.value!)).toEqual({ top: 0, first: 0, last: 11 })
  await print(prompt(), 'pwd', clear, enter('pwd'), '/\n', end())
  expect(blocks.rowsOf(blocks.last.value!)).toEqual({ top: 5, first: 6, last: 6 })
  await print(enter('clear'), '\x1b[H\x1b[J', end(), prompt(), 'l\r\x1b[J$ ls\n', run('ls'), 'a\n', end(), prompt())
  expect(each(dotRow).slice(2)).toEqual([undefined, undefined, 5])
  terminal.clear()
  await print('id\n', run('id'))
  expect(dotRow(blocks.last.value!)).toBe(0)
})

test('ssh runs for as long as its shell, and a lost login ends everything', async () => {
  const { print, each } = screen()
  await print(enter('ssh b'), enter('false', 'b'), end(1, 'b'))
  expect(each(({ state }) => state)).toEqual(['running', 'failed'])
  await print(enter('exit', 'b'), end(1), enter('exec bash'), enter('ssh b'), enter('reboot', 'b'), { type: 'lost' })
  expect(each(({ state }) => state)).toEqual(['failed', 'failed', 'ended', 'ended', 'ended', 'ended'])
})

test('Ctrl+C and Ctrl+Z are not failures, and an editor leaves no output', async () => {
  const { print, each } = screen()
  await print(enter('a'), '^C\n', end(130), enter('b'), 'row\n^C', end(1), enter('c'), end(148))
  await print('\n', enter('vim'), '\x1b[?1049h~\n~\n\x1b[?1049l', end())
  expect(each(({ state }) => state)).toEqual(['interrupted', 'interrupted', 'suspended', 'succeeded'])
  expect(each(({ isFullScreen, isSilent }) => [isFullScreen, isSilent]).at(-1)).toEqual([true, true])
})

test('the log keeps an output whose start has left the scrollback', async () => {
  const { blocks, print } = screen()
  await print(enter('seq 100'), numbers(100), end(), prompt())
  const block = blocks.last.value!
  expect(blocks.rowsOf(block)).toEqual({ top: 0, first: 0, last: 26 })
  expect(joinOutput(blocks.log.slice(block.from, block.to!)).data).toBe(numbers(100).replaceAll('\n', '\r\n'))
})

test('after a reload in the middle of an output, its start is known to be missing', async () => {
  const { blocks, print } = screen()
  await print('98\n99\n', end(), prompt())
  expect(blocks.last.value).toMatchObject({ text: '', state: 'succeeded' })
  expect(blocks.last.value!.from).toBeLessThan(blocks.log.start)
})

test('a copy keeps tabs and long lines, and drops colours and what was overwritten', async () => {
  const { blocks, print, each } = screen()
  const long = 'x '.repeat(25)
  await print(
    enter('a'),
    `\x1b[1;31ma\x1b[0m\tb\n${long}\n`,
    end(),
    enter('b'),
    `10%\r100%\n${long}\n`,
    end(),
    prompt(),
  )
  expect(await Promise.all(each((block) => outputText(blocks, block, { cols: 20, rows: 8 })))).toEqual([
    { text: `a\tb\n${long}`, isCut: false },
    { text: `100%\n${long}`, isCut: false },
  ])
})

test('a copy says when the log has dropped the start', async () => {
  const { blocks, print } = screen()
  await print(enter('yes'), 'first\n')
  for (const letter of 'xyz') blocks.record({ data: letter.repeat(logSizeMax / 2) })
  const { text, isCut } = await outputText(blocks, blocks.last.value!, {})
  expect([text[0], text.length, isCut]).toEqual(['z', logSizeMax / 2, true])
})

test('a search takes its text literally, in either case', () => {
  const lines = ['İ a.b[0] axb0 A.B[0]'].map((text) => ({ text, firstRow: 0, lastRow: 0 }))
  expect(findMatches(lines, 'a.b[0]').map(({ at }) => at)).toEqual([2, 14])
  expect(findMatches(lines, '\\')).toEqual([])
})
