import { expect, test } from 'vitest'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { ProgramExit, type ProcessContext } from '../../node/runtime/processes/program.ts'
import { checkedWords } from './option-scan.ts'
import type { OptionTable } from './option-table.ts'

const table: OptionTable = {
  simulated: '-n,--lines= -q,--quiet,--quieter -i[=],--in-place[=] --arg==',
  noEffect: '-b,--buffer=',
  notSimulated: '-z,--zero --line-buffered',
  version: ['--version', '{} 1.0'],
  exitCode: 2,
  busybox: { simulated: '-n=' },
}

async function run(line: string, settings?: object, used = table) {
  let text = ''
  const write = (more: string) => void (text += more)
  const context = {
    argv: ['tool', ...line.split(' ')],
    settings,
    files: { exists: () => false, find: () => undefined },
    stdout: { write },
    stderr: { write },
  } as unknown as ProcessContext
  try {
    return (await checkedWords(context, used)).join(' ')
  } catch (error) {
    if (error instanceof NotSimulatedError) return `${error.exitCode} ${error.message}`
    if (error instanceof ProgramExit) return `${error.code} ${text.split('\n')[0]}`
    throw error
  }
}

test.each([
  ['-qn5 a --lines=6 --lines 7 -b 1 --qui', '-q -n 5 a -n 6 -n 7 -q'],
  ['-i -i.bak --in-place=~ --arg a -z', '-i -i.bak -i~ --arg a -z'],
  ['-- -z', '-z'],
  ['-qz', '2 tool -z is not simulated: the command fails'],
  ['--ze', '2 tool --zero is not simulated: the command fails'],
  ['--line', "2 tool: option '--line' is ambiguous; possibilities: '--line-buffered' '--lines'"],
  ['--invented=1', "2 tool: unrecognized option '--invented=1'"],
  ['-y', "2 tool: invalid option -- 'y'"],
  ['-n', "2 tool: option requires an argument -- 'n'"],
  ['--quiet=1', "2 tool: option '--quiet' doesn't allow an argument"],
  ['--version', '0 tool 1.0'],
])('%s', async (line, result) => expect(await run(line)).toBe(result))

test('an applet has only its own options', async () => {
  expect(await run('-n1', { applets: [] })).toBe('-n 1')
  expect(await run('-q', { applets: [] })).toBe("1 tool: invalid option -- 'q'")
})

test('options that are whole words take one dash or two', async () => {
  const words: OptionTable = { syntax: 'words', simulated: '-in= -noout' }
  expect(await run('--in a -noout -in=b', undefined, words)).toBe('-in a -noout -in b')
})
