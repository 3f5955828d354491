import type { EndpointSlice, Service } from '../../api/generated/types.ts'
import { isAliasOfAddress } from '../../api/kinds/discovery/service-endpoints.ts'
import { parseIp } from '../../api/machinery/ip.ts'
import { addressOfReverseName } from '../../api/machinery/reverse-name.ts'
import type { DnsQuestion, DnsRecord, DnsReply } from '../../node/network/dns/message.ts'

/** Indexed lookups of the objects that cluster DNS records are derived from. */
export interface ClusterRecords {
  namespaceExists(namespace: string): boolean
  service(namespace: string, name: string): Service | undefined
  slicesOf(namespace: string, service: string): readonly EndpointSlice[]
  serviceByAddress(address: string): Service | undefined
  slicesByAddress(address: string): readonly EndpointSlice[]
  /** The time of the last change, in seconds since the epoch. */
  readonly changedAtSeconds: number
}

const specVersion = '1.1.0'
const serviceNameLabel = 'kubernetes.io/service-name'

/** A lookup result: an address with a port, or a CNAME target. */
interface Found {
  readonly host: string
  /** -1 if there is no port, and therefore no SRV record. */
  readonly port: number
  /** The target name for SRV records. */
  readonly name: string
}

/**
 * Answers a query for the cluster zone or a reverse name, and returns undefined for other names. Follows CoreDNS's
 * kubernetes plugin with `pods insecure`. Whether a name exists does not depend on the query type.
 */
export function answerFromCluster(
  question: DnsQuestion,
  zone: string,
  ttl: number,
  records: ClusterRecords,
): DnsReply | undefined {
  const name = question.name.toLowerCase().replace(/\.$/, '')
  if (name.endsWith('.in-addr.arpa') || name.endsWith('.ip6.arpa'))
    return answerReverse(name, question.type, zone, ttl, records)
  if (name !== zone && !name.endsWith(`.${zone}`)) return undefined
  const authority = [soa(zone, ttl, records)]
  if (question.type === 'SOA' && name === zone) return { status: 'NOERROR', answers: authority }
  if (question.type === 'TXT' && name === `dns-version.${zone}`)
    return { status: 'NOERROR', answers: [{ name, type: 'TXT', ttl: 28_800, data: JSON.stringify(specVersion) }] }
  const found = lookupName(name === zone ? [] : name.slice(0, -zone.length - 1).split('.'), zone, records)
  if (!found) return { status: 'NXDOMAIN', answers: [], authority }
  const reply = recordsOf(question.type, name, ttl, found)
  return reply.answers.length > 0 ? reply : { status: 'NOERROR', answers: [], authority }
}

function soa(zone: string, ttl: number, { changedAtSeconds }: ClusterRecords): DnsRecord {
  return {
    name: zone,
    type: 'SOA',
    ttl,
    data: `ns.dns.${zone}. hostmaster.${zone}. ${changedAtSeconds} 7200 1800 86400 ${ttl}`,
  }
}

/** Resolves the labels before the zone. Undefined means NXDOMAIN, and an empty list means a name without records. */
function lookupName(labels: readonly string[], zone: string, records: ClusterRecords): Found[] | undefined {
  const [kind, namespace, target, ...more] = [...labels].reverse()
  if (kind === undefined) return []
  if ((kind !== 'svc' && kind !== 'pod') || more.length > 2) return undefined
  if (namespace === undefined) return []
  if (!records.namespaceExists(namespace)) return undefined
  if (target === undefined) return []
  return kind === 'pod' ? lookupPod(target, zone, namespace) : lookupService(namespace, target, more, zone, records)
}

function lookupPod(label: string, zone: string, namespace: string): Found[] | undefined {
  const isIpv4 = label.split('-').length === 4 && !label.includes('--')
  const host = label.replaceAll('-', isIpv4 ? '.' : ':')
  return parseIp(host) && [{ host, port: -1, name: `${label}.${namespace}.pod.${zone}` }]
}

