import type { ApiCalls, ApiStreams } from '../../preload/contract/api.ts'
import type { DebuggerCalls, DebuggerStreams } from '../../preload/contract/debugger.ts'
import type { EtcdCalls } from '../../preload/contract/etcd.ts'
import type { FaultCalls } from '../../preload/contract/faults.ts'
import type { ImageCalls, ImageStreams } from '../../preload/contract/images.ts'
import type { ManifestCalls } from '../../preload/contract/manifest-check.ts'
import type { NodeFileCalls, NodeFileStreams } from '../../preload/contract/node-files.ts'
import type { ObserveCalls, ObserveStreams } from '../../preload/contract/observe.ts'
import type { PacketCalls } from '../../preload/contract/packet.ts'
import type { ArgumentOf, EventOf, ResultOf } from '../../preload/contract/services.ts'
import type { ComponentHealthCalls } from '../../preload/contract/component-health.ts'
import type { TimeCalls, TimeStreams } from '../../preload/contract/time.ts'
import type { RoutingCalls, RoutingStreams } from '../../preload/contract/routing.ts'
import type { TrafficCalls, TrafficStreams } from '../../preload/contract/traffic.ts'
import { listenAnatomy } from '../explain/story/anatomy/feed.node.ts'
import { explainLine } from './line-service.node.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { fileSources, labSnapshot, storySnapshots } from '../cluster/lab-snapshot.ts'
import { listenCommands, listenKeys, listenRecords, listenStory, listenWork } from '../explain/story/history-feed.ts'
import { listenDns, listenNodeRules } from '../explain/observer/feeds/node-feeds.ts'
import { listenTally, listenUse } from '../explain/observer/feeds/tally-feed.node.ts'
import { listenPod } from '../explain/observer/pod-interior/feed.node.ts'
import { readFiles, readPath } from '../explain/observer/container-files/files-reader.ts'
import { tracePacket } from '../cluster/external-input/packet-trace.ts'
import { observedCluster } from '../cluster/observed-cluster.ts'
import { logLinesMax } from '../explain/observer/health/facts/logs.ts'
import { HealthFeed } from '../explain/observer/health/health-feed.node.ts'
import { bounded } from './bounded.node.ts'
import { sendOnce, stream, watch } from './api-service.node.ts'
import { debuggerService } from './debugger-service.node.ts'
import { readEtcd, readHistory } from './etcd-service.node.ts'
import { manifestCalls } from './manifest-service.node.ts'
import { withMask } from './masked-streams.node.ts'
import { nodeFileCalls } from './node-file-service.node.ts'
import { editorWaits } from '../node-commands/editor/editor-waits.ts'
import { idleMonitorOf, waking, withPace } from './paced-streams.node.ts'
import { listenTime, listenTimeline, timeCalls } from './time-service.node.ts'
import { listenTraffic, trafficCalls } from './traffic-service.node.ts'
import type { HintStreams } from '../../preload/contract/hints.ts'
import { ServiceReader } from '../explain/observer/feeds/service-network.ts'
import { HintFeed } from '../explain/hints/feed.node.ts'
import { keptCallStory, previewCall } from '../cluster/lab-calls.ts'

type ThreadCalls = ApiCalls &
  DebuggerCalls &
  EtcdCalls &
  ObserveCalls &
  TimeCalls &
  ComponentHealthCalls &
  FaultCalls &
  ImageCalls &
  ManifestCalls &
  NodeFileCalls &
  PacketCalls &
  TrafficCalls &
  RoutingCalls
type ThreadStreams = ApiStreams &
  DebuggerStreams &
  HintStreams &
  ImageStreams &
  NodeFileStreams &
  ObserveStreams &
  TimeStreams &
  TrafficStreams &
  RoutingStreams

/** The calls and streams of the window's contract that the cluster thread serves. */
export interface ThreadServices {
  readonly calls: {
    readonly [N in keyof ThreadCalls]: (
      argument: ArgumentOf<ThreadCalls[N]>,
    ) => Promise<ResultOf<ThreadCalls[N]>> | ResultOf<ThreadCalls[N]>
  }
  readonly streams: {
    readonly [N in keyof ThreadStreams]: (
      argument: ArgumentOf<ThreadStreams[N]>,
      emit: (event: EventOf<ThreadStreams[N]>) => void,
      end: (error?: unknown) => void,
    ) => () => void
  }
}

