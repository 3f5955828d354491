import { eventRecorder } from '../../api/client/event-recorder.ts'
import type { ResolverConfig } from './kuberuntime/sandbox-config.ts'
import { InformerSet } from '../../api/client/informer.ts'
import { Loop } from '../../api/client/loop/loop.ts'
import type { Node, Pod, Service, Taint } from '../../api/generated/types.ts'
import { configMapKind } from '../../api/kinds/core/config/config-map.ts'
import { nodeKind } from '../../api/kinds/core/cluster/node.ts'
import { exposeCountdowns } from '../../api/machinery/countdowns.ts'
import { podKind } from '../../api/kinds/core/pod/pod.ts'
import { secretKind } from '../../api/kinds/core/config/secret.ts'
import { serviceAccountKind } from '../../api/kinds/core/config/service-account.ts'
import { serviceKind } from '../../api/kinds/core/service/service.ts'
import { runtimeClassKind } from '../../api/kinds/node/runtime-class.ts'
import { runningVersion, runningRelease } from '../../api/machinery/kubernetes-version.ts'
import { objectKey } from '../../api/machinery/object.ts'
import type { HttpTransport } from '../../kernel/http.ts'
import type { ServerCertificate } from '../../kernel/tls.ts'
import type { Process, Program } from '../../kernel/machine.ts'
import { hostPort, type Endpoint } from '../../kernel/network/connection.ts'
import type { ContainerRuntime } from '../cri.ts'
import type { MachineFiles } from '../machine-files.ts'
import { BackOff } from './container/back-off.ts'
import { ClaimedVolumes } from './volumes/claimed-volumes.ts'
import { kubeletClients, type KubeletClients } from './clients.ts'
import type { KubeletRateLimits } from './config/rate-limits.ts'
import { defaultServerAccess, type ServerAccess } from './config/server-access.ts'
import { CsiNodeObject } from './volumes/csi-node.ts'
import { CsiPlugins } from './volumes/csi-plugins.ts'
import { CsiVolumes } from './volumes/csi-volumes.ts'
import { DeviceClaims } from './managers/device-claims.ts'
import { DraPlugins } from './managers/dra-plugins.ts'
import { KubeletMetrics } from './metrics/kubelet-metrics.ts'
import { KubeletEvents } from './events/events.ts'
import { DeviceManager, type LivePods } from './managers/device-manager.ts'
import { defaultEviction, EvictionManager, type EvictionSettings } from './eviction/eviction-manager.ts'
import { guardedRuntime } from './kuberuntime/guarded-runtime.ts'
import { ImageGcManager, type ImageGcPolicy } from './images/image-gc.ts'
import { ImagePuller } from './images/image-puller.ts'
import { admitToManagers, reconcileManagers, type ResourceManagers } from './managers/resource-managers.ts'
import { NodeAgent, type NodeCreator } from './node-status/node-agent.ts'
import { machineIds, type NodeCapacity, type NodeIdentity } from './node-status/node-object.ts'
import { nothingReserved, wholeReservation, type NodeReservation } from './managers/node-reservation.ts'
import { NodeShutdown, type ShutdownGroup } from './lifecycle/node-shutdown.ts'
import { ObjectCache } from './volumes/object-cache.ts'
import { PluginWatcher } from './managers/plugin-watcher.ts'
import { PodRegistry } from './pod-workers/pod-registry.ts'
import { resizeProblem } from './allocation/pod-resize.ts'
import { PodRuntimeCache } from './pleg/pod-runtime.ts'
import type { PodDependencies } from './pod-workers/pod-dependencies.ts'
import type { PodWorker } from './pod-workers/pod-worker.ts'
import { Prober } from './prober/prober.ts'
import { QuietStart } from './events/quiet-start.ts'
import { KubeletAuth } from './server/auth.ts'
import type { NodeLogs } from './server/node-logs.ts'
import type { KubeletCertificates } from './server/request.ts'
import { serveKubelet } from './server/server.ts'
import { kubeletTls } from './certificates/serving-certificate.ts'
import { isStaticPod, MirrorPods, staticPod, type ManifestSource } from './pod-workers/static-pods.ts'
import { StatusManager } from './status/status-manager.ts'
import { admitSysctls } from './lifecycle/sysctls.ts'
import { TokenCache } from './volumes/token-cache.ts'
import { VolumeExpansion } from './volumes/volume-expansion.ts'
import { reportFailure } from '../../api/machinery/typed-failure.ts'
import { isMirrorPod, mirrorAnnotation } from '../../api/machinery/pod.ts'
import { lastLines } from './pleg/last-lines.ts'
import { staysStopped } from './events/container-decisions.ts'
import { restartsIn } from './pod-restarts.ts'

