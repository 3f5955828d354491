import type { FailingCall, NameFailure } from '../../../../preload/contract/evidence.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { isAliasOfAddress } from '../../../api/kinds/discovery/service-endpoints.ts'
import { nameKind } from '../../../api/machinery/internet.ts'
import { nearestName } from '../../../api/machinery/nearest-name.ts'
import { workloadKey } from '../../../api/machinery/workloads.ts'
import { prose } from '../../../text/marked-text.ts'
import { causedByComponent } from '../component-cause.ts'
import { causedBy, code, condition, evidence, kubectl, listStep, type RuleResult } from '../diagnosis.ts'
import { lookUpName, unknownName } from '../judges/name.ts'
import { objectsOn } from '../judges/path.ts'
import { didYouMean } from '../rules/advice.ts'
import type { Stored } from '../snapshot.ts'
import { fieldOf, podField } from '../suspects.ts'
import { explainEmptyValue } from './empty-value.ts'
import { callerSetting, isCommand, type PodCall } from './call.ts'
import { present } from '../present.ts'
import { editStep, titleOf } from '../wording.ts'
import { resolverSetting } from '../judges/failing-setting.ts'

type Lookup = PodCall<NameFailure>
type Service = Stored<'Service'>

/** CoreDNS caches a negative answer for this long. */
const cacheMs = 30_000

export function explainName(call: Lookup): RuleResult {
  const { failure, pod, snapshot } = call
  if (failure.name === '')
    return explainEmptyValue(call, 'Name not found', prose`${capitalized(call.who)} looks up an empty name.`)
  if (failure.status === 'TIMEOUT') return unanswered(call)
  const own = pod.metadata.namespace ?? ''
  const [, port, host = failure.name] = /^_([^.]+)\._(?:tcp|udp|sctp)\.(.+)$/i.exec(failure.name) ?? []
  const { service, member, domain } = lookUpName(host, own, snapshot)
  if (service && port && !service.spec?.ports?.some(({ name }) => name === port))
    return unnamedPort(call, service, port)
  if (service && member) return unresolvedMember(call, service, member)
  if (service) return unresolvedService(call, service, domain ?? '')
  if (failure.error) return notForwarded(call, failure.error)
  const unknown = unknownName(host, own, snapshot)
  // A name need not be a Service's if the pod or the Corefile resolves it in another way.
  if (unknown && resolverSetting(failure.name, pod, snapshot))
    return {
      code: 'unknown-host',
      reason: 'Name not found',
      cause: prose`${capitalized(call.who)} looks up ${code(failure.name)} with custom DNS settings, but ${unknown.text}`,
      checked: ['a DNS server answers'],
      path: objectsOn(call, snapshot),
      evidence: evidence('DNS answer', failure.status),
      next: kubectl('get', pod, "Compare the name with the pod's DNS settings", { '-o': 'yaml' }),
    }
  // The lab has no internet, and the container's log already says so.
  if (!unknown) return undefined
  const setting = callerSetting(call, failure.name)
  return {
    code: 'unknown-host',
    reason: 'Name not found',
    cause: prose`${capitalized(call.who)} looks up ${code(failure.name)}, but ${unknown.text}`,
    suspects: setting && [setting],
    evidence: evidence('DNS answer', failure.status),
    next:
      setting && unknown.hasHint
        ? editStep(setting, pod, snapshot, 'Correct the host name')
        : listStep('services', '', 'Compare the name with the Services that exist', { '-A': true }),
  }
}

/** Explains a lookup without a reply. A query that did not reach one is a failing connection as well, which says more. */
function unanswered(call: Lookup): RuleResult {
  const { failure, pod, snapshot, context, who, lastAt } = call
  const isQuery = (each: FailingCall): boolean =>
    each.failure.type === 'connection' && each.failure.dialed.port === 53 && each.lastAt >= lastAt - cacheMs
  if (snapshot.sources.evidence()?.calls.some((each) => isQuery(each) && isFrom(each, pod))) return undefined
  const dns = snapshot.get('Service', 'kube-dns', 'kube-system')
  return (
    causedByComponent(snapshot, 'dns', dns ?? pod) ??
    causedBy(context, [dns], '') ?? {
      code: 'no-answer',
      reason: 'Lookup timed out',
      cause: prose`No DNS server answers when ${who} looks up ${code(failure.name)}.`,
      checked: ['the queries reach a DNS server', 'CoreDNS has no known problem'],
      path: objectsOn(call, snapshot),
      evidence: evidence('spec.dnsPolicy', pod.spec?.dnsPolicy),
      next: { purpose: "Read CoreDNS's log", command: 'kubectl logs -n kube-system -l k8s-app=kube-dns' },
    }
  )
}

