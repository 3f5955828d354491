import { stripVTControlCharacters } from 'node:util'
import { compareQuantities, parseQuantity } from '../../../api/machinery/quantity.ts'

/** Each fact's name, such as "the pod's address", and its lines of words. resources/cards/README.md describes a word. */
export type Facts = Readonly<Record<string, string>>

/** A card's `output`, with what its scripts printed. */
export interface ExpectedOutput {
  readonly is?: Facts
  readonly has?: Facts
  readonly lacks?: Facts
  readonly asks?: Facts
  readonly ordered?: boolean
  readonly perLine?: boolean
}

const misordered = 'The output is in another order.'
/** What tools print on standard error beside their answer. */
const remarks = /^(Warning: |Defaulted container |Connection to \S+ closed).*$/gm
const defaultRegistry = /\bdocker\.io\/(library\/)?/g
const quantityWithUnit = /^[\d.]+(m|[KMGT]i)$/
const quotedLengthMax = 40

/** Which fact a command's output lacks, or has too much of. It never shows an expected value. Undefined if all is well. */
export function outputFault(command: { text: string; output: string }, expected: ExpectedOutput): string | undefined {
  const text = stripVTControlCharacters(command.output).replace(remarks, '').replace(defaultRegistry, '')
  for (const [name, lines] of Object.entries(expected.is ?? {})) {
    const fault = exactFault(text, name, valuesOf(lines), expected.ordered)
    if (fault) return fault
  }
  for (const [name, lines] of Object.entries(expected.has ?? {})) {
    const fault = factFault(text, name, recordsOf(lines), expected)
    if (fault) return fault
  }
  const outputLines = text.split('\n')
  for (const [name, lines] of Object.entries(expected.lacks ?? {})) {
    if (recordsOf(lines).some((words) => outputLines.some((line) => hasAll(line, words))))
      return `The output also has ${name}.`
  }
  for (const [name, line] of Object.entries(expected.asks ?? {})) {
    if (!hasAll(command.text, recordsOf(line).flat())) return `The command does not ask ${name}.`
  }
  return undefined
}

/**
 * A record's first word is its subject. Its other words must stand nearer than the subject of another record, which holds
 * for a table's row, an item of JSON or YAML, and values on lines of their own.
 */
function factFault(
  text: string,
  name: string,
  records: readonly (readonly string[])[],
  { ordered, perLine }: ExpectedOutput,
): string | undefined {
  const subjects = records.map(([subject = '']) => placesOf(subject, text))
  const lineEnds = perLine ? placesOf('~\\n', text) : []
  const places = records.map(([subject, ...details], index) => {
    const limits = [...subjects.filter((_, other) => records[other]?.[0] !== subject).flat(), ...lineEnds]
    return subjects[index]?.find((place) => {
      const start = limits.reduce((nearest, limit) => (limit < place ? Math.max(nearest, limit) : nearest), 0)
      const end = limits.reduce((nearest, limit) => (limit > place ? Math.min(nearest, limit) : nearest), text.length)
      return hasAll(text.slice(start, end), details)
    })
  })
  const found = places.filter((place) => place !== undefined)
  // Without records, the learner has deleted what the card is about.
  if (found.length === 0) return `The output lacks ${name}.`
  if (found.length < places.length) return `The output has only some of ${name}.`
  return ordered && found.some((place, index) => place < (found[index - 1] ?? 0)) ? misordered : undefined
}

function exactFault(text: string, name: string, wanted: readonly string[], ordered = false): string | undefined {
  const isPresent = (word: string): boolean => placesOf(word, text).length > 0
  if (!wanted.some(isPresent)) return `The output lacks ${name}.`
  if (!wanted.every(isPresent)) return `The output has only some of ${name}.`
  // `-o name` puts the kind before a name.
  const asWanted = (value: string): string | undefined =>
    wanted.find((word) => word.split('|').includes(value)) ??
    wanted.find((word) => word === value.replace(/^[a-z0-9.]+\//, ''))
  const values = valuesOf(text).map((value) => asWanted(value) ?? value)
  const left = [...wanted]
  for (const value of values) {
    if (!left.includes(value)) return `The output has more than ${name}, such as "${value.slice(0, quotedLengthMax)}".`
    left.splice(left.indexOf(value), 1)
  }
  if (left.length > 0) return `The output has only some of ${name}.`
  return ordered && values.join(' ') !== wanted.join(' ') ? misordered : undefined
}

/** Quotes, brackets and commas only frame values, as in the output of jq, and so does the dash of a YAML list. */
function valuesOf(text: string): string[] {
  return text.split(/[\s"'[\],]+/).filter((value) => value && value !== '-')
}

function recordsOf(lines: string): string[][] {
  return lines
    .split('\n')
    .filter((line) => line.trim())
    .map((line) => line.trim().split(/\s+/))
}

function hasAll(text: string, words: readonly string[]): boolean {
  return words.every((word) => placesOf(word, text).length > 0)
}

function placesOf(word: string, text: string): number[] {
  const amount = quantityWithUnit.test(word) ? parseQuantity(word) : undefined
  const matches = [...text.matchAll(amount ? /(?<![\w.-])\d[\d.]*[a-zA-Z]{0,2}(?![\w-])/g : patternOf(word))]
  const isWanted = (written: string): boolean => {
    const other = amount && parseQuantity(written)
    return !amount || (other !== undefined && compareQuantities(amount, other) === 0)
  }
  return matches.filter(([written]) => isWanted(written)).map(({ index }) => index)
}

function patternOf(word: string): RegExp {
  if (word.startsWith('~')) return new RegExp(word.slice(1), 'g')
  // A number is not part of a longer one, such as a version.
  const choices = word
    .split('|')
    .map((choice) => (choice.endsWith('*') ? escaped(choice.slice(0, -1)) : `${escaped(choice)}(?![\\w-]|\\.\\d)`))
  return new RegExp(`(?<![\\w-]|\\d\\.)(${choices.join('|')})`, 'g')
}

function escaped(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
}
