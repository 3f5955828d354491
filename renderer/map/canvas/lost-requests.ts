import type { TrafficSecond } from '../../../preload/contract/traffic.ts'

/**
 * Whether requests fail at an instant. Several chapters share one second, so a Service that still has a ready endpoint
 * counts only in the middle of an outage. One that `refuses` counts from the outage's first second.
 */
export function losesRequests(
  seconds: readonly Pick<TrafficSecond, 'time' | 'failed'>[],
  at: number,
  refuses: boolean,
): boolean {
  const hasFailures = (offsetMs: number): boolean =>
    seconds.some(({ time, failed }) => failed > 0 && time === Math.floor((at + offsetMs) / 1_000) * 1_000)
  return refuses ? hasFailures(0) || hasFailures(1_000) : hasFailures(-1_000) && hasFailures(1_000)
}
