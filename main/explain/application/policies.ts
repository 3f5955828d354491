/** Drafts the NetworkPolicies that allow an application's drawn calls, and no others. */
import type { LabelSelector, NetworkPolicy, Pod } from '../../api/generated/types.ts'
import { isHeadless } from '../../api/kinds/discovery/service-endpoints.ts'
import { parseIp } from '../../api/machinery/ip.ts'
import { isPodTerminal } from '../../api/machinery/pod.ts'
import { workloadKey } from '../../api/machinery/workloads.ts'
import { joined, prose, type Prose } from '../../text/marked-text.ts'
import { code } from '../diagnosis/diagnosis.ts'
import type { KindName, Snapshot, Stored } from '../diagnosis/snapshot.ts'
import { groupBy } from '../objects/group-by.ts'
import { referenceTo } from '../objects/object.ts'
import type { Application, CallPort, Card } from './application.ts'
import { resolversOf } from './dns.ts'
import { callsToAllow } from './policies-calls.ts'
import {
  addonSelector,
  addressBlock,
  apiClients,
  apiServerEndpoints,
  nodeAddresses,
  outsidePeer,
  podPeer,
  privateRanges,
  runsCilium,
  seenProxies,
  webhookServices,
} from './policies-cluster.ts'
import { clusterDnsRules, dnsServiceRule, ownDnsRules } from './policies-dns.ts'
import { anyOf, mergedRules, numbered, unique, type Peers, type Ports, type Rule } from './policies-rule.ts'
import { selectorFor } from './policies-selector.ts'
import { ingressClassOf, proxiesOf } from './proxies.ts'
import { workloadsOf, type Workload } from './workloads.ts'

export interface PolicyDraft {
  readonly namespaces: readonly string[]
  readonly policies: readonly NetworkPolicy[]
  /** That the drawn calls may not be all. */
  readonly warning: Prose
  /** What a policy cannot express, what it allows beyond the lines, and what the cluster's objects do not tell. */
  readonly notes: readonly Prose[]
}

type Direction = 'ingress' | 'egress'

/** Keeps the drafts apart from the user's own policies, and lets a later draft replace an earlier one. */
const prefix = 'calls-'
const aliasesMax = 4

const needed: readonly KindName[] = ['NetworkPolicy', 'Node', 'RoleBinding', 'ClusterRoleBinding']

function policyName(wanted: string): string {
  const plain = wanted.toLowerCase().replace(/[^a-z\d]+/g, '-')
  return `${prefix}${plain.slice(0, 200)}`.replace(/-$/, '')
}

const isOnHost = ({ spec }: Pod): boolean => spec?.hostNetwork === true
/** Admission may give a pod ports and resolvers that its template lacks. */
const shapesOf = ({ templates, pods }: Workload): Pod[] => [...templates, ...pods.filter((pod) => !isPodTerminal(pod))]
/** An operator's resource can have pods of both sorts. */
const isOnlyOnHost = ({ templates }: Workload): boolean => templates.length > 0 && templates.every(isOnHost)

/** `seesCalls` is false where only settings give lines, as on a real cluster. */
export function draftPolicies(
  application: Application,
  snapshot: Snapshot,
  namespaces: readonly string[],
  seesCalls = true,
): PolicyDraft {
  return { ...new Drafter(application, snapshot, namespaces).draft(), warning: warningOf(snapshot, seesCalls) }
}

function warningOf(snapshot: Snapshot, seesCalls: boolean): string {
  const unread = [
    ...needed.filter((kind) => !snapshot.knows(kind)),
    ...(snapshot.sources.scope() ? ['other namespaces'] : []),
  ]
  const undrawn = seesCalls
    ? 'A call that no setting names, and that was not made lately, is not drawn and would be dropped.'
    : 'No calls are seen here. A call that no setting names is not drawn, and would be dropped.'
  return unread.length > 0 ? `${undrawn} Not read: ${unread.join(', ')}.` : undrawn
}

