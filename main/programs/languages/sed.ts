import { splitBytes } from '../../kernel/byte-text.ts'
import { FileError } from '../../node/file-error.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { fail, hint, isBusybox } from '../lib/distribution.ts'
import { isUtf8Locale, localeView } from '../lib/locale.ts'
import { concatenate } from '../lib/metered-values.ts'
import { readOptions, type ParsedOptions } from '../lib/options.ts'
import { systemDialect } from '../lib/regexp/dialects.ts'
import { bareClassMessage } from '../lib/regexp/posix-parser.ts'
import { printError, nameOf, openInput, readText } from '../lib/text-input.ts'
import { StreamEditor } from './sed/editor.ts'
import type { Source } from './sed/input.ts'
import { SedParser, unmatchedBrace } from './sed/parser.ts'
import { ScriptError, type SedCommand } from './sed/syntax.ts'
import { sedOptions } from './tool-options.ts'

/** One `-e` expression, or the contents of one `-f` file. */
interface ScriptPart {
  readonly text: string
  readonly path?: string
}

/** sed, with all of GNU sed's commands except e and v. */
export const sed: Program = async (context) => {
  const busybox = isBusybox(context)
  const options = await readOptions(context, sedOptions)
  const { flags } = options
  const operands = [...options.operands]
  const view = localeView(context)
  const given = await scriptParts(context, options)
  if (given.length === 0) {
    const text = operands.shift()
    if (text === undefined) {
      const usage = `Usage: ${nameOf(context)} [OPTION]... {script-only-if-no-other-script} [input-file]...\n`
      await context.stderr.write(busybox ? hint(context) : usage)
      return 1
    }
    given.push({ text })
  }
  const parts = given.map(({ text, path }) => ({ text: view(text), path }))
  const commands = await parseScript(context, parts, flags.has('E'))
  const quiet = flags.has('n') || /^#n(?:\n|$)/.test(parts[0]!.text)
  const editor = new StreamEditor(context, commands, { quiet, separator: flags.has('z') ? '\0' : '\n', busybox, view })
  try {
    editor.openOutputs()
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    const { path, message } = error
    return fail(context, `couldn't open file ${path}: ${message}`, `can't open '${path}': ${message}`, 4)
  }
  if (flags.has('i') && operands.length === 0) return fail(context, 'no input files', '-i requires an argument', 4)
  try {
    return await editFiles(context, editor, operands.length > 0 ? operands : ['-'], options)
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error
    return fail(context, `-e expression #${parts.length}, char 0: ${error.message}`, error.busybox)
  }
}

async function scriptParts(context: ProcessContext, { given }: ParsedOptions): Promise<ScriptPart[]> {
  const parts: ScriptPart[] = []
  for (const [key, value] of given) {
    if (key === 'e') parts.push({ text: value })
    if (key !== 'f') continue
    try {
      const text = await readText(openInput(context, value))
      parts.push({ text: text.replace(/^\ufeff|\n$/g, ''), path: value })
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      await fail(context, `couldn't open file ${value}: ${error.message}`, `${value}: ${error.message}`, 4)
    }
  }
  return parts
}

async function parseScript(
  context: ProcessContext,
  parts: readonly ScriptPart[],
  extended: boolean,
): Promise<SedCommand[]> {
  const busybox = isBusybox(context)
  const system = systemDialect(context, extended)
  const parser = new SedParser(parts.map(({ text }) => text).join('\n'), {
    dialect: busybox ? system : { ...system, literalParenthesis: false, refusesBareClass: true },
    busybox,
    utf8: isUtf8Locale(context),
    view: localeView(context),
  })
  try {
    return parser.parse()
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error
    const { message } = error
    if (message.startsWith("can't find label") || message === bareClassMessage)
      return fail(context, message, error.busybox, 4)
    return fail(context, `${placeOf(parts, parser.at, message !== unmatchedBrace)}: ${message}`, error.busybox)
  }
}

/** Names an offset in the joined script, as GNU sed's errors do. */
function placeOf(parts: readonly ScriptPart[], offset: number, countsBytes: boolean): string {
  let [index, at] = [0, offset]
  for (; at > parts[index]!.text.length + 1; index++) at -= parts[index]!.text.length + 1
  const { text, path } = parts[index]!
  if (path !== undefined) return `file ${path} line ${text.slice(0, at).split('\n').length}`
  const expressions = parts.slice(0, index + 1).filter((part) => part.path === undefined)
  return `-e expression #${expressions.length}, char ${countsBytes ? splitBytes(text.slice(0, at)).length : 0}`
}

async function editFiles(
  context: ProcessContext,
  editor: StreamEditor,
  paths: readonly string[],
  { flags, values }: ParsedOptions,
): Promise<number> {
  const busybox = isBusybox(context)
  let code = 0
  const open = async (path: string): Promise<Source[]> => {
    try {
      if (busybox && path !== '-' && context.files.find(context.path(path))?.kind === 'directory') return []
      const reader = openInput(context, path)
      // Reading no further than needed leaves the rest of a pipe to the next command, as in `(sed -u 1q; sort)`.
      const leavesRest = path === '-' && flags.has('u') && editor.mayQuit
      return [{ path, reader: leavesRest ? { owner: context, read: () => reader.read(1) } : reader }]
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      const isFolder = error.code === 'EISDIR'
      const folder = flags.has('i')
        ? `couldn't edit ${path}: not a regular file`
        : `read error on ${path}: ${error.message}`
      const gnu = isFolder ? folder : `can't read ${path}: ${error.message}`
      await printError(context, busybox ? `${path}: ${error.message}` : gnu)
      code = isFolder ? 4 : 2
      if (busybox) code = 1
      return []
    }
  }
  if (!flags.has('u')) context.bufferOutput()
  for (const group of flags.has('s') || flags.has('i') ? paths.map((path) => [path]) : [paths]) {
    const sources: Source[] = []
    for (const path of group) sources.push(...(await open(path)))
    if (sources.length === 0) continue
    const status = await (flags.has('i')
      ? editInPlace(context, editor, sources[0]!, values.get('i') ?? '')
      : editor.run(sources))
    if (status !== undefined) return code || status
  }
  return code
}

async function editInPlace(
  context: ProcessContext,
  editor: StreamEditor,
  source: Source,
  suffix: string,
): Promise<number | undefined> {
  const { path } = source
  let result = ''
  const status = await editor.run([source], (text) => {
    context.growHeap(text.length)
    result = concatenate(result, text)
  })
  const absolute = context.files.realPath(context.path(path))
  try {
    if (suffix !== '')
      context.files.write(
        suffix.includes('*') ? absolute.replace(/[^/]*$/, (name) => suffix.replace('*', name)) : absolute + suffix,
        context.files.read(absolute).slice(),
      )
    context.files.write(absolute, result)
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    return fail(context, `couldn't edit ${path}: ${error.message}`, `${path}: ${error.message}`, 4)
  }
  context.growHeap(-result.length)
  return status
}
