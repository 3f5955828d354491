/**
 * Replaces what a terminal would act on, or XML forbids, with `\uXXXX`: control and bidirectional characters, line
 * breaks and lone surrogates. JSON and quoted YAML read that form back.
 */
export function escapeInvisible(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029\ufffe\uffff]/gu, (found) =>
    found
      .split('')
      .map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
      .join(''),
  )
}

/** Joins lines, each of which stays one line. */
export const printable = (lines: readonly string[]): string =>
  lines.map((line) => `${escapeInvisible(line)}\n`).join('')