class Drafter {
  readonly #application: Application
  readonly #snapshot: Snapshot
  readonly #namespaces: readonly string[]
  readonly #cards: ReadonlyMap<string, Card>
  readonly #workloads: ReadonlyMap<string, Workload>
  readonly #byNamespace: ReadonlyMap<string, readonly Workload[]>
  /** Of each workload that gets a policy. */
  readonly #rules = new Map<Workload, Record<Direction, Rule[]>>()
  readonly #selectors = new Map<Workload, LabelSelector>()
  readonly #notes: Set<Prose>
  readonly #isCilium: boolean

  constructor(application: Application, snapshot: Snapshot, namespaces: readonly string[]) {
    const { calls, notes } = callsToAllow(application, namespaces)
    this.#application = { ...application, calls }
    this.#notes = new Set(notes)
    this.#snapshot = snapshot
    this.#namespaces = namespaces
    this.#cards = new Map(application.cards.map((card) => [card.id, card]))
    this.#workloads = workloadsOf(snapshot).byId
    this.#isCilium = runsCilium(snapshot)
    this.#byNamespace = groupBy([...this.#workloads.values()], ({ namespace }) => [namespace])
    for (const workload of namespaces.flatMap((namespace) => this.#byNamespace.get(namespace) ?? []))
      if (isOnlyOnHost(workload)) this.#noteHost(workload)
      else this.#rules.set(workload, { ingress: [], egress: [] })
  }

  draft(): Omit<PolicyDraft, 'warning'> {
    const dns = clusterDnsRules(this.#snapshot)
    if (dns.note) this.#notes.add(dns.note)
    for (const { from, to, ports } of this.#application.calls) {
      const [caller, server] = [this.#cards.get(from), this.#cards.get(to)]
      if (caller && server && caller.type !== 'service') this.#allowCall(caller, server, ports)
    }
    this.#allowPeers()
    this.#allowResolvers()
    this.#allowApiServer()
    const policies = this.#namespaces.flatMap((namespace) => this.#policiesOf(namespace, dns.rules))
    if (this.#snapshot.list('Pod').some(({ status }) => status?.podIPs?.some(({ ip }) => ip?.includes(':'))))
      this.#notes.add('The address ranges are for IPv4. Add those for IPv6.')
    return { namespaces: this.#namespaces, policies, notes: [...this.#notes] }
  }

  #allowCall(from: Card, to: Card, dialed: readonly CallPort[], depth = 0): void {
    const [caller, server] = [this.#workloads.get(from.id), this.#workloads.get(to.id)]
    const isAlias = to.services[0]?.type === 'ExternalName' && depth < aliasesMax
    if (isAlias) {
      for (const next of this.#application.calls.filter((call) => call.from === to.id)) {
        const ports = dialed.map((port) => ({ ...port, service: next.ports[0]?.service }))
        this.#allowCall(from, this.#cards.get(next.to)!, ports, depth + 1)
      }
      return
    }
    if (![caller, server].some((end) => end && this.#rules.has(end))) return
    if (to.type === 'service')
      return void this.#notes.add(
        prose`No workload is behind Service ${code(to.name)}, so the call from ${code(from.name)} gets no rule.`,
      )
    // A proxy's ports differ from those of its Service, and may change with its routes.
    const ports = to.type === 'entry' ? [] : this.#portsOf(from, to, dialed)
    if (ports) this.#allowPorts(from, to, ports)
  }

  #allowPorts(from: Card, to: Card, ports: Ports): void {
    const [caller, server] = [this.#workloads.get(from.id), this.#workloads.get(to.id)]
    const allow = (workload: Workload | undefined, direction: Direction, far: Card): void => {
      if (workload && this.#rules.has(workload))
        this.#allow(workload, direction, { peers: this.#peersOf(far, workload.namespace), ports }, server)
    }
    allow(caller, 'egress', to)
    allow(server, 'ingress', from)
  }

  /** Only a pod that a selector has found gives a port's name a number, so for other peers `server` does. */
  #allow(workload: Workload, direction: Direction, { peers, ports: given }: Rule, server?: Workload): void {
    const hasAddresses = peers.some(({ ipBlock }) => ipBlock) || (direction === 'egress' && peers.length === 0)
    const ports = hasAddresses ? numbered(given, server ? shapesOf(server) : []) : given
    if (ports.length > 0 || given.length === 0) this.#rules.get(workload)?.[direction].push({ peers, ports })
    else
      this.#notes.add(
        prose`${code(server?.name)} has no port named ${code(given[0]!.port)}, so calls to it get no rule.`,
      )
  }

  /** A policy sees a connection after the Service has translated its port. Undefined if no port leads to a pod. */
  #portsOf(from: Card, to: Card, dialed: readonly CallPort[]): Ports | undefined {
    const call = prose`the call from ${code(from.name)} to ${code(to.name)}`
    const lists = dialed.map(({ service: reference, port, protocol }): Ports | 'all' => {
      const service = reference && this.#snapshot.get('Service', reference.name, reference.namespace)
      const own = service?.spec?.ports ?? []
      // A pod that calls a headless Service dials the server's address, and no rule translates its port.
      const isDirect = !service || (isHeadless(service) && from.type === 'workload')
      if (port === undefined && own.length === 0) return 'all'
      if (port !== undefined && isDirect) return [{ port, protocol }]
      const used = own.filter(
        (each) => port === undefined || (each.port === port && (each.protocol ?? 'TCP') === protocol),
      )
      if (used.length === 0)
        this.#notes.add(
          prose`Service ${code(reference?.name)} has no port ${code(port)}, so ${call} gets no rule for it.`,
        )
      return used.map((each) => ({ port: each.targetPort ?? each.port, protocol: each.protocol ?? 'TCP' }))
    })
    if (lists.length === 0 || lists.includes('all')) {
      this.#notes.add(prose`Nothing names the port of ${call}, so every port is allowed.`)
      return []
    }
    const ports = unique(lists.flatMap((list) => (list === 'all' ? [] : list)))
    return ports.length > 0 ? ports : undefined
  }

  /** `namespace` is that of the policy. */
  #peersOf(card: Card, namespace: string): Peers {
    const snapshot = this.#snapshot
    const workload = this.#workloads.get(card.id)
    if (workload) {
      const ofHost = workload.templates.some(isOnHost) ? [this.#hostPeers(workload)] : []
      const ofPods = isOnlyOnHost(workload)
        ? []
        : [[podPeer(workload.namespace, this.#selectorOf(workload), namespace)]]
      return anyOf([...ofPods, ...ofHost])
    }
    if (card.type === 'entry') return this.#proxyPeers(card, namespace)
    if (card.type === 'external') {
      if (parseIp(card.name)) return [addressBlock(card.name)]
      this.#notes.add(
        prose`A policy cannot name a host, so the callers of ${code(card.name)} may reach every public address. If the host has a private address, add that.`,
      )
      return [{ ipBlock: { cidr: '0.0.0.0/0', except: privateRanges } }]
    }
    // A node port gives such calls a node's address.
    if (this.#isCilium) return this.#nodePeers([])
    this.#notes.add(
      'Calls from outside are allowed from every address outside the pod network, so a pod can still use a node port or a load balancer. Some network plugins give such calls an address in the pod network, which you must then allow.',
    )
    return [outsidePeer(snapshot)]
  }

  #proxyPeers(entry: Card, namespace: string): Peers {
    const snapshot = this.#snapshot
    const ingress = entry.reference?.kind === 'Ingress' && snapshot.get('Ingress', entry.name, entry.namespace)
    const className = ingress ? ingressClassOf(ingress) : undefined
    const seen = seenProxies(entry, snapshot)
    // A cloud's controller, which has no pods to find, may take an Ingress without a class too.
    const proxies = seen.length > 0 || (ingress && !className) ? seen : proxiesOf(entry.id, snapshot)
    if (proxies.length === 0) {
      const owner = className ? prose`ingress class ${code(className)}` : code(entry.name)
      const why =
        ingress && !className ? prose`Ingress ${owner} has no class` : prose`No proxy pods of ${owner} were found`
      this.#notes.add(
        prose`${why}, so its backends’ ports are open to all. Narrow those rules to its load balancer or controller. If the controller runs in these namespaces, allow its egress.`,
      )
      return []
    }
    return anyOf(
      proxies.map((pod) =>
        isOnHost(pod)
          ? this.#nodePeers(nodeAddresses(snapshot.list('Node')))
          : [podPeer(pod.metadata.namespace ?? '', addonSelector(pod), namespace)],
      ),
    )
  }

  /** All peers, where addresses would not match or are not known. */
  #nodePeers(addresses: readonly string[]): Peers {
    const ipBlock = code('ipBlock')
    if (!this.#isCilium && addresses.length > 0) {
      this.#notes.add(
        prose`Rules name nodes by today’s addresses. On Cilium an ${ipBlock} matches no node by default, and an overlay network may give a node’s calls another address. There, remove those rules’ peers.`,
      )
      return addresses.map(addressBlock)
    }
    this.#notes.add(
      this.#isCilium
        ? prose`On Cilium an ${ipBlock} matches no node by default, so rules for nodes, the API server and calls from outside name no peer, and open their ports to all.`
        : 'The nodes’ addresses are not known, so rules for the host network name no peer, and open their ports to all.',
    )
    return []
  }

  #noteHost({ name }: Workload): void {
    this.#notes.add(prose`${code(name)} uses the host network, where no policy restricts it.`)
  }

