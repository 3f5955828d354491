import { setTimeout as sleep } from 'node:timers/promises'

/**
 * Polls in real time until `condition` is true, and throws after `limitMs`. The interval doubles from 1 ms up to
 * `maxIntervalMs`. Pass `what` as a function to describe the state at the time of the failure.
 */
export async function until(
  what: string | (() => string),
  limitMs: number,
  condition: () => boolean | Promise<boolean>,
  maxIntervalMs = 100,
): Promise<void> {
  const deadline = performance.now() + limitMs
  for (let intervalMs = 1; ; intervalMs = Math.min(2 * intervalMs, maxIntervalMs)) {
    // Read first, so that the last check starts after the deadline even if the process was stalled.
    const isLast = performance.now() > deadline
    if (await condition()) return
    if (isLast) throw new Error(`${typeof what === 'string' ? what : what()}: not within ${limitMs} ms`)
    await sleep(intervalMs)
  }
}
