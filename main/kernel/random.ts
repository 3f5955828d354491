/** Gives each stream name an unpredictable sequence of 32-bit integers. */
export type Entropy = (name: string) => () => number

/**
 * A stream of pseudo-random numbers (xoshiro128**): the same seed and name give the same numbers on every machine.
 * `entropy` is mixed into identifiers and key material (`uint32`, `uuid`, `suffix` and `secure`). Delays and choices
 * follow the seed alone.
 */
export class Random {
  #a: number
  #b: number
  #c: number
  #d: number
  readonly #entropy: (() => number) | undefined
  #secure: Random | undefined

  constructor(seed: number, entropy?: () => number) {
    this.#entropy = entropy
    let state = seed >>> 0
    const next = (): number => {
      state = (state + 0x9e3779b9) >>> 0
      let mixed = state
      mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b)
      mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35)
      return (mixed ^ (mixed >>> 16)) >>> 0
    }
    this.#a = next()
    this.#b = next()
    this.#c = next()
    this.#d = next()
  }

  /** This stream with entropy in every value, for secrets and for the programs that users run. */
  get secure(): Random {
    return this.#entropy ? (this.#secure ??= new SecureRandom(this)) : this
  }

  /** An unsigned 32-bit integer. */
  uint32(): number {
    return this.#entropy ? (this.#next() ^ this.#entropy()) >>> 0 : this.#next()
  }

  #next(): number {
    const scrambled = Math.imul(this.#b, 5)
    const result = Math.imul((scrambled << 7) | (scrambled >>> 25), 9) >>> 0
    const shifted = this.#b << 9
    this.#c ^= this.#a
    this.#d ^= this.#b
    this.#b ^= this.#c
    this.#a ^= this.#d
    this.#c ^= shifted
    this.#d = (this.#d << 11) | (this.#d >>> 21)
    return result
  }

  /** A number in [0, 1). */
  float(): number {
    return this.#next() / 4294967296
  }

  /** An integer in [0, bound). */
  below(bound: number): number {
    return Math.floor(this.float() * bound)
  }

  /** True with the given probability. */
  chance(probability: number): boolean {
    return probability > 0 && this.float() < probability
  }

  /** `base` plus up to `factor` times `base`, as upstream's wait.Jitter. */
  jitter(base: number, factor: number): number {
    return base * (1 + this.float() * factor)
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)]!
  }

  /** An RFC 4122 version 4 identifier. */
  uuid(): string {
    const [a, b, c, d] = [this.uint32(), this.uint32(), this.uint32(), this.uint32()]
    const [versioned, variant] = [(b & 0x0fff) | 0x4000, ((c >>> 16) & 0x3fff) | 0x8000]
    const last = hexOf(c) + hexOf(d >>> 16) + hexOf(d)
    // Joining gives a flat string; concatenating would keep a tree of parts several times its size.
    return [hexOf(a >>> 16) + hexOf(a), hexOf(b >>> 16), hexOf(versioned), hexOf(variant), last].join('-')
  }

  /** A name suffix as Kubernetes' rand.String: no vowels, no digits that look like letters. */
  suffix(length: number): string {
    const alphabet = 'bcdfghjklmnpqrstvwxz2456789'
    let text = ''
    for (let index = 0; index < length; index++) text += alphabet[this.secure.below(alphabet.length)]
    return text
  }
}

class SecureRandom extends Random {
  readonly #source: Random

  constructor(source: Random) {
    super(0)
    this.#source = source
  }

  override uint32(): number {
    return this.#source.uint32()
  }

  override float(): number {
    return this.uint32() / 4294967296
  }
}

const hexOfByte = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'))

/** The lowest 16 bits, as four hexadecimal digits. */
function hexOf(word: number): string {
  return hexOfByte[(word >>> 8) & 0xff]! + hexOfByte[word & 0xff]!
}

/** What sets a start of a lab apart from other starts with its seed. */
export interface StartRandomness {
  readonly entropy: Entropy
  /** The lab has run before, so delays and choices must not repeat either. */
  readonly isRestart: boolean
}

/** Creates named random streams, so that drawing more numbers in one component does not change those of another. */
export class RandomSource {
  readonly seed: number
  readonly #startSeed: number
  readonly #entropy: Entropy | undefined

  constructor(seed: number, start?: StartRandomness) {
    this.seed = seed
    this.#startSeed = start?.isRestart ? start.entropy('seed')() : seed
    this.#entropy = start?.entropy
  }

  stream(name: string): Random {
    return new Random(streamSeed(this.#startSeed, name), this.#entropy?.(name))
  }

  /** The same at every start of a lab, for identities that are not stored, such as a machine's. */
  stableStream(name: string): Random {
    return new Random(streamSeed(this.seed, name))
  }
}

function streamSeed(seed: number, name: string): number {
  let hash = (0x811c9dc5 ^ seed) >>> 0
  for (let index = 0; index < name.length; index++) hash = Math.imul(hash ^ name.charCodeAt(index), 0x01000193) >>> 0
  return hash ^ Math.imul(seed, 0x9e3779b1)
}
