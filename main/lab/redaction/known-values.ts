import { looksRandom } from '../../api/machinery/masking/credential-names.ts'
import type { Span } from '../../api/machinery/masking/credential-patterns.ts'

/** A shorter value occurs by chance, and is never found. */
export const searchedLengthMin = 4

const wordCharacter = /[\w-]/

/** Finds whole values in texts, and knows their replacements. One pattern for thousands of values would be too slow. */
export class KnownValues {
  readonly #replacements = new Map<string, string>()
  readonly #byStart = new Map<string, string[]>()

  add(value: string, replacement: string): void {
    const start = value.slice(0, searchedLengthMin)
    if (!this.#byStart.has(start)) this.#byStart.set(start, [])
    if (!this.#replacements.has(value)) this.#byStart.get(start)!.push(value)
    this.#replacements.set(value, replacement)
  }

  replacementOf(value: string): string | undefined {
    return this.#replacements.get(value)
  }

  /** A value that could be an ordinary word is found only `withWords`, and not inside another word. */
  spansIn(text: string, withWords: boolean): Span[] {
    const spans: Span[] = []
    for (let start = 0; start + searchedLengthMin <= text.length; start++)
      for (const value of this.#byStart.get(text.slice(start, start + searchedLengthMin)) ?? []) {
        const end = start + value.length
        if (!text.startsWith(value, start)) continue
        const isWord = !wordCharacter.test(text.charAt(start - 1) + text.charAt(end))
        if (looksRandom(value) || (withWords && isWord)) spans.push([start, end])
      }
    return spans
  }
}
