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

  /** Whether no other name starts and ends as this one does. */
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

/** Splits `name` so that, however far its pieces are shortened, it still differs from each of `others`. */
export function piecesOf(name: string, others: NameSet): NamePiece[] {
  // A pod's suffix already tells it from its owners, whose names it starts with.
  const differences = others.differences(name, { ofPrefixes: !generatedSuffix.test(name) })
  const positions = [...differences, ...likelyDifference(name)].filter((position) => position > 0)
  const ranges = positions.map((position) => rangeAround(name, position)).sort((a, b) => a[0] - b[0])
  const ending: Range = [Math.max(0, name.length - wholeWordMax), name.length]
  // A name that is alone, and has no number, is best recognised by its two ends.
  const pieces = piecesAround(name, ranges.length > 0 ? ranges : [ending])
  const cuts = pieces.filter(({ text, kept }) => text.length > kept + 1).length
  const endsSuffice = others.hasOwnEnds(name) && likelyDifference(name).every((position) => position >= ending[0])
  const middle = ranges.filter((range) => namesPartAfterSharedStart(name, range)).slice(0, 1)
  const shortRest = middle.find(([from]) => name.length - from <= shortRestMax)
  if (endsSuffice && shortRest) return piecesAround(name, [[Math.min(shortRest[0], ending[0]), name.length]])
  return endsSuffice && cuts > middle.length + 1 ? piecesAround(name, [...middle, ending]) : pieces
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
