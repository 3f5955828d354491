export type ProxyMode = 'iptables' | 'ipvs' | 'nftables'

const modeText = (configuration: string): string =>
  /^mode:\s*["']?(\w*)["']?\s*(?:#.*)?$/m.exec(configuration)?.[1] ?? ''

export const hasProxyMode = (configuration: string): boolean => modeText(configuration) !== ''

/** The mode in a KubeProxyConfiguration. Defaults to iptables, and is undefined if invalid. */
export function proxyModeOf(configuration: string): ProxyMode | undefined {
  const mode = modeText(configuration)
  return mode === '' ? 'iptables' : mode === 'iptables' || mode === 'ipvs' || mode === 'nftables' ? mode : undefined
}

/** `ipvs.scheduler`, which defaults to rr. */
export function schedulerOf(configuration: string): string {
  return /^ipvs:[^\S\n]*\n(?:[^\S\n]+.*\n)*?[^\S\n]+scheduler:[^\S\n]*["']?(\w+)/m.exec(configuration)?.[1] ?? 'rr'
}

/** `clusterCIDR`, with one range per IP family. Defaults to 10.244.0.0/16. */
export function podCidrsOf(configuration: string): string[] {
  const text = /^clusterCIDR:\s*["']?([^"'\s#]*)/m.exec(configuration)?.[1] ?? ''
  return text === '' ? ['10.244.0.0/16'] : text.split(',')
}
