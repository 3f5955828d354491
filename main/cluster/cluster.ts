import { SimulatedDisk, type DiskBacking } from '../kernel/disk.ts'
import type { RecordedInput } from '../kernel/input-log.ts'
import { Kernel } from '../kernel/kernel.ts'
import { Machine } from '../kernel/machine.ts'
import type { Endpoint } from '../kernel/network/connection.ts'
import { Network } from '../kernel/network/network.ts'
import { Pacer } from '../kernel/pacer.ts'
import { RecordingEgress } from '../control-plane/apiserver/outbound/egress.ts'
import { StoredObjects } from '../control-plane/apiserver/storage/stored-objects.ts'
import { BridgeError } from '../../preload/contract/bridge.ts'
import type { TimeState } from '../../preload/contract/time.ts'
import { bootstrapObjects } from '../addons/table.ts'
import { CloudSite, type CloudFault } from './cloud/cloud-site.ts'
import { ApiServers } from './external-input/api-servers.ts'
import { ClusterNode } from './nodes/cluster-node.ts'
import { mapLocalPorts } from './nodes/kind-nodes.ts'
import { etcdDataFiles, reconcileDataFiles } from './nodes/etcd/data-files.ts'
import { nodeAuthority } from './nodes/components/node-authority.ts'
import { settingWarnings } from './nodes/components/setting-warnings.ts'
import type { ClusterOptions } from './spec/cluster-options.ts'
import { ExternalInputs, windowSource } from './external-input/external-inputs.ts'
import { History } from './lesson-history/history.ts'
import type { Host } from '../node-commands/host/host.ts'
import { kubeadmConfigMaps } from '../node-commands/kubeadm/config-maps.ts'
import { kindDifferences } from '../node-commands/local-cluster/kind/differences.ts'
import { diskArray, keepDiskArray } from '../node/runtime/network-disks.ts'
import { LabImages } from './images/lab-images.ts'
import { runtimeState } from '../node/runtime/state.ts'
import { awaitApiServer, bootstrapCluster, type InitProgress } from './startup/bootstrap.ts'
import { randomToken, tokenText } from '../node-commands/kubeadm/bootstrap-token.ts'
import { LoadBalancer } from '../control-plane/load-balancer/load-balancer.ts'
import { Debugger } from './debugger/debugger.ts'
import { Observer } from '../explain/observer/observer.ts'
import { PastProblems } from '../explain/observer/health/past-problems.ts'
import { Survey } from '../explain/observer/health/survey.ts'
import { observedCluster } from './observed-cluster.ts'
import { causeOfFault, faultText, injectedFault, recoveryOf } from './fault-text.ts'
import { Timeline } from '../explain/observer/timeline/timeline.ts'
import { LiveTraffic } from './live-traffic/live-traffic.ts'
import { ExternalTraffic } from './external-input/external-traffic.ts'
import { addressesOfMachine, addressOfMachine, type MachineSpec } from './spec/spec.ts'
import { preJoin } from './pre-join/pre-join.ts'
import { preJoinTemplates } from './pre-join/templates.ts'
import { missingManager } from './startup/managers.ts'
import { clusterVersion } from './startup/cluster-version.ts'
import { uidRepairListener } from './startup/uid-repair.ts'
import { VolumeMigration } from './startup/volume-migration/volume-migration.ts'
import { stopWorkloads } from './shutdown.ts'
import { StoredNotes } from './stored-notes.ts'
import { placeholderSecrets } from './placeholder-secrets.ts'
import { StoredAssumptions } from './images/stored-assumptions.ts'

/** How long a reopened lab's pods take to start again. */
const settlingMs = 15_000

/** A fault that the user injects. */
export type Fault =
  | { readonly type: 'powerOff' | 'powerOn'; readonly machine: string }
  | { readonly type: 'partition' | 'heal'; readonly a: string; readonly b: string }
  | { readonly type: 'kill' | 'freeze' | 'thaw'; readonly processId: string }
  | CloudFault

const faultSignals = { kill: 'KILL', freeze: 'STOP', thaw: 'CONT' } as const
/** The TTL of the bootstrap token that `kubeadm init` creates. */
const tokenLifeMs = 24 * 3_600_000
/** The time that a reopened lab of empty machines gives the user's units. Nothing says which of them should work. */
const unitsStartMs = 15_000
const apiServerPort = 6443
const etcdPort = 2379
/** The host, as seen from the simulated network. */
const hostAddress = '192.168.64.1'

