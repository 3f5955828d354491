import { isIP } from 'node:net'
import ipaddr from 'ipaddr.js'

const globalUnicast = ipaddr.parseCIDR('2000::/3')
const fakeIpRange = ipaddr.parseCIDR('198.18.0.0/15')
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

/** No webhook runs at such an address, but a cloud's metadata service does. */
export function isUnreachableByCalls(text: string): boolean {
  return ['linkLocal', 'multicast', 'broadcast'].includes(ipaddr.process(text).range())
}

/** VPN clients in fake-IP mode, such as Clash, sing-box and Surge, answer every name from this range. */
export function isFakeIp(text: string): boolean {
  return isIP(text) === 4 && ipaddr.parse(text).match(fakeIpRange)
}

/** What can be refused without asking the user or a resolver. */
export function isPlainlyPrivate(url: URL): boolean {
  const host = hostOf(url)
  return isIP(host) ? !isPublicAddress(host) : isLocalName(host)
}

export const hostOf = (url: URL): string => url.hostname.replace(/^\[|\]$/g, '')

/** A name that only means something on the user's own network. */
function isLocalName(hostname: string): boolean {
  return localNames.test(hostname)
}
