import { encodeBase64 } from '../codec/base64.ts'
import { folded, readingsOf } from './readings.ts'

/** A part of a text, from `start` up to `end`. */
export interface Run {
  readonly start: number
  readonly end: number
  /** As it reads without its escapes, folded. */
  readonly text: string
}

/** So many characters of a value are found anywhere. A shorter value is found only whole. */
export const fragmentLength = 8
/** A shorter start of a value, before an ellipsis, is taken for chance. */
const startLengthMin = 4
/** A longer value is a file, which programs do not print encoded. */
const encodedLengthMax = 4_096
const rememberedMax = 5_000
/** A longer text, such as a log, seldom comes again. */
const rememberedLengthMax = 2_000

const credential = /(?:pass|pwd|secret|token|key|auth)[\w.-]*["']?\s*[:=]\s*["']?([^\s"',;&]+)/gi
const urlPassword = /:\/\/[^\s:/@]*:([^\s@]+)@/g

/** The passwords in a value's URLs and settings, with and without their escapes. */
export function passwordsIn(value: string): string[] {
  const inner = [...value.matchAll(urlPassword), ...value.matchAll(credential)].map(([, found = '']) => found)
  return inner.flatMap((each) => readingsOf(each).map(({ text }) => text))
}

/** A value, and what a program would read out of it. */
const partsOf = (value: string): string[] =>
  [value, ...value.split('\n'), ...passwordsIn(value)].map((each) => each.trim())

/** In base64, the characters depend on where the value begins, as after the user's name in a Basic credential. */
function encodingsOf(value: string): string[] {
  if (value.length > encodedLengthMax) return []
  const bytes = new TextEncoder().encode(value)
  const base64 = [0, 1, 2].map((skipped) => encodeBase64(bytes.subarray(skipped)))
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
  return [...base64, ...base64.map((each) => each.replaceAll('+', '-').replaceAll('/', '_')), hex]
}

function hashAt(text: string, start: number): number {
  let hash = 0
  for (let at = start; at < start + fragmentLength; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  return hash
}

function includesSorted(sorted: Int32Array, wanted: number): boolean {
  let [low, high] = [0, sorted.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if (sorted[middle]! < wanted) low = middle + 1
    else high = middle
  }
  return sorted[low] === wanted
}

/** A value such as `true`, `admin` or a port also occurs by chance, and masking it there would give it away. */
const isDistinctive = (value: string): boolean =>
  value.length >= 6 || (value.length >= 4 && /\p{L}/u.test(value) && /\P{L}/u.test(value))

/** Finds secret values in text, also where they have been cut, quoted, escaped, encoded or changed in case. */
export class ValueIndex {
  readonly isEmpty: boolean
  /** Folded. */
  readonly #parts: readonly string[]
  readonly #short: readonly string[]
  /** The values that are no files, and the passwords in all values. Folded and joined. */
  readonly #single: string
  /** All forms of the values, folded and joined. */
  readonly #forms: string
  /** Of each fragment of `#forms`. A set of strings would take many times the memory. */
  readonly #hashes: Int32Array
  readonly #remembered = new Map<string, readonly Run[]>()

  constructor(values: readonly string[], isWanted: (value: string) => boolean = isDistinctive) {
    const wanted = values.filter((value) => isWanted(value.trim()))
    this.#parts = [...new Set(wanted.flatMap(partsOf).filter(isWanted).map(folded))]
    this.isEmpty = this.#parts.length === 0
    this.#short = this.#parts.filter(({ length }) => length < fragmentLength)
    const single = wanted.flatMap((value) => (value.trim().includes('\n') ? passwordsIn(value) : value))
    this.#single = folded(single.join('\0'))
    const whole = [...wanted, ...wanted.flatMap(encodingsOf)].map(folded)
    const forms = (this.#forms = [...new Set([...whole, ...this.#parts])].join('\0'))
    this.#hashes = Int32Array.from({ length: Math.max(0, forms.length - fragmentLength + 1) }, (_, at) =>
      hashAt(forms, at),
    ).sort()
  }

  /** Whether a run has a whole value, line or password in it. */
  holdsValue({ text }: Run): boolean {
    return this.#parts.some((part) => text.includes(part))
  }

  /** Whether only a file has the run, outside its passwords. */
  isOnlyInFile({ text }: Run): boolean {
    return !this.#single.includes(text)
  }

  /** They may overlap. */
  runsIn(text: string): readonly Run[] {
    if (this.isEmpty) return []
    let runs = this.#remembered.get(text)
    if (runs) return runs
    runs = readingsOf(text).flatMap(({ text: read, offsets }) => {
      const plain = folded(read)
      return [...this.#fragments(plain), ...this.#shortValues(plain), ...this.#cutStarts(plain)].map(
        ([start, end]) => ({
          start: offsets?.[start] ?? start,
          end: offsets?.[end] ?? end,
          text: plain.slice(start, end),
        }),
      )
    })
    if (text.length > rememberedLengthMax) return runs
    if (this.#remembered.size >= rememberedMax) this.#remembered.clear()
    this.#remembered.set(text, runs)
    return runs
  }

  #fragments(text: string): [number, number][] {
    const found: [number, number][] = []
    /** Where the last fragment is in `#forms`. The next one usually follows it. */
    let place = -1
    for (let at = 0; at + fragmentLength <= text.length; at++) {
      const end = at + fragmentLength
      if (place >= 0 && this.#forms[place + fragmentLength] === text[end - 1]) place++
      else place = includesSorted(this.#hashes, hashAt(text, at)) ? this.#forms.indexOf(text.slice(at, end)) : -1
      if (place < 0) continue
      const last = found.at(-1)
      if (last && last[1] >= at) last[1] = end
      else found.push([at, end])
    }
    return found
  }

  #shortValues(text: string): [number, number][] {
    const found: [number, number][] = []
    for (const value of this.#short)
      for (let at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1)) found.push([at, at + value.length])
    return found
  }

  #cutStarts(text: string): [number, number][] {
    const found: [number, number][] = []
    for (const { index: end } of text.matchAll(/…|\.{3}/g))
      for (let start = Math.max(0, end - fragmentLength + 1); start <= end - startLengthMin; start++)
        if (this.#parts.some((part) => part.startsWith(text.slice(start, end)))) found.push([start, end])
    return found
  }
}
