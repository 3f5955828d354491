import type { RuleChange, RuleEndpoint } from '../../../../preload/contract/topics/node-network.ts'
import { objectKey } from '../../../api/machinery/component-record.ts'
import type { Trace } from '../../../kernel/trace.ts'
import type { RulesReplaced } from '../../../node/proxy/rule-activity.ts'
import { ruleEndpoint, ruleView } from '../../../node/proxy/rules-view.ts'
import { internalEndpoints, type ServicePortRules } from '../../../node/proxy/service-rules.ts'
import type { ProxyEndpoint } from '../../../api/kinds/discovery/usable-endpoints.ts'
import type { History } from '../history/history.ts'
import { factsOf } from '../history/record-store.ts'

/** Every node repeats each change. Further nodes record only those that concern their own pods. */
const nodesMax = 64
const portsMax = 10
const changedMax = 300

/** Adds changes of the nodes' Service rules to the history. Returns the function that stops it. */
export function recordRules(trace: Trace, history: History): () => void {
  const recording = new Set<string>()
  return trace.on<RulesReplaced>('rules-replaced', (spanId, { node, service, before, after, cause }) => {
    const { machine } = node.stack
    if (recording.size < nodesMax) recording.add(machine)
    const isSampled = !recording.has(machine)
    if (isSampled ? localPods(before) === localPods(after) : isSame(before, after)) return

    const [old, next] = [byPod(before), byPod(after)]
    const missingFrom = (others: typeof old, own: typeof old): RuleEndpoint[] =>
      [...own]
        .filter(([pod, { local }]) => !others.has(pod) && (local || !isSampled))
        .slice(0, changedMax)
        .map(([, endpoint]) => namedEndpoint(endpoint) ?? ruleEndpoint(node.stack, endpoint))
    const [added, removed] = [missingFrom(old, next), missingFrom(next, old)]
    const key = `${machine} ${service}`
    const pods = [...added, ...removed].flatMap(({ owner }) => (owner?.pod ? objectKey('Pod', owner.pod) : []))
    const objects = [objectKey('Service', service), ...pods]
    // kube-proxy merges its work, so the write to the EndpointSlice knows the story better than the span does.
    const pod = after.length > 0 ? pods[0] : undefined
    const slice = pod && [...history.store.naming(pod)].findLast(({ request }) => request?.writes[0]?.endpoints)
    const process = `kube-proxy@${machine}`
    const resumed = history.causes.resumed.get(process)
    const isCatchingUp = resumed && (slice?.time ?? trace.get(cause)?.start ?? Infinity) < resumed.time
    const command = isCatchingUp
      ? resumed.story
      : (slice?.command ?? history.causes.of(cause, pod ? undefined : objects[0]))
    const previous = history.store.latest('rule-change', key)
    // A command's change may take several syncs, and is told from its start.
    const begun = command && previous?.command === command ? factsOf(previous) : undefined
    const isNew = before.length === 0 || begun?.type === 'added'
    const unlessRemoved = isNew ? 'added' : 'updated'
    const facts: RuleChange = {
      service,
      type: after.length === 0 ? 'removed' : unlessRemoved,
      mode: node.mode,
      rules: after.slice(0, portsMax).map((port) => ruleView(node, port)),
      endpointsBefore: begun?.endpointsBefore ?? old.size,
      endpoints: next.size,
      added,
      removed,
      isSampled: recording.size >= nodesMax,
    }
    const listed = facts.rules.reduce((sum, { endpoints }) => sum + 2 + endpoints.length, 0)
    const bytes = 200 + 110 * listed + 250 * pods.length
    const record = { kind: 'rule-change', key, process, objects, facts, bytes } as const
    history.add(record, command ? spanId : 0, { command })
  })
}

/** A deleted pod has lost its address, but its EndpointSlice named it. */
function namedEndpoint({ text, address, pod, node }: ProxyEndpoint): RuleEndpoint | undefined {
  return pod === undefined ? undefined : { text, owner: { pod, address, machine: node ?? '' } }
}

/** A pod counts once, whatever its ports and IP families. */
function byPod(ports: readonly ServicePortRules[]): Map<string, ProxyEndpoint> {
  const found = new Map<string, ProxyEndpoint>()
  for (const port of ports.toReversed())
    for (const endpoint of internalEndpoints(port)) found.set(endpoint.pod ?? endpoint.address, endpoint)
  return found
}

const localPods = ([port]: readonly ServicePortRules[]): string => port?.localReadyAddresses.join() ?? ''

function isSame(before: readonly ServicePortRules[], after: readonly ServicePortRules[]): boolean {
  if (before.length !== after.length) return false
  return before.every((port, index) => {
    const other = after[index]
    if (!other) return false
    const [old, next] = [internalEndpoints(port), internalEndpoints(other)]
    if (old.length !== next.length || old.some(({ text }, at) => text !== next[at]?.text)) return false
    return settingsOf(port) === settingsOf(other)
  })
}

function settingsOf(port: ServicePortRules): string {
  const { name, protocol, clusterIp, nodePort, externalIps, loadBalancerIps, loadBalancerSourceRanges } = port
  const addresses = [clusterIp, port.port, nodePort, externalIps, loadBalancerIps, loadBalancerSourceRanges]
  return [name, protocol, ...addresses, port.affinitySeconds, port.internalLocal, port.externalLocal].join(' ')
}
