/** Changes one field of a manifest mechanically. It uses another YAML parser than the checks, and knows no schema. */
import { isMap, isScalar, isSeq, parseDocument, type Node } from 'yaml'
import type { Random } from '../../../main/kernel/random.ts'

export interface Mutant {
  readonly how: string
  readonly text: string
  /**
   * The mutated line, from 0. For a removed field it is the line on which its parent now starts, and it is undefined
   * if that parent is the whole object.
   */
  readonly line: number | undefined
}

type Span = readonly [from: number, to: number]

/** A pair of a mapping, or a scalar in a list. */
interface Field {
  readonly key: Span | undefined
  readonly value: Span
  /** Undefined for a collection, and for a scalar of several lines. */
  readonly scalar: unknown
  readonly isFlow: boolean
  /** The offset of its parent's key, or of the list item that it is in. */
  readonly parent: number | undefined
}

function fieldsOf(text: string, node: unknown, parent?: number): Field[] {
  const field = (key: Node | undefined, value: Node, isFlow: boolean): Field[] => {
    const [from = 0, to = 0] = value.range ?? []
    const isOneLine = isScalar(value) && !text.slice(from, to).includes('\n')
    const span = key?.range ? ([key.range[0], key.range[1]] as const) : undefined
    const own = { key: span, value: [from, to] as const, scalar: isOneLine ? value.value : undefined, isFlow, parent }
    return [...(key || isOneLine ? [own] : []), ...fieldsOf(text, value, span?.[0] ?? from)]
  }
  if (isMap(node))
    return node.items.flatMap(({ key, value }) => (value ? field(key as Node, value as Node, !!node.flow) : []))
  return isSeq(node) ? node.items.flatMap((item) => field(undefined, item as Node, !!node.flow)) : []
}

const pick = <T>(random: Random, items: readonly T[]): T => items[random.below(items.length)] as T
const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length - 1
const lineStart = (text: string, offset: number): number => text.lastIndexOf('\n', offset - 1) + 1
const spliced = (text: string, [from, to]: Span, insert: string): string =>
  text.slice(0, from) + insert + text.slice(to)

function misspelt(word: string, random: Random): string {
  const at = random.below(word.length)
  const [before, letter, after] = [word.slice(0, at), word.charAt(at), word.slice(at + 1)]
  return pick(random, [
    before + after,
    before + letter + letter + after,
    before + after.charAt(0) + letter + after.slice(1),
    word.toLowerCase(),
    word.charAt(0).toUpperCase() + word.slice(1),
  ])
}

type Mutation = (text: string, field: Field, random: Random, all: readonly Field[]) => Omit<Mutant, 'how'> | undefined

/** Replaces a scalar with one of the texts that `choices` returns. */
const ofValue =
  (choices: (scalar: unknown, written: string, random: Random) => readonly string[]): Mutation =>
  (text, { value, scalar }, random) => {
    const all = scalar === undefined || scalar === null ? [] : choices(scalar, text.slice(...value), random)
    return all.length > 0 ? { text: spliced(text, value, pick(random, all)), line: lineAt(text, value[0]) } : undefined
  }

const isLike = (scalar: unknown, pattern: RegExp): scalar is string =>
  typeof scalar === 'string' && pattern.test(scalar)
const startsLine = (text: string, { key, isFlow }: Field): boolean =>
  !!key && !isFlow && text.slice(lineStart(text, key[0]), key[0]).trim() === ''

