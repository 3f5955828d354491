import type { ProxyView } from '../../../preload/contract/topics/node.ts'
import { eventRecorder } from '../../api/client/event-recorder.ts'
import { InformerSet } from '../../api/client/informer.ts'
import { Loop } from '../../api/client/loop/loop.ts'
import type { RateLimiter } from '../../api/client/rate-limiter.ts'
import { restClient } from '../../api/client/rest-client.ts'
import type { ApiClient } from '../../api/client/contract.ts'
import type { EndpointSlice, Node, Service } from '../../api/generated/types.ts'
import { nodeKind } from '../../api/kinds/core/cluster/node.ts'
import { serviceKind } from '../../api/kinds/core/service/service.ts'
import { endpointSliceKind, serviceNameLabel } from '../../api/kinds/discovery/endpoint-slice.ts'
import { runningRelease, runningVersion } from '../../api/machinery/kubernetes-version.ts'
import { objectKey } from '../../api/machinery/object.ts'
import { existsIn } from '../../api/machinery/releases.ts'
import { timeOr0 } from '../../api/machinery/time.ts'
import type { HttpTransport } from '../../kernel/http.ts'
import type { Process, Program } from '../../kernel/machine.ts'
import { type DaemonHost, daemonDecided } from '../network/daemon-host.ts'
import { iptablesTables } from './iptables-text.ts'
import { HealthCheckPorts } from './health-check-ports.ts'
import { ipvsText } from './ipvs-text.ts'
import { nftText } from './nft-text.ts'
import { rulesOf, type NodeRules } from './node-rules.ts'
import { ProxyHealth } from './proxy-health.ts'
import { ProxyMetrics } from './proxy-metrics.ts'
import type { ProxySettings } from './proxy-settings.ts'
import type { RulesReplaced } from './rule-activity.ts'
import { internalEndpoints, rulesForService } from './service-rules.ts'
import { reportRules, hasEndpoints, rejectsConnections } from './step-report.ts'

/** Upstream's minSyncPeriod of the iptables mode. */
const syncPeriodMinMs = 1_000
const unsetModeWarning = {
  since: '1.37',
  text: 'No proxy mode is set. The default will change from iptables to nftables in a future release; set the mode to keep iptables',
} as const
const nodeWaitMs = 30_000
const configControllers = ['service config', 'endpoint slice config']
const ignoredLabel = 'service.kubernetes.io/service-proxy-name'
const headlessLabel = 'service.kubernetes.io/headless'
const selector = `!${headlessLabel},!${ignoredLabel}`

export interface KubeProxyOptions extends ProxySettings {
  readonly nodeName: string
  readonly transport: HttpTransport
  readonly limiter?: RateLimiter
}

/** kube-proxy as a node process. kubeadm's DaemonSet runs it in a hostNetwork container. */
export function kubeProxy(options: KubeProxyOptions): (process: Process) => Program {
  return (process) => {
    if (!options.mode && existsIn(unsetModeWarning, runningRelease(process)))
      process.journal.warning(unsetModeWarning.text)
    const proxy = new KubeProxy(
      process,
      restClient(options.transport, {
        userAgent: `kube-proxy/${runningVersion(process)} (linux/amd64) kubernetes`,
        limiter: options.limiter,
      }),
      options.nodeName,
      options,
    )
    process.expose('rules', () => proxy.view())
    proxy.onSync = (replaced) => {
      const span = process.span('sync proxy rules')
      for (const event of replaced) process.kernel.trace.emit(span.id, event)
      process.endSpan(span)
      process.changed('rules')
      if (options.mode === 'ipvs') noteCapturedNodes(process, replaced)
    }
    return {}
  }
}

/** The real proxy binds each external IP to `kube-ipvs0`, so that packets for a node with that address stay local. */
function noteCapturedNodes(process: Process, replaced: readonly RulesReplaced[]): void {
  const { stack } = process
  const isOtherNode = (address: string): boolean => {
    const owner = stack.network.routableAt(address)
    return !!owner && !owner.parent && owner.machine !== stack.machine && owner.addresses.includes(address)
  }
  for (const { service, after } of replaced)
    if (after.some(({ externalIps }) => externalIps.some(isOtherNode)))
      process.notSimulated(
        "the outage that a node's address in externalIPs causes in IPVS mode",
        'the node stays reachable, but on a real cluster the other nodes could no longer reach it',
        { place: `Service ${service}`, manual: 'differences.md#network' },
      )
}

/**
 * Watches Services and EndpointSlices, and syncs the node's rules at most once a second, like upstream's iptables mode.
 * Serves :10249 (metrics and mode) and :10256 (health).
 */
