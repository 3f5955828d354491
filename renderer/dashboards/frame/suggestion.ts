/** A command that makes a component work. */
export interface Suggestion {
  /** What it shows, in two to four words. */
  readonly label: string
  /** Fixed text, or the result of `buildCommand`. */
  readonly command: string
}
