import { nullFile } from '../../../node/runtime/processes/open-file.ts'
import { readOptions } from '../../lib/options.ts'
import { ExecError, type ProcessContext, type Program } from '../../../node/runtime/processes/program.ts'
import { captureOutput } from '../../shell/execution/capture.ts'
import { fail, isBusybox, usageError } from '../../lib/distribution.ts'
import { watchOptions } from './options.ts'

/** Repeats a command. The screen is drawn once the command has ended, so it does not flicker. */
export const watch: Program = async (context) => {
  const options = await readOptions(context, watchOptions, { stop: true })
  const { flags, values, operands } = options
  if (operands.length === 0) return usageError(context, '')
  const interval = values.get('n') ?? '2'
  const seconds = Math.max(0.1, Number(interval.replace(',', '.')))
  if (!Number.isFinite(seconds)) {
    return fail(context, `failed to parse argument: '${interval}'`, `invalid number '${interval}'`)
  }
  const command = operands.join(' ')
  let previous: string[] | undefined
  for (;;) {
    const startedAt = context.clock.now()
    const { text, code } = await run(context, flags.has('x') ? operands : ['sh', '-c', command])
    const header = flags.has('t') ? [] : [titleLine(context, `Every ${seconds.toFixed(1)}s: ${command}`), '']
    const { columns = Infinity, rows = Infinity } = context.terminal ?? {}
    const lines = text
      .split('\n')
      .flatMap((line) => wrap(line, columns))
      .slice(0, rows - header.length)
    const shown = flags.has('d') && previous ? highlight(lines, previous) : lines
    const bell = flags.has('b') && code !== 0 ? '\x07' : ''
    await context.stdout.write(`${bell}\x1b[H\x1b[J${[...header, ...shown].join('\n')}`)
    if (flags.has('e') && code !== 0) return 8
    if (flags.has('g') && previous && previous.join('\n') !== lines.join('\n')) return 0
    previous = lines
    await context.sleep(Math.max(0, seconds * 1000 - (flags.has('p') ? context.clock.now() - startedAt : 0)))
  }
}

async function run(context: ProcessContext, argv: readonly string[]): Promise<{ text: string; code: number }> {
  const output = captureOutput()
  try {
    const code = await context.spawn(argv, { files: [nullFile, output.file, output.file] }).wait()
    return { text: output.text(), code }
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
    return { text: `watch: unable to execute '${argv[0]}': ${error.message}\n`, code: 127 }
  }
}

function titleLine(context: ProcessContext, title: string): string {
  const date = new Date(context.clock.now())
  const right = isBusybox(context)
    ? date.toISOString().slice(0, 19).replace('T', ' ')
    : `${context.hostname}: ${date.toUTCString().replace(/^(\w+), (\d+) (\w+) (\d+) (\S+) GMT$/, '$1 $3 $2 $5 $4')}`
  const width = (context.terminal?.columns ?? 80) - right.length
  return title.slice(0, Math.max(0, width - 1)).padEnd(width) + right
}

function wrap(line: string, columns: number): string[] {
  // Splitting could cut a colour sequence in two.
  if (line.length <= columns || columns < 1 || line.includes('\x1b')) return [line]
  return line.match(new RegExp(`.{1,${columns}}`, 'gsu')) ?? []
}

function highlight(lines: readonly string[], previous: readonly string[]): string[] {
  return lines.map((line, row) => {
    if (line.includes('\x1b')) return line
    const before = [...(previous[row] ?? '')]
    return [...line].map((letter, column) => (letter === before[column] ? letter : `\x1b[7m${letter}\x1b[27m`)).join('')
  })
}
