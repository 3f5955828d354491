import { readOptions } from '../../lib/options.ts'
import { ExecError, type Program } from '../../../node/runtime/processes/program.ts'
import { fail } from '../../lib/distribution.ts'
import { printError, openInput, readText } from '../../lib/text-input.ts'
import { xargsOptions } from './options.ts'

/** Splits input on whitespace, honouring quotes and backslashes. `open` is set if a quote is unterminated. */
function quotedWords(text: string): { readonly words: string[]; readonly open?: string } {
  const words: string[] = []
  let word: string | undefined
  for (let at = 0; at < text.length; at++) {
    const char = text[at]!
    if (char === '\\' && at + 1 < text.length) word = (word ?? '') + text[++at]!
    else if (char === '"' || char === "'") {
      const end = text.indexOf(char, at + 1)
      const line = text.indexOf('\n', at + 1)
      if (end < 0 || (line >= 0 && line < end)) return { words, open: char === '"' ? 'double' : 'single' }
      word = (word ?? '') + text.slice(at + 1, end)
      at = end
    } else if (/[ \t\n]/.test(char)) {
      if (word !== undefined) words.push(word)
      word = undefined
    } else word = (word ?? '') + char
  }
  if (word !== undefined) words.push(word)
  return { words }
}

export const xargs: Program = async (context) => {
  const options = await readOptions(context, xargsOptions, { stop: true })
  const { flags, values } = options
  const size = Number(values.get('n') ?? Infinity)
  const lines = values.get('L') ?? values.get('l') ?? (flags.has('l') ? '1' : undefined)
  if (!(size >= 1))
    return fail(
      context,
      `value ${values.get('n')} for -n option should be >= 1`,
      `number ${values.get('n')} is not in 1..2147483647 range`,
    )
  const text = await readText(openInput(context, values.get('a') ?? '-'))
  const delimiter = values
    .get('d')
    ?.replace(/\\(.)/, (_, char: string) => ({ n: '\n', t: '\t', 0: '\0' })[char] ?? char)
  const replace = values.get('I') ?? (flags.has('i') ? (values.get('i') ?? '{}') : undefined)
  let items: string[]
  let groups: string[][] | undefined
  if (flags.has('0')) items = text.split('\0').filter((item, index, all) => item !== '' || index < all.length - 1)
  else if (delimiter !== undefined)
    items = text.split(delimiter).filter((item, index, all) => item !== '' || index < all.length - 1)
  else if (replace !== undefined)
    items = text
      .split('\n')
      .map((line) => line.replace(/^[ \t]+/, ''))
      .filter((line) => line !== '')
      .map((line) => (quotedWords(line).words.length === 1 ? quotedWords(line).words[0]! : line))
  else {
    const parsed = quotedWords(text)
    if (parsed.open)
      return fail(
        context,
        `unmatched ${parsed.open} quote; by default quotes are special to xargs unless you use the -0 option`,
        `unmatched ${parsed.open} quote`,
      )
    items = parsed.words
    if (lines !== undefined) {
      const rows = text
        .split('\n')
        .map((line) => quotedWords(line).words)
        .filter((row) => row.length > 0)
      groups = Array.from({ length: Math.ceil(rows.length / Number(lines)) }, (_, index) =>
        rows.slice(index * Number(lines), (index + 1) * Number(lines)).flat(),
      )
    }
  }
  const end = values.get('E') ?? values.get('e')
  if (end !== undefined && items.includes(end)) items = items.slice(0, items.indexOf(end))
  const command = options.operands.length > 0 ? options.operands : ['echo']
  if (!groups) {
    groups = []
    const room = Number(values.get('s') ?? 131_072)
    const own = command.join(' ').length + 1
    let used = own
    for (const item of items) {
      const group = groups.at(-1)
      if (group && group.length < (replace === undefined ? size : 1) && used + item.length + 1 <= room) {
        group.push(item)
        used += item.length + 1
      } else {
        groups.push([item])
        used = own + item.length + 1
      }
    }
  }
  if (groups.length === 0 && !flags.has('r') && replace === undefined) groups.push([])
  let code = 0
  const run = async (group: readonly string[]): Promise<boolean> => {
    const words =
      replace === undefined ? [...command, ...group] : command.map((word) => word.replaceAll(replace, group[0] ?? ''))
    if (flags.has('t')) await context.stderr.write(`${words.join(' ')}\n`)
    try {
      const files = [...context.descriptors]
      files[0] = undefined
      const status = await context.spawn(words, { files }).wait()
      if (status === 255) await printError(context, `${words[0]}: exited with status 255; aborting`)
      if (status !== 0) code = status === 255 ? 124 : status > 128 ? 125 : 123
      return status !== 255
    } catch (error) {
      if (!(error instanceof ExecError)) throw error
      await printError(context, `${words[0]}: ${error.systemText}`)
      code = error.reason === 'not-found' ? 127 : 126
      return false
    }
  }
  const atOnce = Math.max(1, Number(values.get('P') ?? 1) || 64)
  let next = 0
  const worker = async (): Promise<void> => {
    while (next < groups.length) if (!(await run(groups[next++]!))) next = groups.length
  }
  await Promise.all(Array.from({ length: Math.min(atOnce, groups.length) }, worker))
  return code
}
