import type { Program as Component, Machine, Process } from '../../../kernel/machine.ts'
import { uninitializedTaint } from '../../../control-plane/cloud/node/cloud-node-controller.ts'
import { kubelet } from '../../../node/kubelet/kubelet.ts'
import { apiPort, healthPort } from '../../../node/kubelet/server/server.ts'
import { RuntimeClient } from '../../../node/runtime/runtime-client.ts'
import { runtimeState } from '../../../node/runtime/state.ts'
import type { NodePodNetwork } from '../../../node/network/pod-network.ts'
import type { ServerCertificate } from '../../../kernel/tls.ts'
import { exitUnit } from '../../../node/systemd/systemd.ts'
import type { ClusterOptions } from '../../spec/cluster-options.ts'
import { completeConfiguration } from '../../../node/kubelet/config/defaults.ts'
import { kubeletIdentity } from './kubelet-identity.ts'
import { startManagers } from '../../../node/kubelet/config/managers.ts'
import {
  readKubeletSettings,
  type KubeletStartFailure,
  type KubeletSettings,
} from '../../../node/kubelet/config/settings.ts'
import type { ManifestFolder } from './manifest-folder.ts'
import { SafeRuntimeClient } from './safe-runtime-client.ts'
import { nodeLogs } from './node-logs.ts'
import { addressesOfMachine, type MachineSpec } from '../../spec/spec.ts'
import { notSimulated } from '../../../api/machinery/settings/settings.ts'
import { warnNotSimulated } from './setting-warnings.ts'
import { labValues } from './lab-values.ts'
import { nameserversOf } from '../../../node/network/dns/client.ts'
import { setRunningVersion, runningRelease } from '../../../api/machinery/kubernetes-version.ts'
import { installedVersion } from '../../../node-commands/packages/package-commands.ts'
import { unknownService } from '../../../node/runtime/cri-server.ts'
import { settingsOfRelease } from './release-settings.ts'

export interface KubeletNode {
  readonly machine: Machine
  readonly spec: MachineSpec
  readonly options: ClusterOptions
  readonly manifests: ManifestFolder
  readonly network: NodePodNetwork
  readonly preJoinedPod: string | undefined
  readonly hasHost: () => boolean
  readonly signServingCertificate: (folder: string) => void
}

/** The program of kubelet.service: reads the node's configuration, then starts the kubelet or exits with the reason. */
export function startKubelet(process: Process, node: KubeletNode): Component {
  const { spec, options } = node
  const { files } = runtimeState(node.machine)
  setRunningVersion(process, installedVersion(files, 'kubelet'))
  // In a bare lab, kubeadm adds the taint.
  const controlPlane = spec.role === 'control-plane' && !options.spec.bare
  const isSingleNode = options.spec.machines.length === 1
  const settings = readKubeletSettings(files, process.clock.now(), options.keyPairs !== undefined)
  if (!('access' in settings)) return refuseToStart(process, settings)
  try {
    const given = settingsOfRelease(settings.given, runningRelease(process))
    warnNotSimulated(process, notSimulated('kubelet', given, labValues(options.spec, spec)))
  } catch (error) {
    return refuseToStart(process, { command: `failed to set feature gates: ${(error as Error).message}` })
  }
  const problem = nodeProblem(node, settings)
  if (problem) return refuseToStart(process, { command: `failed to run Kubelet: ${problem}` })
  const listen = readOnlyPortProblem(node, settings)
  if (listen) return refuseToStart(process, { listen })
  const { resolvConf } = settings.configuration
  if (typeof resolvConf === 'string' && resolvConf !== '' && !files.exists(resolvConf))
    process.journal.error('Could not open resolv conf file', { err: `open ${resolvConf}: no such file or directory` })
  const identity =
    options.keyPairs &&
    kubeletIdentity(process, settings, {
      files,
      nodeName: spec.name,
      addresses: addressesOfMachine(options.spec, spec),
      authority: options.caCertificate,
    })
  if (typeof identity === 'string') return refuseToStart(process, { command: identity })
  const cores = Math.floor(spec.cpuMillis / 1_000)
  const podsMax = settings.podsMax ?? spec.podsMax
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
  if (!settings.serverTlsBootstrap && node.hasHost()) node.signServingCertificate(settings.certificates)
  return kubelet({
    nodeName: spec.name,
    nodeIps: addressesOfMachine(options.spec, spec),
    server: settings.access.server,
    ...(identity ? { transport: identity.transport, certificates: identity.certificates } : {}),
    certificate: { commonName: `system:node:${spec.name}`, organizations: ['system:nodes'] },
    clientAuthority: settings.clientAuthority,
    serverAccess: settings.serverAccess,
    ...(options.keyPairs ? { serving: () => settings.serving ?? servingCertificate(node, settings) } : {}),
    runtime: options.safe ? new SafeRuntimeClient(process) : new RuntimeClient(process),
    files: runtimeState(node.machine).files,
    capacity,
    reserved: settings.reserved,
    managers,
    limits: settings.limits,
    configuration: () => completeConfiguration({ ...settings.configuration, maxPods: podsMax }),
    // A kubelet may not set its own role label. kubeadm adds it.
    labels: spec.labels,
    taints: [
      ...settings.taints,
      ...(controlPlane && !isSingleNode
        ? [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }]
        : []),
      // With --cloud-provider=external, this taint keeps pods off until the cloud-controller-manager initializes the
      // node.
      ...(options.spec.cloud ? [{ key: uninitializedTaint, value: 'true', effect: 'NoSchedule' }] : []),
    ],
    clusterDns: settings.clusterDns ?? [options.spec.dnsAddress],
    get hostDns() {
      return nodeNameservers(node, settings)
    },
    clusterDomain: settings.clusterDomain ?? options.spec.clusterDomain,
    ...settings.nodeProtection,
    ...(settings.standardManifests ? { staticPods: node.manifests } : {}),
    ...(node.preJoinedPod === undefined ? {} : { preJoinedPod: node.preJoinedPod }),
    earlierLogs: runtimeState(node.machine).earlierLogs,
    nodeLogs: nodeLogs(runtimeState(node.machine).files),
    podCidrsChanged: (podCidrs) => node.network.usePodCidrs(podCidrs),
  })(process)
}

