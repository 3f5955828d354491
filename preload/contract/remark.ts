/** A stray change that does no harm. Both fields are untrusted plain text. */
export interface Remark {
  readonly text: string
  /** A shell command. */
  readonly undo: string
}
