import { FileError } from '../../node/file-error.ts'
import { readOptions } from '../lib/options.ts'
import { regexErrorMessage } from '../lib/posix-pattern.ts'
import type { ByteReader, Program } from '../../node/runtime/processes/program.ts'
import { fail, hint, isBusybox } from '../lib/distribution.ts'
import { localeView } from '../lib/locale.ts'
import { printError, nameOf, openInput } from '../lib/text-input.ts'
import { concatenate } from '../lib/metered-values.ts'
import { sedOptions } from './tool-options.ts'
import { StreamEditor } from './sed-editor.ts'
import { ScriptError, SedParser, type SedCommand } from './sed-parser.ts'

/** sed, with all of GNU sed's commands except e and v. */
export const sed: Program = async (context) => {
  const busybox = isBusybox(context)
  const options = await readOptions(context, sedOptions)
  const { flags } = options
  const operands = [...options.operands]
  const scripts = [...(options.all.get('e') ?? [])]
  for (const path of options.all.get('f') ?? []) {
    if (!context.files.exists(context.path(path)))
      return fail(
        context,
        `couldn't open file ${path}: No such file or directory`,
        `${path}: No such file or directory`,
        4,
      )
    scripts.push(
      context.files
        .readExact(context.path(path))
        .replace(/^\ufeff/, '')
        .replace(/^#!.*\n/, '')
        .replace(/\n$/, ''),
    )
  }
  if (scripts.length === 0) {
    const script = operands.shift()
    if (script === undefined) {
      await context.stderr.write(
        busybox
          ? hint(context)
          : `Usage: ${nameOf(context)} [OPTION]... {script-only-if-no-other-script} [input-file]...\n`,
      )
      return 1
    }
    scripts.push(script)
  }
  const view = localeView(context)
  const script = view(scripts.join('\n'))
  const parser = new SedParser(script, flags.has('E'), busybox, view)
  let commands: SedCommand[]
  try {
    commands = parser.parse()
  } catch (error) {
    if (!(error instanceof ScriptError) && !(error instanceof SyntaxError)) throw error
    const gnu = error instanceof ScriptError ? error.message : regexErrorMessage(error)
    if (gnu.startsWith("can't find label"))
      return fail(context, gnu, error instanceof ScriptError ? error.busybox : gnu, 4)
    return fail(
      context,
      `-e expression #1, char ${parser.at}: ${gnu}`,
      error instanceof ScriptError ? error.busybox : `bad regex '${parser.pattern}': ${gnu}`,
    )
  }
  const settings = { quiet: flags.has('n') || script.startsWith('#n\n'), separator: flags.has('z') ? '\0' : '\n' }
  const editor = new StreamEditor(context, commands, settings)
  let code = 0
  const refused = async (path: string, error: FileError): Promise<void> => {
    code = busybox ? 1 : error.code === 'EISDIR' ? 4 : 2
    await printError(
      context,
      busybox
        ? `${path}: ${error.message}`
        : error.code === 'EISDIR'
          ? flags.has('i')
            ? `couldn't edit ${path}: not a regular file`
            : `read error on ${path}: ${error.message}`
          : `can't read ${path}: ${error.message}`,
    )
  }
  const open = async (path: string): Promise<ByteReader | undefined> => {
    try {
      if (busybox && path !== '-' && context.files.find(context.path(path))?.kind === 'directory') return undefined
      return openInput(context, path)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      await refused(path, error)
      return undefined
    }
  }
  if (!flags.has('i')) {
    if (!flags.has('u')) context.bufferOutput()
    const readers: ByteReader[] = []
    for (const path of operands.length > 0 ? operands : ['-']) {
      const reader = await open(path)
      if (reader) readers.push(reader)
    }
    for (const group of flags.has('s') ? readers.map((reader) => [reader]) : [readers]) {
      const status = await editor.run(group, (text) => context.stdout.write(text))
      if (status !== undefined) return status === 0 ? code : status
    }
    return code
  }
  for (const path of operands) {
    const reader = await open(path)
    if (!reader) continue
    let result = ''
    const status = await editor.run([reader], async (text) => {
      context.growHeap(text.length)
      result = concatenate(result, text)
    })
    const absolute = context.files.realPath(context.path(path))
    const suffix = options.values.get('i') ?? ''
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
    if (status !== undefined) return status
  }
  return code
}