function nodeProblem({ machine }: KubeletNode, { configuration }: KubeletSettings): string | undefined {
  const { criDisabled, kernel } = runtimeState(machine)
  if (criDisabled) return `validate CRI v1 runtime API: rpc error: code = Unimplemented desc = ${unknownService}`
  if (kernel.swaps.size > 0 && configuration.failSwapOn !== false)
    return 'running with swap on is not supported, please disable swap or set --fail-swap-on flag to false'
  return undefined
}

function readOnlyPortProblem({ machine }: KubeletNode, { serverAccess }: KubeletSettings): string | undefined {
  const listening = machine.stack.listening().flatMap(({ protocol, port }) => (protocol === 'tcp' ? [port] : []))
  const { readOnlyPort } = serverAccess
  return readOnlyPort !== 0 && [apiPort, healthPort, ...listening].includes(readOnlyPort)
    ? `listen tcp 0.0.0.0:${readOnlyPort}: bind: address already in use`
    : undefined
}

/** The node's default name server. It represents the internet, which pods cannot reach. */
const defaultGateway = '192.168.64.1'

function nodeNameservers(node: KubeletNode, { configuration }: KubeletSettings): string[] {
  const { files } = runtimeState(node.machine)
  const path = (configuration.resolvConf as string | undefined) ?? '/etc/resolv.conf'
  if (path === '' || files.find(path)?.kind !== 'file') return []
  return nameserversOf(files.readText(path)).filter((address) => address !== defaultGateway)
}

/** The kubelet's serving certificate. It is read at every handshake, because the files can change. */
function servingCertificate(
  node: KubeletNode,
  { serverTlsBootstrap, certificates }: KubeletSettings,
): ServerCertificate | undefined {
  const { files } = runtimeState(node.machine)
  if (!serverTlsBootstrap) node.signServingCertificate(certificates)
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
function refuseToStart(
  process: Process,
  { command, containerManager, listen, executable }: KubeletStartFailure,
): Component {
  process.clock.after(refusalMs, () => {
    if (executable !== undefined) {
      process.journal.error(`kubelet.service: Unable to locate executable '${executable}': No such file or directory`)
      process.journal.error(`kubelet.service: Failed at step EXEC spawning ${executable}: No such file or directory`)
    } else if (containerManager !== undefined)
      process.journal.error('Failed to start ContainerManager', { err: containerManager })
    else if (listen !== undefined) process.journal.error('Failed to listen and serve', { err: listen })
    else process.journal.error('command failed', { err: command })
    exitUnit(process, executable !== undefined ? 203 : 1)
  })
  return {}
}