  #hostPeers(workload: Workload): Peers {
    this.#noteHost(workload)
    return this.#nodePeers(nodeAddresses(this.#snapshot.list('Node')))
  }

  #selectorOf(workload: Workload): LabelSelector {
    if (!this.#selectors.has(workload)) {
      const others = this.#byNamespace.get(workload.namespace)!.filter((each) => each !== workload)
      const rivals = [
        ...others.flatMap(({ name, templates, pods }) =>
          [...templates, ...pods.slice(0, 1)].map((pod) => ({ name, pod })),
        ),
        ...this.#addonPods(workload.namespace).map((pod) => ({ name: pod.metadata.name, pod })),
      ]
      const { selector, alike } = selectorFor(workload, rivals)
      const name = code(workload.name)
      if (alike.length > 0)
        this.#notes.add(prose`No label tells ${name} from ${joined(alike.map(code), ', ')}, so they share its rules.`)
      else if (!selector.matchLabels)
        this.#notes.add(prose`The pods of ${name} have no label of their own, so a new pod may share their rules.`)
      this.#selectors.set(workload, selector)
    }
    return this.#selectors.get(workload)!
  }

  #addonPods(namespace: string): Stored<'Pod'>[] {
    const { systemPods } = workloadsOf(this.#snapshot)
    return systemPods.filter((pod) => pod.metadata.namespace === namespace && !isPodTerminal(pod))
  }

  /** No line shows what a workload's pods send each other. */
  #allowPeers(): void {
    const { ids } = workloadsOf(this.#snapshot)
    const seen = groupBy(this.#snapshot.sources.seenCalls(), ({ from, to }) => {
      const id = from.type === 'pod' && to.type === 'pod' && ids.get(from.workload)
      return id && to.type === 'pod' && id === ids.get(to.workload) ? [id] : []
    })
    for (const workload of this.#rules.keys()) {
      const isStateful = workload.controllers.some(({ kind }) => kind === 'StatefulSet')
      const hasPeers = isStateful || workload.services.some((service) => isHeadless(service))
      const ports = (seen.get(workload.id) ?? []).map(({ targetPort: port, protocol }) => ({
        port: port!,
        protocol: protocol.toUpperCase(),
      }))
      if (!hasPeers && ports.length === 0) continue
      const own = [{ podSelector: this.#selectorOf(workload) }]
      for (const direction of ['ingress', 'egress'] as const)
        this.#allow(workload, direction, { peers: own, ports: hasPeers ? [] : unique(ports) })
      if (hasPeers)
        this.#notes.add('The pods of a StatefulSet, or behind a headless Service, may call each other on every port.')
    }
  }

  /** No line shows a DNS query. */
  #allowResolvers(): void {
    const snapshot = this.#snapshot
    for (const workload of this.#workloads.values()) {
      const pods = shapesOf(workload)
      if (this.#rules.has(workload)) {
        const { rules, note } = ownDnsRules(workload.name, pods)
        for (const rule of rules) this.#allow(workload, 'egress', rule)
        if (note) this.#notes.add(note)
      }
      for (const address of new Set(pods.flatMap((pod) => resolversOf(pod).nameservers))) {
        const service = snapshot.serviceAt(address)
        const rule = service && dnsServiceRule(service, workload.namespace, snapshot)
        if (!rule) continue
        const servers = workloadsOf(snapshot).behind.get(service) ?? []
        // The Service may select pods that have no card.
        if (servers.length === 0) this.#allow(workload, 'egress', rule)
        const [from, ports] = [this.#cards.get(workload.id), rule.ports]
        for (const to of servers.flatMap(({ id }) => this.#cards.get(id) ?? []))
          if (from) this.#allowPorts(from, to, ports)
      }
    }
  }

  #allowApiServer(): void {
    const snapshot = this.#snapshot
    const clients = apiClients([...this.#rules.keys()], snapshot)
    if (clients.length > 0) {
      const { addresses, ports } = apiServerEndpoints(snapshot)
      const where = addresses.length > 0 ? '' : ', whose address is not known, so its port is open to all'
      const names = clients.map(({ name }) => code(name))
      this.#notes.add(prose`${joined(names, ', ')} may call the API server${where}.`)
      const peers = addresses.length > 0 ? this.#nodePeers(addresses) : []
      for (const client of clients) this.#allow(client, 'egress', { peers, ports })
    }
    const apiServer = { ...this.#application.cards[0]!, name: 'kube-apiserver', type: 'outside' } as const
    for (const { service, port } of webhookServices(snapshot))
      for (const workload of workloadsOf(snapshot).behind.get(service) ?? []) {
        const card = this.#rules.has(workload) && this.#cards.get(workload.id)
        const own = card && this.#portsOf(apiServer, card, [{ service: referenceTo(service), port, protocol: 'TCP' }])
        if (!own) continue
        this.#allow(workload, 'ingress', { peers: [], ports: own })
        this.#notes.add(
          prose`${code(workload.name)} serves an admission webhook. A policy cannot name the API server, so that port is open to all.`,
        )
      }
  }

  #policiesOf(namespace: string, dns: readonly Rule[]): NetworkPolicy[] {
    const taken = new Set<string>()
    const policy = (wanted: string, spec: NonNullable<NetworkPolicy['spec']>): NetworkPolicy => {
      const stem = policyName(wanted)
      let name = stem
      for (let count = 2; taken.has(name); count++) name = `${stem}-${count}`
      taken.add(name)
      return { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name, namespace }, spec }
    }
    const both = ['Ingress', 'Egress']
    const [deny, ...allowing] = [
      policy('default-deny', { podSelector: {}, policyTypes: both }),
      policy('dns', { podSelector: {}, policyTypes: ['Egress'], egress: mergedRules(dns, 'to') }),
    ]
    for (const workload of this.#byNamespace.get(namespace)?.toSorted((a, b) => (a.id < b.id ? -1 : 1)) ?? []) {
      const { ingress = [], egress = [] } = this.#rules.get(workload) ?? {}
      // An earlier draft's policy would go on allowing its calls, unless an empty one replaces it.
      const earlier = this.#snapshot.get('NetworkPolicy', policyName(workload.name), namespace)
      if (ingress.length + egress.length === 0 && !earlier) continue
      allowing.push(
        policy(workload.name, {
          podSelector: this.#selectorOf(workload),
          policyTypes: both,
          ...(ingress.length > 0 && { ingress: mergedRules(ingress, 'from') }),
          ...(egress.length > 0 && { egress: mergedRules(egress, 'to') }),
        }),
      )
    }
    for (const [key, [pod]] of groupBy(this.#addonPods(namespace), ({ metadata }) => [workloadKey(metadata)])) {
      const [name, podSelector] = [key.slice(key.lastIndexOf('/') + 1), addonSelector(pod!)]
      if (Object.keys(podSelector.matchLabels ?? {}).length === 0) continue
      allowing.push(policy(name, { podSelector, policyTypes: both, ingress: [{}], egress: [{}] }))
      this.#notes.add(
        prose`${code(name)} is a proxy or an add-on, whose own calls are not drawn, so it is not restricted.`,
      )
    }
    // Those that isolate every pod come last, after the rules that allow its calls.
    return [...allowing.slice(1), allowing[0]!, deny]
  }
}
