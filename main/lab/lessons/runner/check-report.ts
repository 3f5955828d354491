/** Reads what a failed line reports after `# found:`, and words it. */
import { withFullStop } from '../../../text/marked-text.ts'
import { toolErrorText } from './tool-errors.ts'

/** What `_tell` in findings.sh prints after the sentence, each as ` # NAME: VALUE`. */
interface Fields {
  /** A tool's own error, for which the script has no sentence. */
  readonly error?: string
  readonly expected?: string
  /** `behaviour` if `expected` is a clause such as "it to stay", and not a value. */
  readonly expectation?: string
  /** `review` after `show_expected`. */
  readonly style?: string
  /** `unapplied` if the API server has not seen the latest text of the learner's file. */
  readonly file?: string
}

export interface Report {
  /** All that the check found and expected. Backticks and quotes mark code. */
  readonly full: string
  /** Without an error that has no plain words. That is about the check's own command, so only an author can use it. */
  readonly shown: string
  /** Set if the check wanted a value. `found` is the sentence without it. */
  readonly mismatch?: { readonly found: string; readonly expected: string }
  readonly isToolError?: true
  readonly isUnapplied?: true
}

const fieldStart = / # (?=(?:error|expected|expectation|style|file): )/

const spaced = (...sentences: readonly string[]): string => sentences.filter(Boolean).join(' ')

function worded(sentence: string, { error, expected, expectation, style }: Fields): Report {
  const known = error && toolErrorText(error)
  if (known) return { full: spaced(sentence, known), shown: spaced(sentence, known) }
  const found = error ? spaced(sentence, `The check got this error: ${error}`) : sentence
  const expects = expected ? withFullStop(`The check expects ${expected}`) : ''
  let full = error ? withFullStop(found) : found
  if (expected) full = style === 'review' ? withFullStop(`${found}; expected ${expected}`) : `${found}. ${expects}`
  return {
    full,
    shown: error ? spaced(sentence || 'The check cannot read this yet.', expects) : full,
    ...(expected && expectation !== 'behaviour' && { mismatch: { found: withFullStop(found), expected } }),
    ...(error && !sentence && { isToolError: true }),
  }
}

export function reportOf(printed: string): Report {
  // The space lets a field follow an empty sentence.
  const [sentence = '', ...rest] = ` ${printed}`.split(fieldStart)
  const fields: Fields = Object.fromEntries(
    rest.map((field) => [field.slice(0, field.indexOf(':')), field.slice(field.indexOf(':') + 2)] as const),
  )
  return { ...worded(sentence.trim(), fields), ...(fields.file === 'unapplied' && { isUnapplied: true }) }
}
