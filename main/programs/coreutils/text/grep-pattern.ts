import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox } from '../../lib/distribution.ts'
import { isUtf8Locale, localeView } from '../../lib/locale.ts'
import { extended, systemDialect } from '../../lib/regexp/dialects.ts'
import { PatternError } from '../../lib/regexp/nodes.ts'
import type { Pattern } from '../../lib/regexp/pattern.ts'
import { perlPattern } from '../../lib/regexp/perl.ts'
import { posixPattern, quoteExtended } from '../../lib/regexp/posix.ts'
import { nameOf, printError } from '../../lib/text-input.ts'
import { bareClassMessage } from '../../lib/regexp/posix-parser.ts'

/** Compiles grep's patterns as its options say. Exits the program if they are invalid. */
export async function grepPattern(
  context: ProcessContext,
  given: readonly string[],
  flags: ReadonlySet<string>,
): Promise<Pattern> {
  const busybox = isBusybox(context)
  const implied = { egrep: 'E', fgrep: 'F' }[nameOf(context)]
  const matchers = ['F', 'P', 'E', 'G'].filter((letter) => flags.has(letter) || letter === implied)
  if (matchers.length > 1 && !busybox) return fail(context, 'conflicting matchers specified', undefined, 2)
  const [matcher] = matchers
  const sources = [...new Set(given)].map(localeView(context))
  if (matcher === 'P' && sources.length > 1)
    return fail(context, 'the -P option only supports a single pattern', undefined, 2)
  const inWords = flags.has('w') ? 'word' : undefined
  const whole = flags.has('x') ? 'line' : inWords
  const options = { ignoreCase: flags.has('i') || flags.has('y'), utf8: isUtf8Locale(context), whole } as const
  const warnings: string[] = []
  const printWarnings = async (): Promise<void> => {
    for (const message of warnings) await printError(context, `warning: ${message}`)
  }
  try {
    if (matcher === 'F') return posixPattern(sources.map(quoteExtended), extended, options)
    if (matcher === 'P') return perlPattern(sources[0] ?? '(?!)', { ...options, dollarEndOnly: true })
    const dialect = { ...systemDialect(context, matcher === 'E'), lenient: true, refusesBareClass: !busybox }
    const warn = (message: string): void => void warnings.push(message)
    const onLeadingBrace = (): void => {
      if (flags.has('o') || busybox)
        context.notSimulated("grep's handling of a leading {", 'it matches a brace; write \\{ for the real grep')
    }
    const onEscapedLetter = (letter: string): void =>
      context.notSimulated(`grep -i's handling of \\${letter}`, `it matches the letter ${letter}, as without -i`)
    const pattern = posixPattern(sources, dialect, {
      ...options,
      warn,
      onLeadingBrace,
      ...(!busybox && { onEscapedLetter }),
    })
    if (!busybox) await printWarnings()
    return pattern
  } catch (error) {
    if (!(error instanceof PatternError)) throw error
    // grep finds this error in the same pass that warns.
    if (error.message === bareClassMessage) await printWarnings()
    return fail(context, error.message, `bad regex '${given[0]}': ${error.message}`, 2, 2)
  }
}
