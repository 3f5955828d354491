import type { CertificateSigningRequest } from '../../../api/generated/types.ts'
import {
  parseCertificateRequest,
  type CertificateRequest,
} from '../../../api/kinds/certificates/certificate-request.ts'
import { canonicalIp } from '../../../api/machinery/ip.ts'
import { humanDuration } from '../../../api/machinery/time.ts'
import { CliError } from '../../common/cli-error.ts'
import type { DescribeContext } from './describer.ts'
import { Description, timeText } from './description.ts'
import { describeEvents, eventsOf } from './events.ts'
import { labelLine } from './labels.ts'

const subjectTitles = {
  O: 'Organization',
  OU: 'Organizational Unit',
  C: 'Country',
  L: 'Locality',
  ST: 'Province',
  street: 'StreetAddress',
  postalCode: 'PostalCode',
}

export async function describeSigningRequest(
  object: CertificateSigningRequest,
  describing: DescribeContext,
): Promise<Description> {
  const { metadata, spec } = object
  const events = await eventsOf(object, describing)
  const { subject, dnsNames, emailAddresses, uris, ipAddresses } = parsed(spec.request)
  const valuesOf = (wanted: string): string[] => subject.filter(({ type }) => type === wanted).map(({ value }) => value)
  const out = new Description()
  const list = (title: string, values: readonly string[]): void => {
    if (values.length > 0) out.line(`\t${title}:\t${values.join('\n\t\t')}`)
  }
  out.line(`Name:\t${metadata.name}`)
  out.line(`Labels:\t${labelLine(metadata.labels)}`)
  out.line(`Annotations:\t${labelLine(metadata.annotations)}`)
  out.line(`CreationTimestamp:\t${timeText(metadata.creationTimestamp)}`)
  out.line(`Requesting User:\t${spec.username ?? ''}`)
  if (spec.signerName) out.line(`Signer:\t${spec.signerName}`)
  if (spec.expirationSeconds !== undefined)
    out.line(`Requested Duration:\t${humanDuration(spec.expirationSeconds * 1_000)}`)
  out.line(`Status:\t${statusText(object)}`)
  out.line('Subject:')
  list('Common Name', [valuesOf('CN').at(-1) ?? ''])
  list('Serial Number', [valuesOf('serialNumber').at(-1) ?? ''])
  for (const [type, title] of Object.entries(subjectTitles)) list(title, valuesOf(type))
  const names = {
    'DNS Names': dnsNames,
    'Email Addresses': emailAddresses,
    URIs: uris,
    'IP Addresses': ipAddresses.map(canonicalIp),
  }
  if (Object.values(names).flat().length > 0) out.line('Subject Alternative Names:')
  for (const [title, values] of Object.entries(names)) list(title, values)
  describeEvents(out, events, describing.now)
  return out
}

function parsed(request: string): CertificateRequest {
  try {
    return parseCertificateRequest(request)
  } catch (error) {
    throw new CliError(`Error parsing CSR: ${(error as Error).message}`)
  }
}

function statusText({ status }: CertificateSigningRequest): string {
  const has = (wanted: string): boolean => status?.conditions?.some(({ type }) => type === wanted) ?? false
  const decision = ['Denied', 'Approved'].find(has) ?? 'Pending'
  return `${decision}${has('Failed') ? ',Failed' : ''}${status?.certificate ? ',Issued' : ''}`
}
