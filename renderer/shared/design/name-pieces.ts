/** A part of a name. Its first `kept` characters always show, and the rest gives way to an ellipsis. */
export interface NamePiece {
  readonly text: string
  readonly kept: number
}

const keptMin = 3
const wholeWordMax = 5
const endsOf = (name: string): string => `${name.slice(0, keptMin)} ${name.slice(-wholeWordMax)}`

interface Branch {
  count: number
  readonly next: Map<string, Branch>
}

/** A multiset of names, as a trie, which knows where each name parts from the others. */
export class NameSet {
  readonly #root: Branch = { count: 0, next: new Map() }
  readonly #byEnds = new Map<string, string[]>()

  add(name: string): void {
    const ends = endsOf(name)
    if (this.#byEnds.get(ends)?.push(name) === undefined) this.#byEnds.set(ends, [name])
    let branch = this.#root
    branch.count++
    for (const character of name.split('')) {
      const next = branch.next.get(character) ?? { count: 0, next: new Map() }
      branch.next.set(character, next)
      next.count++
      branch = next
    }
  }

  /** Takes back one `add`. */
  delete(name: string): void {
    const alike = this.#byEnds.get(endsOf(name)) ?? []
    if (alike.length > 1) alike.splice(alike.indexOf(name), 1)
    else this.#byEnds.delete(endsOf(name))
    let branch = this.#root
    branch.count--
    for (const character of name.split('')) {
      const next = branch.next.get(character)
      if (!next) return
      if (--next.count === 0) return void branch.next.delete(character)
      branch = next
    }
  }

  /** The other names that start and end as this one does. */
  withSameEnds(name: string): string[] {
    return this.#byEnds.get(endsOf(name))?.filter((other) => other !== name) ?? []
  }

  hasOwnEnds(name: string): boolean {
    return this.#byEnds.get(endsOf(name))?.every((other) => other === name) ?? true
  }

  /** For each other name, the first position at which `name` differs from it, in ascending order. */
  differences(name: string, { ofPrefixes = true } = {}): number[] {
    const positions: number[] = []
    let branch: Branch | undefined = this.#root
    for (let position = 0; branch && position < name.length; position++) {
      const next: Branch | undefined = branch.next.get(name.charAt(position))
      const others = ofPrefixes ? branch.count - (next?.count ?? 0) : branch.next.size - (next ? 1 : 0)
      if (others > 0) positions.push(position)
      branch = next
    }
    return positions
  }
}

type Range = readonly [from: number, to: number]

/** A difference deeper than this in a word starts a piece of its own. */
const wordStartMax = 8
const separator = /[-./:_ ]/
/** The alphabet of `generateName`. */
const generatedSuffix = /(?<=-)[bcdfghjklmnpqrstvwxz2456789]{5}$/
const lastNumber = /(?<=[-./:_ ])\d+(?=([-./:_ ]\D*)?$)/

/** The characters that must show for the difference at `position` to be readable. */
function rangeAround(name: string, position: number): Range {
  const isIn = (pattern: RegExp, index: number): boolean => pattern.test(name.charAt(index))
  // Its word ends where another name's goes on, as in `web-1-` and `web-10-`.
  if (isIn(separator, position)) {
    const from = position > 0 ? rangeAround(name, position - 1)[0] : 0
    return [position - from > wholeWordMax ? position : from, position + 1]
  }
  let [from, to] = [position, position]
  while (from > 0 && !isIn(separator, from - 1)) from--
  while (to < name.length && !isIn(separator, to)) to++
  if (to - from <= wholeWordMax) return [from, to]

  let [first, last] = [position, position + 1]
  while (first > from && isIn(/\d/, first - 1)) first--
  while (last < to && isIn(/\d/, last)) last++
  if (first - from <= wordStartMax) first = from
  return [first, Math.min(to, Math.max(last, first + keptMin))]
}

/** Where a name most likely differs from names that are not on screen. */
function likelyDifference(name: string): number[] {
  const found = generatedSuffix.exec(name) ?? lastNumber.exec(name)
  return found ? [found.index] : []
}

/** Helm starts every name of a release alike. After a start this long, the word that differs says what a thing is. */
const sharedStartMin = 20
/** If no more than this follows such a start, it stays whole. */
const shortRestMax = 8
const generatedWord = /^[bcdfghjklmnpqrstvwxz2456789]{5,10}(-|$)/
const namesPartAfterSharedStart = (name: string, [from]: Range): boolean =>
  from >= sharedStartMin &&
  name[from - 1] === '-' &&
  /[a-z]/.test(name.charAt(from)) &&
  !generatedWord.test(name.slice(from))

/** With more cuts than this, a name reads as noise. */
const cutsMax = 2
const cutsOf = (pieces: readonly NamePiece[]): number =>
  pieces.filter(({ text, kept }) => text.length > kept + 1).length
const keptOf = (pieces: readonly NamePiece[]): number => pieces.reduce((sum, { kept }) => sum + kept, 0)
const rangesAround = (name: string, positions: readonly number[]): Range[] =>
  positions
    .filter((position) => position > 0)
    .map((position) => rangeAround(name, position))
    .sort((a, b) => a[0] - b[0])
const wordStartsOf = (name: string): number[] =>
  name.split('').flatMap((character, index) => (separator.test(character) ? [index + 1] : []))

/** Splits `name` so that, however far its pieces are shortened, it still differs from each of `others`. */
export function piecesOf(name: string, others: NameSet, lastWordMax = shortRestMax): NamePiece[] {
  const isPod = generatedSuffix.test(name)
  const lastCharacters = Math.max(0, name.length - wholeWordMax)
  const lastWord = wordStartsOf(name).at(-1) ?? 0
  const hasShortLastWord = name.length - lastWord <= lastWordMax
  const ending: Range = [hasShortLastWord ? Math.min(lastWord, lastCharacters) : lastCharacters, name.length]
  const likely = likelyDifference(name)
  const endsSuffice = others.hasOwnEnds(name) && likely.every((position) => position >= ending[0])
  // A pod's suffix already tells it from its owners, whose names it starts with, and says more than a template's hash.
  const ranges = rangesAround(name, [...others.differences(name, { ofPrefixes: !isPod }), ...likely]).filter(
    ([from]) => !(isPod && endsSuffice && from < ending[0] && generatedWord.test(name.slice(from))),
  )
  // A name that is alone, and has no number, is best recognised by its start and its last word.
  const pieces = piecesAround(name, ranges.length === 0 && hasShortLastWord ? [ending] : ranges)
  const middle = ranges.filter((range) => namesPartAfterSharedStart(name, range)).slice(0, 1)
  const shortRest = middle.find(([from]) => name.length - from <= shortRestMax)
  if (endsSuffice && shortRest) return piecesAround(name, [[Math.min(shortRest[0], ending[0]), name.length]])
  if (endsSuffice && cutsOf(pieces) > middle.length + 1) return piecesAround(name, [...middle, ending])
  return cutsOf(pieces) > cutsMax ? piecesByEnding(name, ending[0], others.withSameEnds(name)) : pieces
}

/** For a path, which parts from the others in many places. The longer its ending, the fewer of them still matter. */
function piecesByEnding(name: string, latestStart: number, rivals: readonly string[]): NamePiece[] {
  const partsAt = rivals.map((rival) => name.split('').findIndex((character, index) => character !== rival[index]))
  // An ending that holds all of a long word would be too wide for a column.
  const insideLongWord = name.length - 2 * wholeWordMax
  const starts = [latestStart, ...wordStartsOf(name), insideLongWord].filter(
    (start) => start > 0 && start <= latestStart,
  )
  const choices = [...starts, 0].map((start) => {
    const positions = partsAt.filter(
      (position, index) => position < start && rivals[index]!.endsWith(name.slice(start)),
    )
    return piecesAround(name, [...rangesAround(name, positions), [start, name.length]])
  })
  return choices.filter((pieces) => cutsOf(pieces) <= cutsMax).sort((a, b) => keptOf(a) - keptOf(b))[0]!
}

function piecesAround(name: string, ranges: readonly Range[]): NamePiece[] {
  const pieces: NamePiece[] = []
  let [start, end] = [0, keptMin]
  for (const [from, to] of ranges) {
    // An ellipsis saves nothing in a gap of one character.
    if (from > end + 1) {
      pieces.push({ text: name.slice(start, from), kept: end - start })
      start = from
    }
    end = Math.max(end, to)
  }
  return [...pieces, { text: name.slice(start), kept: Math.min(end, name.length) - start }]
}
