import { hasSelector } from '../../../api/kinds/discovery/service-endpoints.ts'
import type { ConnectionFailure } from '../../../../preload/contract/evidence.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { isInternetAddress } from '../../../api/machinery/internet.ts'
import { splitKey } from '../../../api/machinery/object.ts'
import { buildCommand } from '../../../text/build-command.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import {
  causedBy,
  code,
  evidence,
  kubectl,
  listStep,
  type Diagnosis,
  type NextStep,
  type RuleResult,
} from '../diagnosis.ts'
import { causedByComponent } from '../component-cause.ts'
import { servicePortGap } from '../judges/connection.ts'
import { listenerPortOf } from '../judges/gateway-service.ts'
import type { Stored } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'
import { callerSetting, isCommand, podNamed, type PodCall } from './call.ts'
import { present } from '../present.ts'
import { editStep, titleOf } from '../wording.ts'
import { explainEmptyValue } from './empty-value.ts'
import { explainListener } from './listener.ts'
import { explainPolicy } from './policy.ts'
import { refusedForward, unmappedPort } from './detours.ts'

type Connection = PodCall<ConnectionFailure>
type Service = Stored<'Service'>

const strayMs = 30_000
const firstNodePort = 30_000

export function explainConnection(call: Connection): RuleResult {
  const { failure, snapshot } = call
  const { dialed, staleRuleOn } = failure
  const found = followRoute(call)
  const service = staleRuleOn && !found ? snapshot.serviceAt(dialed.address, dialed.port) : undefined
  // The objects say that it should work, and the rule that the call followed no longer follows them.
  return service ? causedByComponent(snapshot, 'kube-proxy', service, staleRuleOn) : found
}

/** Checks each step of the connection: the Service's rule, its endpoints, the policies, the route, then the listener. */
function followRoute(call: Connection): RuleResult {
  const { failure, snapshot, context } = call
  const { dialed, destination, balancerRefusal } = failure
  const obstacle = failure.obstacle.type
  const service = snapshot.serviceAt(dialed.address, dialed.port)
  if (obstacle === 'no-endpoints' || balancerRefusal === 'targets') return service && noEndpoints(call, service)
  if (balancerRefusal === 'port') return service && noRule(call, service)
  if (obstacle === 'no-local-endpoints' || obstacle === 'source-range')
    return service && refusedByService(call, service)
  const isClusterIp = service?.spec?.clusterIPs?.includes(dialed.address)
  if (service && isClusterIp && destination.address === dialed.address) return noRule(call, service)
  const target = podNamed(snapshot, failure.target)
  if (failure.target && (!target || target.metadata.deletionTimestamp)) return undefined
  if (failure.isForwarded) return target && refusedForward(call, target)
  const unmapped = target && unmappedPort(call, target)
  if (unmapped) return unmapped
  switch (obstacle) {
    case 'policy':
      return (service && target && explainListener(call, target, service)) ?? explainPolicy(call, target, service)
    case 'no-listener':
      if (!target) return noServer(call, service)
      return service ? explainListener(call, target, service) : refusedByPod(call, target)
    case 'no-host':
    case 'no-rule':
      return noServer(call, service)
    default:
      return causedBy(context, [snapshot.get('Node', target?.spec?.nodeName ?? '')], '') ?? blocked(call, target)
  }
}

/** A proxy dials pods directly, at the port that their Service gives it. */
function refusedByPod(call: Connection, target: Stored<'Pod'>): RuleResult {
  const { failure, snapshot } = call
  const { service: key, port: servicePort } = failure.backend ?? {}
  if (!key) return explainListener(call, target, undefined)
  const { namespace, name } = splitKey(key)
  const service = snapshot.get('Service', name, namespace)
  const port = service?.spec?.ports?.find((each) => each.port === servicePort || each.name === servicePort)?.port
  if (port === undefined) return undefined
  return explainListener({ ...call, failure: { ...failure, dialed: { ...failure.dialed, port } } }, target, service)
}

function noEndpoints({ context, who }: Connection, service: Service): RuleResult {
  if (hasSelector(service)) return causedBy(context, [service], '')
  return {
    origin: service,
    code: 'no-endpoints',
    reason: 'No endpoints',
    failsAnyCaller: true,
    cause: prose`${titleOf(service)} has no selector and no ready endpoint, so connections from ${who} are refused.`,
    suspects: [fieldOf(service, 'spec.selector')],
    evidence: [],
    next: kubectl('edit', service, 'Add a selector to the Service, or create an EndpointSlice for it'),
  }
}

