import { fnv32a } from '../../api/machinery/hash.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import type { Host } from '../host/host.ts'
import { networkName } from '../host/namespaces.ts'

export interface Link {
  readonly index: number
  readonly name: string
  /** The predictable interface name, which `ip` shows as `altname` on a virtual machine. */
  readonly altName?: string
  /** The index, namespace and address of a veth's peer. */
  readonly peer?: { readonly index: number; readonly namespace: string; readonly address: string }
  readonly hardware: string
  readonly address: string
  readonly bits: number
}

export const octets = (address: string): string[] =>
  address.split('.').map((part) => Number(part).toString(16).padStart(2, '0'))
export const hardwareAddress = (address: string): string => `52:54:00:${octets(address).slice(1).join(':')}`
export const inSubnet = (address: string, last: number): string => address.replace(/\.\d+$/, `.${last}`)
export const loopback: Link = { index: 1, name: 'lo', hardware: '00:00:00:00:00:00', address: '127.0.0.1', bits: 8 }

export function linksOf(host: Host, stack: NetworkStack): Link[] {
  const { machine, interfaces, gateways } = host.facts
  const { address } = stack
  const veths = (interfaces?.() ?? []).map(({ sandboxId, addresses: [podAddress = ''] }, at): Link => {
    const name = networkName(host, sandboxId)
    return {
      index: at + 3,
      name: `veth${fnv32a(sandboxId).toString(16).padStart(8, '0')}`,
      peer: { index: 2, namespace: name ? `link-netns ${name}` : `link-netnsid ${at}`, address: podAddress },
      hardware: hardwareAddress(podAddress),
      address: gateways?.()[0] ?? machine.stack.address,
      bits: 32,
    }
  })
  const eth0 = { index: 2, name: 'eth0', address, bits: 24 }
  if (stack === machine.stack)
    return [loopback, { ...eth0, altName: 'enp1s0', hardware: hardwareAddress(address) }, ...veths]
  const index = veths.find(({ peer }) => peer?.address === address)?.index ?? 0
  const peer = { index, namespace: 'link-netnsid 0', address: inSubnet(address, 1) }
  return [loopback, { ...eth0, hardware: `0a:58:${octets(address).join(':')}`, peer }]
}

export function routesOf(host: Host, stack: NetworkStack): string[] {
  const { address } = stack
  const others = stack === host.facts.machine.stack ? (host.facts.podRoutes?.() ?? []) : []
  return [
    `default via ${inSubnet(address, 1)} dev eth0`,
    ...others
      .filter(({ destination }) => !destination.includes(':'))
      .map(({ destination, via }) => `${destination} via ${via} dev eth0`),
    ...linksOf(host, stack).flatMap(({ name, peer, bits }) =>
      bits === 32 ? `${peer!.address} dev ${name} scope host` : [],
    ),
    `${inSubnet(address, 0)}/24 dev eth0 proto kernel scope link src ${address}`,
  ]
}
