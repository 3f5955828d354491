import ipaddr from 'ipaddr.js'

const globalUnicast = ipaddr.parseCIDR('2000::/3')
const localNames = /(^|\.)(localhost|local|localdomain|internal|intranet|lan|home|corp|home\.arpa)\.?$|^[^.]+\.?$/

/** False for loopback, private, link-local, multicast and reserved addresses, also when embedded in IPv6. */
export function isPublicAddress(text: string): boolean {
  if (!ipaddr.isValid(text)) return false
  const address = ipaddr.process(text)
  if (address.kind() === 'ipv4') return address.range() === 'unicast'
  // On IPv6-only networks, NAT64 gives every IPv4 host such an address.
  if (address.range() === 'rfc6052') return isPublicAddress(address.toByteArray().slice(12).join('.'))
  return address.range() === 'unicast' && address.match(globalUnicast)
}

/** A name that only means something on the user's own network. */
export function isLocalName(hostname: string): boolean {
  return localNames.test(hostname)
}
