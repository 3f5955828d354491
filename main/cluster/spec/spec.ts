import { parseCloud, defaultCloud, type CloudSpec } from './cloud-spec.ts'
import { checkImages, parseImages, type ImageSpec } from './image-spec.ts'
import { runtimeIdentities, type RuntimeIdentityName } from '../../node/runtime/identity.ts'
import { bundledImages } from '../../node/runtime/images/bundled-catalogue.ts'
import { parseNodeLabels } from './node-labels.ts'
import { parseRateLimits } from './rate-limits.ts'
import { SpecError } from './spec-error.ts'
import { markExplicitSeed, type Seeded } from './seed.ts'
import { versionNamed, withKubernetesVersion } from './version-spec.ts'

export { SpecError } from './spec-error.ts'
import type { RateLimitsSpec } from '../../node-commands/kubeadm/rate-limits.ts'
import type { KindConfig } from '../../node-commands/local-cluster/kind-config.ts'

/** A cluster's definition, as plain data. */
export interface ClusterSpec extends Seeded {
  readonly name: string
  /** The version at creation, such as `v1.35.6`. Absent for the default: read it with `versionOfSpec`. */
  readonly kubernetesVersion?: string
  /** One CIDR, or an IPv4 and an IPv6 CIDR separated by a comma, as in --cluster-cidr. */
  readonly podCidr: string
  /** In the same format, as in --service-cluster-ip-range. */
  readonly serviceCidr: string
  readonly dnsAddress: string
  readonly clusterDomain: string
  /** Terminals start on the first. */
  readonly machines: readonly MachineSpec[]
  /** The machines at creation, once the user has added or removed one. The cluster itself does not read this. */
  readonly initialMachines?: readonly MachineSpec[]
  /**
   * The address of the load balancer in front of several API servers. If absent, the only API server is the
   * control-plane endpoint.
   */
  readonly loadBalancerAddress?: string
  /** The cloud that runs the machines. If absent, they are bare metal. */
  readonly cloud?: CloudSpec
  /** Images to add to the built-in catalogue. */
  readonly images?: readonly ImageSpec[]
  /** The machines have the packages but no cluster: the user runs kubeadm. */
  readonly bare?: boolean
  /** The machines have no Kubernetes packages either: the user installs each component. Implies `bare`. */
  readonly empty?: boolean
  /** The lab installs the example shop once the cluster is ready. The cluster itself does not read this. */
  readonly example?: boolean
  /** Preinstalled add-ons to leave out. */
  readonly omitAddons?: readonly string[]
  /** The kind configuration that the lab was created from. */
  readonly kind?: KindConfig
  /** Client rate limits in place of the components' defaults. */
  readonly rateLimits?: RateLimitsSpec
}

export interface MachineSpec {
  readonly name: string
  readonly role: 'control-plane' | 'worker'
  readonly address: string
  readonly cpuMillis: number
  readonly memoryBytes: number
  readonly storageBytes: number
  readonly podsMax: number
  readonly containerRuntime: RuntimeIdentityName
  readonly labels: Readonly<Record<string, string>>
  /** The user works from this machine, which is not meant to join the cluster. */
  readonly jumpBox?: true
}

const gibibyte = 1024 ** 3
/** The most nodes that Kubernetes supports. */
export const workersMax = 5_000
export const controlPlanesMax = 100
/** Of a kind configuration. Each is a real socket on the user's computer. */
export const portMappingsMax = 200
const firstControlPlane = 'controlplane'
/** Outside the range of node addresses. */
const loadBalancerAddress = '192.168.64.5'

/** The address of the index-th machine of a cluster. */
export function addressOfMachine(index: number): string {
  const offset = 10 + index
  return `192.168.${64 + Math.floor(offset / 250)}.${offset % 250}`
}

/** The inverse of `addressOfMachine`. Unlike a position in `machines`, it stays when another machine is removed. */
export function slotOfMachine({ address }: MachineSpec): number {
  const [, , third, fourth] = address.split('.').map(Number)
  return (third! - 64) * 250 + fourth! - 10
}

function machine(name: string, role: MachineSpec['role'], index: number): MachineSpec {
  const controlPlane = role === 'control-plane'
  return {
    name,
    role,
    address: addressOfMachine(index),
    cpuMillis: controlPlane ? 2_000 : 4_000,
    memoryBytes: (controlPlane ? 4 : 8) * gibibyte,
    storageBytes: 40 * gibibyte,
    podsMax: 110,
    containerRuntime: 'containerd',
    labels: {},
  }
}

