/** The `-k` keys of sort. */

/** 1-based field and character numbers. At a key's end, character 0 is the end of the field. */
interface Place {
  readonly field: number
  readonly char: number
  readonly skipsBlanks: boolean
}

export interface Key {
  readonly from: Place
  readonly to: Place | undefined
  /** The ordering options, such as `nr`. */
  readonly letters: string
}

const placePattern = /^(\d*)(?:\.(\d*))?([bdfghiMnRrV]*)/

/**
 * Parses a definition such as `2`, `2.3n` or `1,1r`. A key without options takes the `global` ones. Returns GNU's
 * error message if it is invalid.
 */
export function parseKey(text: string, global: string): Key | string {
  const invalid = (why: string): string => `${why}: invalid field specification '${text}'`
  const found: RegExpExecArray[] = []
  let rest = text
  for (const where of ['at field start', "after ','"]) {
    const place = placePattern.exec(rest)!
    const [whole, field, char] = place
    if (field === '') return `invalid number ${where}: invalid count at start of '${rest}'`
    if (Number(field) === 0) return invalid('field number is zero')
    if (char === '') return `invalid number after '.': invalid count at start of '${rest.slice(field!.length + 1)}'`
    if (found.length === 0 && Number(char) === 0) return invalid('character offset is zero')
    found.push(place)
    rest = rest.slice(whole.length)
    if (found.length === 2 || !rest.startsWith(',')) break
    rest = rest.slice(1)
  }
  if (rest !== '') return invalid('stray character in field spec')
  const own = found.map((place) => place[3]).join('')
  const [from, to] = found.map(([, field, char, letters], index) => ({
    field: Number(field),
    char: Number(char ?? 1 - index),
    skipsBlanks: (own === '' ? global : letters!).includes('b'),
  }))
  return { from: from!, to, letters: own || global }
}

function skip(line: string, from: number, blanks: boolean): number {
  let at = from
  while (at < line.length && (line[at] === ' ' || line[at] === '\t' || line[at] === '\n') === blanks) at++
  return at
}

/** Without a separator, leading blanks belong to the field. */
function fieldEnd(line: string, start: number, separator: string | undefined): number {
  if (separator === undefined) return skip(line, skip(line, start, true), false)
  const next = line.indexOf(separator, start)
  return next < 0 ? line.length : next
}

function fieldStart(line: string, { field, skipsBlanks }: Place, separator: string | undefined): number {
  let at = 0
  for (let count = 1; count < field && at < line.length; count++)
    at = fieldEnd(line, at, separator) + Number(separator !== undefined)
  return skipsBlanks ? skip(line, at, true) : at
}

/** The part of a line that a key compares. */
export function keyText(line: string, { from, to, letters }: Key, separator: string | undefined): string {
  let end = line.length
  if (to?.char === 0) end = fieldEnd(line, fieldStart(line, { ...to, skipsBlanks: false }, separator), separator)
  else if (to) end = fieldStart(line, to, separator) + to.char
  let text = line.slice(fieldStart(line, from, separator) + from.char - 1, end)
  if (letters.includes('d')) text = text.replace(/[^A-Za-z0-9 \t\n]/g, '')
  else if (letters.includes('i')) text = text.replace(/[^ -~]/g, '')
  return letters.includes('f') ? text.toUpperCase() : text
}
