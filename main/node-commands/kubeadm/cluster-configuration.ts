import type { ConfigMap } from '../../api/generated/types.ts'
import { parseYaml } from '../../api/machinery/codec/yaml.ts'
import { networkContains, parseCidr, maskedNetwork } from '../../api/machinery/ip.ts'
import { nearestRelease, patchVersions } from '../../api/machinery/releases.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import { endpointOf } from '../../node/kubelet/config/credentials.ts'
import { runtimeIdentities } from '../../node/runtime/identity.ts'
import type { ClusterSettings } from './environment.ts'
import type { Run } from './run.ts'
import { checkDeployable, resolveVersion, versionNotSimulated } from './versions.ts'
import { resolveHost } from '../host/etc-hosts.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'

/** The cluster-wide settings that `kubeadm init` chooses. */
export interface ClusterConfiguration {
  /** The lab's spec with the chosen networks. `loadBalancerAddress` is the control-plane endpoint, if any. */
  readonly spec: ClusterSettings
  readonly version: string
  readonly certSans: readonly string[]
}

export const localEndpoint = ({ environment }: Run): Endpoint => ({ address: environment.machine.address, port: 6443 })

export const clusterEndpoint = (run: Run, { spec }: ClusterConfiguration): Endpoint => ({
  address: spec.loadBalancerAddress ?? run.environment.machine.address,
  port: 6443,
})

/** Rejects flags whose value differs from the one that the lab's spec fixes. `only` limits the check to those. */
export function checkFixedFlags(run: Run, only?: readonly string[]): void {
  const { machine, spec } = run.environment
  const { socketPath } = runtimeIdentities[machine.containerRuntime]
  const fixed = {
    'apiserver-advertise-address': [machine.address, '0.0.0.0'],
    'apiserver-bind-port': ['6443'],
    'cert-dir': ['/etc/kubernetes/pki'],
    'kubeconfig-dir': ['/etc/kubernetes'],
    'cri-socket': [`unix://${socketPath}`, `unix:///var${socketPath}`, socketPath, `/var${socketPath}`],
    'image-repository': ['registry.k8s.io'],
    'node-name': [machine.name],
    'service-cidr': [spec.serviceCidr],
  }
  for (const [flag, values] of Object.entries(fixed)) {
    const given = run.text(flag)
    if (given !== undefined && (only?.includes(flag) ?? true) && !values.includes(given))
      throw new NotSimulatedError(`kubeadm --${flag}=${given}`, `on ${machine.name} it must be ${values[0]}`, {
        manual: 'node-setup.md',
      })
  }
}

/** The version that `--kubernetes-version` chooses, or else kubeadm's own. */
export async function chosenVersion(run: Run): Promise<string> {
  const version = await resolveVersion(run, run.text('kubernetes-version') ?? run.version)
  checkDeployable(run, version)
  if (!patchVersions(nearestRelease(version)).includes(version)) throw versionNotSimulated(version)
  return version
}

export async function configurationFromFlags(run: Run): Promise<ClusterConfiguration> {
  const { spec } = run.environment
  const podCidr = run.text('pod-network-cidr') ?? ''
  if (podCidr !== '') for (const range of podCidr.split(',')) checkPodSubnet(range, spec)
  const clusterDomain = run.text('service-dns-domain') ?? spec.clusterDomain
  if (!/^[a-z\d]([a-z\d.-]{0,251}[a-z\d])?$/.test(clusterDomain))
    throw new Error(`networking.dnsDomain: Invalid value: ${JSON.stringify(clusterDomain)}: must be a DNS subdomain`)
  return {
    spec: { ...spec, podCidr, clusterDomain, loadBalancerAddress: controlPlaneAddress(run) },
    version: await chosenVersion(run),
    certSans: run.list('apiserver-cert-extra-sans'),
  }
}

function checkPodSubnet(text: string, { serviceCidr, machines }: ClusterSettings): void {
  const invalid = (why: string): Error =>
    new Error(`networking.podSubnet: Invalid value: ${JSON.stringify(text)}: ${why}`)
  const parsed = parseCidr(text)
  if (!parsed) throw invalid("couldn't parse subnet")
  const range = maskedNetwork(parsed)
  const nodeMask = text.includes(':') ? 64 : 24
  if (range.prefixLength > nodeMask || range.prefixLength < nodeMask - 16)
    throw invalid(`the prefix length must be from ${nodeMask - 16} to ${nodeMask}, since each node gets a /${nodeMask}`)
  for (const taken of [...serviceCidr.split(','), ...machines.map(({ address }) => `${address}/24`), '127.0.0.0/8']) {
    const other = maskedNetwork(parseCidr(taken)!)
    if (networkContains(range, other.address) || networkContains(other, range.address))
      throw invalid(`overlaps ${taken}, which nodes or Services use; try 10.244.0.0/16`)
  }
}

function controlPlaneAddress(run: Run): string | undefined {
  const given = run.text('control-plane-endpoint')
  if (!given) return undefined
  const usable = [run.environment.spec.loadBalancerAddress, run.environment.machine.address].filter(
    (each) => each !== undefined,
  )
  const name = given.replace(/:6443$/, '')
  const address =
    name === run.environment.machine.name ? run.environment.machine.address : resolveHost(run.context, name)
  if (usable.includes(address)) return address
  throw new Error(`--control-plane-endpoint=${given} does not lead to this node: use ${usable.join(':6443 or ')}:6443`)
}

interface StoredConfiguration {
  readonly kubernetesVersion?: string
  readonly controlPlaneEndpoint?: string
  readonly apiServer?: { readonly certSANs?: readonly string[] }
  readonly networking?: { readonly podSubnet?: string; readonly dnsDomain?: string }
}

/** Reads the `kubeadm-config` ConfigMap. */
export function storedConfiguration(run: Run, map: ConfigMap): ClusterConfiguration {
  const { spec } = run.environment
  const stored = (parseYaml(map.data?.['ClusterConfiguration'] ?? '') ?? {}) as StoredConfiguration
  const { controlPlaneEndpoint, networking } = stored
  return {
    spec: {
      ...spec,
      podCidr: networking?.podSubnet ?? '',
      clusterDomain: networking?.dnsDomain ?? spec.clusterDomain,
      loadBalancerAddress: controlPlaneEndpoint ? endpointOf(`https://${controlPlaneEndpoint}`).address : undefined,
    },
    version: `v${String(stored.kubernetesVersion ?? run.version).replace(/^v/, '')}`,
    certSans: stored.apiServer?.certSANs ?? [],
  }
}
