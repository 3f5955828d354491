/** Conversions between character indexes and screen columns. */

const wide = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff00-\uff60\p{Emoji_Presentation}]/u

export const isBlank = (char: string | undefined): boolean => char === ' ' || char === '\t'
export const indentOf = (line: string): string => /^[ \t]*/.exec(line)![0]
export const nextIndex = (line: string, index: number): number => index + (line.codePointAt(index)! > 0xffff ? 2 : 1)
export const previousIndex = (line: string, index: number): number =>
  Math.max(0, index - (line.codePointAt(index - 2)! > 0xffff ? 2 : 1))
export const lastIndex = (line: string): number => previousIndex(line, line.length)
export const firstNonBlank = (line: string): number => Math.min(indentOf(line).length, lastIndex(line))
export const charAt = (line: string, index: number): string => line.slice(index, nextIndex(line, index))

/** The index `count` characters forward (backward if negative), clamped to the line. */
export function stepIndex(line: string, index: number, count: number): number {
  for (; count > 0 && index < line.length; count--) index = nextIndex(line, index)
  for (; count < 0 && index > 0; count++) index = previousIndex(line, index)
  return index
}

export function charWidth(char: string, column: number, tabstop: number): number {
  if (char === '\t') return tabstop - (column % tabstop)
  if (char < '\x7f') return char < ' ' ? 2 : 1
  if (char < '\xa0') return char === '\x7f' ? 2 : 4
  return wide.test(char) ? 2 : 1
}

export function columnAt(line: string, index: number, tabstop: number): number {
  let column = 0
  for (const char of line.slice(0, index)) column += charWidth(char, column, tabstop)
  return column
}

/** The index of the character that covers a screen column, or the line's length. */
export function indexAt(line: string, wanted: number, tabstop: number): number {
  let column = 0
  let index = 0
  for (const char of line) {
    column += charWidth(char, column, tabstop)
    if (column > wanted) break
    index += char.length
  }
  return index
}

/** White space that fills the columns from `from` up to `to`. */
export function whitespace(from: number, to: number, options: { tabstop: number; expandtab: boolean }): string {
  const tabs = options.expandtab ? 0 : Math.floor(to / options.tabstop) - Math.floor(from / options.tabstop)
  return tabs > 0 ? '\t'.repeat(tabs) + ' '.repeat(to % options.tabstop) : ' '.repeat(Math.max(0, to - from))
}

/** Splits a line at a screen column. A tab or wide character that spans the split becomes spaces. */
export function cutAt(line: string, column: number, tabstop: number): [string, string] {
  const index = indexAt(line, column, tabstop)
  const start = columnAt(line, index, tabstop)
  if (index === line.length || start === column) return [line.slice(0, index), line.slice(index)]
  const end = start + charWidth(charAt(line, index), start, tabstop)
  return [
    line.slice(0, index) + ' '.repeat(column - start),
    ' '.repeat(end - column) + line.slice(nextIndex(line, index)),
  ]
}
