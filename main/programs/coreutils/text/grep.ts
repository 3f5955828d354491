import { hasRawBytes, splitBytes } from '../../../kernel/byte-text.ts'
import { FileError } from '../../../node/file-error.ts'
import { joinPath } from '../../../node/runtime/files/path.ts'
import { readOptions } from '../../lib/options.ts'
import { posixPattern, regexErrorMessage } from '../../lib/posix-pattern.ts'
import type { ByteReader, Program } from '../../../node/runtime/processes/program.ts'
import { escapeRegExp, matchGlob } from '../../shell/expansion/glob.ts'
import { fail, hint, isBusybox } from '../../lib/distribution.ts'
import { isUtf8Locale, localeView } from '../../lib/locale.ts'
import { printError, isOwnOutput, keptLinesOf, linesOf, nameOf, openInput } from '../../lib/text-input.ts'
import { MeteredRegExp } from '../../lib/regexp/metered-regexp.ts'
import { checkValue, refusal } from '../../lib/option-scan.ts'
import { grepOptions } from './options.ts'

const red = (text: string): string => `\x1b[01;31m\x1b[K${text}\x1b[m\x1b[K`

/** In the C locale, `\xe9` is that byte, as in the search for non-ASCII text `[^\x00-\x7f]`. */
function perlPattern(pattern: string, utf8: boolean): string {
  return utf8
    ? pattern
    : pattern.replace(/\\(?:x([89a-f][\da-f])|.)/gi, (whole, hex?: string) => (hex ? `\\udc${hex}` : whole))
}

