const mebibyte = 1_048_576

/** Caps on the host resources of simulated programs, independent of their pods' limits. See docs/limits.md. */
export const caps = {
  /** Estimated host CPU time between two yields. */
  quantumMs: 2,
  /** Estimated host CPU time of one operation that cannot yield. */
  operationMs: 500,
  /** The fraction of one host core for all busy programs, once the burst is used up. */
  hostShare: 0.2,
  burstMs: 1_000,
  /** The total heap size of all programs in a lab. */
  heapBytes: 256 * mebibyte,
  /** The maximum length of one line, word or variable in a text tool. */
  textLength: 16 * mebibyte,
  /** Input that a tool reads whole. */
  inputBytes: 128 * mebibyte,
  /** Items that one operation produces. More is an OOM kill. */
  items: 2_000_000,
  /** A TCP connection with more unread data is reset. */
  unreadSocketBytes: 32 * mebibyte,
  containerProcesses: 512,
  /** Processes beyond those reserved for each container. Past this, `fork` fails. */
  labProcesses: 4_096,
  containerFileBytes: 128 * mebibyte,
  labFileBytes: 384 * mebibyte,
} as const

/** A program exceeded a cap. It exits with this message and code 2. */
export class LimitExceeded extends Error {}

/** A program requested more memory than the simulation allows. It is OOM-killed. */
export class OutOfMemory extends LimitExceeded {}

export function checkTextLength(length: number): void {
  if (length > caps.textLength) throw new OutOfMemory(`one value is limited to ${caps.textLength / mebibyte} MiB`)
}

export function checkItemCount(count: number, max: number = caps.items): void {
  if (count > max) throw new OutOfMemory(`one operation is limited to ${max} items`)
}
