export const proxyModes = ['iptables', 'ipvs', 'nftables'] as const
export type ProxyMode = (typeof proxyModes)[number]