const mutations: Readonly<Record<string, Mutation>> = {
  'misspelt field': (text, { key }, random) =>
    key && { text: spliced(text, key, misspelt(text.slice(...key), random)), line: lineAt(text, key[0]) },
  'misplaced field'(text, field, random, all) {
    const target = pick(random, all)
    if (field.scalar === undefined || target.parent === field.parent) return undefined
    if (!startsLine(text, field) || !startsLine(text, target)) return undefined
    const lines = text.split('\n')
    const [from, to] = [lineAt(text, field.key![0]), lineAt(text, target.key![0])]
    const indent = ' '.repeat(target.key![0] - lineStart(text, target.key![0]))
    const line = from < to ? to - 1 : to
    const moved = indent + lines[from]!.trim()
    return { text: lines.toSpliced(from, 1).toSpliced(line, 0, moved).join('\n'), line }
  },
  'wrong type': ofValue((scalar, written) => {
    if (typeof scalar === 'string') return ['5', 'true', `[${written}]`, `{name: ${written}}`]
    return [`"${written}"`, 'three', '1.5', `[${written}]`]
  }),
  'out of range': ofValue((scalar) => (typeof scalar === 'number' ? ['-1', '0', '80800', '99999999999'] : [])),
  'empty value': ofValue((scalar) => (typeof scalar === 'string' ? ['""', ''] : [''])),
  'bad enum': ofValue((scalar, _, random) =>
    isLike(scalar, /^[A-Z][A-Za-z]+$/) ? [misspelt(scalar, random), scalar.toLowerCase(), 'Sometimes'] : [],
  ),
  'bad name': ofValue((scalar) =>
    isLike(scalar, /^[a-z][a-z\d.-]*$/)
      ? [`My_${scalar}`, scalar.toUpperCase(), `${scalar}-`, `${scalar} 2`, `${scalar}/a/b`, scalar + 'x'.repeat(64)]
      : [],
  ),
  'bad quantity': ofValue((scalar) =>
    isLike(scalar, /^\d+(?:m|[KMGT]i?)$/)
      ? [...['MB', 'gb', ' Mi', 'mi', '000Gi'].map((unit) => parseInt(scalar) + unit), `-${scalar}`]
      : [],
  ),
  'damaged text': ofValue((scalar, _, random) =>
    isLike(scalar, /^.{1,200}[ /:].+$/)
      ? [JSON.stringify(misspelt(scalar, random)), JSON.stringify(scalar.slice(1))]
      : [],
  ),
  'removed field'(text, field) {
    const { key, value, parent, isFlow } = field
    if (!key) return undefined
    const end = key[0] + text.slice(key[0], value[1]).trimEnd().length
    const rest = text.slice(end)
    let span: Span = [lineStart(text, key[0]), end + rest.indexOf('\n') + 1]
    if (isFlow) span = [key[0], end + (/^\s*,? */.exec(rest)?.[0].length ?? 0)]
    else if (!startsLine(text, field)) {
      // The next field of a list item moves up behind the dash.
      const next = new RegExp(`^.*\\n {${key[0] - span[0]}}(?=\\w)`).exec(rest)
      if (!next) return undefined
      span = [key[0], end + next[0].length]
    }
    return { text: spliced(text, span, ''), line: parent === undefined ? undefined : lineAt(text, parent) }
  },
  indentation(text, { key, isFlow }, random) {
    if (!key || isFlow) return undefined
    const from = lineStart(text, key[0])
    const width = text.slice(from).search(/\S/)
    const indent = pick(random, [-2, -1, 1, 2, 0])
    if (width + indent < 0) return undefined
    const insert = indent === 0 ? '\t' : ' '.repeat(width + indent)
    return { text: spliced(text, [from, from + width], insert), line: lineAt(text, from) }
  },
  'unclosed quote': ofValue((_, written) =>
    /^["']/.test(written) ? [written.slice(0, -1)] : [`"${written}`, `'${written}`],
  ),
  harmless: ofValue((scalar, written) => {
    if (typeof scalar === 'number') return [String(scalar + 1), `0x${scalar.toString(16)}`]
    if (typeof scalar === 'boolean') return [String(!scalar), scalar ? 'yes' : 'off']
    return [
      JSON.stringify(scalar),
      `&anchor ${written}`,
      `!!str ${written}`,
      ...(isLike(scalar, /^[a-z]+$/) ? [`${scalar}2`] : []),
    ]
  }),
}

const triesMax = 200

/** Picks a kind of mutation that fits the manifest, and then a field. Every kind that fits is equally likely. */
export function mutate(text: string, random: Random): Mutant {
  const fields = fieldsOf(text, parseDocument(text, { version: '1.1' }).contents)
  for (;;) {
    const [how, mutation] = pick(random, Object.entries(mutations))
    for (let tries = 0; tries < triesMax; tries++) {
      const mutant = mutation(text, pick(random, fields), random, fields)
      if (mutant && mutant.text !== text) return { ...mutant, how }
    }
  }
}
