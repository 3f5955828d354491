import type { Kernel } from '../../../kernel/kernel.ts'
import type { TallyQuery, TallyView } from '../../../kernel/tally-kind.ts'
import type { Poller } from '../polling/poller.node.ts'
import { tallyView } from './tally-view.ts'

/** Figures that change more often cannot be read. */
const intervalMs = 2_000

export function listenTally(
  kernel: Kernel,
  poller: Poller,
  query: TallyQuery,
  emit: (view: TallyView) => void,
): () => void {
  let [sentAt, sentSecond] = [-Infinity, -Infinity]
  const check = (): boolean => {
    const second = Math.floor(Math.min(query.at ?? Infinity, kernel.now()) / 1_000)
    if (second !== sentSecond && performance.now() - sentAt >= intervalMs) {
      ;[sentAt, sentSecond] = [performance.now(), second]
      emit(tallyView(kernel, query))
    }
    // Heartbeats always move the minute on, and must not keep an idle lab's poll at its full rate.
    return false
  }
  check()
  return poller.add(check, { isCostly: true })
}
