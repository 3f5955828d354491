/** Returns at most `lengthMax` characters from the start. It ends between two words, unless that loses over half. */
export function firstWords(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text
  const end = text.lastIndexOf(' ', lengthMax)
  return text.slice(0, end > lengthMax / 2 ? end : lengthMax)
}

/** Returns at most `lengthMax` characters from the end. It starts between two words, unless that loses over half. */
export function lastWords(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text
  const start = text.indexOf(' ', text.length - lengthMax - 1) + 1
  return start > 0 && text.length - start > lengthMax / 2 ? text.slice(start) : text.slice(-lengthMax)
}

/** Shortens a long message, and marks where it was cut. */
export const cutShort = (text: string, lengthMax: number): string =>
  text.length > lengthMax ? `${firstWords(text, lengthMax)} …` : text
