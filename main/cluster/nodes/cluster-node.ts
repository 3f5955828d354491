import { certificatesFolder } from '../../node/kubelet/config/paths.ts'
import type { CertificateFiles } from '../../api/machinery/x509/issue-files.ts'
import { CertificateStore } from '../../node/kubelet/certificates/certificate-store.ts'
import { bootstrappedKubeconfig } from '../../node/kubelet/config/credentials.ts'
import type { Machine } from '../../kernel/machine.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import type { Random } from '../../kernel/random.ts'
import { createHost } from '../../node-commands/create-host.ts'
import type { Host, ClusterDns } from '../../node-commands/host/host.ts'
import type { LabNode } from '../../node-commands/local-cluster/environment.ts'
import { Kubelet } from '../../node/kubelet/kubelet.ts'
import { runtimeIdentities } from '../../node/runtime/identity.ts'
import { runtimeState } from '../../node/runtime/state.ts'
import { inodeAt } from '../../node/runtime/files/archive.ts'
import { FileInode } from '../../node/runtime/files/inode.ts'
import { dnsResolver } from '../../node/network/dns/client.ts'
import { countConnections } from '../../node/proxy/rule-activity.ts'
import { policyAgent } from '../../node/network/policy/policy-agent.ts'
import { NodePodNetwork } from '../../node/network/pod-network.ts'
import { placeholder } from '../../programs/servers/placeholder.ts'
import type { Systemd, UnitDeclaration } from '../../node/systemd/systemd.ts'
import { conveniencePrograms, installConveniences } from './convenience-tools.ts'
import type { ClusterOptions } from '../spec/cluster-options.ts'
import { machineEtcdctl } from '../../node-commands/clients/etcdctl.ts'
import { etcdutl } from '../../node-commands/clients/etcdutl.ts'
import { machineKubectl } from '../../node-commands/clients/kubectl.ts'
import { kubeconfigReader } from '../../node-commands/clients/shell-kubeconfig.ts'
import { policyAgentCertificate } from '../../node/network/policy/agent-certificate.ts'
import type { Program, ProgramLookup } from '../../node/runtime/processes/program.ts'
import { setLabVersion } from '../../node/runtime/processes/release-binary.ts'
import { lazyContainerTools, type LazyContainerTools } from './lazy-container-tools.ts'
import { lazyGit } from '../../node-commands/git/lazy-git.ts'
import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import { ManifestFolder } from './components/manifest-folder.ts'
import { nodeAuthorityPath } from './components/node-authority.ts'
import { machineHosts, writeKubeletFiles, writeLoginFiles } from './node-files.ts'
import { installPackages, replacePackages } from './node-packages.ts'
import { statusPath } from '../../node-commands/packages/package-database.ts'
import { versionOfSpec } from '../spec/version-spec.ts'
import { markEarlierLab, migrateIgnoredSettings, removeOrphanedKubeconfig } from './migrate-files.ts'
import { ensureSelfSignedCertificate } from './serving-certificate.ts'
import { controlPlaneManifests } from '../../node-commands/kubeadm/static-pods.ts'
import { runtimeUnits } from './runtime-units.ts'
import type { MachineSpec } from '../spec/spec.ts'
import { configuredRuntime } from './components/configured-runtime.ts'
import { unitInvocation } from './components/invocation.ts'
import { daemonPrograms, type NodeDaemons } from './components/node-daemons.ts'
import { startKubelet } from './components/kubelet.ts'
import type { NodeDependencies } from './components/node-context.ts'
import { hostComponents, programTable } from './components/program-table.ts'
import { machineSystemd } from '../../node-commands/host/machine-systemd.ts'
import { kindNodes } from './kind-nodes.ts'
import { installDefaultCni } from './default-cni.ts'
import { settingWarnings } from './components/setting-warnings.ts'
import { kubeadmEnvironment } from './kubeadm-environment.ts'
import {
  bootstrapKubeconfigPath,
  finalizedKubeletKubeconfig,
  kubeconfig,
  kubeletCertificatePath,
  kubeletKubeconfigPath,
} from '../../node-commands/kubeadm/kubeconfig.ts'

/** One node: its systemd services, and the components that its containers can run. */
export class ClusterNode {
  readonly machine: Machine
  readonly spec: MachineSpec
  readonly systemd: Systemd
  readonly manifests: ManifestFolder
  readonly network: NodePodNetwork
  readonly #options: ClusterOptions
  readonly #dependencies: NodeDependencies
  readonly #containerTools: LazyContainerTools
  readonly #programs: ProgramLookup
  readonly #daemons: NodeDaemons
  #host: Host | undefined
  /** Whether the machine is new: it has yet to join the cluster. */
  #joins: boolean
  #clusterDns: ClusterDns | undefined
  /** Set from a pre-joined start until the kubelet, and then kube-proxy, has started. */
  #preJoinedPod: string | undefined
  #preJoinedProxy = false