/** Every node takes a /24 and a /64 of the pod CIDRs. */
function podCidrsFor(nodes: number): readonly [ipv4: string, ipv6: string] {
  if (nodes <= 256) return ['10.244.0.0/16', 'fd00:10:244::/56']
  return nodes <= 4_096 ? ['10.128.0.0/12', 'fd00:10:244::/52'] : ['10.128.0.0/11', 'fd00:10:244::/51']
}

function spec(name: string, seed: number, machines: readonly MachineSpec[]): ClusterSpec {
  const severalServers = machines.filter(({ role }) => role === 'control-plane').length > 1
  return {
    name,
    seed,
    podCidr: podCidrsFor(machines.length)[0],
    serviceCidr: '10.96.0.0/12',
    dnsAddress: '10.96.0.10',
    clusterDomain: 'cluster.local',
    machines,
    ...(severalServers ? { loadBalancerAddress } : {}),
  }
}

function defaultName(role: MachineSpec['role'], number: number): string {
  if (role === 'worker') return `worker-${number}`
  return number === 1 ? firstControlPlane : `${firstControlPlane}-${number}`
}

/** Creates `controlplane`, `controlplane-2` … and `worker-1` …, with addresses in that order. */
function numbered(controlPlanes: number, workers: number): MachineSpec[] {
  return [
    ...Array.from({ length: controlPlanes }, (_, index) =>
      machine(defaultName('control-plane', index + 1), 'control-plane', index),
    ),
    ...Array.from({ length: workers }, (_, index) =>
      machine(defaultName('worker', index + 1), 'worker', controlPlanes + index),
    ),
  ]
}

/** Creates `jumpbox`, `server`, `server-2` … and `node-0` …. */
function behindJumpBox(servers: number, workers: number): MachineSpec[] {
  return [
    { ...machine('jumpbox', 'worker', -1), cpuMillis: 1_000, memoryBytes: gibibyte, jumpBox: true },
    ...numbered(servers, workers).map((each, index) => ({
      ...each,
      name: index < servers ? each.name.replace(firstControlPlane, 'server') : `node-${index - servers}`,
    })),
  ]
}

function checkWorkers(workers: number): void {
  if (!Number.isInteger(workers) || workers < 0 || workers > workersMax)
    throw new SpecError(`the number of nodes must be between 0 and ${workersMax}, not ${workers}`)
}

/** One control-plane node and `workers` workers. */
export function standardSpec(name: string, seed: number, workers = 3): ClusterSpec {
  checkWorkers(workers)
  return spec(name, seed, numbered(1, workers))
}

/** Three control-plane nodes behind a load balancer, and `workers` workers. */
export function haSpec(name: string, seed: number, workers = 3): ClusterSpec {
  checkWorkers(workers)
  return spec(name, seed, numbered(3, workers))
}

/** The machines of `haSpec` before `kubeadm init`. */
export function bareSpec(name: string, seed: number, workers = 3): ClusterSpec {
  return { ...haSpec(name, seed, workers), bare: true }
}

/** A jump box, a server and `workers` nodes, with only Debian installed. */
export function emptySpec(name: string, seed: number, workers = 2): ClusterSpec {
  checkWorkers(workers)
  return parseSpec({ empty: true, jumpBox: true, nodes: workers }, name, seed)
}

/** One node that runs both the control plane and workloads. Without workers, it has no control-plane taint. */
export function singleSpec(name: string, seed: number): ClusterSpec {
  return standardSpec(name, seed, 0)
}

/** A worker in each of the default cloud's zones, for the example shop. */
export function exampleSpec(name: string, seed: number): ClusterSpec {
  return { ...withCloud(standardSpec(name, seed)), example: true }
}

/** Adds the default cloud, unless the spec has a cloud or `wanted` is false. */
export function withCloud(spec: ClusterSpec, wanted = true): ClusterSpec {
  return wanted && !spec.cloud ? { ...spec, cloud: defaultCloud } : spec
}

/** Adds IPv6 CIDRs, unless the spec is dual-stack already or `wanted` is false. */
export function withDualStack(spec: ClusterSpec, wanted = true): ClusterSpec {
  if (!wanted || isDualStack(spec)) return spec
  const [, podCidr] = podCidrsFor(spec.machines.length)
  return { ...spec, podCidr: `${spec.podCidr},${podCidr}`, serviceCidr: `${spec.serviceCidr},fd00:10:96::/112` }
}

