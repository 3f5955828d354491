import type { RequestsView, WatchingClient } from './api-server.ts'
import type { CloudView } from './cloud.ts'
import type { ControllerView, ElectionView, WorkQueueMetrics } from './controllers.ts'
import type { EtcdView } from './etcd.ts'
import type { EvictionView } from './eviction.ts'
import type { CriView, KubeletPod, ProbeView, ProxyView, WorkerView } from './node.ts'
import type { ContainerHistory } from './restarts.ts'
import type { HeartbeatView, PodLane } from './pod-lanes.ts'
import type { RoutesView } from './routing.ts'
import type { ScalingView } from './scaling.ts'
import type { Decision, PodPlacement, QueuesView } from './scheduler.ts'

export type ControllerTopic = `controller/${string}`

/** The value of each topic that a component exposes to the window: plain JSON of bounded size. */
export interface Topics {
  requests: RequestsView
  /** The first clients that have a watch open at the API server, by name. */
  watchers: readonly WatchingClient[]
  /** The API server's failing health checks. */
  health: readonly string[]
  /** The types of the API server's authorizers, in order. */
  authorizers: readonly string[]
  etcd: EtcdView
  /** The folders above the keys that changed last. */
  /** Newest first. */
  decisions: readonly Decision[]
  queues: QueuesView
  /** The last pods that were bound, newest first. */
  placements: readonly PodPlacement[]
  controllers: readonly WorkQueueMetrics[]
  /** How many keys are ready for a worker, for each controller that has some. */
  'queue-depths': Readonly<Partial<Record<string, number>>>
  [controller: ControllerTopic]: ControllerView
  scaling: readonly ScalingView[]
  'leader-election': ElectionView
  cloud: CloudView
  pods: readonly KubeletPod[]
  workers: readonly WorkerView[]
  probes: readonly ProbeView[]
  restarts: readonly ContainerHistory[]
  eviction: EvictionView
  lanes: readonly PodLane[]
  heartbeat: HeartbeatView
  cri: CriView
  rules: ProxyView
  routes: RoutesView

  // The inspector shows these as YAML and reads no field. Give one a type before a dashboard uses it.
  autoscaler: object | null
  backends: object
  'garbage-collector': object
  informers: object
  'node-lifecycle': object
  policies: object
  status: object
  'watch-cache': object
}

export type TopicName = keyof Topics

export interface TopicSnapshot {
  readonly time: number
  readonly value: Topics[TopicName]
  /** The value is from a process that has exited, at `time`. */
  readonly lastKnown?: true
}
