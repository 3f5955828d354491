import { cidrText, isInNetwork, maskedNetwork, networkSize, parseCidr, parseIp } from '../../api/machinery/ip.ts'
import { isObject } from '../../api/machinery/json-value.ts'
import type { AddressRange, LocalNetwork } from '../cni.ts'

type Fields = Readonly<Record<string, unknown>>

const rangesMax = 64

/** Reads a bridge or ptp plugin with host-local addresses. Throws the plugin's error. */
export function readLocalNetwork(plugin: Fields): LocalNetwork {
  const ipam = plugin.ipam as Fields
  const isOn = (name: string): boolean => {
    if (typeof (plugin[name] ?? false) !== 'boolean') throw typeError(`NetConf.${name}`, plugin[name], 'bool')
    return plugin[name] === true
  }
  const sets = [
    ...(ipam.subnet === undefined ? [] : [[ipam]]),
    ...listOf('ranges', ipam.ranges).map((set) => listOf('ranges', set)),
  ]
  if (sets.length === 0) throw new Error('no IP ranges specified')
  if (sets.flat().length > rangesMax) throw new Error(`more than ${rangesMax} ranges are not simulated`)
  const routes = listOf('routes', ipam.routes).map((route) => cidrOf(isObject(route) ? route.dst : route))
  const isPtp = plugin.type === 'ptp'
  return {
    bridge: isPtp ? undefined : (textOf(plugin.bridge) ?? 'cni0'),
    rangeSets: sets.map((set, index) => {
      const ranges = set.map(readRange)
      const problem = ranges.length === 0 ? 'empty range set' : ranges.map(rangeProblem).find(Boolean)
      if (problem) throw new Error(`invalid range set ${index}: ${problem}`)
      return ranges
    }),
    isGateway: isPtp || isOn('isGateway') || isOn('isDefaultGateway'),
    routes: isOn('isDefaultGateway') ? ['0.0.0.0/0', '::/0'] : routes,
    ipMasq: isOn('ipMasq'),
    hairpin: isPtp || isOn('hairpinMode') || isOn('promiscMode'),
    forceAddress: isPtp || isOn('forceAddress'),
  }
}

function readRange(range: unknown): AddressRange {
  if (!isObject(range)) throw typeError('IPAMConfig.ipam.ranges', range, 'allocator.Range')
  const [rangeStart, rangeEnd, gateway] = [range.rangeStart, range.rangeEnd, range.gateway].map(textOf)
  const invalid = [rangeStart, rangeEnd, gateway].find((address) => address && !parseIp(address))
  if (invalid) throw new Error(`invalid IP address: ${invalid}`)
  return { subnet: cidrOf(range.subnet), rangeStart, rangeEnd, gateway }
}

function rangeProblem({ subnet, rangeStart, rangeEnd }: AddressRange): string | undefined {
  const network = parseCidr(subnet)!
  if (networkSize(network) < 4) return `Network ${subnet} too small to allocate from`
  const masked = cidrText(maskedNetwork(network))
  if (masked !== subnet)
    return `Network has host bits set. For a subnet mask of length ${network.prefixLength} the network address is ${masked.split('/')[0]}`
  if (rangeStart && !isInNetwork(rangeStart, subnet)) return `RangeStart ${rangeStart} not in network ${subnet}`
  return rangeEnd && !isInNetwork(rangeEnd, subnet) ? `RangeEnd ${rangeEnd} not in network ${subnet}` : undefined
}

function cidrOf(value: unknown): string {
  const network = parseCidr(textOf(value) ?? '')
  if (!network) throw new Error(`invalid CIDR address: ${textOf(value) ?? ''}`)
  return cidrText(network)
}

function listOf(field: string, value: unknown): unknown[] {
  if (!Array.isArray(value ?? [])) throw typeError(`IPAMConfig.ipam.${field}`, value, 'array')
  return (value ?? []) as unknown[]
}

function textOf(value: unknown): string | undefined {
  return typeof value === 'string' || value === null ? value || undefined : JSON.stringify(value)
}

function typeError(field: string, value: unknown, type: string): Error {
  const given = Array.isArray(value) ? 'array' : typeof value
  return new Error(`json: cannot unmarshal ${given} into Go struct field ${field} of type ${type}`)
}