/** Sets every machine's container runtime. Returns the spec unchanged if `runtime` is undefined. */
export function withContainerRuntime(spec: ClusterSpec, runtime: RuntimeIdentityName | undefined): ClusterSpec {
  return runtime === undefined
    ? spec
    : checkRuntimes({ ...spec, machines: spec.machines.map((each) => ({ ...each, containerRuntime: runtime })) })
}

function checkRuntimes(spec: ClusterSpec): ClusterSpec {
  if (spec.empty && spec.machines.some(({ containerRuntime }) => containerRuntime !== 'containerd'))
    throw new SpecError('containerd is the only container runtime that empty machines can install')
  return spec
}

/** Parses a container runtime's name. `what` names the field in the error message. */
export function runtimeNamed(value: unknown, what: string): RuntimeIdentityName {
  const names = Object.keys(runtimeIdentities)
  if (typeof value !== 'string' || !names.includes(value))
    throw new SpecError(
      `${what} must be ${names.slice(0, -1).join(', ')} or ${names.at(-1)}, not ${JSON.stringify(value)}`,
    )
  return value as RuntimeIdentityName
}

export function isDualStack({ podCidr }: ClusterSpec): boolean {
  return podCidr.includes(',')
}

/** A machine's addresses, primary first. */
export function addressesOfMachine(spec: ClusterSpec, { address }: MachineSpec): string[] {
  return isDualStack(spec)
    ? [address, `fd00:${address.split('.').slice(0, 3).join(':')}::${address.split('.')[3]}`]
    : [address]
}

export const specFields = [
  'seed',
  'kubernetesVersion',
  'controlPlanes',
  'nodes',
  'machines',
  'cloud',
  'ipFamily',
  'containerRuntime',
  'images',
  'bare',
  'empty',
  'jumpBox',
  'rateLimits',
]
export const machineFields = ['name', 'role', 'cpu', 'memoryGiB', 'pods', 'containerRuntime', 'labels']

/**
 * Parses a spec file: a count of control-plane nodes, and either a count of workers or a list of further machines.
 * Unknown fields are errors.
 */
export function parseSpec(value: unknown, name: string, seed: number): ClusterSpec {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new SpecError('a cluster spec must be a mapping')
  const given = value as Record<string, unknown>
  for (const key of Object.keys(given))
    if (!specFields.includes(key))
      throw new SpecError(`unknown field "${key}" in the cluster spec; valid fields are ${specFields.join(', ')}`)
  const effectiveSeed = given.seed === undefined ? seed : integer(given.seed, 'seed', 0, 2 ** 32 - 1)
  const controlPlanesMin = given.machines === undefined ? 1 : 0
  const controlPlanes =
    given.controlPlanes === undefined
      ? 1
      : integer(given.controlPlanes, 'controlPlanes', controlPlanesMin, controlPlanesMax)
  const cloud = given.cloud === undefined || given.cloud === false ? undefined : parseCloud(given.cloud)
  const empty = boolean(given.empty, 'empty')
  const bare = boolean(given.bare, 'bare') || empty
  const jumpBox = boolean(given.jumpBox, 'jumpBox')
  if (jumpBox && !empty) throw new SpecError('jumpBox needs empty: true')
  const unusable = ['cloud', 'rateLimits'].find((field) => empty && given[field])
  if (unusable) throw new SpecError(`empty machines cannot have ${unusable}`)
  const layout = jumpBox ? behindJumpBox : numbered
  if (bare && cloud) throw new SpecError('a bare lab cannot have a cloud')
  if (given.ipFamily !== undefined && given.ipFamily !== 'ipv4' && given.ipFamily !== 'dual')
    throw new SpecError(`ipFamily must be ipv4 or dual, not ${JSON.stringify(given.ipFamily)}`)
  const images = given.images === undefined ? undefined : parseImages(given.images)
  if (images) checkImages(bundledImages, images)
  const runtime =
    given.containerRuntime === undefined ? undefined : runtimeNamed(given.containerRuntime, 'containerRuntime')
  const rateLimits = given.rateLimits === undefined ? undefined : parseRateLimits(given.rateLimits)
  if (rateLimits?.['cloud-controller-manager'] && !cloud)
    throw new SpecError('rateLimits.cloud-controller-manager needs a cloud')
  const version =
    given.kubernetesVersion === undefined ? undefined : versionNamed(given.kubernetesVersion, 'kubernetesVersion')
  const withOptions = (made: ClusterSpec): ClusterSpec =>
    checkRuntimes(
      withDualStack(
        {
          ...withKubernetesVersion(markExplicitSeed(made, given.seed), version),
          ...(cloud ? { cloud } : {}),
          ...(images ? { images } : {}),
          ...(bare ? { bare } : {}),
          ...(empty ? { empty } : {}),
          ...(rateLimits && { rateLimits }),
        },
        given.ipFamily === 'dual',
      ),
    )
  if (given.machines === undefined)
    return withOptions(
      withContainerRuntime(
        spec(
          name,
          effectiveSeed,
          layout(
            controlPlanes,
            given.nodes === undefined ? (empty ? 2 : 3) : integer(given.nodes, 'nodes', 0, workersMax),
          ),
        ),
        runtime,
      ),
    )
  if (given.nodes !== undefined) throw new SpecError('nodes and machines cannot both be given')
  if (!Array.isArray(given.machines)) throw new SpecError('machines must be a list')
  if (given.machines.length > workersMax)
    throw new SpecError(`machines must have at most ${workersMax} entries, not ${given.machines.length}`)
  const machines = layout(controlPlanes, 0).map((each) => ({
    ...each,
    containerRuntime: runtime ?? each.containerRuntime,
  }))
  const names = new Set(machines.map((each) => each.name))
  const counted = machines.filter(({ role }) => role === 'control-plane').map((each) => each.name)
  const count = { 'control-plane': controlPlanes, worker: 0 }
  given.machines.forEach((entry: unknown, index) => {
    const made = parseMachine(entry, index, controlPlanes + index, count, runtime)
    const setting = ['pods', 'labels'].find((field) => empty && Object.hasOwn(entry as object, field))
    if (setting) throw new SpecError(`machines[${index}]: empty machines cannot have ${setting}; configure the kubelet`)
    if (names.has(made.name)) {
      const hint = counted.includes(made.name) ? '; to list every control-plane node, set controlPlanes: 0' : ''
      throw new SpecError(`two machines are named "${made.name}"${hint}`)
    }
    names.add(made.name)
    machines.push(made)
  })
  if (machines.find((each) => !each.jumpBox)?.role !== 'control-plane')
    throw new SpecError('with controlPlanes: 0, the first of machines must have the role control-plane')
  return withOptions(spec(name, effectiveSeed, machines))
}

