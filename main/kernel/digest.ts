const float = new Float64Array(1)
const floatWords = new Int32Array(float.buffer)

/** A running hash of a run, to notice when a replay differs from it. It is not cryptographic. */
export class RunDigest {
  #state = 0

  get value(): number {
    return this.#state
  }

  addInteger(value: number): void {
    this.#state = mix(this.#state, value)
  }

  addTime(time: number): void {
    float[0] = time
    this.#state = mix(mix(this.#state, floatWords[0]!), floatWords[1]!)
  }

  addBytes(bytes: Uint8Array): void {
    let state = mix(this.#state, bytes.length)
    let at = 0
    for (const end = bytes.length - 3; at < end; at += 4)
      state = mix(state, bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24))
    for (; at < bytes.length; at++) state = mix(state, bytes[at]!)
    this.#state = state
  }
}

/** One-to-one in each argument, so a single difference is never lost. */
function mix(state: number, word: number): number {
  const product = Math.imul(state ^ word, 0x9e3779b1)
  return product ^ (product >>> 15)
}
