/**
 * Validation of legacy IP and CIDR fields: any unambiguous form is accepted, and non-canonical forms cause a warning.
 * Follows upstream's IsValidIPForLegacyField, IsValidCIDRForLegacyField and the related warnings.
 */
import type { FieldPath } from '../../../machinery/field-error.ts'
import { quote } from '../../../machinery/go-text.ts'
import { ipText, legacyCidrMessages, nonStandardVerdict, parseIp } from '../../networking/ip-ranges.ts'
import { isGateOn } from '../../serving-release.ts'

const notIp = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'

export function ipErrors(text: string): string[] {
  const address = parseIp(text)
  if (!address) return [notIp]
  if (!isGateOn('StrictIPCIDRValidation')) return []
  if (address.hasLeadingZeros) return ['must not have leading 0s']
  return address.isMapped ? ['must not be an IPv4-mapped IPv6 address'] : []
}

export function cidrErrors(text: string): string[] {
  return legacyCidrMessages(text)
}

export function isIpv4(text: string): boolean {
  return parseIp(text)?.bits === 32
}

export function isIpv6(text: string): boolean {
  return parseIp(text)?.bits === 128
}

/** Warns about an address that is not in canonical form. */
export function ipWarnings(text: string, at: FieldPath | string): string[] {
  const address = parseIp(text)
  if (!address) return []
  const canonical = ipText(address)
  if (address.hasLeadingZeros || address.isMapped)
    return [`${String(at)}: non-standard IP address ${quote(text)} ${nonStandardVerdict()}: use ${quote(canonical)}`]
  return address.bits === 128 && canonical !== text
    ? [`${String(at)}: IPv6 address ${quote(text)} should be in RFC 5952 canonical format (${quote(canonical)})`]
    : []
}
