import type { UseView } from '../../../../preload/contract/topics/node-work.ts'
import type { Kernel } from '../../../kernel/kernel.ts'
import type { Machine } from '../../../kernel/machine.ts'
import type { TallyQuery, TallyView } from '../../../kernel/tally-kind.ts'
import type { Poller } from '../polling/poller.node.ts'
import { tallyView } from './tally-view.ts'
import { useView } from './use-view.ts'

/** Figures that change more often cannot be read. */
const intervalMs = 2_000

export function listenTally(
  kernel: Kernel,
  poller: Poller,
  query: TallyQuery,
  emit: (view: TallyView) => void,
): () => void {
  const second = (): number => Math.floor(Math.min(query.at ?? Infinity, kernel.now()) / 1_000)
  return sendPaced(poller, second, () => emit(tallyView(kernel, query)))
}

/** Without a name, every machine is read. */
export function listenUse(
  kernel: Kernel,
  machines: ReadonlyMap<string, Machine>,
  poller: Poller,
  name: string | undefined,
  emit: (view: UseView) => void,
): () => void {
  const chosen = (): Machine[] => [...machines.values()].filter((each) => name === undefined || each.name === name)
  return sendPaced(
    poller,
    () => kernel.executed,
    () => emit(useView(chosen(), kernel.now())),
  )
}

function sendPaced(poller: Poller, version: () => number, send: () => void): () => void {
  let [sentAt, sentVersion] = [-Infinity, -Infinity]
  const check = (): boolean => {
    if (version() !== sentVersion && performance.now() - sentAt >= intervalMs) {
      ;[sentAt, sentVersion] = [performance.now(), version()]
      send()
    }
    // Heartbeats always move the minute on, and must not keep an idle lab's poll at its full rate.
    return false
  }
  check()
  return poller.add(check, { isCostly: true })
}
