import type { RoutingState } from '../../preload/contract/routing.ts'
import type { LabServices } from '../../preload/contract/services.ts'
import type { TrafficCalls, TrafficState } from '../../preload/contract/traffic.ts'
import type { Cluster } from '../cluster/cluster.ts'

const pollMs = 500
const routingPollMs = 1_000

export function trafficCalls({ load }: Cluster): Pick<LabServices['calls'], keyof TrafficCalls> {
  return {
    'traffic.start': (request) => load.start(request),
    'traffic.change': ({ id, rate }) => load.change(id, rate),
    'traffic.stop': ({ id }) => load.stop(id),
    'traffic.remove': ({ id }) => load.remove(id).then(() => null),
    'traffic.stateAt': ({ at }) => load.state(at),
    'traffic.results': (query) => load.results(query ?? {}),
  }
}

/** Polls, so that requests cost nothing more while a window is open. */
export function listenTraffic({ load }: Cluster, emit: (state: TrafficState) => void): () => void {
  let sent: string | undefined
  const poll = (): void => {
    const state = load.state()
    const version = JSON.stringify(
      state.runs.map(({ run, total, recent, seconds }) => [
        run,
        total.ok + total.failed,
        recent.ok + recent.failed,
        seconds.at(-1)?.time,
      ]),
    )
    if (version !== sent) emit(state)
    sent = version
  }
  poll()
  const timer = setInterval(poll, pollMs).unref()
  return () => clearInterval(timer)
}

export function listenRouting({ load }: Cluster, emit: (state: RoutingState) => void): () => void {
  let sent: string | undefined
  const poll = (): void => {
    const state = load.routing()
    const version = JSON.stringify(state)
    if (version !== sent) emit(state)
    sent = version
  }
  poll()
  const timer = setInterval(poll, routingPollMs).unref()
  return () => clearInterval(timer)
}