/** Explains a lookup that CoreDNS forwarded to a server that did not answer. */
function notForwarded({ failure, snapshot, who, workedAt }: Lookup, error: string): RuleResult {
  const upstream = /->\[?([\d.a-f:]+?)\]?:\d+: /.exec(error)?.[1]
  const corefile = snapshot.get('ConfigMap', 'coredns', 'kube-system')
  const line = corefile?.data?.Corefile?.split('\n').find((each) => upstream && each.split(/[\s:]/).includes(upstream))
  // The Corefile has been corrected, or takes its servers from a file.
  if (!corefile || !line) return undefined
  return {
    origin: corefile,
    code: 'no-answer',
    reason: 'Lookup failed',
    // The lab has no internet, so it may never have had an address.
    warning: workedAt === undefined && nameKind(failure.name) === 'public',
    cause: prose`When ${who} looks up ${code(failure.name)}, CoreDNS forwards the query to ${code(upstream)}, which does not answer.`,
    suspects: [fieldOf(corefile, 'data.Corefile', line.trim())],
    path: [corefile],
    evidence: [...evidence('DNS answer', failure.status), ...evidence("CoreDNS's log", error)],
    next: kubectl('edit', corefile, 'In the Corefile, forward queries to a DNS server that answers'),
  }
}

const isFrom = ({ caller }: FailingCall, { metadata }: Stored<'Pod'>): boolean =>
  caller.type === 'pod' && caller.workload === workloadKey(metadata)

/** An SRV record is named after a port of the Service. */
function unnamedPort(call: Lookup, service: Service, port: string): RuleResult {
  const suspects = present(callerSetting(call, call.failure.name), fieldOf(service, 'spec.ports[0].name'))
  return {
    code: 'unknown-host',
    reason: 'Name not found',
    cause: prose`${capitalized(call.who)} looks up ${code(call.failure.name)}, but ${titleOf(service)} has no port named ${code(port)}.`,
    suspects,
    path: [service],
    evidence: evidence('DNS answer', call.failure.status),
    next: editStep(suspects[0], service, call.snapshot, 'Use the same port name in the lookup and in the Service'),
  }
}

/** Peers that become ready only once they find each other need their names before that. */
function unpublishedPeers(call: Lookup, service: Service, peers: readonly Stored<'Pod'>[]): RuleResult {
  const { failure, pod, snapshot, context, who } = call
  const inherited = causedBy(context, peers, '')
  const waits = (each: Stored<'Pod'>): boolean => !!each.status?.podIP && !condition(each, 'Ready', 'True')
  const isPeer = snapshot.podsOf(service).includes(pod) && waits(pod) && peers.length > 0 && peers.every(waits)
  if (!isPeer || (inherited?.suspects?.length && !inherited.checked)) return inherited
  if (service.spec?.publishNotReadyAddresses) return undefined
  return {
    origin: service,
    code: 'unknown-host',
    reason: 'Name not found',
    cause: prose`${capitalized(who)} looks up its peer ${code(failure.name)} before that pod is ready, but ${titleOf(service)} has DNS records only for ready pods.`,
    suspects: [fieldOf(service, 'spec.publishNotReadyAddresses')],
    path: [service],
    evidence: evidence('DNS answer', failure.status),
    next: kubectl('patch', service, 'Make the Service also publish pods that are not ready', {
      '-p': '{"spec":{"publishNotReadyAddresses":true}}',
    }),
  }
}

