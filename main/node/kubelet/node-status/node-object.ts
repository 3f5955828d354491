import type { Lease, Node, NodeAddress, NodeCondition, NodeStatus, Taint } from '../../../api/generated/types.ts'
import { kubernetesVersion } from '../../../api/machinery/kubernetes-version.ts'
import { canonicalQuantity } from '../../../api/machinery/quantity.ts'
import { formatMicroTime, formatTime } from '../../../api/machinery/time.ts'
import type { RandomSource } from '../../../kernel/random.ts'
import type { ImageStatus, RuntimeVersion } from '../../cri.ts'
import type { DeviceCount } from '../managers/device-manager.ts'
import type { NodeReservation } from '../managers/node-reservation.ts'
import { isEnabled, type FeatureGate } from '../../../api/machinery/feature-gates/gates.ts'
import { nearestRelease } from '../../../api/machinery/releases.ts'

export interface NodeCapacity {
  readonly cpuMillis: number
  readonly memoryBytes: number
  readonly pods: number
  readonly ephemeralStorageBytes: number
}

export interface NodeIdentity {
  readonly nodeName: string
  readonly nodeIps: readonly string[]
  readonly capacity: NodeCapacity
  readonly labels: Readonly<Record<string, string>>
  readonly annotations: Readonly<Record<string, string>>
  readonly taints: readonly Taint[]
  readonly machineId: string
  readonly systemUuid: string
  readonly bootId: string
  readonly version?: string
  /** The port of the kubelet's API. */
  readonly port?: number
  /** Why the addresses are not reported. */
  readonly addressProblem?: string
  readonly providerId?: string
  readonly reserved: NodeReservation
  /** nodeStatusMaxImages. Defaults to 50, and -1 means all. */
  readonly imagesMax?: number
}

export type MachineIds = Pick<NodeIdentity, 'machineId' | 'systemUuid' | 'bootId'>

export function machineIds(streams: RandomSource, nodeName: string, boots: number): MachineIds {
  const random = streams.stableStream(`machine/${nodeName}`)
  return {
    machineId: random.uuid().replaceAll('-', ''),
    systemUuid: random.uuid(),
    bootId: streams.stream(`machine/${nodeName}/boot/${boots}`).uuid(),
  }
}

export function nodeAddresses(nodeName: string, nodeIps: readonly string[]): NodeAddress[] {
  return [...nodeIps.map((address) => ({ type: 'InternalIP', address })), { type: 'Hostname', address: nodeName }]
}

/** The node as the kubelet registers it. */
export function registeredNode(identity: NodeIdentity, status: NodeStatus): Node {
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: identity.nodeName,
      labels: { ...defaultLabels(identity.nodeName), ...identity.labels },
      annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true', ...identity.annotations },
    },
    spec: {
      ...(identity.providerId ? { providerID: identity.providerId } : {}),
      ...(identity.taints.length > 0 ? { taints: [...identity.taints] } : {}),
    },
    status,
  }
}

/** Labels that every kubelet keeps on its node. */
export function defaultLabels(nodeName: string): Record<string, string> {
  return {
    'beta.kubernetes.io/arch': 'amd64',
    'beta.kubernetes.io/os': 'linux',
    'kubernetes.io/arch': 'amd64',
    'kubernetes.io/hostname': nodeName,
    'kubernetes.io/os': 'linux',
  }
}

const defaultImagesMax = 50
const imageNamesMax = 5

/** The features for `status.declaredFeatures`: those that pods may require and that older kubelets lack. */
const declaredFeatures: readonly FeatureGate[] = [
  'ExtendWebSocketsToKubelet',
  'InPlacePodLevelResourcesVerticalScaling',
  'InPlacePodVerticalScalingInitContainers',
  'RestartAllContainersOnContainerExits',
]

/** The inputs for a node status update. */
export interface NodeStatusInputs {
  readonly runtimeVersion: RuntimeVersion | undefined
  /** Runtime handlers that a RuntimeClass can name. */
  readonly runtimeHandlers: readonly string[]
  readonly images: readonly ImageStatus[]
  readonly volumesInUse: readonly string[]
  /** Devices that plugins offer, by resource. */
  readonly devices: Readonly<Record<string, DeviceCount>>
  /** Why the node is not ready; undefined when it is. */
  readonly notReady: string | undefined
  readonly memoryPressure: boolean
  readonly diskPressure: boolean
  readonly pidPressure: boolean
}

