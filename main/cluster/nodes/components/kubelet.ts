import type { Program as Component, Machine, Process } from '../../../kernel/machine.ts'
import { uninitializedTaint } from '../../../control-plane/cloud/node/cloud-node-controller.ts'
import { kubelet } from '../../../node/kubelet/kubelet.ts'
import { bindProblem } from '../../../kernel/network/bind.ts'
import { FileError } from '../../../node/file-error.ts'
import { deprecationNotices } from '../../../node/kubelet/config/flags.ts'
import { socketAddress } from '../../../node/runtime/socket.ts'
import type { Invocation } from './invocation.ts'
import { manifestsAt } from './manifest-path.ts'
import { RuntimeClient } from '../../../node/runtime/runtime-client.ts'
import { runtimeState } from '../../../node/runtime/state.ts'
import type { NodePodNetwork } from '../../../node/network/pod-network.ts'
import type { ServerCertificate } from '../../../kernel/tls.ts'
import { exitUnit } from '../../../node/systemd/systemd.ts'
import type { ClusterOptions } from '../../spec/cluster-options.ts'
import { completeConfiguration } from '../../../node/kubelet/config/defaults.ts'
import { kubeletIdentity, type KubeletIdentity } from './kubelet-identity.ts'
import { startManagers } from '../../../node/kubelet/config/managers.ts'
import {
  readKubeletSettings,
  startFailure,
  type KubeletStartFailure,
  type KubeletSettings,
} from '../../../node/kubelet/config/settings.ts'
import type { ManifestFolder } from './manifest-folder.ts'
import { SafeRuntimeClient } from './safe-runtime-client.ts'
import { nodeLogs } from './node-logs.ts'
import type { MachineSpec } from '../../spec/spec.ts'
import { notSimulated } from '../../../api/machinery/settings/settings.ts'
import { warnNotSimulated } from './setting-warnings.ts'
import { readHostDns } from './kubelet-host-dns.ts'
import { setRunningVersion, runningVersion, runningRelease } from '../../../api/machinery/kubernetes-version.ts'
import { installedVersion } from '../../../node-commands/packages/package-database.ts'
import { unknownService } from '../../../node/runtime/cri-server.ts'
import { settingsOfRelease } from './release-settings.ts'
import { because } from '../../../kernel/failure-cause.ts'
import { recordLastFailure } from '../../../kernel/last-failures.ts'

export interface KubeletNode {
  readonly machine: Machine
  readonly spec: MachineSpec
  readonly options: ClusterOptions
  readonly manifests: ManifestFolder
  readonly network: NodePodNetwork
  readonly preJoinedPod: string | undefined
  readonly onClusterDns: (servers: readonly string[], domain: string) => void
  readonly hasHost: () => boolean
  readonly signServingCertificate: (folder: string, host: string) => void
}

/** A downloaded binary has its own version. */
export const kubeletVersion = ({ settings, files }: Invocation): string =>
  (settings as { version?: string } | undefined)?.version ?? installedVersion(files, 'kubelet')

/** Reads the kubelet's flags and files, then starts it or exits with the reason. */
export function startKubelet(process: Process, invocation: Invocation, node: KubeletNode): Component {
  setRunningVersion(process, kubeletVersion(invocation))
  return refusingFileErrors(process, () => configureKubelet(process, invocation, node))
}

/** Any path in a flag or field may lead through a file, or in a circle. */
function refusingFileErrors(process: Process, start: () => Component): Component {
  try {
    return start()
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    return refuseToStart(process, {
      command: `failed to run Kubelet: stat ${error.path}: ${error.message.toLowerCase()}`,
      cause: { reason: 'invalid-file', path: error.path },
    })
  }
}

