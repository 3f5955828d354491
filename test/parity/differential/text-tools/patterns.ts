import type { Random } from '../../../../main/kernel/random.ts'

/** Generates regular expressions, and lines for them to match. */

export type Syntax = 'basic' | 'extended' | 'awk' | 'perl'

export const words = (text: string): string[] => text.trim().split(/\s+/)
export const several = (random: Random, most: number, make: () => string): string[] =>
  Array.from({ length: 1 + random.below(most) }, make)
export const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`

const atoms =
  words(String.raw`a a a b b c ab A 1 - . . \. [ab] [^a] [a-c] []a] [a-] [^[:space:]] [[:alpha:]] [[:digit:]_]
  [[:upper:]] [[:punct:]] \w \W \s \S \d \* \[ é`)
const perlAtoms = words(String.raw`\d \D \h [\d-] [^\W1] [\s\]] [[:^alpha:]] \Qa.\E \x61 \x{62} \141 \t \N \pL \p{Lu}`)
const oddities = {
  posix:
    words(String.raw`( ) \( \) { } \{ \} {1 {2,1} \{2,1\} {x} \{1 {} [ ] [a [z-a] [[:word:]] [:alpha:] [a-c-e] [\]] [\w]
    [[.a.]] [[=a=]] \9 * + ? \+ \? | \| ^ $ \n \t (?:a) (?i)`),
  perl: words(
    String.raw`( ) { } {2,1} {,2} [ ] [z-a] [[:foo:]] [:alpha:] [\d-z] \9 * ** \y \u (?<=a+) (?R) \G (?#c) (?x) \k<n>`,
  ),
}
const anchors = {
  basic: words(String.raw`^ $ \< \> \b`),
  extended: words(String.raw`^ $ \< \> \b`),
  awk: ['^', '$'],
  perl: words(String.raw`^ $ \b \B \A \z \K (?i) (?-i) (?<=a) (?<!b|c1)`),
}

/** A pattern, of which about one in five has a mistake or an oddity. */
export function patternOf(random: Random, syntax: Syntax): string {
  const operator = (text: string): string => (syntax === 'basic' ? text.replace(/[(){}|+?]/g, '\\$&') : text)
  const isPerl = syntax === 'perl'
  const repetitions = words(
    `* * + ? ${syntax === 'awk' ? '' : '{2} {1,2} {2,} {0,1}'} ${isPerl ? '*? +? ?? *+ ++' : ''}`,
  )
  const repeated = (atom: string): string => atom + (random.below(3) === 0 ? operator(random.pick(repetitions)) : '')
  const character = (): string => random.pick(isPerl && random.below(3) === 0 ? perlAtoms : atoms)
  const term = (depth: number): string => {
    const kind = random.below(10)
    // glibc mishandles anchors inside repeated groups.
    if (kind === 0 && (depth === 0 || isPerl)) return random.pick(anchors[syntax])
    if (kind > 2 || depth > 1) return repeated(character())
    const open = isPerl ? random.pick(words('( ( (?: (?i: (?> (?= (?!')) : operator('(')
    return repeated(open + alternatives(depth + 1) + operator(')'))
  }
  const alternatives = (depth: number): string =>
    several(random, random.pick([1, 1, 3]), () =>
      several(random, depth === 0 ? 3 : 2, () => term(depth)).join(''),
    ).join(operator('|'))
  const kind = random.below(10)
  if (kind === 0) return `${operator('(')}${repeated(character())}${operator(')')}${repeated(character())}\\1`
  if (kind > 2) return alternatives(0)
  const odd = (): string => random.pick(oddities[isPerl ? 'perl' : 'posix'])
  return several(random, 3, () => (random.below(2) === 0 ? odd() : character())).join('')
}

const pieces = [...words('a a a b b c ab abc aa A B 1 12 _ - . * ( ) { } [ ] ^ $ + ? | d \\ é É'), ' ', ' ', ' ', '\t']

export const lineOf = (random: Random): string => several(random, 8, () => random.pick(pieces)).join('')

export const linesOf = (random: Random): string => `${Array.from({ length: 6 }, () => lineOf(random)).join('\n')}\n\n`
