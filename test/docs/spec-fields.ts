import { defaultRateLimits } from '../../main/api/client/rate-limit.ts'
import { defaultRelease, releases } from '../../main/api/machinery/releases.ts'
import { cloudFields, defaultCloud, groupNodesMax, nodeGroupFields } from '../../main/cluster/spec/cloud-spec.ts'
import { imageFields } from '../../main/cluster/spec/image-spec.ts'
import { controlPlanesMax, machineFields, parseSpec, specFields, workersMax } from '../../main/cluster/spec/spec.ts'
import type { MachineSpec } from '../../main/cluster/spec/spec.ts'
import { rateLimitedComponents } from '../../main/node-commands/kubeadm/rate-limits.ts'
import { runtimeIdentities } from '../../main/node/runtime/identity.ts'
import { code, codeList, count, table } from './markdown.ts'

type Descriptions = Readonly<Record<string, readonly [byDefault: string | number, meaning: string]>>

/** Throws unless `described` has exactly the fields that the parser accepts. */
function fieldTable(accepted: readonly string[], described: Descriptions): string {
  const names = Object.keys(described)
  const odd = [...accepted, ...names].filter((name) => accepted.includes(name) !== names.includes(name))
  if (odd.length > 0) throw new Error(`test/docs/spec-fields.ts and the parser disagree about: ${odd.join(', ')}`)
  const rows = Object.entries(described).map(([name, [byDefault, meaning]]) => [code(name), `${byDefault}`, meaning])
  return table(['Field', 'Default', 'Meaning'], rows)
}

// The defaults are what the parser makes of a file that leaves the fields out.
const machinesOf = (file: object, role: MachineSpec['role']): MachineSpec[] =>
  parseSpec(file, 'lab', 1).machines.filter((machine) => machine.role === role)
const workers = machinesOf({}, 'worker')
const controlPlanes = machinesOf({}, 'control-plane')
const worker = workers[0]!
const group = parseSpec({ cloud: { nodeGroups: [{ name: 'pool' }] } }, 'lab', 1).cloud!.nodeGroups[0]!
const cpus = ({ cpuMillis }: { cpuMillis: number }): number => cpuMillis / 1_000
const gibibytes = ({ memoryBytes }: { memoryBytes: number }): number => memoryBytes / 2 ** 30
const byRole = (read: (machine: MachineSpec) => number): string =>
  `${read(worker)}, or ${read(controlPlanes[0]!)} on a control-plane node`

const top = fieldTable(specFields, {
  controlPlanes: [
    controlPlanes.length,
    `The number of control-plane nodes, up to ${controlPlanesMax}. Several share a load balancer.`,
  ],
  nodes: [
    `${workers.length}, or ${machinesOf({ empty: true }, 'worker').length} with \`empty\``,
    `The number of workers, 0 to ${count(workersMax)}. It [limits later growth](limits.md#labs). With 0, workloads run on the control plane.`,
  ],
  machines: ['', `A list of up to ${count(workersMax)} [machines](#machines), to use instead of \`nodes\``],
  kubernetesVersion: [code(defaultRelease), `One of ${codeList(releases)}, or a [patch version](versions.md)`],
  containerRuntime: [code(worker.containerRuntime), `One of ${codeList(Object.keys(runtimeIdentities))}`],
  ipFamily: ['`ipv4`', '`dual` gives nodes, pods and Services IPv6 addresses too.'],
  cloud: ['`false`', '`true`, or a mapping that describes the [cloud](#cloud)'],
  images: ['', 'A list of [your own images](#images), each based on a built-in image'],
  bare: [
    '`false`',
    '`true` gives machines with kubeadm, on which you [install the cluster](administration.md). A bare lab cannot have a cloud.',
  ],
  empty: [
    '`false`',
    '`true` gives machines with nothing installed. An empty lab cannot have `cloud`, `rateLimits` or a runtime other than containerd.',
  ],
  jumpBox: [
    '`false`',
    '`true` adds a jump box, and names the other machines `server`, `node-0` and so on. It needs `empty: true`.',
  ],
  rateLimits: ['', "The [rate limits](#rate-limits) of the components' API clients"],
  seed: [
    '',
    'A number that makes the random values of the first start reproducible, such as UIDs, keys and `/dev/urandom`',
  ],
})

