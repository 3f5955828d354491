import { parseCidr, parseIp } from '../../api/machinery/ip.ts'
import type { Setting } from '../../api/machinery/settings/settings.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import { proxyModes, type ProxyMode } from './proxy-mode.ts'
import { because, type FailureCause } from '../../kernel/failure-cause.ts'

/** The simulated fields of KubeProxyConfiguration. */
export interface ProxySettings {
  readonly mode?: ProxyMode
  /** The IPVS scheduler. */
  readonly scheduler?: string
  /** The cluster's pod CIDRs, one per IP family. */
  readonly podCidrs?: readonly string[]
  readonly healthz?: Endpoint
  readonly metrics?: Endpoint
  /** Omits the Starting event, for a pre-joined node. */
  readonly quiet?: boolean | undefined
}

/** `fields` are those of --config, which replace all flags but --hostname-override. Throws if one is invalid. */
export function readProxySettings(
  flags: readonly Setting[],
  fields: readonly Setting[] | undefined,
  hostname: string,
): ProxySettings & { readonly nodeName: string } {
  const last = (settings: readonly Setting[], name: string): string =>
    settings.findLast((each) => each.name === name)?.value ?? ''
  const read = (flag: string, field: string): string => (fields ? last(fields, field) : last(flags, flag))
  const causeAt = (flag: string, field: string, known?: readonly string[]): FailureCause => ({
    reason: 'invalid-setting',
    setting: fields ? field : flag,
    known,
  })
  const address = (name: string, flag: string, field: string, port: number): Endpoint | undefined =>
    bindAddress(name, read(flag, field), port, causeAt(flag, field))
  const modeText = read('--proxy-mode', 'mode')
  const mode = proxyModes.find((each) => each === modeText)
  if (modeText && !mode)
    throw invalid(
      'Mode',
      modeText,
      'must be iptables, ipvs, nftables or blank (blank means the best-available proxy [currently iptables])',
      causeAt('--proxy-mode', 'mode', proxyModes),
    )
  const cidrs = read('--cluster-cidr', 'clusterCIDR')
  const podCidrs = cidrs ? cidrs.split(',') : []
  const wrong = podCidrs.findIndex((range) => !parseCidr(range))
  if (wrong >= 0)
    throw invalid(
      `DetectLocal.ClusterCIDRs[${wrong}]`,
      podCidrs[wrong]!,
      'must be a valid CIDR block (e.g. 10.100.0.0/16 or fde4:8dba:82e1::/48)',
      causeAt('--cluster-cidr', 'clusterCIDR'),
    )
  return {
    nodeName: (last(flags, '--hostname-override') || last(fields ?? [], 'hostnameOverride') || hostname)
      .trim()
      .toLowerCase(),
    mode,
    scheduler: read('--ipvs-scheduler', 'ipvs.scheduler') || 'rr',
    podCidrs,
    healthz: address('HealthzBindAddress', '--healthz-bind-address', 'healthzBindAddress', 10_256),
    metrics: address('MetricsBindAddress', '--metrics-bind-address', 'metricsBindAddress', 10_249),
  }
}

function bindAddress(field: string, text: string, defaultPort: number, cause: FailureCause): Endpoint | undefined {
  if (text === '') return undefined
  if (parseIp(text)) return { address: text, port: defaultPort }
  const [, address = '', port] = /^\[?(.*?)\]?:(\d+)$/.exec(text) ?? []
  if (!parseIp(address) || Number(port) < 1 || Number(port) > 65_535)
    throw invalid(field, text, 'must be IP:port', cause)
  return { address, port: Number(port) }
}

const invalid = (field: string, value: string, why: string, cause: FailureCause): Error =>
  because(
    new Error(`failed validate: KubeProxyConfiguration.${field}: Invalid value: ${JSON.stringify(value)}: ${why}`),
    cause,
  )
