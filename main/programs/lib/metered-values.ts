import { checkItemCount, LimitExceeded } from '../../node/runtime/processes/budget/limits.ts'
import { spend } from '../../node/runtime/processes/budget/operation.ts'
import { bigintBytes } from '../../node/runtime/processes/budget/reachable-size.ts'

/** About a million digits. An operation that needs a larger number fails. */
const numberBytesMax = 512 * 1_024

/** Joins strings. V8 keeps a 32-byte node per join, so a growing string is flattened now and then. */
export function concatenate(left: string, right: string): string {
  const joined = left + right
  const shift = Math.max(10, 26 - Math.clz32(joined.length))
  if (Math.max(left.length, right.length) >> shift !== joined.length >> shift) {
    spendOnBytes(joined.length)
    // Reading a character makes V8 flatten the string.
    if (Number.isNaN(joined.charCodeAt(0))) return ''
  }
  return joined
}

/** Charges the running program CPU time for copying or scanning `count` bytes. */
export function spendOnBytes(count: number): void {
  spend(count / 1_000_000)
}

/** Charges the running program for creating `count` values. Call it before allocating them. */
export function spendOnItems(count: number): void {
  checkItemCount(count)
  spend(count / 10_000)
}

/** Charges the running program for multiplying, dividing or printing big integers of these sizes. Call it first. */
export function spendOnProduct(leftBytes: number, rightBytes = leftBytes): void {
  if (leftBytes + rightBytes > 2 * numberBytesMax)
    throw new LimitExceeded('number too large for a simulated program (about a million digits)')
  spend((Math.max(leftBytes, rightBytes) * Math.sqrt(Math.min(leftBytes, rightBytes))) / 1_500_000)
}

export function power(base: bigint, exponent: bigint): bigint {
  if (base >= -1n && base <= 1n) return exponent === 0n ? 1n : base ** (2n - (exponent & 1n))
  const baseBytes = Math.min(bigintBytes(base), Math.log2(Math.abs(Number(base))) / 8)
  spendOnProduct(baseBytes * Number(exponent))
  return base ** exponent
}
