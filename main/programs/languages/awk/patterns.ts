import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { isBusybox } from '../../lib/distribution.ts'
import { mawk, systemDialect } from '../../lib/regexp/dialects.ts'
import { PatternError } from '../../lib/regexp/nodes.ts'
import type { Pattern } from '../../lib/regexp/pattern.ts'
import { posixPattern } from '../../lib/regexp/posix.ts'
import { AwkError } from './values.ts'

const cachedMax = 256

/** Returns a function that compiles the program's regular expressions, each once. It throws AwkError. */
export function patternCompiler(context: ProcessContext): (source: string) => Pattern {
  const busybox = isBusybox(context)
  const dialect = busybox ? systemDialect(context, true) : mawk
  const compiled = new Map<string, Pattern>()
  const onInterval = (): void => {
    if (!busybox) context.notSimulated("the literal {n,m} of Debian 12's awk", 'it repeats, as in gawk and newer mawk')
  }
  return (source) => {
    if (compiled.size > cachedMax) compiled.clear()
    try {
      if (!compiled.has(source)) compiled.set(source, posixPattern(source, dialect, { onInterval }))
    } catch (error) {
      if (!(error instanceof PatternError)) throw error
      const { message } = error
      throw new AwkError(
        `line 1: regular expression compile failed (${message})\n${source}`,
        `bad regex '${source}': ${message}`,
      )
    }
    return compiled.get(source)!
  }
}
