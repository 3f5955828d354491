import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

/** How one tool reads POSIX regular expressions. */
export interface Dialect {
  /** Whether anchors are special everywhere, as in extended expressions. */
  readonly extended: boolean
  /** The operators among `(){}|+?` that are written bare, and those that are written after a backslash. */
  readonly bare: string
  readonly escaped: string
  /** musl adds `\d` and `\t` to glibc's escapes. mawk has only those of C strings, also inside brackets. */
  readonly library: 'glibc' | 'musl' | 'mawk'
  /** Whether a misplaced repetition or a malformed interval is accepted, as in grep. */
  readonly lenient?: boolean
  /** Whether an unmatched `)` is an ordinary character. */
  readonly literalParenthesis?: boolean
  /** Whether `[z-a]` is an empty set instead of an error. */
  readonly emptyRanges?: boolean
  /** Whether `[[:alpha:]]` has no special meaning. */
  readonly lacksClasses?: boolean
  /** Whether `[:space:]` outside a bracket expression is an error, as in GNU grep and sed. */
  readonly refusesBareClass?: boolean
}

export const basic: Dialect = { extended: false, bare: '', escaped: '(){}|+?', library: 'glibc' }
export const extended: Dialect = {
  extended: true,
  bare: '(){}|+?',
  escaped: '',
  library: 'glibc',
  literalParenthesis: true,
}
export const emacs: Dialect = {
  ...basic,
  bare: '+?',
  escaped: '()|',
  lenient: true,
  emptyRanges: true,
  lacksClasses: true,
}
export const mawk: Dialect = { ...extended, library: 'mawk' }

/** The dialect of the system's `regcomp`. */
export function systemDialect(context: ProcessContext, isExtended: boolean): Dialect {
  const dialect = isExtended ? extended : basic
  return context.files.exists('/etc/alpine-release') ? { ...dialect, library: 'musl' } : dialect
}