/** Whether the pod's own `dnsConfig` sends the Service's full name to the cluster's DNS. */
function asksClusterDns({ failure, pod, snapshot }: Lookup, { metadata }: Service): boolean {
  const { nameservers: [server = ''] = [], searches = [] } = pod.spec?.dnsConfig ?? {}
  const names = [failure.name, ...searches.map((domain) => `${failure.name}.${domain}`)]
  const isFull = names.some(
    (name) => name.replace(/\.$/, '') === `${metadata.name}.${metadata.namespace}.svc.cluster.local`,
  )
  return failure.alias !== undefined || (isFull && snapshot.serviceAt(server)?.metadata.name === 'kube-dns')
}

/** Explains why the name of an existing Service has no address. */
function unresolvedService(call: Lookup, service: Service, domain: string): RuleResult {
  const { failure, pod, snapshot, context, who } = call
  const common = {
    code: 'unknown-host' as const,
    reason: 'Name not found',
    path: [service],
    evidence: evidence('DNS answer', failure.status),
  }
  const { dnsPolicy = 'ClusterFirst', hostNetwork } = pod.spec ?? {}
  if (
    dnsPolicy === 'Default' ||
    (dnsPolicy === 'None' && !asksClusterDns(call, service)) ||
    (hostNetwork && dnsPolicy === 'ClusterFirst')
  ) {
    const suspect = podField(pod, dnsPolicy === 'None' ? 'spec.dnsConfig' : 'spec.dnsPolicy', snapshot)
    return {
      ...common,
      cause: prose`${capitalized(who)} cannot resolve ${code(failure.name)}, because its ${code('dnsPolicy')} is ${code(dnsPolicy)}${hostNetwork ? prose` and it has ${code('hostNetwork')}` : ''}. Such a pod does not get the cluster's DNS settings.`,
      suspects: present(suspect, dnsPolicy === 'ClusterFirst' && podField(pod, 'spec.hostNetwork', snapshot)),
      next: editStep(
        suspect,
        pod,
        snapshot,
        prose`Set ${code('dnsPolicy')} to ${code(hostNetwork ? 'ClusterFirstWithHostNet' : 'ClusterFirst')}`,
      ),
    }
  }
  if (failure.foreignServer && isCommand(call.caller))
    return {
      ...common,
      cause: prose`${capitalized(who)} asks the DNS server ${code(failure.foreignServer)} for ${code(failure.name)}. That server is not the cluster's DNS, so it does not know any Services.`,
      next: listStep('services', 'kube-system', "Look up the address of the cluster's DNS"),
    }
  if (isAliasOfAddress(service))
    return {
      ...common,
      origin: service,
      cause: prose`${titleOf(service)} has no DNS record, because its ${code('externalName')} is the IP address ${code(service.spec?.externalName)}. That field must be a host name.`,
      suspects: [fieldOf(service, 'spec.externalName')],
      next: kubectl(
        'edit',
        service,
        'Set `externalName` to a host name. For an IP address, use a Service without a selector, and create an EndpointSlice for it',
      ),
    }
  if (service.spec?.type === 'ExternalName') {
    const alias = service.spec.externalName?.replace(/\.$/, '') ?? ''
    // The lab has no internet, and a container's log already says so.
    const isPublic = nameKind(alias) === 'public'
    if (alias !== failure.alias || (isPublic && !isCommand(call.caller))) return undefined
    if (isPublic)
      return {
        ...common,
        origin: service,
        cause: prose`${titleOf(service)} is an alias for ${code(alias)}. The internet's DNS is not simulated, so that name has no address.`,
        next: kubectl('describe', service, "Read the Service's `externalName`"),
      }
    return {
      ...common,
      origin: service,
      cause: prose`${titleOf(service)} is an alias for ${code(alias)}, which has no address.${alias.includes('.svc.') ? '' : ' An alias must be a full DNS name, because no search domain is added to it.'}`,
      suspects: [fieldOf(service, 'spec.externalName')],
      next: kubectl('edit', service, "Correct the Service's `externalName`"),
    }
  }
  const isReady = snapshot.podsOf(service).some((each) => condition(each, 'Ready', 'True'))
  const pods = snapshot.podsOf(service)
  if (service.spec?.clusterIP === 'None' && !isReady && pods.includes(pod)) return unpublishedPeers(call, service, pods)
  if (service.spec?.clusterIP === 'None' && (!isReady || call.lastAt - readySince(call, service) < cacheMs))
    return causedBy(context, [service], '')
  const inherited = causedByComponent(snapshot, 'dns', service)
  if (inherited || call.lastAt - Date.parse(service.metadata.creationTimestamp ?? '') < cacheMs) return inherited
  const setting = domain && domain !== 'cluster.local' ? callerSetting(call, failure.name) : undefined
  if (setting)
    return {
      ...common,
      cause: prose`${capitalized(who)} looks up ${code(failure.name)}, but the cluster's DNS does not serve the domain ${code(domain)}. The Service itself exists.`,
      suspects: [setting],
      next: editStep(setting, pod, snapshot, 'Correct the domain in the name, or leave the domain out'),
    }
  return {
    ...common,
    cause: prose`${titleOf(service)} exists, but DNS gives ${who} no address for ${code(failure.name)}.`,
    checked: [
      'the Service exists',
      prose`the pod's ${code('dnsPolicy')} is ${code(dnsPolicy)}`,
      'CoreDNS runs and answers',
    ],
    path: objectsOn(call, snapshot),
    next: {
      purpose: "Read CoreDNS's configuration, the Corefile",
      command: 'kubectl get configmap coredns -n kube-system -o yaml',
    },
  }
}