/** Builds the node's status. Transition times and other components' conditions are preserved from `old`. */
export function nodeStatus(
  identity: NodeIdentity,
  inputs: NodeStatusInputs,
  old: NodeStatus | undefined,
  now: number,
): NodeStatus {
  const { capacity, reserved, imagesMax = defaultImagesMax } = identity
  const release = nearestRelease(identity.version ?? kubernetesVersion)
  const shared = { 'hugepages-1Gi': '0', 'hugepages-2Mi': '0', ...extendedResources(old?.capacity) }
  const devices = (count: keyof DeviceCount): Record<string, string> =>
    Object.fromEntries(Object.entries(inputs.devices).map(([resource, counts]) => [resource, String(counts[count])]))
  return {
    addresses: identity.addressProblem ? old?.addresses : nodeAddresses(identity.nodeName, identity.nodeIps),
    allocatable: {
      cpu: cpus(capacity.cpuMillis - reserved.cpuMillis),
      'ephemeral-storage': canonicalQuantity(String(capacity.ephemeralStorageBytes - reserved.ephemeralStorageBytes)),
      ...shared,
      ...devices('allocatable'),
      memory: kibibytes(capacity.memoryBytes - reserved.memoryBytes),
      pods: String(capacity.pods),
    },
    capacity: {
      cpu: cpus(capacity.cpuMillis),
      'ephemeral-storage': kibibytes(capacity.ephemeralStorageBytes),
      ...shared,
      ...devices('capacity'),
      memory: kibibytes(capacity.memoryBytes),
      pods: String(capacity.pods),
    },
    conditions: nodeConditions(inputs, old?.conditions ?? [], now),
    daemonEndpoints: { kubeletEndpoint: { Port: identity.port ?? 10_250 } },
    ...(isEnabled('NodeDeclaredFeatures', release)
      ? { declaredFeatures: declaredFeatures.filter((gate) => isEnabled(gate, release)) }
      : {}),
    ...(inputs.runtimeHandlers.length > 0 ? { features: { supplementalGroupsPolicy: true } } : {}),
    images: [...inputs.images]
      .sort((a, b) => b.sizeBytes - a.sizeBytes || (a.id < b.id ? -1 : 1))
      .slice(0, imagesMax < 0 ? undefined : imagesMax)
      .map((image) => ({
        names: [...image.repoDigests, ...image.repoTags].slice(0, imageNamesMax),
        sizeBytes: image.sizeBytes,
      })),
    ...(inputs.volumesInUse.length > 0 ? { volumesInUse: [...inputs.volumesInUse] } : {}),
    nodeInfo: {
      architecture: 'amd64',
      bootID: identity.bootId,
      containerRuntimeVersion: inputs.runtimeVersion
        ? `${inputs.runtimeVersion.runtimeName}://${inputs.runtimeVersion.runtimeVersion.replace(/^v/, '')}`
        : '',
      kernelVersion: '6.1.0-40-amd64',
      kubeProxyVersion: '',
      kubeletVersion: identity.version ?? kubernetesVersion,
      machineID: identity.machineId,
      operatingSystem: 'linux',
      osImage: 'Debian GNU/Linux 12 (bookworm)',
      systemUUID: identity.systemUuid,
    },
    ...(inputs.runtimeHandlers.length > 0
      ? {
          runtimeHandlers: ['', ...inputs.runtimeHandlers].map((name) => ({
            features: { recursiveReadOnlyMounts: true, userNamespaces: true },
            name,
          })),
        }
      : {}),
    ...(old?.volumesAttached ? { volumesAttached: old.volumesAttached } : {}),
  }
}

/** Extended resources that other clients added to the node's capacity. They are fully allocatable. */
function extendedResources(capacity: Readonly<Record<string, string>> = {}): Record<string, string> {
  return Object.fromEntries(Object.entries(capacity).filter(([name]) => name.includes('/')))
}

const cpus = (millis: number): string => (millis % 1000 === 0 ? String(millis / 1000) : `${millis}m`)

/** Formats bytes in the API's canonical form. Otherwise every comparison would find a difference. */
function kibibytes(bytes: number): string {
  return canonicalQuantity(`${Math.floor(bytes / 1024)}Ki`)
}

function nodeConditions(inputs: NodeStatusInputs, old: readonly NodeCondition[], now: number): NodeCondition[] {
  const time = formatTime(now)
  const make = (type: string, status: string, reason: string, message: string): NodeCondition => {
    const before = old.find((condition) => condition.type === type)
    return {
      lastHeartbeatTime: time,
      lastTransitionTime: before?.status === status ? (before.lastTransitionTime ?? time) : time,
      message,
      reason,
      status,
      type,
    }
  }
  const own = [
    inputs.memoryPressure
      ? make('MemoryPressure', 'True', 'KubeletHasInsufficientMemory', 'kubelet has insufficient memory available')
      : make('MemoryPressure', 'False', 'KubeletHasSufficientMemory', 'kubelet has sufficient memory available'),
    inputs.diskPressure
      ? make('DiskPressure', 'True', 'KubeletHasDiskPressure', 'kubelet has disk pressure')
      : make('DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'),
    inputs.pidPressure
      ? make('PIDPressure', 'True', 'KubeletHasInsufficientPID', 'kubelet has insufficient PID available')
      : make('PIDPressure', 'False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'),
    inputs.notReady !== undefined
      ? make('Ready', 'False', 'KubeletNotReady', inputs.notReady)
      : make('Ready', 'True', 'KubeletReady', 'kubelet is posting ready status'),
  ]
  return [...old.filter((condition) => !own.some((each) => each.type === condition.type)), ...own]
}

/** Node events for conditions that changed: reason by type and status. */
export const conditionEvents: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  MemoryPressure: { True: 'NodeHasInsufficientMemory', False: 'NodeHasSufficientMemory' },
  DiskPressure: { True: 'NodeHasDiskPressure', False: 'NodeHasNoDiskPressure' },
  PIDPressure: { True: 'NodeHasInsufficientPID', False: 'NodeHasSufficientPID' },
  Ready: { True: 'NodeReady', False: 'NodeNotReady' },
}

/** The node's heartbeat lease. */
export function nodeLease(nodeName: string, node: Node | undefined, now: number, old?: Lease): Lease {
  return {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: {
      ...(old?.metadata ?? { name: nodeName, namespace: 'kube-node-lease' }),
      ...(node?.metadata.uid
        ? { ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: nodeName, uid: node.metadata.uid }] }
        : {}),
    },
    spec: { holderIdentity: nodeName, leaseDurationSeconds: 40, renewTime: formatMicroTime(now) },
  }
}
