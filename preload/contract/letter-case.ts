import { withFullStop, withMarks, type Prose, type SameText } from '../../main/text/marked-text.ts'

/** Lets a word or a clause begin a sentence. A marked name keeps its case. */
export function capitalized<T extends Prose>(words: T): SameText<T> {
  const text = withMarks(words)
  return text.charAt(0).toUpperCase() + text.slice(1)
}

export const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1)

/** Capitalizes a clause or a message, and ends it with a full stop. */
export const asSentence = <T extends Prose>(words: T): SameText<T> => capitalized(withFullStop(withMarks(words)))
