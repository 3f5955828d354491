import type { LabServices } from '../../preload/contract/services.ts'
import type { TrafficCalls, TrafficState } from '../../preload/contract/traffic.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { trafficResults } from '../cluster/traffic-results.ts'

export function trafficCalls(cluster: Cluster): Pick<LabServices['calls'], keyof TrafficCalls> {
  const { load } = cluster
  return {
    'traffic.start': (request) => load.start(request),
    'traffic.change': ({ id, rate }) => load.change(id, rate),
    'traffic.stop': ({ id }) => load.stop(id),
    'traffic.remove': ({ id }) => load.remove(id).then(() => null),
    'traffic.stateAt': ({ at }) => load.state(at),
    'traffic.results': (query) => trafficResults(cluster, query ?? {}),
  }
}

/** Polls, so that requests cost nothing more while a window is open. */
export function listenTraffic({ load, observer }: Cluster, emit: (state: TrafficState) => void): () => void {
  const versionOf = ({ runs }: TrafficState): unknown =>
    runs.map(({ run, total, recent, seconds }) => [
      run,
      total.ok + total.failed,
      recent.ok + recent.failed,
      seconds.at(-1)?.time,
    ])
  return observer.poller.follow(() => load.state(), emit, { versionOf })
}
