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
  /** It is rarely what a guess means, as with a global flag or a deprecated field. */
  readonly isSeldom?: boolean | undefined
  /**
   * It is part of a path of fields, and its label is a field's name after the names of its parents, with dots. Its
   * brackets and braces mean nothing to the shell, and are left without backslashes.
   */
  readonly isFieldPath?: boolean | undefined
}

/** The hidden command with which the shell asks kubectl and Helm for `Choices`, as JSON. The real tools have none. */
export const choicesCommand = '__completeRanked'

/** Everything that can stand at one place of a command line, the commonest first. */
export interface Choices {
  readonly candidates: readonly Candidate[]
  /** The shell adds the folders, and the files with these endings. An empty ending allows any file. */
  readonly fileEndings?: readonly string[] | undefined
  /** The shell adds the catalogue's images, each after this start of the word. */
  readonly imagesAfter?: string | undefined
}

export const candidate = (text: string, description?: string): Candidate => ({ text, label: text, description })

/** Sorts those that `order` names to the front. The others keep their order. */
export function commonestFirst<T>(items: readonly T[], order: readonly string[], nameOf: (item: T) => string): T[] {
  const rank = (item: T): number => order.indexOf(nameOf(item)) + 1 || order.length + 1
  return items.toSorted((a, b) => rank(a) - rank(b))
}