function configureKubelet(process: Process, invocation: Invocation, node: KubeletNode): Component {
  const settings = readKubeletSettings(invocation, process.clock.now(), runningRelease(process))
  if (!('access' in settings)) return refuseToStart(process, settings)
  for (const notice of deprecationNotices(settings.given)) process.journal.infof(notice)
  try {
    const given = settingsOfRelease(settings.given, runningRelease(process))
    warnNotSimulated(process, notSimulated('kubelet', given))
  } catch (error) {
    return refuseToStart(process, { command: `failed to set feature gates: ${(error as Error).message}` })
  }
  process.journal.info('Kubelet version', { kubeletVersion: runningVersion(process) })
  if (invocation.files.uid !== 0) {
    const err = `kubelet needs to run as uid \`0\`. It is being run as ${invocation.files.uid}`
    process.journal.error('Kubelet running with insufficient permissions', { err })
    return refuseToStart(process, { command: 'failed to run Kubelet: mkdir /var/lib/kubelet: permission denied' })
  }
  if (isServed(node, settings.runtimeEndpoint)) return runKubelet(process, invocation, node, settings)
  // A runtime that starts at the same time is up before a real kubelet dials it.
  process.clock.after(refusalMs, () => {
    node.machine.process(process.name)!.program = refusingFileErrors(process, () =>
      runKubelet(process, invocation, node, settings),
    )
  })
  return {}
}

const isServed = ({ machine }: KubeletNode, endpoint: string): boolean =>
  machine.stack.listening().some(({ address }) => address === socketAddress(endpoint))

function runKubelet(process: Process, invocation: Invocation, node: KubeletNode, settings: KubeletSettings): Component {
  const { spec, options, machine } = node
  const { nodeName, access, staticPodPath, configuration } = settings
  const { files } = runtimeState(machine)
  const problem = nodeProblem(node, settings)
  if (problem) return refuseToStart(process, startFailure(problem, 'failed to run Kubelet: '))
  const listen = listenProblem(node, settings)
  if (listen) return refuseToStart(process, listen)
  const { resolvConf } = settings.configuration
  if (typeof resolvConf === 'string' && resolvConf !== '' && !files.exists(resolvConf))
    process.journal.error('Could not open resolv conf file', { err: `open ${resolvConf}: no such file or directory` })
  const foreign = settings.nodeIps.find((address) => !machine.stack.owns(address))
  const nodeIps = foreign || settings.nodeIps.length === 0 ? [machine.stack.address] : settings.nodeIps
  let identity: KubeletIdentity
  try {
    files.makeDirectory('/var/lib/kubelet', { parents: true })
    identity = kubeletIdentity(process, settings, { invocation, files, addresses: nodeIps })
    if (!settings.serverTlsBootstrap && !settings.serving && node.hasHost())
      node.signServingCertificate(settings.certificates, nodeName)
  } catch (error) {
    return refuseToStart(process, startFailure(error as Error, 'failed to run Kubelet: '))
  }
  const cores = Math.floor(spec.cpuMillis / 1_000)
  const { podsMax } = settings
  const capacity = {
    cpuMillis: spec.cpuMillis,
    memoryBytes: spec.memoryBytes,
    pods: settings.podsPerCore === undefined ? podsMax : Math.min(cores * settings.podsPerCore, podsMax),
    ephemeralStorageBytes: spec.storageBytes,
  }
  const managers = startManagers(
    settings.configuration,
    files,
    capacity,
    settings.reserved,
    settings.nodeProtection.eviction.thresholds,
  )
  if (!('cpus' in managers)) return refuseToStart(process, managers)
  if (staticPodPath) process.journal.info('Adding static pod path', { path: staticPodPath })
  node.onClusterDns(settings.clusterDns, settings.clusterDomain)
  const Client = options.safe ? SafeRuntimeClient : RuntimeClient
  return kubelet({
    nodeName,
    nodeIps,
    addressProblem:
      foreign && `failed to validate nodeIP: node IP: "${foreign}" not found in the host's network interfaces`,
    nodeCreator: !access ? 'none' : configuration.registerNode === false ? 'user' : 'kubelet',
    providerId: configuration.providerID as string | undefined,
    server: access?.server ?? { address: '', port: 0 },
    ...identity,
    clientAuthority: settings.clientAuthority,
    serverAccess: settings.serverAccess,
    serving: () => settings.serving ?? servingCertificate(node, settings),
    runtime: new Client(process, socketAddress(settings.runtimeEndpoint), settings.runtimeTimeoutMs),
    files: runtimeState(node.machine).files,
    capacity,
    reserved: settings.reserved,
    managers,
    limits: settings.limits,
    configuration: () => completeConfiguration({ ...settings.configuration, maxPods: podsMax }),
    labels: settings.labels,
    taints: [
      ...settings.taints,
      // With --cloud-provider=external, this taint keeps pods off until the cloud-controller-manager initializes the
      // node.
      ...(settings.hasCloudProvider ? [{ key: uninitializedTaint, value: 'true', effect: 'NoSchedule' }] : []),
    ],
    clusterDns: settings.clusterDns,
    hostDns: () => readHostDns(files, settings),
    clusterDomain: settings.clusterDomain,
    ...settings.nodeProtection,
    staticPods: !staticPodPath
      ? undefined
      : files.find(staticPodPath) === node.manifests.directory
        ? node.manifests
        : manifestsAt(process, invocation.files, staticPodPath),
    ...(node.preJoinedPod === undefined ? {} : { preJoinedPod: node.preJoinedPod }),
    earlierLogs: runtimeState(node.machine).earlierLogs,
    nodeLogs: nodeLogs(runtimeState(node.machine).files),
    podCidrsChanged: (podCidrs) => node.network.usePodCidrs(podCidrs),
  })(process)
}

