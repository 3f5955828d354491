import { splitBytes } from '../../../kernel/byte-text.ts'
import { FileError } from '../../../node/file-error.ts'
import { readOptions } from '../../lib/options.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox, usageError } from '../../lib/distribution.ts'
import { forEachInput, keptLinesOf, linesOf, openInput } from '../../lib/text-input.ts'
import { checkItemCount } from '../../../node/runtime/processes/budget/limits.ts'
import { refusal } from '../../lib/option-scan.ts'
import { commOptions, joinOptions, shufOptions, uniqOptions } from './options.ts'

/** Tools that compare or reorder lines: uniq, comm, join and shuf. */

export const uniq: Program = async (context) => {
  const options = await readOptions(context, uniqOptions)
  const { flags, values, operands } = options
  if (values.has('D') && values.get('D') !== 'none') throw refusal(context, `--all-repeated=${values.get('D')}`)
  if (operands.length > 2 && !isBusybox(context)) return usageError(context, `extra operand '${operands[2]}'`)
  const end = flags.has('z') ? '\0' : '\n'
  const keyOf = (line: string): string => {
    let key = splitBytes(line)
    for (let fields = Number(values.get('f') ?? 0); fields > 0; fields--) key = key.replace(/^[ \t]*[^ \t]*/, '')
    key = key.slice(
      Number(values.get('s') ?? 0),
      values.has('w') ? Number(values.get('s') ?? 0) + Number(values.get('w')) : undefined,
    )
    return flags.has('i') ? key.toLowerCase() : key
  }
  const target = operands[1]
  context.bufferOutput()
  let kept = ''
  const put = async (text: string): Promise<void> => {
    if (target === undefined) await context.stdout.write(text)
    else kept += text
  }
  let group: string[] = []
  let key = ''
  const flush = async (): Promise<void> => {
    const count = group.length
    if (count === 0 || ((flags.has('d') || flags.has('D')) && count < 2) || (flags.has('u') && count > 1)) return
    for (const line of flags.has('D') ? group : group.slice(0, 1))
      await put(`${flags.has('c') ? `${String(count).padStart(7)} ` : ''}${line}${end}`)
  }
  const code = await forEachInput(context, operands.slice(0, 1), async (reader) => {
    for await (const { text } of linesOf(reader, end)) {
      const next = keyOf(text)
      if (group.length === 0 || next !== key) {
        await flush()
        group = []
        key = next
      }
      group.push(text)
    }
  })
  await flush()
  if (target !== undefined && code === 0) context.files.write(context.path(target), kept)
  return code
}

async function linesOfFile(context: ProcessContext, path: string): Promise<string[]> {
  const lines: string[] = []
  try {
    for await (const { text } of keptLinesOf(openInput(context, path))) lines.push(splitBytes(text))
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    return fail(context, `${path}: ${error.message}`)
  }
  return lines
}

export const comm: Program = async (context) => {
  const options = await readOptions(context, commOptions)
  const { flags, operands } = options
  if (operands.length !== 2)
    return usageError(
      context,
      operands.length === 0
        ? 'missing operand'
        : operands.length === 1
          ? `missing operand after '${operands[0]}'`
          : `extra operand '${operands[2]}'`,
    )
  context.bufferOutput()
  const a = await linesOfFile(context, operands[0]!)
  const b = await linesOfFile(context, operands[1]!)
  const tabs = ['', flags.has('1') ? '' : '\t', (flags.has('1') ? '' : '\t') + (flags.has('2') ? '' : '\t')]
  const put = async (column: 0 | 1 | 2, text: string): Promise<void> => {
    if (!flags.has(String(column + 1))) await context.stdout.write(`${tabs[column]}${text}\n`)
  }
  let i = 0
  let j = 0
  while (i < a.length || j < b.length) {
    if (j >= b.length || (i < a.length && a[i]! < b[j]!)) await put(0, a[i++]!)
    else if (i >= a.length || b[j]! < a[i]!) await put(1, b[j++]!)
    else {
      await put(2, a[i++]!)
      j++
    }
  }
  return 0
}

/** join: merges the lines of two files on a common field. */
export const join: Program = async (context) => {
  const options = await readOptions(context, joinOptions)
  const { values, operands } = options
  if (operands.length !== 2)
    return usageError(context, operands.length === 0 ? 'missing operand' : `missing operand after '${operands[0]}'`)
  const separator = values.get('t')
  const fields = (line: string): string[] =>
    separator === undefined ? line.replace(/^[ \t]+/, '').split(/[ \t]+/) : line.split(separator)
  const places = [values.get('1') ?? values.get('j') ?? '1', values.get('2') ?? values.get('j') ?? '1'].map(
    (text) => Number(text) - 1,
  )
  const sides = [
    (await linesOfFile(context, operands[0]!)).map(fields),
    (await linesOfFile(context, operands[1]!)).map(fields),
  ]
  const keyOf = (side: 0 | 1, row: readonly string[]): string => row[places[side]!] ?? ''
  const rest = (side: 0 | 1, row: readonly string[]): string[] => row.filter((_, index) => index !== places[side])
  const write = (row: readonly string[]): Promise<void> => context.stdout.write(`${row.join(separator ?? ' ')}\n`)
  const alone = new Set([...(options.all.get('a') ?? []), ...(options.all.get('v') ?? [])])
  const seen = new Set<string>()
  for (const row of sides[0]!) {
    const key = keyOf(0, row)
    const partners = sides[1]!.filter((other) => keyOf(1, other) === key)
    seen.add(key)
    if (!values.has('v')) for (const other of partners) await write([key, ...rest(0, row), ...rest(1, other)])
    if (partners.length === 0 && alone.has('1')) await write([key, ...rest(0, row)])
  }
  if (alone.has('2'))
    for (const row of sides[1]!) if (!seen.has(keyOf(1, row))) await write([keyOf(1, row), ...rest(1, row)])
  return 0
}

export const shuf: Program = async (context) => {
  const options = await readOptions(context, shufOptions)
  let lines: string[] = []
  const range = options.values.get('i')
  if (range !== undefined) {
    const [from = 0, to = 0] = range.split('-').map(Number)
    if (!/^\d+-\d+$/.test(range) || to < from)
      return fail(context, `invalid input range: '${range}'`, `bad range '${range}'`)
    const size = to - from + 1
    const count = Math.min(size, Number(options.values.get('n') ?? Infinity))
    checkItemCount(count)
    await context.work(count / 2_000)
    if (count < size / 2) {
      const picked = new Set<number>()
      while (picked.size < count) picked.add(Math.floor(context.random.float() * size))
      lines = Array.from(picked, (offset) => String(from + offset))
    } else lines = Array.from({ length: size }, (_, index) => String(from + index))
  } else if (options.flags.has('e')) lines = [...options.operands]
  else
    for await (const line of keptLinesOf(
      options.operands[0] === undefined ? context.stdin : openInput(context, options.operands[0]),
    ))
      lines.push(line.text)
  for (let index = lines.length - 1; index > 0; index--) {
    const other = context.random.below(index + 1)
    ;[lines[index], lines[other]] = [lines[other]!, lines[index]!]
  }
  await context.stdout.write(
    lines
      .slice(0, Number(options.values.get('n') ?? Infinity))
      .map((line) => `${line}\n`)
      .join(''),
  )
  return 0
}