  constructor(machine: Machine, spec: MachineSpec, options: ClusterOptions, dependencies: NodeDependencies) {
    this.machine = machine
    this.spec = spec
    this.#dependencies = dependencies
    this.network = new NodePodNetwork(machine.stack, options.spec.podCidr.split(','), !options.spec.empty)
    this.#options = options
    this.manifests = new ManifestFolder(
      machine.kernel,
      spec.role === 'control-plane' && !options.spec.bare ? controlPlaneManifests(options.spec, spec) : {},
      (path, err) =>
        (machine.process('kubelet') ?? this.systemd.find('kubelet'))?.journal.error('Could not process manifest file', {
          err,
          path,
        }),
    )
    const state = runtimeState(machine, runtimeIdentities[spec.containerRuntime], options.spec.empty)
    setLabVersion(machine.network, versionOfSpec(options.spec))
    state.diskBytes = spec.storageBytes
    markEarlierLab(machine)
    const lacksCredentials = state.kept.system.install(() => {
      if (!state.kept.restored.has('etc/hosts'))
        state.files.root.plant('etc/hosts', new FileInode(machineHosts(options.spec, spec.name)))
      if (state.isEmpty) return false
      removeOrphanedKubeconfig(state)
      installPackages(state, versionOfSpec(options.spec))
      // Manifests that the user changed in an earlier run of the lab take precedence over kubeadm's.
      for (const name of state.files.find(manifestsFolder)?.kind === 'directory'
        ? state.files.list(manifestsFolder)
        : [])
        this.manifests.directory.set(name, state.files.get(`${manifestsFolder}/${name}`))
      state.files.root.plant(manifestsFolder.slice(1), this.manifests.directory)
      return writeKubeletFiles(state.files.root, this.#fileFacts, this.#pkiRandom)
    })
    migrateIgnoredSettings(machine, options.spec, spec)
    // After `kubeadm reset`, joining again is up to the user.
    this.#joins = lacksCredentials && state.files.exists(nodeAuthorityPath)
    if (this.#joins && spec.role === 'worker' && !state.kept.restored.has(statusPath.slice(1))) {
      const version = dependencies.clusterVersion()
      if (version !== versionOfSpec(options.spec)) replacePackages(state, version)
    }
    // The remaining files and certificates are created lazily, at the first login or TLS handshake.
    state.installSystem = () => void this.host
    const programs = programTable({
      ...dependencies,
      machine,
      spec,
      options,
      network: this.network,
      manifests: this.manifests,
      host: () => this.host,
      takePreJoined: () => {
        const was = this.#preJoinedProxy
        this.#preJoinedProxy = false
        return was
      },
    })
    this.#programs = programs
    const network = this.network
    if (!options.spec.bare) network.onReady(() => installDefaultCni(state, network.podCidrs, options.epoch))
    const runtime = {
      network,
      hasBuiltInNetwork: !options.spec.bare,
      registries: dependencies.registries,
      programs,
      placeholder,
      onAssumedExit: dependencies.onAssumedExit,
      onPlaceholder: dependencies.onPlaceholder,
      resolver: dnsResolver,
      machineCpus: spec.cpuMillis / 1_000,
      machineMemoryBytes: spec.memoryBytes,
    }
    this.#containerTools = lazyContainerTools({
      machine,
      runtime,
      images: options.images,
      host: () => this.host,
      nodes: dependencies.labNodes,
      kindNodes: () => kindNodes(options.spec, spec),
    })
    this.#daemons = {
      containerd: configuredRuntime(runtime),
      kubelet: (process, invocation) => {
        const preJoinedPod = this.#preJoinedPod
        this.#preJoinedPod = undefined
        dependencies.history.recordKubeletStart(machine)
        return startKubelet(process, invocation, {
          onClusterDns: (servers, domain) => (this.#clusterDns = { servers, domain }),
          preJoinedPod,
          machine,
          spec,
          options,
          network,
          manifests: this.manifests,
          hasHost: () => this.#host !== undefined,
          signServingCertificate: (folder, name) => this.#signServingCertificate(folder, name),
        })
      },
    }
    const units: UnitDeclaration[] = [
      ...runtimeUnits(spec.containerRuntime, runtime),
      {
        name: 'kubelet',
        description: 'kubelet: The Kubernetes Node Agent',
        path: '/usr/lib/systemd/system/kubelet.service',
        documentation: 'https://kubernetes.io/docs/',
        command: '/usr/bin/kubelet',
        enabled: true,
        restartMs: 10_000,
        program: (process, { argv }) => this.#daemons.kubelet(process, unitInvocation(process, argv)),
      },
      {
        name: 'kube-network-policies',
        description: 'kube-network-policies: NetworkPolicies of the pod network',
        path: '/etc/systemd/system/kube-network-policies.service',
        documentation: 'https://github.com/kubernetes-sigs/kube-network-policies',
        command: '/usr/bin/kube-network-policies --kubeconfig=/etc/kubernetes/kube-network-policies.conf',
        enabled: true,
        restartMs: 5_000,
        program: policyAgent({
          network,
          server: options.spec.bare ? dependencies.controlPlaneEndpoint : dependencies.server,
          certificate: policyAgentCertificate,
        }),
      },
    ]
    this.systemd = machineSystemd(machine, state.isEmpty ? [] : units, () => this.host, options.epoch)
  }

  /** The node's login environment, created on first use. */
  get host(): Host {
    const { machine, systemd, spec } = this
    return (this.#host ??= createHost({
      workspace: spec.name === this.#options.spec.machines[0]?.name ? this.#options.workspace : undefined,
      machine,
      systemd,
      cpus: spec.cpuMillis / 1_000,
      memoryBytes: spec.memoryBytes,
      storageBytes: spec.storageBytes,
      resolver: dnsResolver,
      bridges: this.network.bridges,
      onSysctl: (changed) => settingWarnings(machine).setSysctls(changed),
      podRoutes: this.#dependencies.podRoutes,
      clusterDns: () => this.#clusterDns,
      interfaces: () => this.network.interfaces(),
      kubeconfigReader: (files) => kubeconfigReader(machine, files),
      programs: new Map([
        ...this.#containerTools.programs,
        ...localClusterTools.map((name) => [name, this.#localClusterTool(name)] as const),
        ...daemonPrograms(machine, () => this.host, this.#daemons),
        ...hostComponents(this.#programs),
        ...conveniencePrograms(() => this.host),
        ['etcdctl', machineEtcdctl(machine.kernel)],
        ['etcdutl', etcdutl],
        ['orrery-debug', lazyProgram(this.#dependencies.debugCommand)],
        ['orrery-grade', lazyProgram(this.#dependencies.gradeCommand)],
        ['git', lazyGit],
        [
          'helm',
          lazyProgram(async () => (await import('../../node-commands/clients/helm.ts')).machineHelm(() => this.host)),
        ],
        ['kubectl', machineKubectl(() => this.host, this.#options.publishPort)],
        [
          'kubeadm',
          this.#options.spec.empty
            ? withoutKubeadm
            : lazyProgram(async () =>
                (await import('../../node-commands/kubeadm/commands/kubeadm.ts')).kubeadm(
                  kubeadmEnvironment(this.#options, spec, machine, systemd),
                ),
              ),
        ],
      ]),
      wrap: (name, program) => this.#dependencies.history.recorded(spec.name, name, program),
      populate: (files) => {
        installConveniences(files, this.#options)
        if (this.#options.spec.empty) return
        writeLoginFiles(files, this.#fileFacts, this.#pkiRandom)
        this.#signServingCertificate()
        if (spec.role === 'control-plane')
          for (const program of ['etcdctl', 'etcdutl'])
            if (!inodeAt(files, `usr/local/bin/${program}`))
              files.plant(`usr/local/bin/${program}`, new FileInode('', { program }))
      },
      power: (on) => (on ? this.powerOn() : machine.powerOff()),
      beforePowerOff: () => this.#shutDownPods(),
      resolveSshTarget: this.#dependencies.resolveSshTarget,
    }))
  }

  /** This node as the commands of the node `from` see it. */
  seenFrom(from: string): LabNode {
    const { machine, spec, systemd } = this
    return {
      ...spec,
      isReachable: machine.poweredOn && !machine.network.isPartitioned(from, spec.name),
      runsKubelet: () => systemd.status('kubelet').state === 'active',
      runsApiServer: () => machine.process('kube-apiserver') !== undefined,
      images: async () => (await this.#containerTools.load()).runtimeImages,
    }
  }

  #localClusterTool(name: (typeof localClusterTools)[number]): Program {
    return lazyProgram(async () =>
      (await import('./local-cluster-tools.ts')).localClusterTool(name, this.#options.spec, {
        host: this.host,
        nodes: this.#dependencies.labNodes,
        version: this.#dependencies.clusterVersion,
        findNodePort: this.#options.findNodePort,
        docker: (await this.#containerTools.load()).dockerEngine,
      }),
    )
  }

  get #fileFacts(): { readonly options: ClusterOptions; readonly machine: MachineSpec; readonly server: Endpoint } {
    return { options: this.#options, machine: this.spec, server: this.#dependencies.server }
  }

  get #pkiRandom(): Random {
    return this.machine.kernel.random.stream(`pki@${this.spec.name}/${this.machine.kernel.now()}`)
  }

  get joins(): boolean {
    return this.#joins
  }

  /** Boots the machine for the first time. If it has yet to join the cluster, its kubelet is not started. */
  boot(): void {
    countConnections(this.machine)
    this.systemd.boot(this.#joins ? ['kubelet'] : [])
  }

  /**
   * Does what `kubeadm join` does: starts the kubelet with a bootstrap token, and removes the token once the kubelet
   * has its certificate. Does nothing on a node that has joined.
   */
  join(token: string): void {
    if (!this.#joins || !this.machine.poweredOn) return
    this.#joins = false
    const { files } = runtimeState(this.machine)
    const authority = this.#dependencies.clusterAuthority()
    if (authority !== this.#options.caCertificate) files.write(nodeAuthorityPath, authority)
    files.write(
      bootstrapKubeconfigPath,
      kubeconfig(this.#dependencies.server, authority, 'tls-bootstrap-token-user', { token }),
      { mode: 0o600 },
    )
    this.systemd.start('kubelet')
    this.#whenCertified(() => files.exists(bootstrapKubeconfigPath) && files.remove(bootstrapKubeconfigPath))
  }

  /** Starts a new worker whose objects exist already, with the files that a join would have left. */
  startJoined({ certificate, key }: CertificateFiles, podCidrs: readonly string[], proxyPodUid: string): void {
    if (!this.#joins) return
    this.#joins = false
    const { files } = runtimeState(this.machine)
    const { journal } = this.systemd.status('kubelet')
    const store = new CertificateStore(files, journal, certificatesFolder, 'kubelet-client')
    store.write(certificate, key, this.machine.kernel.now())
    const { server } = this.#dependencies
    const cluster = {
      'certificate-authority-data': btoa(this.#options.caCertificate),
      server: `https://${server.address}:${server.port}`,
    }
    files.write(kubeletKubeconfigPath, bootstrappedKubeconfig(cluster, store.currentPath), { mode: 0o600 })
    if (!this.machine.poweredOn) return
    this.network.usePodCidrs(podCidrs)
    this.#preJoinedPod = proxyPodUid
    this.#preJoinedProxy = true
    this.systemd.start('kubelet')
  }

  /** kubeadm's kubelet-finalize phase: points kubelet.conf at the rotatable client certificate. */
  finalizeKubelet(): void {
    const { files } = runtimeState(this.machine)
    // In a reopened lab this is done already, and the user may have edited or deleted the file since.
    if (files.find(kubeletKubeconfigPath)?.kind !== 'file') return
    if (!files.readText(kubeletKubeconfigPath).includes('client-certificate-data')) return
    this.#whenCertified(() =>
      files.write(
        kubeletKubeconfigPath,
        finalizedKubeletKubeconfig(this.#dependencies.server, this.#dependencies.clusterAuthority(), this.spec.name),
        { mode: 0o600 },
      ),
    )
  }

  #whenCertified(act: () => void): void {
    const { kernel } = this.machine
    if (runtimeState(this.machine).files.exists(kubeletCertificatePath)) act()
    else kernel.schedule(certificateCheckMs, () => this.#whenCertified(act))
  }

  powerOn(): void {
    if (this.machine.poweredOn) return
    this.machine.powerOn()
    countConnections(this.machine)
    runtimeState(this.machine).readHostname()
    this.systemd.boot()
  }

  /** Resolves when the kubelet's graceful node shutdown has finished, or the kubelet has exited. */
  async #shutDownPods(): Promise<void> {
    const process = this.machine.process('kubelet')
    if (!(process?.program instanceof Kubelet)) return
    const ended = new Promise<void>((resolve) => process.scope.onClose(resolve))
    await Promise.race([process.program.shutDownNode(), ended])
  }

  #signServingCertificate(folder = certificatesFolder, name = this.spec.name): void {
    const { machine } = this
    ensureSelfSignedCertificate(runtimeState(machine).files, folder, name, this.#pkiRandom, machine.kernel.now())
  }
}

const withoutKubeadm: Program = (context) => {
  context.notSimulated('kubeadm on empty machines', 'create a lab from the "Bare machines" template')
  return 1
}

const localClusterTools = ['minikube', 'kind', 'cloud-provider-kind'] as const
const manifestsFolder = '/etc/kubernetes/manifests'
/** How often to check whether the kubelet has its certificate. */
const certificateCheckMs = 1_000