/**
 * A whole cluster on one kernel: the machines of a spec, their processes, and the inputs and observer that connect it
 * to the outside.
 */
export class Cluster {
  readonly options: ClusterOptions
  readonly kernel: Kernel
  readonly network: Network
  readonly pacer: Pacer
  readonly observer: Observer
  readonly timeline: Timeline
  readonly debugger: Debugger
  /** Undefined if the cluster keeps no history. */
  readonly pastProblems: PastProblems | undefined
  readonly inputs: ExternalInputs
  /** The API servers' calls to webhooks outside the simulation. */
  readonly outsideCalls: RecordingEgress
  readonly nodes = new Map<string, ClusterNode>()
  readonly machines = new Map<string, Machine>()
  readonly apiServers: ApiServers
  readonly images: LabImages
  /** Set if there are several API servers. */
  readonly loadBalancer: LoadBalancer | undefined
  /** The cloud provider, if the spec has one. */
  readonly cloud: CloudSite | undefined
  /** Connections from the host to addresses of the simulated network. */
  readonly traffic: ExternalTraffic
  /** Simulated clients that send requests at a chosen rate. */
  readonly load: LiveTraffic
  /** The control-plane endpoint: the load balancer, or the only API server. */
  readonly server: Endpoint
  /** Resolves when the control plane is up and every node has been Ready. A bare lab does not wait for nodes. */
  readonly ready: Promise<void>
  /** Whether `ready` has resolved. */
  hasBeenReady = false
  initProgress: InitProgress
  #onReady!: () => void
  readonly #controlPlanes: ClusterNode[] = []
  readonly #stored: StoredObjects
  readonly #onPlaceholder = placeholderSecrets(this)
  readonly #history: History
  readonly #uidRepair: ReturnType<typeof uidRepairListener> | undefined
  readonly #volumeMigration = new VolumeMigration(this)
  readonly #storedNotes: StoredNotes
  readonly storedAssumptions: StoredAssumptions
  /** The token with which machines join. Undefined until the API server has it. */
  #joinToken: string | undefined
  /** Counts removed machines too, so that no address is reused. */
  #machineCount = 0
  readonly #timeListeners = new Set<() => void>()