function refusedByService({ failure, pod, who }: Connection, service: Service): RuleResult {
  const isLocal = failure.obstacle.type === 'no-local-endpoints'
  const isInternal = service.spec?.clusterIPs?.includes(failure.dialed.address)
  const policy = isInternal ? 'spec.internalTrafficPolicy' : 'spec.externalTrafficPolicy'
  const suspect = fieldOf(service, isLocal ? policy : 'spec.loadBalancerSourceRanges')
  if (isLocal ? suspect.value !== 'Local' : !suspect.value) return undefined
  return {
    origin: service,
    code: isLocal ? 'no-endpoints' : 'dropped',
    reason: isLocal ? 'No local endpoints' : 'Source not allowed',
    warning: !isLocal,
    cause: isLocal
      ? prose`${titleOf(service)} has no endpoint on the node that the connection from ${who} reaches. Its traffic policy is ${code('Local')}, so it does not use endpoints on other nodes.`
      : prose`${titleOf(service)} accepts only the addresses in its ${code('loadBalancerSourceRanges')}, and ${who} has the address ${code(pod.status?.podIP)}.`,
    suspects: [suspect],
    evidence: evidence('Node of the caller', pod.spec?.nodeName),
    next: kubectl(
      'edit',
      service,
      isLocal ? "Set the Service's traffic policy to `Cluster`" : "Add a range that includes the caller's address",
    ),
  }
}

export function missingPortText(service: Service, port: number, protocol: string, who: Prose): Prose {
  const has = (service.spec?.ports ?? []).map((each) => `${each.port}/${each.protocol ?? 'TCP'}`).join(', ')
  return prose`${capitalized(who)} calls port ${code(`${port}/${protocol}`)} of ${titleOf(service)}, but the Service has only ${code(has)}.`
}

/** Explains a cluster IP that no rule of kube-proxy translated. */
function noRule(call: Connection, service: Service): RuleResult {
  const { failure, pod, who, snapshot } = call
  const { port } = failure.dialed
  const protocol = failure.protocol.toUpperCase()
  const ports = service.spec?.ports ?? []
  const gap = servicePortGap(service, port, protocol)
  if (!gap && call.caller.type === 'machine' && !call.caller.node)
    return {
      origin: service,
      code: 'wrong-address',
      reason: 'Cluster IP from outside',
      cause: prose`The cluster IP of ${titleOf(service)} works only inside the cluster.`,
      evidence: [],
      next: kubectl(
        'describe',
        service,
        'To reach the Service from outside, use a node port, a load balancer or a port forward',
      ),
    }
  if (!gap) return causedByComponent(snapshot, 'kube-proxy', service, pod.spec?.nodeName)
  if (port === 0)
    return explainEmptyValue(
      call,
      'No such port',
      prose`${capitalized(who)} calls ${titleOf(service)} on port ${code(0)}, which suggests that its port setting is empty.`,
    )
  const isProtocol = gap.field === 'protocol'
  const listener = isProtocol ? undefined : listenerPortOf(service, ports[gap.index]?.port, snapshot)
  const own = listener ?? fieldOf(service, ['spec', 'ports', gap.index, gap.field])
  const setting = isProtocol ? undefined : callerSetting(call, `:${port}`, port)
  const suspects = present(setting, own)
  return {
    origin: service,
    code: 'wrong-port',
    reason: 'No such port',
    cause: missingPortText(service, port, protocol, who),
    suspects,
    path: [service],
    evidence: evidence('Ports of the Service', ports.map((each) => `${each.port} → ${each.targetPort}`).join(', ')),
    next: editStep(suspects[0], service, snapshot, 'Use the same port in the caller and in the Service'),
  }
}

