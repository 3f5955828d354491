import { addressAt, maskedNetwork, parseCidr, parseIp, widthOf, type IpAddress } from '../../api/machinery/ip.ts'
import type { IpAddressPool } from './kinds.ts'

export interface AddressRange {
  readonly family: IpAddress['family']
  readonly first: bigint
  readonly last: bigint
}

/** Parses a range, or returns an error message. */
function parseRange(text: string): AddressRange | string {
  if (!text.includes('-')) {
    const network = parseCidr(text)
    if (!network) return `invalid CIDR "${text}"`
    const { family, bits } = addressAt(maskedNetwork(network), 0)!
    return { family, first: bits, last: bits + (1n << BigInt(widthOf(network.address) - network.prefixLength)) - 1n }
  }
  const [from = '', to = ''] = text.split(/-(.*)/s).map((part) => part.trim())
  const [start, end] = [parseIp(from), parseIp(to)]
  if (!start) return `invalid IP range "${text}": invalid start IP "${from}"`
  if (end?.family !== start.family) return `invalid IP range "${text}": invalid end IP "${to}"`
  if (start.bits > end.bits) return `invalid IP range "${text}": start IP "${from}" is after the end IP "${to}"`
  return { family: start.family, first: start.bits, last: end.bits }
}

export function rangesOf(pool: IpAddressPool): AddressRange[] {
  return pool.spec.addresses.map(parseRange).filter((range) => typeof range !== 'string')
}

/** Why the webhook denies a pool. */
export function poolProblem(pool: IpAddressPool, others: readonly IpAddressPool[]): string | undefined {
  const { name } = pool.metadata
  if (pool.spec.addresses.length === 0) return `parsing address pool ${name}: pool has no prefixes defined`
  const defined = others.flatMap((other) => (other.metadata.name === name ? [] : other.spec.addresses))
  for (const text of pool.spec.addresses) {
    const range = parseRange(text)
    if (typeof range === 'string')
      return `parsing address pool ${name}: invalid CIDR "${text}" in pool "${name}": ${range}`
    const overlapping = defined.find((each) => overlaps(range, parseRange(each)))
    if (overlapping) return `CIDR "${text}" in pool "${name}" overlaps with already defined CIDR "${overlapping}"`
    defined.push(text)
  }
  return undefined
}

function overlaps(a: AddressRange, b: AddressRange | string): boolean {
  return typeof b !== 'string' && a.family === b.family && a.first <= b.last && b.first <= a.last
}
