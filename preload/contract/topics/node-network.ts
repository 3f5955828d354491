import type { Obstacle, PolicyDrop } from '../../../main/kernel/network/obstacle.ts'
import type { DnsAttempt } from '../../../main/kernel/network/lookup.ts'
import type { Party } from '../../../main/kernel/network/hop.ts'

export type { DnsAttempt, Obstacle }

export type NodeComponent = 'kubelet' | 'runtime' | 'kube-proxy'

/** The origin of a connection or a lookup. */
export type NetworkClient = Party

/** What the NetworkPolicies of one end made of a connection. `policies` has the one that allowed it, if one did. */
export type PolicyVerdict = Omit<PolicyDrop, 'type'> & { readonly allowed: boolean }

export interface ServiceConnection {
  readonly client: NetworkClient
  readonly protocol: string
  /** The address and port that the client dialed. */
  readonly dialed: string
  /** The rule that matched, with the endpoints that it could choose from, and the proxy mode that wrote it. */
  readonly rule?: ServiceRule
  readonly mode?: string
  /** Where it was sent, after DNAT. Absent if the rule stopped it, or if it needed a rule and found none. */
  readonly destination?: RuleEndpoint
  /** The source address after masquerading. */
  readonly source: string
  /** Those that allowed it. A drop is its `obstacle`. */
  readonly policies: readonly PolicyVerdict[]
  readonly obstacle?: Obstacle
  /** A lesson hides why it failed. */
  readonly withheld?: boolean
  /** No client had reached that pod before. Probes do not count. */
  readonly isFirst: boolean
  /** It carried a DNS query. */
  readonly isQuery: boolean
}

export interface RuleEndpoint {
  /** Address and port. */
  readonly text: string
  /** What has that address; absent if nothing does. */
  readonly owner?: NetworkClient
}

export interface ServiceRule {
  /** `namespace/service:port`. */
  readonly name: string
  readonly protocol: string
  readonly clusterIp: string
  readonly port: number
  /** 0 = none. */
  readonly nodePort: number
  readonly endpointCount: number
  /** The first of the endpoints. */
  readonly endpoints: readonly RuleEndpoint[]
  /** `random`, `affinity`, or the IPVS scheduler. */
  readonly choice: string
  /** It has endpoints, but may use only those on this node. */
  readonly localOnly: boolean
  /** A connection from outside the cluster may use only the endpoints on this node. */
  readonly externalLocal?: true
}

/** One sync of a Service's rules on one node. */
export interface RuleChange {
  /** `namespace/name`. */
  readonly service: string
  /** This and `endpointsBefore` count from the first sync of the same command. */
  readonly type: 'added' | 'updated' | 'removed'
  readonly mode: string
  /** The rules afterwards, one for each of its first ports. */
  readonly rules: readonly ServiceRule[]
  readonly endpointsBefore: number
  readonly endpoints: number
  readonly added: readonly RuleEndpoint[]
  readonly removed: readonly RuleEndpoint[]
  /** The cluster has too many nodes for all of them to record it. */
  readonly isSampled: boolean
}

/** The Service rules in a node's kernel, which are there with or without kube-proxy. */
export interface NodeRulesView {
  readonly mode: string
  readonly total: number
  readonly rules: readonly ServiceRule[]
}

export interface DnsLookup {
  readonly client: NetworkClient
  /** The name as the program gave it. */
  readonly name: string
  /** The names to try, in order. */
  readonly candidates: readonly string[]
  readonly attempts: readonly DnsAttempt[]
  /** The name may exist on the internet. */
  readonly isPublic: boolean
  /** The CoreDNS that answered, or else any, with a few of its Services. */
  readonly server?: DnsServer
}

export interface DnsServiceRecord {
  readonly namespace: string
  readonly name: string
  /** A cluster IP, an external name, or `None`. */
  readonly data: string
}

export interface DnsServerView {
  /** The plugins that can answer, in execution order. */
  readonly plugins: readonly string[]
  /** The kubernetes plugin's zone. */
  readonly domain?: string
  /** The cache plugin is told to keep no reply for that zone. */
  readonly isDomainUncached?: true
  readonly synced: boolean
  readonly serviceCount: number
  readonly services: readonly DnsServiceRecord[]
}

export interface DnsServer extends DnsServerView {
  readonly pod: string
  readonly running: boolean
}

export interface DnsView {
  /** The running CoreDNS pods or, if there is none, the last one that ran. */
  readonly servers: readonly DnsServer[]
}

/** What the lab has at an endpoint's address. */
export interface EndpointHost {
  /** `absent`: nothing in the lab has the address. `no-route`: other nodes have no route to it. */
  readonly state: 'up' | 'down' | 'no-route' | 'absent'
  /** The ports of the Service's EndpointSlices on which it accepts connections, such as `tcp/80`. */
  readonly accepts: readonly string[]
  /** Its first listening sockets. `*` is every address. */
  readonly sockets: readonly { readonly protocol: string; readonly address: string; readonly port: number }[]
}

/** What a Service's objects do not say about its traffic. */
export interface ServiceNetwork {
  /** The address from which this computer connects to the lab. */
  readonly outsideAddress: string
  /** The nodes that are off, or whose rules for the Service are missing or out of date. */
  readonly nodeFaults: Readonly<Record<string, 'down' | 'missing' | 'outdated'>>
  /** The first endpoints. Equal ones share an entry. */
  readonly hosts: readonly (EndpointHost & { readonly addresses: readonly string[] })[]
}

/** State that belongs to no single process. Each is sent again on changes, at most 4 times a second. */
export interface NodeStreams {
  'observe.nodeRules': { readonly argument: { readonly machine: string }; readonly event: NodeRulesView }
  /** Null if the Service does not exist. */
  'observe.service': {
    readonly argument: { readonly namespace: string; readonly name: string }
    readonly event: ServiceNetwork | null
  }
  'observe.dns': { readonly argument: null; readonly event: DnsView }
}