/** Explains a destination that is not a pod. */
function noServer(call: Connection, service: Service | undefined): RuleResult {
  const { failure, pod, who, snapshot } = call
  const { address, port } = failure.destination
  // The lab has no internet, and the container's log already says so.
  if (isInternetAddress(address)) return undefined
  const isPods = snapshot.list('Pod').some(({ status }) => status?.podIP === address)
  if (service && hasSelector(service)) return isPods ? undefined : strayEndpoint(call, service)
  if (service?.metadata.name === 'kubernetes') return causedByComponent(snapshot, 'api-server', service)
  if (service)
    return {
      origin: service,
      code: 'refused',
      reason: 'Dead endpoint',
      failsAnyCaller: true,
      cause: prose`${titleOf(service)} sends connections from ${who} to ${code(`${address}:${port}`)}, but nothing answers there.`,
      evidence: [],
      next: listStep(
        'endpointslices',
        service.metadata.namespace,
        "Correct the address or port in the Service's EndpointSlice",
      ),
    }
  const isFree = failure.obstacle.type !== 'no-listener'
  if (isFree && isPods) return undefined
  const setting = callerSetting(call, `${address}:${port}`, address)
  const isAlias = pod.spec?.hostAliases?.some(({ ip }) => ip === address)
  const mayHaveKept = isFree && !setting && !isAlias && !failure.hostsEntry && !isCommand(call.caller)
  const isNode = snapshot.list('Node').some(({ status }) => status?.addresses?.some((each) => each.address === address))
  const unused = isNode && port >= firstNodePort ? prose` No Service has node port ${code(port)}.` : ''
  const stale =
    mayHaveKept && port !== 53 ? ' The program may have looked up this address when it started. If so, restart it.' : ''
  return {
    code: isFree ? 'wrong-address' : 'refused',
    reason: isFree ? 'No such address' : 'Connection refused',
    cause: isFree
      ? prose`${capitalized(who)} calls ${code(`${address}:${port}`)}, but no pod, Service or node has that address.${stale}`
      : prose`${capitalized(who)} calls ${code(`${address}:${port}`)}, but nothing listens there.${unused}`,
    suspects: setting && [setting],
    evidence: [],
    next: setting
      ? editStep(setting, pod, snapshot, 'Correct the address, or use the name of a Service')
      : listStep(
          'services,pods',
          pod.metadata.namespace,
          'Compare the address with the addresses of the Services and pods',
          { '-o': 'wide' },
        ),
  }
}

/** A deleted pod's address stays in the rules for a moment, so only a lasting failure counts. */
function strayEndpoint({ failure, pod, who, snapshot, since, lastAt }: Connection, service: Service): RuleResult {
  const { address, port } = failure.destination
  if (lastAt - since < strayMs) return undefined
  const selector = { '-l': `kubernetes.io/service-name=${service.metadata.name}` }
  return (
    causedByComponent(snapshot, 'kube-proxy', service, failure.staleRuleOn ?? pod.spec?.nodeName) ?? {
      origin: service,
      code: 'refused',
      reason: 'Dead endpoint',
      cause: prose`${titleOf(service)} sends connections from ${who} to ${code(`${address}:${port}`)}, but none of its pods has that address.`,
      checked: ['no pod has that address'],
      evidence: [],
      next: listStep(
        'endpointslices',
        service.metadata.namespace,
        'Look for an EndpointSlice that lists the address',
        selector,
      ),
    }
  )
}

/** Explains packets that are dropped between two nodes. */
function blocked({ failure, pod, who, caller }: Connection, target: Stored<'Pod'> | undefined): RuleResult {
  const { address, port } = failure.destination
  if (isInternetAddress(address) || (caller.type === 'machine' && !caller.node)) return undefined
  const node = pod.spec?.nodeName ?? ''
  const to = target ? prose`node ${code(target.spec?.nodeName)}` : code(address)
  const onNode = (purpose: string, line: string, ...words: string[]): NextStep => ({
    purpose,
    command: buildCommand(line, words, {}, { node }),
  })
  const ping = (repair: string): NextStep => onNode(`${repair}. Then test the connection`, 'ping -c 1 -W 2', address)
  const stoppedBy = (obstacle: Prose): Pick<Diagnosis, 'cause' | 'evidence' | 'failsAnyCaller'> => ({
    cause: prose`${obstacle}, so ${who} cannot connect.`,
    evidence: evidence('Destination', `${address}:${port}`),
    failsAnyCaller: true,
  })
  switch (failure.obstacle.type) {
    case 'partition':
      return {
        ...stoppedBy(prose`A network partition separates node ${code(node)} from ${to}`),
        code: 'partition',
        reason: 'Partition',
        next: ping('Heal the partition'),
      }
    case 'down':
      return {
        ...stoppedBy(prose`${target ? capitalized(to) : prose`The machine at ${to}`} is powered off`),
        code: 'powered-off',
        reason: 'Node down',
        next: ping('Power the machine on'),
      }
    case 'no-route':
      return {
        ...stoppedBy(prose`A route between node ${code(node)} and ${to} is missing in at least one direction`),
        code: 'no-route',
        reason: 'No route',
        next: onNode("List the node's routes", 'ip route'),
      }
    default:
      return {
        ...stoppedBy(prose`A firewall rule between node ${code(node)} and ${to} blocks the packets`),
        code: 'dropped',
        reason: 'Filtered',
        failsAnyCaller: false,
        next: onNode("List the node's firewall rules", 'iptables -S'),
      }
  }
}