function nodeProblem(node: KubeletNode, { configuration, runtimeEndpoint }: KubeletSettings): Error | undefined {
  const { criDisabled, kernel } = runtimeState(node.machine)
  const failed = `validate service connection: validate CRI v1 runtime API for endpoint "${runtimeEndpoint}": rpc error:`
  const noRuntime = (error: string): Error =>
    because(new Error(`${failed} ${error}`), { reason: 'no-runtime', endpoint: runtimeEndpoint })
  if (!isServed(node, runtimeEndpoint))
    return noRuntime(
      `code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${runtimeEndpoint.replace('unix://', '')}: connect: no such file or directory"`,
    )
  if (criDisabled) return noRuntime(`code = Unimplemented desc = ${unknownService}`)
  if (kernel.swaps.size > 0 && configuration.failSwapOn !== false)
    return because(
      new Error('running with swap on is not supported, please disable swap or set --fail-swap-on flag to false'),
      { reason: 'swap' },
    )
  return undefined
}

function listenProblem(
  { machine: { stack } }: KubeletNode,
  { serverAccess: listen }: KubeletSettings,
): KubeletStartFailure | undefined {
  const taken: number[] = []
  for (const [address, port] of [
    [listen.address, listen.enableServer ? listen.port : 0],
    [listen.healthzBindAddress, listen.healthzPort],
    [listen.address, listen.readOnlyPort],
  ] as const) {
    if (port === 0) continue
    const problem = taken.includes(port)
      ? `listen tcp ${address}:${port}: bind: address already in use`
      : bindProblem(stack, { address, port })
    if (problem) return { listen: problem, cause: { reason: 'cannot-listen', address, port } }
    taken.push(port)
  }
  return undefined
}

/** The kubelet's serving certificate. It is read at every handshake, because the files can change. */
function servingCertificate(
  node: KubeletNode,
  { serverTlsBootstrap, certificates, nodeName }: KubeletSettings,
): ServerCertificate | undefined {
  const { files } = runtimeState(node.machine)
  if (!serverTlsBootstrap) node.signServingCertificate(certificates, nodeName)
  const [certificate, key] = serverTlsBootstrap
    ? ['kubelet-server-current.pem', 'kubelet-server-current.pem']
    : ['kubelet.crt', 'kubelet.key']
  return files.exists(`${certificates}/${certificate}`)
    ? { certificate: files.readText(`${certificates}/${certificate}`), key: files.readText(`${certificates}/${key}`) }
    : undefined
}

/** How long a misconfigured kubelet runs before it exits. */
const refusalMs = 120

/** A kubelet that logs why it cannot start, and exits. */
function refuseToStart(process: Process, { command, containerManager, listen, cause }: KubeletStartFailure): Component {
  process.clock.after(refusalMs, () => {
    if (containerManager !== undefined)
      process.journal.error('Failed to start ContainerManager', { err: containerManager })
    else if (listen !== undefined) process.journal.error('Failed to listen and serve', { err: listen })
    else process.journal.error('command failed', { err: command })
    recordLastFailure(process, cause)
    exitUnit(process, 1)
  })
  return {}
}
