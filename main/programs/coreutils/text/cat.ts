import { splitBytes } from '../../../kernel/byte-text.ts'
import { readOptions } from '../../lib/options.ts'
import type { ByteReader, Program } from '../../../node/runtime/processes/program.ts'
import { isBusybox } from '../../lib/distribution.ts'
import { localeView } from '../../lib/locale.ts'
import { printError, forEachInput, isOwnOutput, keptLinesOf, linesOf } from '../../lib/text-input.ts'
import { catOptions, revOptions, tacOptions } from './options.ts'

export const cat: Program = async (context) => {
  const options = await readOptions(context, catOptions)
  const { flags } = options
  const numbers = flags.has('n') || flags.has('b')
  const ends = flags.has('e') || flags.has('E') || flags.has('A')
  const tabs = flags.has('t') || flags.has('T') || flags.has('A')
  const seen = ['v', 'A', 'e', 't'].some((flag) => flags.has(flag))
  let refused = false
  const each = async (copy: (reader: ByteReader) => Promise<void>): Promise<number> => {
    const code = await forEachInput(context, options.operands, async (reader, path) => {
      if (isBusybox(context) || !isOwnOutput(context, path)) return copy(reader)
      refused = true
      await printError(context, `${path}: input file is output file`)
    })
    return refused ? 1 : code
  }
  if (!numbers && !ends && !tabs && !seen && !flags.has('s')) {
    return each(async (reader) => {
      for (;;) {
        const bytes = await reader.read()
        if (!bytes) return
        await context.stdout.write(bytes)
      }
    })
  }
  let number = 0
  let blank = false
  const endsLastLine = numbers && !seen && isBusybox(context)
  return each(async (reader) => {
    for await (const line of linesOf(reader)) {
      if (flags.has('s') && line.text === '' && blank) continue
      blank = line.text === ''
      const shown = numbers && !(flags.has('b') && blank) ? `${String(++number).padStart(6)}\t` : ''
      const endsInReturn = ends && line.ended && line.text.endsWith('\r')
      const shownText = seen ? caretNotation(line.text) : endsInReturn ? `${line.text.slice(0, -1)}^M` : line.text
      const text = tabs ? shownText.replaceAll('\t', '^I') : shownText
      await context.stdout.write(
        `${shown}${text}${ends && line.ended ? '$' : ''}${line.ended || endsLastLine ? '\n' : ''}`,
      )
    }
  })
}

function caretNotation(text: string): string {
  return splitBytes(text).replace(/[^\t -~]/g, (character) => {
    const code = character.charCodeAt(0) & 0x7f
    const shown = code < 32 || code === 127 ? `^${String.fromCharCode(code ^ 64)}` : String.fromCharCode(code)
    return character > '\x7f' ? `M-${shown}` : shown
  })
}

export const tac: Program = async (context) =>
  forEachInput(context, (await readOptions(context, tacOptions)).operands, async (reader) => {
    const lines: string[] = []
    for await (const line of keptLinesOf(reader)) lines.push(line.text + (line.ended ? '\n' : ''))
    // As in the real tac, no newline is added to a final line that lacks one.
    await context.stdout.write(lines.reverse().join(''))
  })

export const rev: Program = async (context) => {
  const { operands } = await readOptions(context, revOptions)
  const view = localeView(context)
  context.bufferOutput()
  return forEachInput(context, operands, async (reader) => {
    for await (const line of linesOf(reader))
      await context.stdout.write(`${[...view(line.text)].reverse().join('')}${line.ended ? '\n' : ''}`)
  })
}
