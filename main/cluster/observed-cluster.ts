import { systemNamespace, type ObservedCluster } from '../explain/observer/health/facts/cluster.ts'
import type { Cluster } from './cluster.ts'
import { observedManifests } from './observed-manifests.ts'
import { startupStatus } from './startup/status.ts'
import { hostPort } from '../kernel/network/connection.ts'

/** Gives the observer what it needs to judge the components' health. */
export function observedCluster(cluster: Cluster): ObservedCluster {
  const { network, nodes, timeline, options } = cluster
  const { log } = cluster.observer
  let hasStarted = false
  const changes = new Map<string, { readonly newest: unknown; readonly time: number | undefined }>()
  // Every failing instance asks for the same lists.
  const perEvent = <T>(read: () => T): (() => T) => {
    let known: { readonly executed: number; readonly value: T } | undefined
    return () => {
      const { executed } = network.kernel
      if (known?.executed !== executed) known = { executed, value: read() }
      return known.value
    }
  }
  const observed: ObservedCluster = {
    network,
    nodes,
    cloud: cluster.cloud?.machine,
    isBare: options.spec.bare === true,
    isByHand: options.spec.empty === true,
    contacts: cluster.observer.contacts,
    hasOutsideUser: () => cluster.observer.messages.hasOutsideUser,
    clusterDomain: options.spec.clusterDomain,
    objects: cluster.load.objects,
    isStarting: () => !(hasStarted ||= cluster.hasBeenReady || startupStatus(cluster).cause !== undefined),
    lastFaultAt: () => log.marks.findLast(({ type }) => type === 'fault')?.time ?? 0,
    faults: () => log.marks.filter(({ type }) => type === 'fault'),
    lastChangeAt(kind, name) {
      const prefix = `${kind} ${systemNamespace}/${name} `
      const newest = timeline.changes.at(-1)
      // Every node's kube-proxy asks about the same DaemonSet.
      if (changes.get(prefix)?.newest !== newest)
        changes.set(prefix, { newest, time: timeline.changes.findLast(({ text }) => text.startsWith(prefix))?.time })
      return changes.get(prefix)?.time
    },
    apiUrl: `https://${hostPort(cluster.server)}`,
    isNew: !options.randomness?.isRestart,
    recordsSince: cluster.observer.evidence.view().since,
    evidence: perEvent(() => cluster.observer.evidence.view()),
    writes: perEvent(() => log.writes.list()),
    goodRuns: (processId, running) => cluster.observer.componentRuns.of(processId, running),
    lastExit: (processId) => cluster.observer.lastKnown.exitOf(processId),
  }
  if (!options.spec.empty) return observed
  const own = [...nodes].map(([name, node]) => {
    const { machine, spec, systemd } = node
    return [name, { machine, spec, systemd, joins: false, manifests: observedManifests(observed, node) }] as const
  })
  return { ...observed, nodes: new Map(own) }
}