export const grep: Program = async (context) => {
  const busybox = isBusybox(context)
  const words = context.argv
    .slice(1)
    .flatMap((word) => (/^-\d+$/.test(word) && !busybox ? ['-C', word.slice(1)] : [word]))
  const options = await readOptions(context, grepOptions, { words })
  const { flags, values } = options
  const when = await checkValue(context, '--color', values.get('color') ?? (flags.has('color') ? 'auto' : 'never'), {
    simulated: 'always yes force auto tty if-tty never no none',
    exitCode: 2,
  })
  await checkValue(context, '--binary-files', values.get('binary-files') ?? 'binary', {
    simulated: 'binary text without-match',
    exitCode: 2,
  })
  const operands = [...options.operands]
  const patterns = (options.all.get('e') ?? []).flatMap((pattern) => pattern.split('\n'))
  for (const path of options.all.get('f') ?? []) {
    try {
      for await (const line of keptLinesOf(openInput(context, path))) patterns.push(line.text)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      return fail(context, `${path}: ${error.message}`, undefined, 2, 1)
    }
  }
  if (!values.has('e') && !values.has('f')) {
    const pattern = operands.shift()
    if (pattern === undefined) {
      await context.stderr.write(
        busybox ? hint(context) : `Usage: ${nameOf(context)} [OPTION]... PATTERNS [FILE]...\n${hint(context)}`,
      )
      return 2
    }
    patterns.push(...pattern.split('\n'))
  }
  const extended = flags.has('E') || nameOf(context) === 'egrep'
  const fixed = flags.has('F') || nameOf(context) === 'fgrep'
  const insensitive = flags.has('i') || flags.has('y')
  const view = localeView(context)
  const binaryFiles = flags.has('I') ? 'without-match' : flags.has('a') || busybox ? 'text' : values.get('binary-files')
  const checksEncoding = binaryFiles !== 'text' && isUtf8Locale(context)
  const printsLines = !['q', 'l', 'L', 'c'].some((letter) => flags.has(letter))
  if (!flags.has('line-buffered')) context.bufferOutput()
  let matcher: RegExp
  try {
    const sources = patterns
      .map(view)
      .map((pattern) =>
        fixed
          ? escapeRegExp(pattern)
          : flags.has('P')
            ? perlPattern(pattern, isUtf8Locale(context))
            : posixPattern(pattern, extended).source,
      )
    let source = sources.length === 1 ? sources[0]! : sources.map((each) => `(?:${each})`).join('|')
    if (flags.has('w')) source = `(?<!\\w)(?:${source})(?!\\w)`
    if (flags.has('x')) source = `^(?:${source})$`
    matcher = new MeteredRegExp(patterns.length === 0 ? '(?!)' : source, insensitive ? 'gi' : 'g')
  } catch (error) {
    const why = regexErrorMessage(error as Error)
    await printError(context, busybox ? `bad regex '${patterns[0]}': ${why}` : why)
    return 2
  }
  const matches = (text: string): boolean => {
    matcher.lastIndex = 0
    return matcher.test(text)
  }
  const recursive = flags.has('r') || flags.has('R')
  const before = Number(values.get('B') ?? values.get('C') ?? 0)
  const after = Number(values.get('A') ?? values.get('C') ?? 0)
  const grouped = ['A', 'B', 'C'].some((letter) => values.has(letter)) && !flags.has('o')
  const limit = Number(values.get('m') ?? Infinity)
  const colours =
    /always|yes|force/.test(when) || (/auto|tty/.test(when) && context.descriptors[1]?.terminal !== undefined)
  const picks = (name: string): boolean =>
    (!values.has('include') || options.all.get('include')!.some((glob) => matchGlob(glob, name))) &&
    !(options.all.get('exclude') ?? []).some((glob) => matchGlob(glob, name))
  let matched = false
  let failed = false
  if (limit === 0 && !busybox) return 1
  const paths: string[] = []
  const collect = async (path: string, depth: number): Promise<void> => {
    await context.work(0.01)
    const absolute = context.path(path)
    const name = path.split('/').at(-1)!
    const inode = path === '-' ? undefined : context.files.find(absolute, depth === 0 || busybox || flags.has('R'))
    if (inode?.kind === 'directory' && recursive) {
      if (depth > 0 && (options.all.get('exclude-dir') ?? []).some((glob) => matchGlob(glob, name))) return
      for (const child of context.files.list(absolute))
        await collect(path === '.' && depth === 0 && operands.length === 0 ? child : joinPath(path, child), depth + 1)
    } else if (depth === 0 ? picks(name) || path === '-' : inode?.kind === 'file' && picks(name)) paths.push(path)
    else if (busybox && depth > 0 && !inode && !flags.has('s')) {
      await printError(context, `${path}: No such file or directory`)
    }
  }
  for (const path of operands.length > 0 ? operands : [recursive ? '.' : '-']) await collect(path, 0)
  const named = flags.has('H') || ((paths.length > 1 || operands.length > 1 || recursive) && !flags.has('h'))
  if (flags.has('T') && (named || flags.has('n') || flags.has('b'))) throw refusal(context, '-T with a prefix', 2)
  let wrote = false
  for (const path of paths) {
    const label = path === '-' ? '(standard input)' : path
    if (busybox && path !== '-' && context.files.find(context.path(path))?.kind === 'directory') continue
    try {
      if (!busybox && printsLines && limit > 1 && isOwnOutput(context, path)) {
        if (!flags.has('s')) await printError(context, `${label}: input file is also the output`)
        failed = true
        continue
      }
      const input = openInput(context, path)
      let binary = false
      let withheld = false
      const reader: ByteReader = {
        owner: context,
        read: async () => {
          const bytes = await input.read()
          binary ||= binaryFiles !== 'text' && !flags.has('z') && bytes?.includes(0) === true
          return bytes
        },
      }
      let count = 0
      let number = 0
      let offset = 0
      let printAfter = 0
      let lastShown = -1
      const kept: { readonly text: string; readonly number: number }[] = []
      const end = flags.has('z') ? '\0' : '\n'
      const prefix = (mark: string, line: number, at: number): string =>
        `${named ? `${label}${mark}` : ''}${flags.has('n') ? `${line}${mark}` : ''}${flags.has('b') ? `${at}${mark}` : ''}`
      const show = async (text: string, line: number, mark: string, at: number): Promise<void> => {
        if (checksEncoding && hasRawBytes(text)) return void (withheld = true)
        if (grouped && (!busybox || before + after > 0) && wrote && line !== lastShown + 1)
          await context.stdout.write('--\n')
        wrote = true
        lastShown = line
        await context.stdout.write(`${prefix(mark, line, at)}${text}${end}`)
      }
      for await (const line of linesOf(reader, end)) {
        if (binary && binaryFiles === 'without-match') break
        const text = view(line.text)
        number++
        const isPastLimit = limit > 0 && count >= limit
        if (!isPastLimit && matches(text) !== flags.has('v')) {
          count++
          matched = true
          if (flags.has('q')) return 0
          if (flags.has('l') || flags.has('L')) break
          if (binary && printsLines) {
            withheld = true
            break
          }
          if (!flags.has('c')) {
            for (const each of kept.splice(0)) await show(each.text, each.number, '-', 0)
            if (flags.has('o')) {
              matcher.lastIndex = 0
              if (!flags.has('v'))
                for (const found of text.matchAll(matcher))
                  if (found[0] !== '')
                    await context.stdout.write(
                      `${prefix(':', number, offset + splitBytes(flags.has('b') ? text.slice(0, found.index) : '').length)}${colours ? red(found[0]) : found[0]}\n`,
                    )
            } else {
              matcher.lastIndex = 0
              await show(
                colours && !flags.has('v') ? text.replace(matcher, (found) => (found === '' ? '' : red(found))) : text,
                number,
                ':',
                offset,
              )
            }
            printAfter = after
          }
        } else if (printAfter > 0) {
          printAfter--
          await show(text, number, '-', offset)
        } else if (before > 0) {
          kept.push({ text, number })
          if (kept.length > before) kept.shift()
        }
        // After its last match, GNU grep still prints the trailing context.
        if (count > 0 && count >= limit && (busybox || flags.has('o') || printAfter === 0)) break
        if (flags.has('b')) offset += splitBytes(text).length + 1
      }
      if (withheld && binaryFiles !== 'without-match') await printError(context, `${label}: binary file matches`)
      const ending = flags.has('Z') ? '\0' : '\n'
      if (flags.has('c') && !flags.has('l') && !flags.has('L'))
        await context.stdout.write(`${named ? `${label}:` : ''}${count}\n`)
      if (flags.has('l') && count > 0) await context.stdout.write(label + ending)
      if (flags.has('L') && count === 0) await context.stdout.write(label + ending)
    } catch (error) {
      if (!(error instanceof FileError) || error.code === 'ENOSPC') throw error
      if (!flags.has('s')) await printError(context, `${path === '' ? "''" : path}: ${error.message}`)
      failed = true
    }
  }
  return failed && !(flags.has('q') && matched) ? 2 : matched ? 0 : 1
}
