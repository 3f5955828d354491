/**
 * The text to append to a YAML error, if the file has a mistake that comes from copying a web page. The parser's own
 * message names neither, and one of them is invisible.
 */
export function pasteHint(text: string): string {
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    if (line.startsWith('```')) return `\nline ${index + 1} is a Markdown code fence; remove it`
    if (/^[ -]*(?:[\w./"'-]{1,256}:)?\u00a0/.test(line.slice(0, 512)))
      return `\nline ${index + 1} has a no-break space (U+00A0); replace it with an ordinary space`
  }
  return ''
}