  constructor(options: ClusterOptions) {
    const { spec } = options
    this.options = options
    this.kernel = new Kernel({
      host: options.host,
      seed: spec.seed,
      randomness: options.randomness,
      epoch: options.epoch,
      keepsHistory: options.keepsHistory,
    })
    this.network = new Network(this.kernel)
    const notesDisk = new SimulatedDisk(this.kernel, 'not-simulated', options.backingOf?.('not_simulated'))
    this.#storedNotes = new StoredNotes(this.kernel.notes, notesDisk)
    if (spec.kind && !options.randomness?.isRestart)
      for (const note of kindDifferences(spec.kind)) this.kernel.notes.record(note, 'the kind configuration')
    this.storedAssumptions = new StoredAssumptions(notesDisk, () => this.load.objects)
    this.pacer = new Pacer(this.kernel, options.host)
    this.initProgress = { step: 'waiting for the API server', at: options.epoch }
    this.ready = new Promise((resolve) => {
      this.#onReady = resolve
    })
    void this.ready.then(() => {
      this.hasBeenReady = true
      const { recorders } = this.observer
      if (recorders) recorders.history.causes.startingUntil = this.kernel.now() + settlingMs
    })
    const controlPlanes = spec.machines.filter((machine) => machine.role === 'control-plane')
    const [firstControlPlane] = controlPlanes
    if (!firstControlPlane) throw new Error('a cluster needs a control-plane machine')
    if (spec.loadBalancerAddress !== undefined) {
      const backends = controlPlanes.map(({ name, address }) => ({ machine: name, address }))
      this.loadBalancer = new LoadBalancer(this.kernel, this.network, {
        address: spec.loadBalancerAddress,
        port: apiServerPort,
        backends,
        onReset: (machine) => this.apiServers.reset(machine),
      })
    }
    this.server = this.loadBalancer?.endpoint ?? { address: firstControlPlane.address, port: apiServerPort }
    this.apiServers = new ApiServers(
      controlPlanes.map(({ name }) => name),
      (machine) => this.loadBalancer?.isHealthy(machine) ?? true,
      this.kernel.readings,
    )
    this.#stored = new StoredObjects(options.freeze ?? false)
    this.#history = new History(
      () => this.machines.get(spec.machines[0]!.name),
      () => this.apiServers.serverFor(windowSource),
    )
    this.#uidRepair = options.randomness?.isRestart ? uidRepairListener(this.machines, options.warn) : undefined
    this.images = new LabImages(this)
    this.outsideCalls = new RecordingEgress(
      this.kernel,
      (label, data, run) => this.inputs.enter(label, data, run),
      options.performOutbound,
      () => this.pacer.state !== 'running' || this.pacer.speed === Infinity,
    )
    this.network.downloads.connect({
      enter: (label, data, run) => this.inputs.enter(label, data, run),
      download: options.download,
      isUnlimitedSpeed: () =>
        !this.pacer.suspended && (this.pacer.state !== 'running' || this.pacer.speed === Infinity),
    })
    for (const machineSpec of spec.machines) this.#addNode(machineSpec, options.backingOf?.(machineSpec.name))
    this.#volumeMigration.markIfEarlier()
    mapLocalPorts(this.machines.get(spec.machines[0]!.name)!.stack, spec)
    // The underscore keeps this from colliding with a machine's name.
    const shared = options.backingOf?.('network_disks')
    if (shared) keepDiskArray(this.kernel, new SimulatedDisk(this.kernel, 'network-disks', shared))
    if (spec.cloud) {
      this.cloud = new CloudSite(
        this.kernel,
        this.network,
        spec,
        spec.cloud,
        {
          launch: (name, { cpuMillis, memoryBytes, storageBytes, podsMax, labels }, _zone, previous) => {
            // A removed worker leaves a gap, so the spec may use addresses beyond its machine count.
            const taken = new Set(
              [...spec.machines, ...[...this.nodes.values()].map((node) => node.spec)].map((each) => each.address),
            )
            while (taken.has(addressOfMachine(this.#machineCount))) this.#machineCount++
            const address = previous && !taken.has(previous) ? previous : addressOfMachine(this.#machineCount)
            const node = this.#addNode(
              {
                name,
                role: 'worker',
                address,
                cpuMillis,
                memoryBytes,
                storageBytes,
                podsMax,
                containerRuntime: firstControlPlane.containerRuntime,
                labels,
              },
              options.backingOf?.(name),
            )
            this.observer.watchMachine(node.machine)
            this.timeline.watchMachine(node.machine)
            node.boot()
            if (this.#joinToken) node.join(this.#joinToken)
            this.observer.machineryChanged()
            return address
          },
          isOn: (name) => this.machines.get(name)?.poweredOn ?? false,
          switchOn: (name) => {
            this.nodes.get(name)?.powerOn()
            this.observer.machineryChanged()
          },
          switchOff: (name) => {
            this.machines.get(name)?.powerOff()
            this.observer.machineryChanged()
          },
          destroy: (name) => this.#deleteMachine(name),
        },
        options.backingOf?.('cloud_provider'),
      )
      this.machines.set(this.cloud.machine.name, this.cloud.machine)
    }
    const hostStack = this.network.createStack('host', 'host', [hostAddress])
    this.traffic = new ExternalTraffic(hostStack, this.machines)
    this.load = new LiveTraffic(this, hostStack)
    this.observer = new Observer(this.kernel, this.network, this.machines, settingWarnings, this.load.objects)
    this.observer.evidence.interruptedPods.keepOn(notesDisk)
    this.inputs = new ExternalInputs(this.kernel, this.pacer, this.observer.messages, this.apiServers)
    this.timeline = new Timeline(this.network, this.machines, () => this.apiServers.machineFor(windowSource))
    this.debugger = new Debugger(this)
    const { recorders, contacts } = this.observer
    const survey = (): Survey => new Survey(observedCluster(this))
    this.pastProblems = recorders && new PastProblems(this.kernel.trace, recorders.history, contacts, survey)
    this.inputs.paused.onChange = () => this.#timeChanged()
    this.pacer.onChange(() => this.#timeChanged())
  }

  /** Creates a machine and its services, powered off. */
  #addNode(machineSpec: MachineSpec, backing?: DiskBacking): ClusterNode {
    const { options } = this
    this.#machineCount++
    const machine = new Machine(
      this.network,
      machineSpec.name,
      machineSpec.address,
      new SimulatedDisk(this.kernel, machineSpec.name, backing),
    )
    for (const address of addressesOfMachine(options.spec, machineSpec).slice(1))
      this.network.assign(machine.stack, address)
    const node: ClusterNode = new ClusterNode(machine, machineSpec, options, {
      server:
        machineSpec.role === 'control-plane' ? { address: machineSpec.address, port: apiServerPort } : this.server,
      controlPlaneEndpoint: this.server,
      clusterVersion: () => clusterVersion(options.spec, this.#controlPlanes),
      clusterAuthority: () => nodeAuthority(this.#controlPlanes[0]!.machine) ?? options.caCertificate,
      registries: this.images.registries,
      stored: this.#stored,
      outbound: this.outsideCalls,
      history: this.#history,
      debugCommand: async () => (await import('./debugger/command.ts')).debugCommand(this.debugger),
      gradeCommand: () =>
        this.#history.gradeCommand(
          this.machines,
          () => this.observer.evidence.workingCalls(),
          () => this.images.placeholders(),
        ),
      uidRepair: this.#uidRepair,
      migration: this.#volumeMigration,
      resolveSshTarget: (name) => this.resolveSshTarget(name, machineSpec.name),
      labNodes: () => [...this.nodes.values()].map((each) => each.seenFrom(machineSpec.name)),
      placeholderImageOf: (pod) => this.images.placeholderImageOf(pod),
      onAssumedExit: (records) => this.storedAssumptions.add(records),
      onPlaceholder: this.#onPlaceholder,
      apiServerStarted: (apiServer, scope) => this.apiServers.started(machineSpec.name, apiServer, scope),
      podRoutes: () =>
        options.spec.cloud
          ? []
          : [...this.nodes.values()]
              .filter((other) => other !== node)
              .flatMap(({ network, spec }) =>
                network.routedCidrs.map((destination) => ({ destination, via: spec.address })),
              ),
    })
    this.machines.set(machine.name, machine)
    this.nodes.set(machine.name, node)
    if (machineSpec.role === 'control-plane') this.#controlPlanes.push(node)
    return node
  }

  /** Deletes a machine: stops its processes and releases its addresses. */
  #deleteMachine(name: string): void {
    this.machines.get(name)?.powerOff()
    const node = this.nodes.get(name)
    if (node?.spec.role === 'worker') {
      runtimeState(node.machine).kept.discard()
      for (const path of node.machine.disk.list('')) node.machine.disk.remove(path)
    }
    this.network.releaseMachine(name)
    this.machines.delete(name)
    this.nodes.delete(name)
    this.timeline.machineryChanged([name])
    this.observer.machineryChanged()
  }

  /** Powers on every machine. Nothing happens until the kernel runs. */
  boot(): void {
    const { spec } = this.options
    this.loadBalancer?.boot()
    // The cloud boots the instances that it restores, and removes those that were terminated.
    this.cloud?.boot()
    for (const { name } of spec.machines) this.nodes.get(name)?.boot()
    const controlPlane = [...this.nodes.values()].find((node) => node.spec.role === 'control-plane')!
    const { server } = this
    if (spec.bare) {
      if (spec.empty && this.options.randomness?.isRestart) this.kernel.schedule(unitsStartMs, this.#onReady)
      else if (controlPlane.manifests.directory.names().includes('kube-apiserver.yaml'))
        controlPlane.machine.start(
          'kubeadm',
          awaitApiServer(server, () => this.#awaitManagers()),
        )
      else this.#onReady()
      return
    }
    const url = `https://${server.address}:${server.port}`
    const token = randomToken(this.kernel, this.kernel.random.stream('kubeadm/token').secure)
    const joining = [...this.nodes.values()].some((node) => node.joins)
    const templates = preJoinTemplates(this.options)
    const join = (nodes: Iterable<ClusterNode>): void => {
      // One event per node, so that a large lab stays responsive and reports progress.
      for (const node of nodes) this.kernel.schedule(0, () => node.join(this.#joinToken!))
    }
    const version = clusterVersion(spec, this.#controlPlanes)
    const forAddons = { spec, serverUrl: url, version }
    controlPlane.machine.start(
      'kubeadm',
      bootstrapCluster({
        server,
        version,
        addons: bootstrapObjects('early', forAddons),
        configMaps: kubeadmConfigMaps(spec, url, this.options.caCertificate, { version, certSans: [] }),
        // Instances that the cloud adds later join with the same token.
        ...(joining || spec.cloud
          ? {
              bootstrapToken: {
                ...token,
                ...(spec.cloud ? {} : { expiresAt: this.kernel.now() + tokenLifeMs }),
                description: "The default bootstrap token generated by 'kubeadm init'.",
              },
            }
          : {}),
        isRestart: this.options.randomness?.isRestart ?? false,
        onServing: (stored) => {
          this.#joinToken = tokenText(stored ?? token)
          controlPlane.finalizeKubelet()
          join([...this.nodes.values()].filter((node) => !templates.has(node.spec.name)))
        },
        addWorkers: async (process, client, isNew) => {
          if (templates.size === 0) return
          if (isNew)
            await preJoin(process, client, {
              options: this.options,
              nodes: this.nodes,
              templates,
              etcd: { address: '127.0.0.1', port: etcdPort },
              stored: this.#stored,
              onProgress: (step) => (this.initProgress = { step, at: this.kernel.now() }),
            })
          join([...this.nodes.values()].filter((node) => node.joins && templates.has(node.spec.name)))
        },
        lateAddons: bootstrapObjects('late', forAddons),
        nodes: spec.machines.map((machine) => machine.name).filter((name) => this.nodes.has(name)),
        controlPlanes: spec.machines
          .filter((machine) => machine.role === 'control-plane')
          .map((machine) => machine.name),
        onProgress: (progress) => (this.initProgress = progress),
        onReady: () => this.#awaitManagers(),
      }),
    )
  }

  #awaitManagers(): void {
    const manager = missingManager(this)
    if (manager !== this.initProgress.manager)
      this.initProgress = { ...this.initProgress, manager, at: this.kernel.now() }
    // Backs off, so that a healthy start is not delayed and a degraded lab stays idle.
    const delayMs = Math.min(1_000, 1 + (this.kernel.now() - this.initProgress.at) / 50)
    if (manager) this.kernel.schedule(delayMs, () => this.#awaitManagers())
    else this.#onReady()
  }

  /**
   * Resolves an ssh target by name or address ('' is the first control-plane node). Returns its host, or ssh's error
   * message. `from` is the client's machine. Call inside an event.
   */
  resolveSshTarget(machine: string, from = ''): Host | string {
    const nodes = [...this.nodes.values()]
    const first = nodes[0]!
    const node = machine === '' ? first : nodes.find(({ spec }) => spec.name === machine || spec.address === machine)
    if (!node) return `ssh: Could not resolve hostname ${machine}: Name or service not known`
    if (!node.machine.poweredOn) return `ssh: connect to host ${node.spec.name} port 22: No route to host`
    if (this.network.isPartitioned(from === '' ? first.spec.name : from, node.spec.name))
      return `ssh: connect to host ${node.spec.name} port 22: Connection timed out`
    return node.host
  }

  /** Injects a fault as a recorded input. Throws BridgeError for an unknown target. */
  fault(fault: Fault): void {
    this.#faultAction(fault)
    this.kernel.input('fault', fault, () => this.applyFault(fault), this.pacer.stamp())
  }

  /** Call inside an event. */
  applyFault(fault: Fault): void {
    let run: () => void
    try {
      run = this.#faultAction(fault)
    } catch (error) {
      // The target was removed after the fault was requested.
      if (error instanceof BridgeError) return
      throw error
    }
    const { trace } = this.kernel
    const span = trace.start('fault@outside', faultText(fault), {}, 0)
    const command = this.observer.log.injected(span.name, recoveryOf(fault), causeOfFault(fault))
    this.observer.recorders?.machineRecords.injected(command, injectedFault(fault, this.machines, this.server.address))
    run()
    trace.end(span)
    this.timeline.machineryChanged()
    this.observer.machineryChanged()
  }

  /**
   * Replays a run's recorded inputs at their original events, and discards the responses. Call before the kernel runs.
   */
  replay(inputs: Iterable<RecordedInput, void>): void {
    this.kernel.replay(inputs, (input) =>
      input.label === 'fault' ? this.applyFault(input.data as Fault) : this.inputs.replay(input),
    )
  }

  /** While paused: runs the next `count` events. */
  stepEvents(count: number): Promise<void> {
    return this.pacer.step(count)
  }

  /** While paused: runs the events that are due within `durationMs`. */
  async stepDuration(durationMs: number): Promise<void> {
    await this.pacer.stepTo(this.kernel.now() + durationMs)
  }

  timeState(): TimeState {
    const { kernel, pacer } = this
    const target = pacer.target()
    const nextAt = kernel.nextTime()
    return {
      now: kernel.now(),
      epoch: this.options.epoch,
      paused: pacer.state === 'paused',
      speed: pacer.speed === Infinity ? 0 : pacer.speed,
      behindMs: target === Infinity ? 0 : Math.max(0, Math.round(target - kernel.now())),
      executed: kernel.executed,
      waitingWrites: this.inputs.paused.waitingWrites,
      ...(nextAt === undefined ? {} : { nextAt }),
    }
  }

  onTimeChange(listener: () => void): () => void {
    this.#timeListeners.add(listener)
    return () => this.#timeListeners.delete(listener)
  }

  /** Brings the disks in line with commands that moved or deleted a stopped etcd's data. Call inside an event. */
  reconcileEtcdFiles(): void {
    reconcileDataFiles(this.kernel)
  }

  /** Saves node files, volumes and the cloud's state now. Returns false if a write failed. */
  saveFiles(): boolean {
    this.#storedNotes.save()
    for (const { machine } of this.nodes.values()) etcdDataFiles(machine).reconcile()
    for (const { machine } of this.nodes.values()) runtimeState(machine).earlierLogs.save('all')
    const nodes = [...this.nodes.values()].map(({ machine }) => runtimeState(machine).kept.save())
    return [...nodes, diskArray(this.kernel).save(), this.cloud?.save() ?? true].every(Boolean)
  }

  /** Like `stop`, but containers can first save their data. Resolves with false if `wallLimitMs` cut that short. */
  async shutDown(wallLimitMs?: number): Promise<boolean> {
    this.#stopPacing()
    this.kernel.schedule(0, () => this.load.stopAll(), 0)
    const isComplete = await stopWorkloads(this, wallLimitMs)
    await this.stop()
    return isComplete
  }

  /** Saves the files and flushes etcd. Containers get no signal. */
  async stop(): Promise<void> {
    this.#stopPacing()
    this.saveFiles()
    const etcd = [...this.machines.values()]
      .map((machine) => machine.process('etcd'))
      .filter((process) => process !== undefined)
    await this.kernel.settle(Promise.all(etcd.map((process) => process.stop())), 10_000).catch(() => {})
  }

  #stopPacing(): void {
    this.pacer.pause()
    this.pacer.stop()
    this.observer.close()
  }

  #timeChanged(): void {
    for (const listener of this.#timeListeners) listener()
  }

  #faultAction(fault: Fault): () => void {
    const machine = (name: string): ClusterNode => {
      const node = this.nodes.get(name)
      if (!node) throw new BridgeError({ code: 'not-found', message: `there is no machine ${name}` })
      return node
    }
    const machineNamed = (name: string): Machine => {
      const found = this.machines.get(name)
      if (!found) throw new BridgeError({ code: 'not-found', message: `there is no machine ${name}` })
      return found
    }
    switch (fault.type) {
      case 'powerOff': {
        const node = machine(fault.machine)
        return () => node.machine.powerOff()
      }
      case 'powerOn': {
        const node = machine(fault.machine)
        return () => node.powerOn()
      }
      case 'partition':
      case 'heal': {
        const [a, b] = [machineNamed(fault.a).name, machineNamed(fault.b).name]
        return () => (fault.type === 'heal' ? this.network.heal(a, b) : this.network.partition(a, b))
      }
      case 'freeze':
      case 'thaw':
      case 'kill': {
        const at = fault.processId.lastIndexOf('@')
        const on = machineNamed(fault.processId.slice(at + 1))
        const name = fault.processId.slice(0, at)
        if (!on.process(name))
          throw new BridgeError({ code: 'not-found', message: `no process ${fault.processId} is running` })
        const signal = faultSignals[fault.type]
        return () => on.process(name)?.signal(signal)
      }
      case 'terminateInstance':
      case 'cloudTrouble': {
        const { cloud } = this
        if (!cloud) throw new BridgeError({ code: 'not-found', message: 'this lab has no cloud' })
        if (fault.type === 'cloudTrouble') return () => cloud.provider.setFaults(fault.trouble)
        if (!this.machines.has(fault.instance))
          throw new BridgeError({ code: 'not-found', message: `there is no instance ${fault.instance}` })
        return () => {
          if (this.machines.has(fault.instance)) cloud.provider.terminate(fault.instance)
        }
      }
    }
  }
}
