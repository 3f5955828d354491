/** Validates the pod and Service ranges of a ClusterConfiguration. */
import { addressAt, cidrText, ipText, maskedNetwork, networkContains, parseCidr } from '../../api/machinery/ip.ts'
import type { ClusterSettings } from './environment.ts'
import { argumentOf, type Overrides } from './overrides.ts'

type Range = ReturnType<typeof maskedNetwork>

/** The cluster DNS Service has the tenth address of the first range. */
const dnsOffset = 10
const serviceBitsMax = 20

const invalid = (field: string, text: string, why: string): Error =>
  new Error(`networking.${field}: Invalid value: ${JSON.stringify(text)}: ${why}`)
const bitsOf = ({ address }: Range): number => (address.family === 4 ? 32 : 128)
const overlaps = (a: Range, b: Range): boolean => networkContains(a, b.address) || networkContains(b, a.address)

function rangesOf(field: string, text: string): Range[] {
  const ranges = text.split(',').map((each) => {
    const parsed = parseCidr(each)
    if (!parsed) throw invalid(field, text, "couldn't parse subnet")
    return maskedNetwork(parsed)
  })
  if (new Set(ranges.map(bitsOf)).size < ranges.length)
    throw invalid(
      field,
      text,
      'expected one (IPv4 or IPv6) CIDR or two CIDRs from each family for dual-stack networking',
    )
  return ranges
}

const hostRanges = ({ machines }: ClusterSettings): Range[] =>
  [...machines.map(({ address }) => `${address}/24`), '127.0.0.0/8'].map((text) => maskedNetwork(parseCidr(text)!))

export function withServiceSubnet(spec: ClusterSettings, serviceCidr: string): ClusterSettings {
  const ranges = rangesOf('serviceSubnet', serviceCidr)
  for (const range of ranges) {
    const fail = (why: string): Error => invalid('serviceSubnet', cidrText(range), why)
    const bits = bitsOf(range)
    const size = 2 ** (bits - range.prefixLength)
    if (size < dnsOffset) throw fail(`subnet with ${size} address(es) is too small, the minimum is ${dnsOffset}`)
    if (size > 2 ** serviceBitsMax)
      throw fail(
        `specified service subnet is too large; for ${bits}-bit addresses, the mask must be >= ${bits - serviceBitsMax}`,
      )
    const taken = hostRanges(spec).find((other) => overlaps(range, other))
    if (taken) throw fail(`overlaps ${cidrText(taken)}, which the nodes use`)
  }
  return { ...spec, serviceCidr, dnsAddress: ipText(addressAt(ranges[0]!, dnsOffset)!) }
}

/**
 * Nodes get their blocks in order from the start of the range. It may therefore contain the machines' own network, as
 * Calico's 192.168.0.0/16 does, provided that the blocks end before it.
 */
export function checkPodSubnet(spec: ClusterSettings, { controllerManager }: Overrides): void {
  if (spec.podCidr === '') return
  for (const range of rangesOf('podSubnet', spec.podCidr)) {
    const fail = (why: string): Error => invalid('podSubnet', cidrText(range), why)
    const { address, prefixLength } = range
    const given =
      argumentOf(controllerManager, `node-cidr-mask-size-ipv${address.family}`) ??
      argumentOf(controllerManager, 'node-cidr-mask-size')
    const nodeMask = Number(given ?? (address.family === 4 ? 24 : 64))
    if (!Number.isInteger(nodeMask)) throw fail(`could not parse the node mask ${JSON.stringify(given)} as an integer`)
    if (prefixLength > nodeMask)
      throw fail(
        `the size of pod subnet with mask ${prefixLength} is smaller than the size of node subnet with mask ${nodeMask}`,
      )
    if (nodeMask - prefixLength > 16)
      throw fail(`pod subnet mask (${prefixLength}) and node-mask (${nodeMask}) difference is greater than 16`)
    const blocks = {
      address,
      prefixLength: Math.max(prefixLength, nodeMask - Math.ceil(Math.log2(spec.machines.length))),
    }
    const taken =
      rangesOf('serviceSubnet', spec.serviceCidr).find((other) => overlaps(range, other)) ??
      hostRanges(spec).find((other) => overlaps(blocks, other))
    if (taken) throw fail(`overlaps ${cidrText(taken)}, which nodes or Services use; try 10.244.0.0/16`)
  }
}
