import type { ManifestFix, ManifestMistake, TextEdit, TextRange } from '../../../../preload/contract/manifest-check.ts'
import type { Prose } from '../../../text/marked-text.ts'

export interface LineAdvice {
  /** Counts from 0 in the document. */
  readonly line: number
  /** It starts with a marked name or a small letter, so that it can follow a line number, and has no full stop. */
  readonly text: Prose
}

/** What a rule has found in a document. The terminal shows its line, and the editor its range and fix. */
export interface Mistake extends LineAdvice, TextRange, Pick<ManifestMistake, 'type'> {
  /** `kubectl apply` may accept it. A `remark` is a warning that never explains why a command has failed. */
  readonly level?: 'warning' | 'remark' | undefined
  readonly fix?: ManifestFix | undefined
  /** One of several possible fixes. It is never offered, but lets the search for further mistakes go on. */
  readonly guess?: readonly TextEdit[] | undefined
}

/** For one check of a text. */
export const mistakesMax = 50
