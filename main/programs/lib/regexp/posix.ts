import type { PatternSyntax } from '../../../api/machinery/regexp/syntax.ts'
import type { Dialect } from './dialects.ts'
import { assertion, characterClasses, choice, delimited, sequence, unicodeClasses } from './nodes.ts'
import { Pattern } from './pattern.ts'
import { PosixParser, type PosixOptions } from './posix-parser.ts'

export interface PosixPatternOptions extends PosixOptions {
  /** What a match must span. */
  readonly whole?: 'line' | 'word'
  /** Whether a match must begin at the start of the text. */
  readonly anchored?: boolean
}

/**
 * Compiles a POSIX regular expression, or several of which any may match. Throws PatternError if one is invalid, and
 * UntranslatablePattern if it is not simulated.
 */
export function posixPattern(
  source: string | readonly string[],
  dialect: Dialect,
  options: PosixPatternOptions = {},
): Pattern {
  const sources = typeof source === 'string' ? [source] : source
  const translate = (classes: typeof characterClasses, settings: PosixOptions): PatternSyntax => {
    const parser = new PosixParser(dialect, settings, classes)
    const any = sources.length === 0 ? assertion('(?!)') : choice(sources.map((each) => parser.parse(each)))
    const body = delimited(any, options.whole, `${classes.alnum}_`)
    const root = options.anchored ? sequence([assertion('^'), body]) : body
    return { root, groups: parser.groups, names: new Map(), hasReferences: parser.hasReferences }
  }
  const inUnicode = (): PatternSyntax => translate(unicodeClasses, { ...options, warn: undefined })
  return new Pattern('posix', translate(characterClasses, options), options.utf8 ? inUnicode : undefined)
}

/** An extended regular expression that matches exactly this text. */
export function quoteExtended(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
}