/** Limits from the KubeletConfiguration. Unset fields use upstream's defaults. */
export interface KubeletLimits {
  /** podPidsLimit. Unlimited if unset. */
  readonly processesPerPod?: number
  /** crashLoopBackOff.maxContainerRestartPeriod */
  readonly restartDelayMaxMs?: number
  /** nodeStatusMaxImages */
  readonly imagesReported?: number
  readonly seccompDefault?: boolean
  readonly rates?: KubeletRateLimits
  /** allowedUnsafeSysctls */
  readonly unsafeSysctls?: readonly string[]
}

export interface KubeletOptions {
  readonly nodeName: string
  /** The node's own addresses, the first being its InternalIP. */
  readonly nodeIps: readonly string[]
  /** Why `nodeIps` are not the ones that --node-ip names. */
  readonly addressProblem?: string
  /** Defaults to the kubelet. With `none`, it is standalone: it runs only static pods, and calls no API server. */
  readonly nodeCreator?: NodeCreator
  /** The API server. */
  readonly server: Endpoint
  /** The serving certificate, or undefined until one is issued. Defaults to a self-signed certificate. */
  readonly serving?: () => ServerCertificate | undefined
  /** The client CA bundle for the kubelet API, as PEM. */
  readonly clientAuthority?: string
  readonly serverAccess?: ServerAccess
  /** The runtime, or a factory for a client of the runtime's socket. */
  readonly runtime: ContainerRuntime | ((process: Process) => ContainerRuntime)
  /** The node's file system, which contains the pod volumes. */
  readonly files: MachineFiles
  readonly capacity: NodeCapacity
  readonly labels?: Readonly<Record<string, string>>
  readonly annotations?: Readonly<Record<string, string>>
  /** Set when the node is first registered. */
  readonly taints?: readonly Taint[]
  readonly clusterDns: readonly string[]
  readonly clusterDomain: string
  /** Reads the file that `resolvConf` names, for each new sandbox. Throws if it cannot. */
  readonly hostDns?: () => ResolverConfig
  readonly staticPods?: ManifestSource
  readonly providerId?: string
  readonly eviction?: EvictionSettings
  /** Grace periods by pod priority for node shutdown. By default, shutdown does not wait for pods. */
  readonly shutdown?: readonly ShutdownGroup[]
  readonly imageCollection?: ImageGcPolicy
  readonly certificates?: KubeletCertificates
  /** The sum of systemReserved and kubeReserved. */
  readonly reserved?: NodeReservation
  /** CPU and memory managers, already started. If unset, no container gets exclusive CPUs. */
  readonly managers?: ResourceManagers
  readonly limits?: KubeletLimits
  /** The response to GET /configz. */
  readonly configuration?: () => object
  /** The node's /var/log, for GET /logs/. */
  readonly nodeLogs?: NodeLogs
  readonly earlierLogs?: PodDependencies['earlierLogs']
  /** On the first start of a pre-joined node, whose Node and CSINode exist: the uid of its kube-proxy pod. */
  readonly preJoinedPod?: string
  /** Called with Node.spec.podCIDRs, for the node's network plugin. */
  readonly podCidrsChanged?: (podCidrs: readonly string[]) => void
}

