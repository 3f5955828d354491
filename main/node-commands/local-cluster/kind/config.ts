import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { CliError } from '../../../cli/common/cli-error.ts'

export interface PortMapping {
  readonly containerPort: number
  readonly hostPort: number
}

export interface NodeConfig {
  readonly role: 'control-plane' | 'worker'
  readonly image: string
  readonly labels: Readonly<Record<string, string>>
  readonly ports: readonly PortMapping[]
}

/** What a lab can act on in a kind configuration file. */
export interface KindConfig {
  readonly name: string
  readonly nodes: readonly NodeConfig[]
  readonly dualStack: boolean
  readonly withoutCni: boolean
  /** The other fields that the file sets. */
  readonly ignored: ReadonlySet<string>
}

type Fields = Readonly<Record<string, unknown>>

const apiVersion = 'kind.x-k8s.io/v1alpha4'
const patches = 'kubeadmConfigPatches kubeadmConfigPatchesJSON6902'
export const defaultConfig = `{ kind: Cluster, apiVersion: ${apiVersion} }`

const invalid = (message: string): CliError => new CliError(`failed to create cluster: ${message}`)

function mapping(value: unknown, where: string): Fields {
  if (typeof (value ?? {}) !== 'object' || Array.isArray(value)) throw invalid(`${where} must be a mapping`)
  return (value ?? {}) as Fields
}

function list(value: unknown, where: string): readonly unknown[] {
  if (!Array.isArray(value ?? [])) throw invalid(`${where} must be a list`)
  return (value ?? []) as unknown[]
}

function scalar(value: unknown, where: string): string {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return String(value)
  if (value === undefined || value === null) return ''
  throw invalid(`${where} must be a string`)
}

/** Throws CliError for a file that kind rejects. */
export function parseKindConfig(text: string): KindConfig {
  const ignored = new Set<string>()
  const fieldsOf = (value: unknown, type: string, read: string, others: string): Fields => {
    const fields = mapping(value, type)
    for (const key of Object.keys(fields))
      if (others.split(' ').includes(key)) ignored.add(key)
      else if (!read.split(' ').includes(key))
        throw invalid(`unable to decode config: field ${key} not found in type v1alpha4.${type}`)
    return fields
  }
  const document = mapping(parseYaml(text), 'the configuration')
  if (document.apiVersion !== apiVersion)
    throw invalid(`unknown apiVersion: ${scalar(document.apiVersion, 'apiVersion')}`)
  if (document.kind !== 'Cluster')
    throw invalid(`unknown kind ${scalar(document.kind, 'kind')} for apiVersion: ${apiVersion}`)
  const cluster = fieldsOf(
    document,
    'Cluster',
    'kind apiVersion name nodes networking',
    `featureGates runtimeConfig containerdConfigPatches containerdConfigPatchesJSON6902 ${patches}`,
  )
  const networking = fieldsOf(
    cluster.networking,
    'Networking',
    'ipFamily disableDefaultCNI',
    'apiServerPort apiServerAddress podSubnet serviceSubnet kubeProxyMode dnsSearch',
  )
  const family = scalar(networking.ipFamily, 'ipFamily') || 'ipv4'
  if (!['ipv4', 'ipv6', 'dual'].includes(family)) throw invalid(`invalid ipFamily: ${family}`)
  const given = list(cluster.nodes, 'nodes')
  const nodes = (given.length > 0 ? given : [{}]).map((each): NodeConfig => {
    const node = fieldsOf(
      each,
      'Node',
      'role image labels extraPortMappings kubeadmConfigPatches',
      'extraMounts kubeadmConfigPatchesJSON6902',
    )
    const role = scalar(node.role, 'role') || 'control-plane'
    if (role !== 'control-plane' && role !== 'worker') throw invalid(`"${role}" is not a valid node role`)
    const labels = Object.entries(mapping(node.labels, 'labels')).map(([key, value]) => [
      key,
      scalar(value, `the label ${key}`),
    ])
    for (const patch of list(node.kubeadmConfigPatches, 'kubeadmConfigPatches')) {
      const patched = patchedLabels(scalar(patch, 'a patch'))
      if (patched) labels.push(...patched)
      else ignored.add('kubeadmConfigPatches')
    }
    const ports = list(node.extraPortMappings, 'extraPortMappings').map((port) => {
      const { containerPort, hostPort = 0 } = fieldsOf(
        port,
        'PortMapping',
        'containerPort hostPort listenAddress protocol',
        '',
      )
      if (typeof containerPort !== 'number' || typeof hostPort !== 'number') throw invalid('a port must be a number')
      return { containerPort, hostPort }
    })
    return {
      role,
      image: scalar(node.image, 'image'),
      labels: Object.fromEntries(labels) as Record<string, string>,
      ports,
    }
  })
  if (!nodes.some(({ role }) => role === 'control-plane')) throw invalid('must have at least one control-plane node')
  return {
    name: scalar(cluster.name, 'name'),
    nodes,
    dualStack: family !== 'ipv4',
    withoutCni: networking.disableDefaultCNI === true,
    ignored,
  }
}

/** The labels of a kubeadm patch that sets only the kubelet's `node-labels`, as guides to Ingress on kind do. */
function patchedLabels(patch: string): string[][] | undefined {
  let value: unknown = { ...mapping(parseYaml(patch), 'a patch'), kind: undefined, apiVersion: undefined }
  for (const key of ['nodeRegistration', 'kubeletExtraArgs', 'node-labels']) {
    const set = typeof value === 'object' ? Object.entries(value ?? {}).filter(([, each]) => each !== undefined) : []
    if (set.length !== 1 || set[0]![0] !== key) return undefined
    value = set[0]![1]
  }
  return typeof value === 'string'
    ? value.split(',').map((pair) => [pair.split('=')[0]!, pair.split('=')[1] ?? ''])
    : undefined
}
