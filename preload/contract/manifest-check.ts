import type { Prose } from '../../main/text/marked-text.ts'
import type { Hint } from './hints.ts'

/** Offsets into the checked text, in UTF-16 code units. */
export interface TextRange {
  readonly from: number
  readonly to: number
}

export interface TextEdit extends TextRange {
  readonly insert: string
}

export interface ManifestFix {
  /** A button's label, such as "Change to `imagePullPolicy`". */
  readonly title: Prose
  /** Sorted, and without overlaps. Each refers to the checked text. */
  readonly edits: readonly TextEdit[]
}

/** The range lies in one line, and is not empty unless that line is. */
export interface ManifestMistake extends TextRange, Pick<Hint, 'rule'> {
  readonly type: 'syntax' | 'unknown-field' | 'wrong-type' | 'invalid' | 'immutable' | 'refused'
  /** An error is certain to be refused. The server may accept what has a warning. */
  readonly severity: 'error' | 'warning'
  /** As for a hint. A lesson that hides diagnoses shows `rule` in place of a `cluster` mistake's text. */
  readonly topic: 'syntax' | 'cluster'
  /** Whole sentences, which say what is wrong and then what to do. */
  readonly text: Prose
  /** Only if there is just one. */
  readonly fix?: ManifestFix | undefined
  /** The API server's own words, if it has refused the object. */
  readonly serverMessage?: string | undefined
}

export interface ManifestText {
  /** It has LF line endings. */
  readonly text: string
  /** For objects that name none. */
  readonly namespace: string
  /** The text that an edit of a live object began with, as for `kubectl edit`. Without it, the text is for `kubectl apply`. */
  readonly base?: string | undefined
}

export interface ManifestRefusal {
  /** Counts the text's objects from 0, and a list's items one by one. */
  readonly object: number
  /** The response's body. */
  readonly status: unknown
  /** The response's `Audit-Id` header. */
  readonly auditId?: string | undefined
}

/** Returns the message of a Status, or a body that is only text. */
export function serverMessageOf({ status }: ManifestRefusal): string | undefined {
  const message: unknown = (status as { message?: unknown } | null | undefined)?.message ?? status
  return typeof message === 'string' && message !== '' ? message : undefined
}

export const unexplainedRefusal = 'The API server refused this object.'

/** What is left of a mistake where diagnoses are hidden. */
export function mistakeWithoutDiagnosis(mistake: ManifestMistake): ManifestMistake | undefined {
  if (mistake.topic === 'syntax') return mistake
  const { from, to, type, severity, rule, serverMessage } = mistake
  const text = rule ?? (serverMessage === undefined ? undefined : unexplainedRefusal)
  return text === undefined ? undefined : { from, to, type, severity, topic: 'syntax', text, serverMessage }
}

export interface ManifestCalls {
  /**
   * Finds mistakes, in the order of the text. It sends no request, so it writes nothing and calls no webhook.
   * `syntaxOnly` is for YAML that is not applied, such as a chart's values.
   */
  'manifest.check': {
    readonly argument: ManifestText & { readonly syntaxOnly?: boolean }
    readonly result: readonly ManifestMistake[]
  }
  /** Finds the lines for which the API server has refused an object of the text. It only reads. An exam finds none. */
  'manifest.placeRefusal': {
    readonly argument: ManifestText & { readonly refusal: ManifestRefusal }
    readonly result: readonly ManifestMistake[]
  }
}
