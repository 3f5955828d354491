/** The egress rules that let pods resolve names. */
import type { Pod } from '../../api/generated/types.ts'
import { isLoopback } from '../../api/machinery/ip.ts'
import { isPodTerminal } from '../../api/machinery/pod.ts'
import { joined, prose, type Prose } from '../../text/marked-text.ts'
import { code } from '../diagnosis/diagnosis.ts'
import type { Snapshot, Stored } from '../diagnosis/snapshot.ts'
import { clusterDns, dnsPort, dnsPortsOf, resolversOf } from './dns.ts'
import { addressBlock, linkLocalRange, podPeer } from './policies-cluster.ts'
import { numbered, unique, type Ports, type Rule } from './policies-rule.ts'

export interface DnsRules {
  readonly rules: readonly Rule[]
  readonly note: Prose | undefined
}

const openShiftPort = 5353

const onBoth = (port: number): Ports => ['UDP', 'TCP'].map((protocol) => ({ port, protocol }))

/** A policy sees a query after the Service has translated it. `from` is the policy's namespace. */
export function dnsServiceRule(service: Stored<'Service'>, from: string, snapshot: Snapshot): Rule | undefined {
  const { namespace = '' } = service.metadata
  const matchLabels = service.spec?.selector ?? {}
  const given = dnsPortsOf(service).map(({ targetPort, protocol = 'TCP' }) => ({
    port: targetPort ?? dnsPort,
    protocol,
  }))
  if (given.length === 0 || Object.keys(matchLabels).length === 0) return undefined
  const ports = numbered(given, snapshot.podsOf(service))
  return { peers: [podPeer(namespace, { matchLabels }, from)], ports: ports.length > 0 ? ports : given }
}

/** For the pods that use the cluster's DNS. */
export function clusterDnsRules(snapshot: Snapshot): DnsRules {
  const services = clusterDns(snapshot)
  if (services.length === 0)
    return {
      rules: [{ peers: [], ports: [...onBoth(dnsPort), ...onBoth(openShiftPort)] }],
      note: `No DNS Service was found, so port ${dnsPort}, and OpenShift’s ${openShiftPort}, are open to every address.`,
    }
  const rules = services.flatMap((service) => dnsServiceRule(service, '', snapshot) ?? [])
  const pods = services.flatMap((service) => snapshot.podsOf(service)).filter((pod) => !isPodTerminal(pod))
  const isCached = snapshot.list('DaemonSet').some(({ metadata }) => /node-?local-?dns/.test(metadata.name))
  const onHost = pods.filter(({ spec }) => spec?.hostNetwork)
  if (isCached || pods.length === 0 || onHost.length > 0) {
    const ports = unique([
      ...onBoth(dnsPort),
      ...(onHost.length > 0 ? rules.flatMap((rule) => numbered(rule.ports, onHost)) : []),
    ])
    return {
      rules: [...rules, { peers: [], ports }],
      note: 'The nodes or the cloud seem to answer DNS, so its port is open to every address.',
    }
  }
  // A cache on the nodes can also answer at the Service's own address, which is then not translated.
  const addresses = services.flatMap(({ spec }) => spec?.clusterIPs ?? spec?.clusterIP ?? []).map(addressBlock)
  const names = services.map(({ metadata }) => code(metadata.name))
  return {
    rules: [...rules, { peers: [...addresses, { ipBlock: { cidr: linkLocalRange } }], ports: onBoth(dnsPort) }],
    note: prose`DNS may go to Service ${joined(names, ', ')} and to link-local resolvers, such as GKE’s Cloud DNS. If a pod’s ${code('/etc/resolv.conf')} names another, add it.`,
  }
}

/** For what the `dnsPolicy` and `dnsConfig` of a workload's pods add. `name` is the workload's. */
export function ownDnsRules(name: string, pods: readonly Pod[]): DnsRules {
  const resolvers = pods.filter(({ spec }) => !spec?.hostNetwork).map(resolversOf)
  const nameservers = unique(resolvers.flatMap((each) => each.nameservers))
  const usesNode = resolvers.some((each) => each.usesNode)
  const ports = onBoth(dnsPort)
  if (!usesNode && !nameservers.some(isLoopback))
    return { rules: nameservers.length > 0 ? [{ peers: nameservers.map(addressBlock), ports }] : [], note: undefined }
  const why = usesNode ? 'uses its node’s resolvers, which are' : 'runs its own resolver, whose upstreams are'
  return {
    rules: [{ peers: [], ports }],
    note: prose`${code(name)} ${why} not known, so it may reach port ${dnsPort} anywhere.`,
  }
}
