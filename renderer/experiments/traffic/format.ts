import type { TrafficCounts } from '../../../preload/contract/traffic.ts'
import { shortCount } from '../../../main/text/number.ts'

/** Rounds down, so that a loss never reads as 100 %. */
export function successText({ ok, failed }: TrafficCounts): string {
  return ok + failed === 0 ? '–' : `${Math.floor((1_000 * ok) / (ok + failed)) / 10}%`
}

export function perSecondText(rate: number): string {
  return `${rate > 0 && rate < 1 ? rate.toFixed(1) : shortCount(rate)}/s`
}