/**
 * `index` is the position in the spec's list, and `place` the position among all machines. `count` has the number of
 * machines per role, and is updated.
 */
function parseMachine(
  entry: unknown,
  index: number,
  place: number,
  count: Record<MachineSpec['role'], number>,
  runtime: RuntimeIdentityName | undefined,
): MachineSpec {
  const where = `machines[${index}]`
  if (typeof entry !== 'object' || entry === null || Array.isArray(entry))
    throw new SpecError(`${where} must be a mapping`)
  const given = entry as Record<string, unknown>
  for (const key of Object.keys(given))
    if (!machineFields.includes(key))
      throw new SpecError(`unknown field "${key}" in ${where}; valid fields are ${machineFields.join(', ')}`)
  const role = given.role ?? 'worker'
  if (role !== 'control-plane' && role !== 'worker')
    throw new SpecError(`${where}.role must be control-plane or worker, not ${JSON.stringify(role)}`)
  const number = ++count[role]
  const name = given.name ?? defaultName(role, number)
  if (typeof name !== 'string' || !/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(name))
    throw new SpecError(`${where}.name must be a DNS label`)
  const base = machine(name, role, place)
  return {
    ...base,
    cpuMillis: given.cpu === undefined ? base.cpuMillis : integer(given.cpu, `${where}.cpu`, 1, 1_024) * 1_000,
    memoryBytes:
      given.memoryGiB === undefined
        ? base.memoryBytes
        : integer(given.memoryGiB, `${where}.memoryGiB`, 1, 16_384) * gibibyte,
    podsMax: given.pods === undefined ? base.podsMax : integer(given.pods, `${where}.pods`, 1, 1_000),
    containerRuntime:
      given.containerRuntime === undefined
        ? (runtime ?? base.containerRuntime)
        : runtimeNamed(given.containerRuntime, `${where}.containerRuntime`),
    labels: given.labels === undefined ? {} : parseNodeLabels(given.labels, where),
  }
}

function boolean(value: unknown, what: string): boolean {
  if (value !== undefined && typeof value !== 'boolean')
    throw new SpecError(`${what} must be true or false, not ${JSON.stringify(value)}`)
  return value === true
}

function integer(value: unknown, what: string, min: number, max: number): number {
  if (!Number.isInteger(value) || (value as number) < min || (value as number) > max)
    throw new SpecError(`${what} must be a whole number from ${min} to ${max}, not ${JSON.stringify(value)}`)
  return value as number
}
