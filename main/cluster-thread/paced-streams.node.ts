import type { WatchEvent } from '../../preload/contract/watch-event.ts'
import { periodicStreams } from '../../preload/contract/periodic-streams.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Poller } from '../explain/observer/polling/poller.node.ts'
import { IdleMonitor } from './idle-monitor.node.ts'
import { StreamBatcher } from './stream-batcher.node.ts'
import type { ThreadServices } from './thread-services.node.ts'

type Streams = ThreadServices['streams']
type Listen<A, T> = (argument: A, emit: (event: T) => void, end: (error?: unknown) => void) => () => void

const leaseList = /^\/apis\/coordination\.k8s\.io\/[^?]*\/leases\?/
/** Problems watches these in every window. Leaders renew theirs every two seconds, and lose them after 15. */
const leaderLeases = /\/kube-system\/leases\?/
const leaderLeaseHoldMs = 7_000

export function idleMonitorOf(cluster: Cluster): IdleMonitor {
  const { pacer, timeline, observer } = cluster
  const idle = new IdleMonitor({
    steadyTime: () => (pacer.state === 'running' && pacer.speed === 1 ? pacer.target() : undefined),
    activity: () => [timeline.changes.at(-1), observer.log.marks.at(-1)],
  })
  observer.recorders?.history.commands.listeners.add(idle.noteActivity)
  idle.listen((isIdle) => observer.poller.setIdle(isIdle))
  return idle
}

/** A window's call, such as one that starts traffic, may change what is polled. */
export function waking(calls: ThreadServices['calls'], poller: Poller): ThreadServices['calls'] {
  const entries = Object.entries(calls) as [string, (argument: unknown) => unknown][]
  const wakingCalls = entries.map(([name, call]) => [name, (argument: unknown) => (poller.wake(), call(argument))])
  return Object.fromEntries(wakingCalls) as ThreadServices['calls']
}

/** Batches the streams that carry heartbeats while the lab is idle, and reports the activity that streams show. */
export function withPace(streams: Streams, idle: IdleMonitor): Streams {
  const batcher = new StreamBatcher(idle)
  const paced =
    <A, T>(listen: Listen<A, T>, merge?: (held: T, next: T) => T, holdMs?: (argument: A) => number): Listen<A, T> =>
    (argument, emit, end) => {
      const stream = batcher.stream(emit, merge, holdMs?.(argument))
      const stop = listen(argument, stream.send, (error) => {
        stream.flush()
        end(error)
      })
      return () => {
        stream.stop()
        stop()
      }
    }
  const announced =
    <A, T>(listen: Listen<A, T>, isActivity: (event: T, argument: A) => boolean = () => true): Listen<A, T> =>
    (argument, emit, end) => {
      const send = (event: T): void => {
        if (isActivity(event, argument)) idle.noteActivity()
        emit(event)
      }
      return listen(argument, send, end)
    }
  const isChange = (events: readonly WatchEvent[], { path }: { readonly path: string }): boolean =>
    !leaseList.test(path) && events.some(({ type }) => type !== 'BOOKMARK')
  return {
    ...streams,
    ...Object.fromEntries(periodicStreams.map((name) => [name, paced(streams[name] as Listen<unknown, unknown>)])),
    'observe.machinery': announced(streams['observe.machinery']),
    'debugger.state': announced(streams['debugger.state']),
    'api.watch': paced(
      announced(streams['api.watch'], isChange),
      (held, next) => [...held, ...next],
      ({ path }) => (leaderLeases.test(path) ? leaderLeaseHoldMs : 0),
    ),
  }
}