export function threadServices(cluster: Cluster): ThreadServices {
  const { observer } = cluster
  const health = new HealthFeed(observedCluster(cluster), observer.poller)
  const hints = new HintFeed(cluster, () => labSnapshot(cluster))
  const debug = debuggerService(cluster)
  const idle = idleMonitorOf(cluster)
  const files = fileSources(cluster)
  const { calls, streams }: ThreadServices = {
    calls: {
      ...debug.calls,
      'api.request': (request) => sendOnce(cluster, request),
      'etcd.range': (range) => readEtcd(cluster, range),
      'etcd.history': (wanted) => readHistory(cluster, wanted),
      'observe.callStory': ({ key }) => keptCallStory(cluster, key),
      'observe.line': (query) => explainLine(cluster, query),
      'observe.rootOf': ({ spanId }) => ({ rootId: observer.rootOf(spanId) }),
      'observe.noteList': () => cluster.kernel.notes.list(),
      'packet.trace': (request) =>
        tracePacket(cluster, request).then(({ call, ...path }) => ({ ...path, preview: previewCall(cluster, call) })),
      'images.findMissing': ({ images }) => cluster.images.findMissing(images),
      'images.setPlaceholder': (choice) => (cluster.images.choose(choice), null),
      ...manifestCalls(cluster),
      ...nodeFileCalls(cluster),
      ...timeCalls(cluster),
      'time.healthAt': ({ at }) =>
        health.history.at(Math.min(bounded(at, 0, Number.MAX_SAFE_INTEGER), cluster.kernel.now())),
      ...trafficCalls(cluster),
      'routing.test': (request) => cluster.load.testRoute(request, (call) => previewCall(cluster, call).picture),
      'faults.powerOff': ({ machine }) => (cluster.fault({ type: 'powerOff', machine }), null),
      'faults.powerOn': ({ machine }) => (cluster.fault({ type: 'powerOn', machine }), null),
      'faults.partition': ({ a, b }) => (cluster.fault({ type: 'partition', a, b }), null),
      'faults.heal': ({ a, b }) => (cluster.fault({ type: 'heal', a, b }), null),
      'faults.terminateInstance': ({ instance }) => (cluster.fault({ type: 'terminateInstance', instance }), null),
      'faults.cloudTrouble': ({ latencyMs, errorRate }) => (
        cluster.fault({
          type: 'cloudTrouble',
          trouble: { latencyMs: bounded(latencyMs, 0, 600_000), errorRate: bounded(errorRate, 0, 1), operations: [] },
        }),
        null
      ),
      'faults.freeze': ({ processId }) => (cluster.fault({ type: 'freeze', processId }), null),
      'faults.thaw': ({ processId }) => (cluster.fault({ type: 'thaw', processId }), null),
      'faults.kill': ({ processId }) => (cluster.fault({ type: 'kill', processId }), null),
    },
    streams: {
      ...debug.streams,
      'api.watch': ({ path, accept }, emit, end) => watch(cluster, path, accept, emit, end),
      'api.stream': ({ path }, emit, end) => stream(cluster, path, emit, end),
      'observe.machinery': (_, emit) => observer.listenMachinery(emit),
      'observe.notes': (_, emit) => observer.listenNotes(emit),
      'observe.messages': (query, emit) => observer.messages.listen(emit, query ?? {}),
      'observe.topic': ({ processId, topic }, emit, end) => observer.listenTopic(processId, topic, emit, end),
      'observe.countdowns': (_, emit) => observer.listenCountdowns(emit),
      'observe.summary': ({ processId }, emit) => observer.listenSummary(processId, emit),
      'observe.evidence': (_, emit) => observer.listenEvidence(emit),
      'observe.calls': (_, emit) => observer.listenCalls(emit),
      'observe.writes': (_, emit) => observer.listenWrites(emit),
      'observe.components': (_, emit, end) => health.listen(emit, end),
      'observe.instance': ({ tail, ...key }, emit, end) =>
        health.listenInstance(key, bounded(tail, 1, logLinesMax), emit, end),
      'observe.instanceSetup': (key, emit, end) => health.listenSetup(key, emit, end),
      'observe.journal': ({ processId, tail }, emit, end) =>
        observer.listenJournal(processId, bounded(tail, 0, 2_000), emit, end),
      'observe.traces': ({ limit, userOnly }, emit) => observer.listenTraces(bounded(limit, 1, 400), userOnly, emit),
      'observe.request': ({ spanId }, emit) => observer.listenRequest(spanId, emit),
      'observe.reconcileWrites': ({ spanIds }, emit) => observer.requests.listenReconciles(spanIds, emit),
      'observe.nodeRules': ({ machine }, emit) => listenNodeRules(cluster.machines.get(machine), emit),
      'observe.pod': (query, emit, end) => listenPod(cluster.machines, cluster.load.objects, query, emit, end),
      'observe.files': (query, emit) => observer.poller.follow(() => readFiles(files, query), emit),
      'observe.path': (query, emit) => observer.poller.follow(() => readPath(files, query), emit, { isCostly: true }),
      'observe.service': ({ namespace, name }, emit) => {
        const { load, machines, network } = cluster
        const reader = new ServiceReader(
          { objects: load.objects, outside: load.outside, machines, network },
          namespace,
          name,
        )
        return observer.poller.follow(() => reader.read(), emit)
      },
      'observe.dns': (_, emit) => listenDns(cluster.network, emit),
      'observe.use': ({ machine }, emit) => listenUse(cluster.kernel, cluster.machines, observer.poller, machine, emit),
      'observe.tally': (query, emit) => listenTally(cluster.kernel, observer.poller, query, emit),
      'observe.metrics': ({ source }, emit) => observer.metrics.listen(source, emit),
      'observe.anatomy': (query, emit, end) => listenAnatomy(observer, query, emit, end),
      'observe.commands': (_, emit) => listenCommands(observer, emit),
      'observe.records': (query, emit) =>
        listenRecords(observer, { ...query, limit: bounded(query.limit, 1, 200) }, emit),
      'observe.keys': (query, emit) => listenKeys(observer, query, emit),
      'observe.story': (query, emit) => listenStory(observer, query, storySnapshots(cluster), emit),
      'observe.work': (query, emit) => listenWork(observer, query, emit),
      'observe.trace': ({ rootId }, emit) => observer.listenTrace(rootId, emit),
      'hints.state': (_, emit) => hints.listen(emit),
      'nodeFile.waits': (_, emit) => editorWaits(cluster.kernel).listen(emit),
      'images.state': (_, emit) => observer.poller.follow(() => cluster.images.state(), emit),
      'time.timeline': (_, emit) => listenTimeline(cluster, emit),
      'traffic.state': (_, emit) => listenTraffic(cluster, emit),
      'routing.state': (_, emit) => observer.poller.follow(() => cluster.load.routing(), emit),
      'time.state': (_, emit) => listenTime(cluster, idle, emit),
    },
  }
  return { calls: waking(calls, observer.poller), streams: withPace(withMask(streams, observer.secrets), idle) }
}