function readySince({ snapshot }: Lookup, service: Service): number {
  const times = snapshot.podsOf(service).flatMap((pod) => condition(pod, 'Ready', 'True')?.lastTransitionTime ?? [])
  return Math.min(...times.map(Date.parse))
}

/** Explains a failed lookup of a pod's name under a headless Service, such as `db-0.db`. */
function unresolvedMember(call: Lookup, service: Service, host: string): RuleResult {
  const { failure, snapshot, context, who } = call
  const { name, namespace } = service.metadata
  const pods = snapshot.list('Pod', namespace).filter(({ spec }) => spec?.hostname)
  const member = pods.find(({ spec }) => spec?.hostname === host)
  const common = {
    code: 'unknown-host' as const,
    reason: 'Name not found',
    path: [service],
    evidence: evidence('DNS answer', failure.status),
  }
  const looksUp = prose`${capitalized(who)} looks up ${code(failure.name)}, but`
  if (member && member.spec?.subdomain !== name) {
    const set = snapshot.get('StatefulSet', member.metadata.ownerReferences?.[0]?.name ?? '', namespace)
    const subdomain = member.spec?.subdomain ? prose`the subdomain ${code(member.spec.subdomain)}` : 'no subdomain'
    const [kind, field] = set ? ['StatefulSet', 'serviceName'] : ['pod', 'subdomain']
    const suspect = set ? fieldOf(set, 'spec.serviceName') : podField(member, 'spec.subdomain', snapshot)
    return {
      ...common,
      origin: set ?? member,
      cause: prose`${looksUp} pod ${code(host)} has ${subdomain}. It gets that DNS name only if its subdomain is ${code(name)}.`,
      suspects: present(suspect, callerSetting(call, failure.name)),
      next: kubectl('get', set ?? member, prose`Create the ${kind} again, with ${code(field)} set to ${code(name)}`, {
        '-o': 'yaml',
      }),
    }
  }
  if (member && snapshot.podsOf(service).includes(member)) return unpublishedPeers(call, service, [member])
  if (member) return causedBy(context, [service], '')
  const set = snapshot
    .list('StatefulSet', namespace)
    .find(({ metadata }) => host.replace(/-\d+$/, '') === metadata.name)
  if (set && Number(host.slice(set.metadata.name.length + 1)) < (set.spec?.replicas ?? 1))
    return causedBy(context, [set], '')
  const near = nearestName(
    host,
    pods.map(({ spec }) => spec?.hostname ?? ''),
  )
  const suspects = present(callerSetting(call, failure.name, host), set && fieldOf(set, 'spec.replicas'))
  return {
    ...common,
    cause: prose`${looksUp} no pod of ${titleOf(service)} has the host name ${code(host)}.${didYouMean(near)}`,
    suspects,
    next: listStep('pods', namespace, 'Compare the name with the pods that exist'),
  }
}
