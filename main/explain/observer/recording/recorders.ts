import type { Kernel } from '../../../kernel/kernel.ts'
import type { Network } from '../../../kernel/network/network.ts'
import { EtcdHistory } from './etcd-history.ts'
import { followCalls } from './call-outcomes.ts'
import { recordContainerEdits } from './container-edits.ts'
import { recordDecisions } from './decision-records.ts'
import { followWaits } from './handovers.ts'
import type { CommandLog } from '../history/command-log.ts'
import { History } from '../history/history.ts'
import { MachineRecords } from './machine-records.ts'
import { followPodRequests } from './pod-requests.ts'
import { recordRefusedSessions, recordReports } from './command-notes.ts'
import { recordRules } from './rule-records.ts'
import { recordSpans } from './span-records.ts'
import { TrafficRecords } from './traffic-records.ts'
import { ReconcileHistory } from './reconcile-history.ts'
import type { RequestFeed } from './request-feed.ts'
import { RequestHistory } from './request-history.ts'
import { TraceFeed } from './trace-feed.ts'
import { WriteLog } from './write-log.ts'

/** Records what only a window reads. A cluster without history has none, so no diagnosis may depend on them. */
export class Recorders {
  readonly traces: TraceFeed
  readonly writes: WriteLog
  readonly history: History
  readonly machineRecords: MachineRecords
  readonly etcdHistory: EtcdHistory
  readonly requestHistory: RequestHistory
  readonly #stops: (() => void)[] = []

  /** Listeners run in the order in which they are added, and a recorder reads what those before it have noted. */
  constructor(kernel: Kernel, network: Network, requests: RequestFeed, log: CommandLog) {
    const { trace } = kernel
    this.traces = new TraceFeed(trace)
    this.writes = new WriteLog(trace)
    const history = (this.history = new History(kernel, log.stories))
    this.machineRecords = new MachineRecords(kernel, history)
    const etcdHistory = (this.etcdHistory = new EtcdHistory(trace, history))
    this.requestHistory = new RequestHistory(trace, requests, history, etcdHistory)
    this.#stops.push(recordSpans(trace, history), recordDecisions(trace, history), recordRules(trace, history))
    this.#stops.push(followWaits(history), followCalls(history), recordContainerEdits(trace, history))
    this.#stops.push(followPodRequests(trace, history, (spanId) => requests.get(spanId)?.record))
    this.#stops.push(recordRefusedSessions(trace, history), recordReports(trace, history))
    const traffic = new TrafficRecords(network, history)
    const reconciles = new ReconcileHistory(kernel, requests, history)
    const { traces, writes, machineRecords, requestHistory } = this
    for (const part of [traces, writes, history, machineRecords, etcdHistory, requestHistory, traffic, reconciles])
      this.#stops.push(() => part.close())
  }

  close(): void {
    for (const stop of this.#stops.splice(0)) stop()
  }
}