/** `more` holds the labels before the Service name, nearest first: an endpoint's hostname, or a protocol and port. */
function lookupService(
  namespace: string,
  name: string,
  more: readonly string[],
  zone: string,
  records: ClusterRecords,
): Found[] | undefined {
  const service = records.service(namespace, name)
  if (!service || isAliasOfAddress(service)) return undefined
  const base = `${name}.${namespace}.svc.${zone}`
  const { spec = {} } = service
  if (spec.type === 'ExternalName')
    return more.length === 0 && spec.externalName ? [{ host: spec.externalName, port: -1, name: base }] : undefined
  const endpoint = more.length === 1 ? more[0] : undefined
  const [protocol, port] = more.length === 2 ? more.map((label) => label.replace(/^_/, '')) : []
  const isAsked = (each: { readonly name?: string; readonly protocol?: string }): boolean =>
    port === undefined ||
    ((each.name ?? '').toLowerCase() === port && (each.protocol ?? 'TCP').toLowerCase() === protocol)
  const found: Found[] = []
  if (spec.clusterIP === 'None' || endpoint !== undefined) {
    for (const slice of records.slicesOf(namespace, name)) {
      // Endpoints without ports still get address records.
      const ports = (slice.ports ?? []).length > 0 ? slice.ports! : [{ port: -1 }]
      for (const { addresses, conditions, hostname } of slice.endpoints ?? []) {
        if (conditions?.ready === false) continue
        for (const host of addresses) {
          const label = hostname || host.replaceAll(/[.:]/g, '-')
          if (endpoint !== undefined && endpoint !== label) continue
          for (const each of ports)
            if (isAsked(each)) found.push({ host, port: each.port ?? -1, name: `${label}.${base}` })
        }
      }
    }
  } else
    for (const each of spec.ports ?? [])
      if (isAsked(each))
        for (const host of spec.clusterIPs ?? [spec.clusterIP ?? '']) found.push({ host, port: each.port, name: base })
  return found.length > 0 ? found : undefined
}

function recordsOf(type: string, name: string, ttl: number, found: readonly Found[]): DnsReply {
  const addresses = found.filter(({ host }) => parseIp(host) !== undefined)
  if (type === 'SRV') {
    const named = addresses.filter(({ port }) => port !== -1)
    const weight = Math.max(1, Math.floor(100 / Math.max(1, addresses.length)))
    const targets = unique(named.map((each) => ({ name, type, ttl, data: `0 ${weight} ${each.port} ${each.name}` })))
    return {
      status: 'NOERROR',
      answers: targets,
      additional: unique(named.map((each) => addressRecord(each.name, ttl, each.host))),
    }
  }
  const aliases = found
    .filter(({ host }) => parseIp(host) === undefined)
    .map(({ host }) => ({ name, type: 'CNAME', ttl, data: host }))
  const wanted = addresses.map(({ host }) => addressRecord(name, ttl, host)).filter((record) => record.type === type)
  return { status: 'NOERROR', answers: [...(['A', 'AAAA', 'CNAME'].includes(type) ? aliases : []), ...unique(wanted)] }
}

function addressRecord(name: string, ttl: number, host: string): DnsRecord {
  return { name, type: host.includes(':') ? 'AAAA' : 'A', ttl, data: host }
}

function unique(records: readonly DnsRecord[]): DnsRecord[] {
  return [...new Map(records.map((record) => [`${record.name} ${record.data}`, record])).values()]
}

/** PTR records for Services, and for endpoints that have a hostname. */
function answerReverse(
  name: string,
  type: string,
  zone: string,
  ttl: number,
  records: ClusterRecords,
): DnsReply | undefined {
  const address = addressOfReverseName(name)
  if (address === undefined) return undefined
  const service = records.serviceByAddress(address)
  const targets = service ? [`${service.metadata.name}.${service.metadata.namespace}.svc.${zone}`] : []
  for (const { metadata, endpoints } of service ? [] : records.slicesByAddress(address)) {
    for (const { addresses, hostname } of endpoints ?? []) {
      if (hostname && addresses.includes(address))
        targets.push(`${hostname}.${metadata.labels?.[serviceNameLabel]}.${metadata.namespace}.svc.${zone}`)
    }
  }
  // Unknown addresses fall through to the next plugin.
  if (targets.length === 0) return undefined
  return { status: 'NOERROR', answers: type === 'PTR' ? targets.map((data) => ({ name, type, ttl, data })) : [] }
}