export class KubeProxy {
  onSync: ((replaced: readonly RulesReplaced[]) => void) | undefined
  readonly #host: DaemonHost
  readonly #nodeName: string
  readonly #informers: InformerSet
  readonly #loop: Loop
  readonly #services
  readonly #slices
  readonly #nodes
  readonly #rules: NodeRules
  readonly #healthChecks: HealthCheckPorts
  readonly #dirty = new Set<string>()
  /** For the history: the span that changed each dirty Service. That of the user's newest request wins. */
  readonly #causes = new Map<string, { readonly spanId: number; readonly request: number }>()
  #zone = ''
  #timer: { cancel(): void } | undefined
  readonly #metrics = new ProxyMetrics()
  /** The last-change trigger times of pending EndpointSlice changes, for the network programming latency. */
  readonly #changedAt: number[] = []
  #syncs = 0

  constructor(
    host: DaemonHost,
    client: ApiClient,
    nodeName: string,
    { mode = 'iptables', scheduler = 'rr', podCidrs = [], healthz, metrics, quiet }: ProxySettings = {},
  ) {
    this.#host = host
    this.#nodeName = nodeName
    this.#rules = rulesOf(host.stack)
    this.#rules.mode = mode
    this.#rules.scheduler = scheduler
    this.#rules.podCidrs = podCidrs
    this.#rules.writer = host.scope
    this.#informers = new InformerSet(host, client)
    this.#loop = new Loop(host, 'kube-proxy', nodeName)
    const view = this.#loop.view(this.#informers)
    this.#services = view.of(serviceKind, { labelSelector: selector })
    this.#slices = view.of(endpointSliceKind, { labelSelector: selector })
    this.#nodes = view.of(nodeKind, { fieldSelector: `metadata.name=${nodeName}` })
    this.#slices.addIndex('service', (slice: EndpointSlice) => [ownerOf(slice)])
    const events = eventRecorder(host, client, 'kube-proxy', nodeName)
    const { journal } = host
    journal.info(`Using ${mode} Proxier`)
    if (podCidrs.length === 0)
      journal.info('Detect-local-mode set to ClusterCIDR, but no cluster CIDR specified for primary IP family', {
        ipFamily: 'IPv4',
      })
    journal.info('Version info', { version: runningVersion(host) })
    for (const controller of configControllers) journal.info('Waiting for caches to sync', { controller })
    // Needed for node ports on loopback, which only iptables mode supports.
    if (mode === 'iptables') host.stack.parameters.set('net.ipv4.conf.all.route_localnet', '1')
    const health = new ProxyHealth(host, this.#rules, this.#metrics, () => this.#nodes.get(undefined, nodeName), {
      healthz,
      metrics,
    })
    this.#healthChecks = new HealthCheckPorts(host, health, (service, message) =>
      events.event(service, 'Warning', 'FailedToStartServiceHealthcheck', message),
    )
    const node: Node = { apiVersion: 'v1', kind: 'Node', metadata: { name: nodeName, uid: nodeName } }
    if (!quiet) events.event(node, 'Normal', 'Starting', '')
    this.#services.onChange({
      added: (service) => this.#serviceChanged(service),
      updated: (service) => this.#serviceChanged(service),
      deleted: (service) => this.#serviceChanged(service),
    })
    const endpoints = (slice: EndpointSlice): void => this.#endpointsChanged(slice)
    this.#slices.onChange({ added: endpoints, updated: endpoints, deleted: endpoints })
    this.#nodes.onChange({ added: (each) => this.#nodeChanged(each), updated: (each) => this.#nodeChanged(each) })
    this.#informers.start()
    void this.#informers.whenSynced().then(() => {
      this.#logNodeIps(nodeWaitMs)
      for (const controller of configControllers) journal.info('Caches are synced', { controller })
      // Also sync the previous proxy's Services, so that stale rules are removed.
      for (const service of this.#rules.services()) this.#dirty.add(service)
      for (const service of this.#services.list())
        this.#dirty.add(objectKey(service.metadata.namespace, service.metadata.name))
      this.#loop.driver = {
        noun: 'service',
        keys: () => this.#dirty,
        step: (key) => this.#sync([key]),
        resume: () => {
          for (const key of this.#dirty) host.kernel.trace.current ||= this.#loop.causeOf(key)
          this.#sync()
        },
      }
      if (!this.#loop.held) this.#sync()
    })
  }

  /** The rules in the format of the mode's command-line tool. */
  text(): string {
    const rules = [...this.#rules.rules()]
    if (this.#rules.mode === 'ipvs') return ipvsText(rules, this.#host.stack.addresses, this.#rules.scheduler)
    return this.#rules
      .views()
      .map((view) => (this.#rules.mode === 'nftables' ? nftText(rules, view) : iptablesTables(rules, view).nat))
      .join('')
  }

  view(): ProxyView {
    return {
      mode: this.#rules.mode,
      syncs: this.#syncs,
      syncedAt: this.#metrics.syncedAt,
      services: [...this.#rules.rules()].slice(0, 500).map((rules) => ({
        name: rules.name,
        protocol: rules.protocol,
        clusterIPs: [rules.clusterIp],
        port: rules.port,
        nodePort: rules.nodePort,
        endpoints: internalEndpoints(rules),
      })),
      iptables: this.text().slice(0, 100_000),
    }
  }

  #logNodeIps(waitMs: number): void {
    const { journal, clock } = this.#host
    const addresses = this.#nodes.get(undefined, this.#nodeName)?.status?.addresses
    const NodeIPs = addresses?.flatMap(({ type, address }) => (type === 'InternalIP' ? address : []))
    if (NodeIPs) journal.info('Successfully retrieved NodeIPs', { NodeIPs })
    else if (waitMs > 0) clock.afterUncaused(1_000, () => this.#logNodeIps(waitMs - 1_000))
    else journal.error('Timed out waiting for node to exist', { node: this.#nodeName })
  }

  #serviceChanged(service: Service): void {
    this.#metrics.serviceChanged()
    this.#changed(objectKey(service.metadata.namespace, service.metadata.name))
  }

  #endpointsChanged(slice: EndpointSlice): void {
    this.#metrics.endpointChanged()
    const since = slice.metadata.annotations?.['endpoints.kubernetes.io/last-change-trigger-time']
    if (since !== undefined && this.#metrics.syncedAt !== undefined) this.#changedAt.push(timeOr0(since))
    this.#changed(ownerOf(slice))
  }

  #nodeChanged(node: Node): void {
    const zone = node.metadata.labels?.['topology.kubernetes.io/zone'] ?? ''
    if (zone === this.#zone) return
    this.#zone = zone
    for (const service of this.#services.list())
      this.#dirty.add(objectKey(service.metadata.namespace, service.metadata.name))
    this.#schedule()
  }

  #changed(service: string): void {
    const { trace } = this.#host.kernel
    const request = trace.userRoot(trace.current)?.id ?? 0
    if (request >= (this.#causes.get(service)?.request ?? 0))
      this.#causes.set(service, { spanId: trace.current, request })
    this.#loop.woke(service)
    this.#dirty.add(service)
    this.#schedule()
  }

  #schedule(): void {
    const { syncedAt } = this.#metrics
    if (this.#timer || syncedAt === undefined || this.#loop.held) return
    const now = this.#host.clock.now()
    this.#metrics.queuedAt = now
    const waitMs = Math.max(0, syncedAt + syncPeriodMinMs - now)
    this.#timer = this.#host.clock.after(waitMs, () => {
      this.#timer = undefined
      // A hold must not fail the health check, which times a queued sync.
      if (this.#loop.held) this.#metrics.queuedAt = syncedAt
      else this.#sync()
    })
  }

  #sync(keys: Iterable<string> = this.#dirty): void {
    const { step } = this.#loop
    const node = { name: this.#nodeName, zone: this.#zone }
    const replaced: RulesReplaced[] = []
    const { current } = this.#host.kernel.trace
    for (const key of keys) {
      this.#dirty.delete(key)
      const [namespace, name] = key.split('/') as [string, string]
      const service = this.#services.get(namespace, name)
      const slices = this.#slices.byIndex('service', key)
      const rules = service ? rulesForService(service, slices, node) : []
      const before = this.#rules.rulesFor(key)
      if (step) reportRules(step, before, rules)
      const cause = step ? current : (this.#causes.get(key)?.spanId ?? current)
      this.#causes.delete(key)
      replaced.push({ name: 'rules-replaced', node: this.#rules, service: key, before, after: rules, cause })
      // A new Service has no slice for a moment, which says nothing about its pods.
      if (slices.length > 0 && rules.length > 0 && !rules.some(hasEndpoints))
        daemonDecided(this.#host, rejectsConnections(key), cause)
      this.#rules.replace(key, rules)
      this.#healthChecks.follow(key, rules)
    }
    this.#metrics.synced(this.#host.clock.now(), this.#changedAt.splice(0))
    this.#syncs++
    this.onSync?.(replaced)
  }
}

function ownerOf(slice: EndpointSlice): string {
  return objectKey(slice.metadata.namespace, slice.metadata.labels?.[serviceNameLabel] ?? '')
}
