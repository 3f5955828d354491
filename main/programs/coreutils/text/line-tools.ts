import { readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox } from '../../lib/distribution.ts'
import { printError, byteLinesOf, forEachInput, linesOf } from '../../lib/text-input.ts'
import { dos2unixOptions, expandOptions, nlOptions, unexpandOptions } from './options.ts'
import { systemDialect } from '../../lib/regexp/dialects.ts'
import { PatternError } from '../../lib/regexp/nodes.ts'
import type { Pattern } from '../../lib/regexp/pattern.ts'
import { posixPattern } from '../../lib/regexp/posix.ts'

/** Line numbering and whitespace conversion: nl, expand, unexpand and dos2unix. */

const sections = ['\\:\\:\\:', '\\:\\:', '\\:']

export const nl: Program = async (context) => {
  const options = await readOptions(context, nlOptions)
  const { values } = options
  const styles = { header: values.get('h') ?? 'n', body: values.get('b') ?? 't', footer: values.get('f') ?? 'n' }
  const patterns = new Map<string, Pattern>()
  for (const style of Object.values(styles)) {
    try {
      if (style.startsWith('p')) patterns.set(style, posixPattern(style.slice(1), systemDialect(context, false)))
    } catch (error) {
      if (!(error instanceof PatternError)) throw error
      return fail(context, error.message)
    }
    if (/^(?:[atn]$|p)/.test(style)) continue
    await printError(context, `invalid body numbering style: '${style}'`)
    return 1
  }
  const width = Number(values.get('w') ?? 6)
  const separator = values.get('s') ?? '\t'
  const format = values.get('n') ?? 'rn'
  const start = Number(values.get('v') ?? 1)
  let number = start
  let part: keyof typeof styles = 'body'
  context.bufferOutput()
  return forEachInput(context, options.operands, async (reader) => {
    for await (const { text } of linesOf(reader)) {
      const section = isBusybox(context) ? -1 : sections.indexOf(text)
      if (section >= 0) {
        part = (['header', 'body', 'footer'] as const)[section]!
        if (!options.flags.has('p')) number = start
        await context.stdout.write('\n')
        continue
      }
      const style = styles[part]
      const counts = style === 'a' || (style === 't' && text !== '') || patterns.get(style)?.test(text)
      if (!counts) await context.stdout.write(`${' '.repeat(width + separator.length)}${text}\n`)
      else {
        const shown =
          format === 'ln' ? String(number).padEnd(width) : String(number).padStart(width, format === 'rz' ? '0' : ' ')
        await context.stdout.write(`${shown}${separator}${text}\n`)
        number += Number(values.get('i') ?? 1)
      }
    }
  })
}

/** Returns a function that finds the next tab stop. One number is the tab width; several are explicit positions. */
function tabStops(text: string | undefined): (column: number) => number {
  const places = (text ?? '8').split(/[\s,]+/).map(Number)
  if (places.length === 1) return (column) => column + (places[0]! - (column % places[0]!))
  return (column) => places.find((place) => place > column) ?? column + 1
}

export const expand: Program = async (context) => {
  const options = await readOptions(context, expandOptions)
  const next = tabStops(options.values.get('t'))
  context.bufferOutput()
  return forEachInput(context, options.operands, async (reader) => {
    for await (const line of byteLinesOf(reader)) {
      let result = ''
      let leading = true
      for (const char of line.text) {
        if (char === '\t' && (leading || !options.flags.has('i'))) result = result.padEnd(next(result.length))
        else result += char
        if (char !== ' ' && char !== '\t') leading = false
      }
      await context.stdout.write(result + (line.ended ? '\n' : ''))
    }
  })
}

export const unexpand: Program = async (context) => {
  const options = await readOptions(context, unexpandOptions)
  const next = tabStops(options.values.get('t'))
  const everywhere = (options.flags.has('a') || options.values.has('t')) && !options.flags.has('first-only')
  context.bufferOutput()
  return forEachInput(context, options.operands, async (reader) => {
    for await (const line of byteLinesOf(reader)) {
      let result = ''
      let column = 0
      let blanks = ''
      let leading = true
      for (const char of line.text) {
        if ((char === ' ' || char === '\t') && (leading || everywhere)) {
          const stop = next(column)
          column = char === '\t' ? stop : column + 1
          blanks += char
          // A single space before a tab stop is not converted to a tab.
          if (column === stop) {
            result += char === ' ' && blanks.length === 1 && !leading ? ' ' : '\t'
            blanks = ''
          }
          continue
        }
        result += blanks + char
        blanks = ''
        leading = false
        column++
      }
      await context.stdout.write(result + blanks + (line.ended ? '\n' : ''))
    }
  })
}

/** dos2unix and unix2dos, in place or as a filter. */
export const lineEnds =
  (dos: boolean): Program =>
  async (context) => {
    const options = await readOptions(context, dos2unixOptions)
    const toDos = options.flags.has('d') || (dos && !options.flags.has('u'))
    const changed = (text: string): string => text.replace(/\r?\n/g, toDos ? '\r\n' : '\n')
    if (options.operands.length === 0) {
      for await (const line of linesOf(context.stdin))
        await context.stdout.write(changed(line.text + (line.ended ? '\n' : '')))
      return 0
    }
    for (const operand of options.operands) {
      const path = context.path(operand)
      context.files.write(path, changed(context.files.readExact(path)))
    }
    return 0
  }