/** How often running containers' cpusets are reconciled. */
const reconcileMs = 10_000

/**
 * The kubelet of one node: registers it, runs the pods bound to it and the static pods, reports on both, and serves
 * :10250.
 */
export function kubelet(
  options: KubeletOptions & { readonly transport: HttpTransport },
): (process: Process) => Program {
  return (process) =>
    new Kubelet(process, kubeletClients(process, options.server, options.transport, options.limits?.rates), options)
}

/** The parts of a kubelet, wired together. Containers outlive it. */
export class Kubelet implements Program {
  readonly #process: Process
  readonly #options: KubeletOptions
  readonly #pods
  readonly #services
  readonly #nodes
  readonly #informers: InformerSet
  readonly #dependencies: PodDependencies
  readonly #registry: PodRegistry
  readonly #agent: NodeAgent
  readonly #mirrors: MirrorPods
  readonly #evictionManager: EvictionManager
  readonly #shutdown: NodeShutdown
  readonly #images: ImageGcManager
  readonly #plugins: CsiPlugins
  readonly #deviceDrivers: DraPlugins
  readonly #csiNode: CsiNodeObject
  readonly #devices: DeviceManager
  readonly #quietStart: QuietStart | undefined
  readonly #statics = new Map<string, Pod>()
  #sourcesReady = false
  /** Until all pod sources are ready, an unknown pod may still be running from before a restart. */
  readonly #live: LivePods = {
    has: (uid) => {
      const worker = this.#registry.worker(uid)
      return worker ? worker.state !== 'terminated' : !this.#sourcesReady
    },
  }
  #podCidr: string | undefined
  #nodeSeen = false

  constructor(process: Process, clients: KubeletClients, options: KubeletOptions) {
    const { client, eventClient, heartbeatClient, requests } = clients
    this.#process = process
    this.#options = options
    const { preJoinedPod } = options
    if (preJoinedPod !== undefined)
      this.#quietStart = new QuietStart(process.clock, preJoinedPod, () =>
        this.#dependencies.status.reconcile(preJoinedPod),
      )
    const metrics = new KubeletMetrics(process)
    const runtime = guardedRuntime(
      typeof options.runtime === 'function' ? options.runtime(process) : options.runtime,
      process,
      metrics,
    )
    const events = new KubeletEvents(
      process,
      this.isStandalone ? { event: () => {} } : eventRecorder(process, eventClient, 'kubelet', options.nodeName),
      options.nodeName,
      (pod) => this.#quietStart?.covers(pod.metadata.uid) ?? false,
    )
    this.#informers = new InformerSet(process, client)
    const loop = new Loop(process, 'kubelet', options.nodeName)
    const view = loop.view(this.#informers)
    this.#pods = view.of(podKind, { fieldSelector: `spec.nodeName=${options.nodeName}` })
    this.#services = view.of(serviceKind)
    this.#nodes = view.of(nodeKind, { fieldSelector: `metadata.name=${options.nodeName}` })

    const status = new StatusManager({
      metrics,
      process,
      client,
      podKind,
      isStatic: isStaticPod,
      apiPodOf: (uid) => this.#apiPodOf(uid),
      onGone: (uid) => this.#registry.remove(uid),
    })
    events.onPodEvent = status.recordEvent.bind(status)
    const cache = new PodRuntimeCache(
      runtime,
      (uid) => this.#registry.runtimeChanged(uid),
      (uid, container) => {
        // The containers of a terminating pod are expected to end.
        if ((this.#registry.worker(uid)?.state ?? 'sync') !== 'sync') return
        const { exitCode: code, fatalNote, refusals = [] } = container
        const exit = { code, lines: lastLines(container, runtime), fatalNote, refusals }
        reportFailure(process.kernel.trace, uid, 'exit', exit, container.config.name)
        const pod = this.#registry.worker(uid)?.pod
        if (pod) events.decided(pod, staysStopped(pod, container))
      },
    )
    const prober = new Prober({
      metrics,
      process,
      runtime,
      stack: process.stack,
      events,
      statusOf: (uid) => status.get(uid),
      podOf: (uid) => this.#registry.worker(uid)?.pod,
      onResult: (uid) => this.#registry.worker(uid)?.request('probe'),
      onOutcome: (uid) => this.#registry.worker(uid)?.progress.changed(),
      startedAt: process.clock.now(),
    })
    this.#agent = new NodeAgent({
      nodeCreator: options.nodeCreator ?? 'kubelet',
      process,
      client,
      heartbeatClient,
      runtime,
      events,
      identity: identityOf(process, options),
      pressure: (condition) => this.#evictionManager.under(condition),
      volumesInUse: () => this.#dependencies.claimedVolumes.inUse,
      devices: () => this.#devices.counts(),
      shuttingDown: () => this.#shutdown.shuttingDown,
      cachedNode: () => this.#nodes.get(undefined, options.nodeName),
      onReadiness: () => this.#registry.requestAll('api'),
    })
    const images = new ImageGcManager(process, runtime, events, options.capacity, options.imageCollection)
    const evictionManager = new EvictionManager({
      process,
      runtime,
      events,
      settings: options.eviction ?? defaultEviction,
      capacity: options.capacity,
      workers: () => this.#registry.workers(),
      reclaimDisk: async () => {
        await this.#registry.collectDead()
        await images.removeUnused()
      },
      onPressure: () => this.#agent.check(),
      onEviction: (signal) => metrics.evicted(signal),
    })
    this.#evictionManager = evictionManager
    this.#shutdown = new NodeShutdown({
      process,
      events,
      groups: options.shutdown ?? [],
      workers: () => this.#registry.workers(),
      onChange: () => this.#agent.check(),
    })
    this.#images = images
    this.#devices = new DeviceManager(process, options.files, this.#live, () => this.#agent.check())
    this.#csiNode = new CsiNodeObject(
      process,
      client,
      options.nodeName,
      () => this.#plugins.list(),
      () => this.#agent.node,
    )
    this.#plugins = new CsiPlugins(process, options.files, () => this.#csiNode.write())
    this.#deviceDrivers = new DraPlugins(process, client, options.nodeName, options.files)
    const tokens = new TokenCache(process, client, serviceAccountKind)
    const csi = new CsiVolumes({
      client,
      tokens,
      files: options.files,
      plugins: this.#plugins,
      node: () => this.#agent.node,
      expansion: new VolumeExpansion(client, process.clock, events),
      onInUse: () => this.#agent.check(),
    })
    this.#dependencies = {
      earlierLogs: options.earlierLogs,
      loop,
      process,
      metrics,
      nodeName: options.nodeName,
      runtime,
      stack: process.stack,
      cache,
      events,
      puller: new ImagePuller(process, runtime, metrics, options.limits?.rates?.pulls),
      prober,
      status,
      crashBackOff: new BackOff(
        Math.min(10_000, options.limits?.restartDelayMaxMs ?? Infinity),
        options.limits?.restartDelayMaxMs ?? 300_000,
      ),
      configMaps: new ObjectCache(process, client, configMapKind),
      secrets: new ObjectCache(process, client, secretKind),
      tokens,
      files: options.files,
      claimedVolumes: new ClaimedVolumes(client, () => this.#agent.node, options.files, csi),
      devices: new DeviceClaims(process, client, options.files, this.#deviceDrivers),
      servicesFor: (pod) => this.#servicesFor(pod),
      hostIps: () => options.nodeIps,
      capacity: options.capacity,
      clusterDns: options.clusterDns,
      clusterDomain: options.clusterDomain,
      hostDns: options.hostDns ?? (() => ({ servers: [], searches: [], options: [] })),
      extraAdmission: (pod) =>
        this.#shutdown.admits() ??
        this.#evictionManager.admits(pod) ??
        admitSysctls(pod, options.limits?.unsafeSysctls ?? [], runningRelease(process)) ??
        admitToManagers(pod, this.#live, this.#devices, options.managers),
      ...(options.limits?.processesPerPod === undefined ? {} : { processesMax: options.limits.processesPerPod }),
      seccompDefault: options.limits?.seccompDefault ?? false,
      cpusOf: (pod, container) => options.managers?.cpus.cpusOf(pod.metadata.uid!, container.name),
      deviceAllocations: (pod, container) => this.#devices.allocationsOf(pod, container),
      resizeProblem: (pod) => resizeProblem(pod, this.#registry.othersThan(pod.metadata.uid!), this.#agent.node),
      runtimeHandlerOf: async ({ spec }) =>
        spec?.runtimeClassName ? (await client.get(runtimeClassKind, spec.runtimeClassName)).handler : '',
      networkProblem: () => this.#agent.networkProblem,
    }
    this.#registry = new PodRegistry(this.#dependencies, () => this.#agent.node)
    this.#mirrors = new MirrorPods(process, client, () => this.#agent.node)
    this.#expose()
    if (this.isStandalone) process.journal.info('Kubelet is running in standalone mode, will skip API server sync')
    else process.journal.info('Adding apiserver pod source')
    process.journal.info('Started kubelet')
    if (!this.#quietStart) events.node('Normal', 'Starting', 'Starting kubelet.')
    const { serverAccess = defaultServerAccess } = options
    serveKubelet(process, {
      ...(options.nodeLogs ? { nodeLogs: options.nodeLogs } : {}),
      ...(options.configuration ? { configuration: options.configuration } : {}),
      ...(options.certificates ? { certificates: options.certificates } : {}),
      dependencies: this.#dependencies,
      registry: this.#registry,
      agent: this.#agent,
      requests,
      server: hostPort(options.server),
      tls: kubeletTls(process, options),
      listen: serverAccess,
      access: new KubeletAuth(process, client, options.nodeName, serverAccess),
    })
    void this.#start()
  }

  get nodeName(): string {
    return this.#options.nodeName
  }

  get isStandalone(): boolean {
    return this.#options.nodeCreator === 'none'
  }

  /** For the observer, which only reads them. */
  partsFor(uid: string): { readonly worker: PodWorker; readonly dependencies: PodDependencies } | undefined {
    const worker = this.#registry.worker(uid)
    return worker && { worker, dependencies: this.#dependencies }
  }

  /** Tries failed pulls again at once, after the user has removed their cause. */
  retryImagePulls(): void {
    for (const worker of this.#registry.workers())
      if (this.#dependencies.puller.resetBackOff(worker.uid)) worker.request('api')
  }

  stop(): void {
    this.#dependencies.cache.stop()
    this.#registry.stop()
  }

  /**
   * Graceful node shutdown. Resolves when the pods have terminated or their grace periods have expired, which is when
   * upstream releases systemd's inhibitor lock.
   */
  shutDownNode(): Promise<void> {
    return this.#shutdown.start()
  }

  async #start(): Promise<void> {
    const { process } = this.#dependencies
    process.journal.info('Starting kubelet main sync loop')
    if (!this.isStandalone) this.#watchApi()
    await this.#startCache()
    const preJoined = this.#quietStart !== undefined
    if (!preJoined)
      this.#dependencies.events.node('Normal', 'NodeAllocatableEnforced', 'Updated Node Allocatable limit across pods')
    if (preJoined) await this.#informers.whenSynced()
    await this.#agent.start(preJoined)
    this.#evictionManager.start()
    if (!preJoined && !this.isStandalone) {
      this.#csiNode.write()
      this.#deviceDrivers.start()
    }
    new PluginWatcher(process, this.#options.files, {
      CSIPlugin: this.#plugins,
      DRAPlugin: this.#deviceDrivers,
    }).start()
    this.#devices.start()
    this.#images.start()
    this.#readManifests()
    if (this.#options.staticPods)
      process.scope.onClose(
        this.#options.staticPods.onChange(() => process.clock.after(0, () => this.#readManifests())),
      )
    if (!this.isStandalone) await this.#informers.whenSynced()
    for (const pod of [...this.#pods.list()].sort((a, b) =>
      (a.metadata.creationTimestamp ?? '').localeCompare(b.metadata.creationTimestamp ?? ''),
    ))
      this.#podChanged(pod)
    this.#pods.onChange({
      added: (pod) => this.#podChanged(pod),
      updated: (pod) => this.#podChanged(pod),
      deleted: (pod) => this.#podDeleted(pod),
    })
    this.#registry.sourcesReady()
    this.#sourcesReady = true
    const { managers } = this.#options
    if (managers)
      process.clock.every(
        reconcileMs,
        () =>
          void reconcileManagers(
            [...this.#registry.workers()].map(({ pod }) => pod),
            this.#live,
            managers,
            this.#dependencies,
          ),
      )
    void this.#dependencies.devices.releaseOrphans((uid) => this.#registry.worker(uid) !== undefined)
  }

  #watchApi(): void {
    this.#nodes.onChange({ added: (node) => this.#nodeChanged(node), updated: (node) => this.#nodeChanged(node) })
    this.#informers.start()
  }

  async #startCache(): Promise<void> {
    for (;;) {
      try {
        await this.#dependencies.cache.start()
        return
      } catch (error) {
        this.#process.journal.error('GenericPLEG: Unable to retrieve pods', { err: error })
        await this.#process.clock.sleep(1_000)
      }
    }
  }

  #nodeChanged(node: Node): void {
    if (!this.#nodeSeen) {
      this.#nodeSeen = true
      for (const name of this.#statics.keys()) this.#reconcileMirror(name)
    }
    const podCidrs = node.spec?.podCIDRs ?? []
    const podCidr = podCidrs.join(',')
    if (podCidr === '' || podCidr === this.#podCidr) return
    this.#podCidr = podCidr
    this.#process.journal.info('Updating Pod CIDR', { originalPodCIDR: '', newPodCIDR: podCidr })
    this.#options.podCidrsChanged?.(podCidrs)
    this.#agent.check()
  }

  #podChanged(pod: Pod): void {
    if (!isMirrorPod(pod)) {
      this.#registry.put(pod)
      this.#dependencies.status.reconcile(pod.metadata.uid!)
      return
    }
    this.#reconcileMirror(objectKey(pod.metadata.namespace, pod.metadata.name))
    const own = pod.metadata.annotations?.[mirrorAnnotation]
    if (own !== undefined) this.#dependencies.status.reconcile(own)
  }

  #podDeleted(pod: Pod): void {
    if (isMirrorPod(pod)) this.#reconcileMirror(objectKey(pod.metadata.namespace, pod.metadata.name))
    else this.#registry.remove(pod.metadata.uid!)
  }

  #readManifests(): void {
    const found = new Map<string, Pod>()
    for (const { path, pod } of this.#options.staticPods?.list() ?? []) {
      const made = staticPod(path, pod, this.#options.nodeName, this.#process.clock.now())
      found.set(objectKey(made.metadata.namespace, made.metadata.name), made)
    }
    for (const [name, old] of [...this.#statics]) {
      if (found.get(name)?.metadata.uid === old.metadata.uid) continue
      this.#statics.delete(name)
      this.#registry.remove(old.metadata.uid!)
      if (!found.has(name)) this.#reconcileMirror(name)
    }
    for (const [name, pod] of found) {
      if (this.#statics.has(name)) continue
      this.#statics.set(name, pod)
      this.#registry.put(pod)
      this.#reconcileMirror(name)
    }
  }

  #reconcileMirror(name: string): void {
    if (this.isStandalone) return
    const [namespace, podName] = name.split('/') as [string, string]
    void this.#informers.whenSynced().then(() => {
      this.#mirrors.reconcile(
        name,
        () => this.#statics.get(name),
        () => {
          const pod = this.#pods.get(namespace, podName)
          return pod && isMirrorPod(pod) ? pod : undefined
        },
      )
    })
  }

  /** The API object to write a pod's status to: the pod itself, or a static pod's mirror pod. */
  #apiPodOf(uid: string): Pod | undefined {
    const own = this.#registry.worker(uid)?.pod
    if (!own) return undefined
    if (this.#quietStart?.covers(uid)) {
      if (this.#dependencies.status.get(uid)?.phase === 'Pending') return undefined
      this.#quietStart.end()
    }
    const api = this.#pods.get(own.metadata.namespace, own.metadata.name)
    if (!api) return undefined
    if (isStaticPod(own))
      return isMirrorPod(api) && api.metadata.annotations?.[mirrorAnnotation] === uid ? api : undefined
    return api.metadata.uid === uid ? api : undefined
  }

  #servicesFor(pod: Pod): readonly Service[] {
    const synced = this.#services.synced
    if (!synced && !isStaticPod(pod))
      throw new Error('services have not yet been read at least once, cannot construct envvars')
    const kubernetes = this.#services.get('default', 'kubernetes')
    const linked = pod.spec?.enableServiceLinks === false ? [] : this.#services.list(pod.metadata.namespace)
    return kubernetes && !linked.includes(kubernetes) ? [...linked, kubernetes] : linked
  }

  #expose(): void {
    const { process } = this.#dependencies
    process.expose('pods', () =>
      [...this.#registry.workers()].map(({ pod, uid, state }) => {
        const status = this.#dependencies.status.get(uid)
        return {
          namespace: pod.metadata.namespace!,
          name: pod.metadata.name,
          uid,
          state,
          static: isStaticPod(pod),
          phase: status?.phase ?? 'Pending',
          podIP: status?.podIP ?? '',
          restarts: restartsIn(status),
          containers: (status?.containerStatuses ?? []).map((each) => ({
            name: each.name,
            ready: each.ready,
            restartCount: each.restartCount,
            state: each.state,
          })),
        }
      }),
    )
    process.expose('workers', () => [...this.#registry.workers()].map((worker) => worker.view()))
    exposeCountdowns(process, (outlook) =>
      (outlook.hasRuntime ? [...this.#registry.workers()] : []).flatMap((worker) =>
        [...worker.countdowns()].map((action) => ({ ...action, object: `Pod/${worker.key}` as const })),
      ),
    )
    process.expose('lanes', () => this.#registry.lanes())
    process.expose('heartbeat', () => this.#agent.view())
    process.expose('probes', () => this.#dependencies.prober.snapshot())
    process.expose('status', () => ({
      node: {
        ready: this.#agent.notReady === undefined,
        message: this.#agent.notReady ?? 'kubelet is posting ready status',
      },
      pods: this.#dependencies.status.snapshot(),
    }))
  }
}

function identityOf(process: Process, options: KubeletOptions): NodeIdentity {
  return {
    nodeName: options.nodeName,
    nodeIps: options.nodeIps,
    capacity: options.capacity,
    version: runningVersion(process),
    port: options.serverAccess?.port,
    addressProblem: options.addressProblem,
    labels: options.labels ?? {},
    annotations: options.annotations ?? {},
    taints: options.taints ?? [],
    ...machineIds(process.kernel.random, options.nodeName, process.machine.boots),
    reserved: wholeReservation(
      options.capacity,
      options.reserved ?? nothingReserved,
      (options.eviction ?? defaultEviction).thresholds,
    ),
    ...(options.limits?.imagesReported === undefined ? {} : { imagesMax: options.limits.imagesReported }),
    ...(options.providerId ? { providerId: options.providerId } : {}),
  }
}