const machine = fieldTable(machineFields, {
  name: [`${code(worker.name)}, ${code(controlPlanes[0]!.name)} and so on`, "The node's name"],
  role: ['`worker`', '`worker` or `control-plane`'],
  cpu: [byRole(cpus), 'The number of CPUs'],
  memoryGiB: [byRole(gibibytes), 'The memory in GiB'],
  pods: [worker.podsMax, 'The most pods that the node runs'],
  containerRuntime: ["The lab's", "The node's container runtime"],
  labels: ['', "A mapping of the node's labels"],
})

const cloud = fieldTable(cloudFields, {
  region: [code(defaultCloud.region), "The region's name"],
  zones: [codeList(defaultCloud.zones), "A list of the zones' names. The default names begin with the region's name."],
  nodeGroups: ['', 'A list of [node groups](#node-groups). A lab with node groups runs the cluster autoscaler.'],
})

const nodeGroup = fieldTable(nodeGroupFields, {
  name: ['Required', "The group's name"],
  min: [group.min, 'The fewest nodes that the autoscaler keeps'],
  max: [group.max, `The most nodes that the autoscaler starts, up to ${groupNodesMax}`],
  cpu: [cpus(group), 'The number of CPUs of each node'],
  memoryGiB: [gibibytes(group), 'The memory of each node in GiB'],
  pods: [group.podsMax, 'The most pods that each node runs'],
  labels: ['', "A mapping of each node's labels"],
})

const image = fieldTable(imageFields, {
  name: ['Required', 'The name by which pods use the image'],
  like: ['Required', 'The [built-in image](catalogue.md#images) to start from, or another image of this list'],
  tags: ['`latest`', "A list of the image's tags"],
  entrypoint: ['Inherited', 'The program to run, as a list of words'],
  cmd: ['Inherited', "The entrypoint's arguments or, without an entrypoint, the command, as a list of words"],
  workingDir: ['Inherited', 'The folder in which the program starts'],
  user: ['Inherited', 'The user who runs the program, as a string'],
  stopSignal: ['Inherited', 'The signal that asks the program to stop'],
  env: ['Inherited', 'A mapping of environment variables'],
  ports: ['Inherited', 'A list of the ports that the image declares'],
  files: ['', "Files to add, as a mapping from each file's path to its text"],
  packages: ['', 'A list of Debian packages to add'],
})

const rateLimits = table(
  ['Component', 'Default `qps`', 'Default `burst`'],
  rateLimitedComponents.map((name) => [
    code(name),
    `${defaultRateLimits[name].qps}`,
    `${defaultRateLimits[name].burst}`,
  ]),
)

export const page = (): string => `
# Spec fields

This page lists every field of a spec file, which describes a new [lab](labs.md)'s machines, cloud and images. Write the
file in YAML or JSON, and pass it to \`--spec\`. An unknown field is an error.

## Top-level fields

Every top-level field is optional.

${top}

## Machines

Each entry of \`machines\` describes one node:

${machine}

These nodes come in addition to the nodes that \`controlPlanes\` creates. To describe the control-plane nodes yourself, set
\`controlPlanes: 0\`, and start the list with a control-plane node. In an \`empty\` lab you cannot set \`pods\` or \`labels\`,
because there is no kubelet to configure.

## Cloud

${cloud}

## Node groups

Each entry of \`cloud.nodeGroups\` describes a group of equal nodes:

${nodeGroup}

## Images

Each entry of \`images\` describes one image. An inherited field has the value of the image that \`like\` names.

${image}

## Rate limits

\`rateLimits\` maps a component's name to \`qps\`, the requests that it may send each second, and \`burst\`, the requests that
it may send at once. A large lab starts with higher limits: see [configuring components](component-configuration.md).

${rateLimits}
`
