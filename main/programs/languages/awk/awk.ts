import { splitBytes } from '../../../kernel/byte-text.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail, hint, isBusybox } from '../../lib/distribution.ts'
import { withEscapesResolved } from '../../lib/posix-pattern.ts'
import { scriptText } from '../../shell/source.ts'
import { printError } from '../../lib/text-input.ts'
import { AwkMachine } from './machine.ts'
import { parseAwk } from './parse.ts'
import type { AwkProgram } from './syntax.ts'

const unescaped = (text: string): string => withEscapesResolved(text, '', '\\').replace(/\\([\\"/])/g, '$1')

/** POSIX awk. */
export const awk: Program = async (context) => {
  const busybox = isBusybox(context)
  const words = context.argv.slice(1).map(splitBytes)
  const variables: [string, string][] = []
  const sources: string[] = []
  let separator = ' '
  let buffers = !busybox
  let at = 0
  for (; at < words.length && words[at]!.startsWith('-') && words[at] !== '-'; at++) {
    const word = words[at]!
    if (word === '--') {
      at++
      break
    }
    const value = (): string => (word.length > 2 ? word.slice(2) : (words[++at] ?? ''))
    if (word.startsWith('-F')) separator = unescaped(value())
    else if (word.startsWith('-v')) {
      const pair = value()
      variables.push([pair.slice(0, pair.indexOf('=')), unescaped(pair.slice(pair.indexOf('=') + 1))])
    } else if (word.startsWith('-f')) {
      const path = value()
      if (!context.files.exists(context.path(path)))
        return fail(
          context,
          `cannot open ${path} (No such file or directory)`,
          `can't open '${path}': No such file or directory`,
          2,
        )
      sources.push(splitBytes(scriptText(context.files.read(context.path(path)))))
    } else if (word.startsWith('-e') && busybox) sources.push(value())
    else if (word.startsWith('-W') && /^i/.test(word.length > 2 ? word.slice(2) : (words[at + 1] ?? ''))) {
      value()
      buffers = false
    } else if (word === '--version' || word === '-W') {
      await context.stdout.write('mawk 1.3.4 20200120\n')
      return 0
    } else return fail(context, `not an option: ${word}`, `invalid option -- '${word[1]}'`, 2)
  }
  if (sources.length === 0) {
    const source = words[at++]
    if (source === undefined) {
      if (!busybox) await context.stderr.write('Usage: mawk [Options] [Program] [file ...]\n')
      else await context.stderr.write(hint(context))
      return busybox ? 1 : 0
    }
    sources.push(source)
  }
  let program: AwkProgram
  try {
    program = parseAwk(sources.join('\n'))
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    await printError(
      context,
      busybox
        ? `cmd. line:1: ${error.message.replace('end of input', 'token')}`
        : `line 1: ${error.message.replace(/^Unexpected token: /, 'syntax error at or near ')}`,
    )
    return busybox ? 1 : 2
  }
  if (buffers) context.bufferOutput()
  const machine = new AwkMachine(context, program, [context.argv[0] ?? 'awk', ...words.slice(at)])
  machine.set('FS', separator === 't' ? '\t' : separator)
  for (const [name, value] of variables) machine.set(name, { loose: value })
  return machine.run()
}
