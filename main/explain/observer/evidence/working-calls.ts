import type { FailingCall } from '../../../../preload/contract/evidence.ts'
import type { Pod, Service } from '../../../api/generated/types.ts'
import type { ObjectCache } from '../../../api/kinds/object-cache.ts'
import { matchesLabels } from '../../../api/machinery/labels.ts'
import { isBeingDeleted } from '../../../api/machinery/object.ts'
import { isPodReady } from '../../../api/machinery/pod.ts'
import { workloadKey } from '../../../api/machinery/workloads.ts'
import { groupBy } from '../../objects/group-by.ts'
import type { CallLedger } from './call-ledger.ts'

/** A workload's calls to a server, of which the last succeeded and none keeps failing. */
export interface WorkingCall {
  /** A `workloadKey`. */
  readonly from: string
  /** A `workloadKey`, or `api` for the API server. */
  readonly to: string
  /** An HTTP path, `VERB:RESOURCE`, or `*` for all calls to the server. */
  readonly request: string
  readonly ageMs: number
}

/** Names both ends by their workloads, so that it does not matter which Service, port or name leads there. */
export function workingCalls(ledger: CallLedger, objects: ObjectCache, now: number): WorkingCall[] {
  const pods = objects
    .list<Pod>({ group: '', kind: 'Pod' })
    .filter((pod) => pod.status?.phase === 'Running' && !isBeingDeleted(pod))
  const servers = serversByAddress(pods, objects.list<Service>({ group: '', kind: 'Service' }))
  const keysOf = (target: string): string[] => {
    const [type, first = '', second = '', path] = target.split(' ')
    if (type === 'login') return [`${first} *`]
    if (type === 'api') return second ? ['api *', `api ${first}:${second.split('/')[1]}`] : []
    if (type === 'tls') return (servers.get(first) ?? []).map((server) => `${server} *`)
    if ((type !== 'tcp' && type !== 'http') || second === '53') return []
    return (servers.get(first) ?? []).flatMap((server) => [`${server} *`, ...(path ? [`${server} ${path}`] : [])])
  }
  return [...groupBy(pods, ({ metadata }) => [workloadKey(metadata)])].flatMap(([from, own]) => {
    const { successes, failures } = ledger.outcomesOf(from)
    // What an earlier revision did says nothing about this one.
    const since = Math.min(...own.map(({ metadata }) => Date.parse(metadata.creationTimestamp ?? '')))
    const last = new Map<string, number>()
    for (const [target, at] of successes)
      for (const key of at >= since ? keysOf(target) : []) last.set(key, Math.max(at, last.get(key) ?? at))
    // A failing handshake ends the requests for every path.
    const endedBy = (target: string): string[] =>
      target.startsWith('tls ')
        ? keysOf(target).flatMap((all) => [...last.keys()].filter((key) => key.startsWith(all.slice(0, -1))))
        : keysOf(target)
    for (const { target, call } of failures)
      for (const key of isByRunningContainer(call, own) ? endedBy(target) : [])
        if (now <= call.expiresAt || call.lastAt >= (last.get(key) ?? 0)) last.delete(key)
    return [...last].map(([key, at]) => {
      const [to = '', request = ''] = key.split(' ')
      return { from, to, request, ageMs: now - at }
    })
  })
}

function serversByAddress(pods: readonly Pod[], services: readonly Service[]): Map<string, string[]> {
  const servers = new Map<string, string[]>()
  const ready = pods.filter(isPodReady)
  for (const { metadata, spec, status } of ready)
    for (const { ip } of spec?.hostNetwork ? [] : (status?.podIPs ?? [])) servers.set(ip, [workloadKey(metadata)])
  for (const { metadata, spec } of services) {
    if (!spec?.selector) continue
    const selected = ready.filter(
      (pod) => pod.metadata.namespace === metadata.namespace && matchesLabels(spec.selector, pod.metadata.labels),
    )
    const workloads = [...new Set(selected.map((pod) => workloadKey(pod.metadata)))]
    for (const address of spec.clusterIPs ?? []) servers.set(address, workloads)
  }
  return servers
}

/** Not by a user's `kubectl exec`, nor by a pod or container that has been replaced. */
function isByRunningContainer({ caller, lastAt }: FailingCall, pods: readonly Pod[]): boolean {
  if (caller.type !== 'pod' || caller.isSession) return false
  const pod = pods.find(({ metadata }) => metadata.name === caller.pod.name)
  const container = pod?.status?.containerStatuses?.find(({ name }) => name === caller.container)
  const startedAt = container?.state?.running?.startedAt ?? pod?.metadata.creationTimestamp
  return startedAt !== undefined && Date.parse(startedAt) <= lastAt
}
