import { edgeLabel, replayEdge } from '../../control-plane/apiserver/listener/input.ts'
import { outboundLabel } from '../../control-plane/apiserver/outbound/egress.ts'
import type { EtcdInput } from '../../control-plane/etcd/grpc/edge-calls.ts'
import { replayEtcd } from '../../control-plane/etcd/grpc/replay.ts'
import { downloadLabel } from '../../kernel/downloads.ts'
import type { RecordedInput } from '../../kernel/input-log.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { consoleLabel, ConsoleSessions, type ConsoleInput } from '../../cluster/console/console-sessions.ts'
import { debuggerLabel, type DebuggerInput } from '../../cluster/debugger/debugger.ts'
import { externalEtcdClient, rangeOfPrefix } from '../../cluster/external-input/etcd-client.ts'
import type { PacketRequest } from '../../../preload/contract/packet.ts'
import { packetLabel, packetTraceIn } from '../../cluster/external-input/packet-trace.ts'
import { placeholderLabel, type PlaceholderChoice } from '../../cluster/images/lab-images.ts'
import { versionsOf } from '../../cluster/external-input/key-history.ts'
import { trafficLabel, type TrafficInput } from '../../cluster/external-input/external-traffic.ts'
import { loadLabel, type LoadInput } from '../../cluster/live-traffic/inputs.ts'

/** An input with no effect, which only marks a position in the run. */
export const momentLabel = 'moment'
export const saveFilesLabel = 'save-files'
/** A branch's first input, which disconnects all clients of the original run. */
export const disconnectLabel = 'disconnect'

/** Applies inputs that this folder does not know, by label. */
export type InputHandlers = Readonly<Record<string, (data: unknown) => void>>

/**
 * Prepares a new cluster to replay another run. Each recorded input is applied at its original event, and responses are
 * discarded. The cluster must have the same spec, epoch and token key.
 */
export function replayRun(cluster: Cluster, inputs: Iterable<RecordedInput, void>, others: InputHandlers = {}): void {
  const api = replayEdge(cluster.apiServers.handler)
  const etcd = replayEtcd(externalEtcdClient(cluster))
  const consoles = new ConsoleSessions(cluster)
  const clients = [consoles, cluster.traffic, api, cluster.inputs, etcd]
  cluster.outsideCalls.useRecorded()
  cluster.network.downloads.useRecorded()
  cluster.inputs.onReplay(({ label, data }) => {
    if (label === edgeLabel) api(data)
    else if (label === outboundLabel) cluster.outsideCalls.replay(data)
    else if (label === downloadLabel) cluster.network.downloads.replay(data)
    else if (label === 'etcd') etcd(data as EtcdInput)
    else if (label === 'etcd-range') {
      const { prefix, limit } = data as { prefix: string; limit: number }
      rangeOfPrefix(cluster, prefix, limit).catch(() => {})
    } else if (label === 'etcd-history') {
      const { key, limit, atRevision } = data as { key: string; limit: number; atRevision: number }
      versionsOf(cluster, key, limit, atRevision).catch(() => {})
    } else if (label === trafficLabel) cluster.traffic.apply(data as TrafficInput)
    else if (label === loadLabel) cluster.load.apply(data as LoadInput)
    else if (label === debuggerLabel) cluster.debugger.replay(data as DebuggerInput)
    else if (label === packetLabel) packetTraceIn(cluster, data as PacketRequest).catch(() => {})
    else if (label === placeholderLabel) cluster.images.apply(data as PlaceholderChoice)
    else if (label === consoleLabel) consoles.apply(data as ConsoleInput)
    else if (label === saveFilesLabel) cluster.saveFiles()
    else if (label === disconnectLabel) {
      cluster.observer.log.stories.dropUnfinished()
      for (const each of clients) each.disconnect()
    } else if (Object.hasOwn(others, label)) others[label]!(data)
    else if (label !== momentLabel) throw new Error(`input ${label} cannot be replayed: it has no handler`)
  })
  cluster.replay(inputs)
}
