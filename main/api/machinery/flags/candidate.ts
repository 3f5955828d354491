/** A word that Tab offers. */
export interface Candidate {
  /** The whole word, unquoted. */
  readonly text: string
  /** As the list shows it, such as `-o, --output=`. */
  readonly label: string
  /** One short line. */
  readonly description?: string | undefined
  /** The candidate is a prefix, such as a directory name, so no space is appended. */
  readonly partial?: boolean | undefined
  /** Other whole words that lead to it, such as `svc` or `-o`. */
  readonly aliases?: readonly string[] | undefined
  /** More words to find it by, when no name begins with what was typed. */
  readonly keywords?: string | undefined
  /** Its brackets and braces mean nothing to the shell, and are left without backslashes. */
  readonly isFieldPath?: boolean | undefined
}
